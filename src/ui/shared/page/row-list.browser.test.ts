import { createElement, createRef } from 'react';
import { flushSync } from 'react-dom';
import { createRoot, type Root } from 'react-dom/client';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { RowList, type RowListHandle } from './RowList.tsx';

const HEIGHT = 200;
const handle = createRef<RowListHandle>();
let host: HTMLElement;
let root: Root;

const viewport = () => host.firstElementChild!;
const row = (index: number) => host.querySelector(`[data-row="${index}"]`)!.getBoundingClientRect();
const offsetOf = (index: number) => row(index).top - viewport().getBoundingClientRect().top;

async function frames() {
  for (let frame = 0; frame < 10; frame++) await new Promise(requestAnimationFrame);
}

// The rows are taller than their estimate, as on a phone. The clock is stopped, so the list is always still settling.
beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  host = document.body.appendChild(document.createElement('div'));
  root = createRoot(host);
  const children = (_: unknown, index: number) =>
    createElement('div', { key: index, 'data-row': index, style: { height: 50 } });
  const props = { ref: handle, data: { length: 500 }, rowHeight: 30, tabIndex: 0, style: { height: HEIGHT }, children };
  flushSync(() => root.render(createElement(RowList, props)));
});

afterEach(() => {
  root.unmount();
  host.remove();
  vi.useRealTimers();
});

test('scrolls just far enough to show a row, or centres it', async () => {
  handle.current!.reveal(300);
  await frames();
  expect(offsetOf(300)).toBe(HEIGHT - 50);
  handle.current!.reveal(299);
  await frames();
  expect(offsetOf(300)).toBe(HEIGHT - 50);
  handle.current!.reveal(100);
  await frames();
  expect(offsetOf(100)).toBe(0);
  handle.current!.reveal(400, 'center');
  await frames();
  expect(offsetOf(400)).toBe((HEIGHT - 50) / 2);
});

test('a hidden list scrolls to the row when it appears', async () => {
  host.hidden = true;
  handle.current!.reveal(300);
  await frames();
  vi.runAllTimers();
  host.hidden = false;
  await frames();
  expect(offsetOf(300)).toBe(HEIGHT - 50);
});

test.each([
  ['the wheel', () => viewport().dispatchEvent(new WheelEvent('wheel', { bubbles: true }))],
  ['a finger or the scroll bar', () => viewport().dispatchEvent(new PointerEvent('pointerdown', { bubbles: true }))],
  ['a key', () => viewport().dispatchEvent(new KeyboardEvent('keydown', { bubbles: true }))],
  ['any other means after the list has settled', () => vi.runAllTimers()],
])('does not undo a scroll by %s', async (_, begin) => {
  handle.current!.reveal(300);
  await frames();
  begin();
  // Rows that have not been measured yet come into view.
  viewport().scrollTop = 3_000;
  await frames();
  const first = Number(host.querySelector('[data-row]')!.getAttribute('data-row'));
  expect(first).toBeGreaterThan(70);
  expect(first).toBeLessThanOrEqual(100);
});
