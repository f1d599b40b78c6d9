/** Tests that transaction anomalies link to their operations. */
import { createElement } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { page } from 'vitest/browser';
import { createStore } from 'zustand/vanilla';
import type { Lab } from '#app/lab.ts';
import { openHistory } from '#app/tool-pages/histories/open-history.ts';
import { LabContext } from '#ui/shared/use-lab.ts';
import { Anomalies } from './Anomalies.tsx';

const event = (process: number, type: string, value: string): string =>
  `{:process ${process}, :type :${type}, :f :txn, :value ${value}}`;
const SKEW = [
  event(0, 'invoke', '[[:append :x 1] [:append :y 1]]'),
  event(1, 'invoke', '[[:r :x nil] [:r :y nil]]'),
  event(0, 'ok', '[[:append :x 1] [:append :y 1]]'),
  event(1, 'ok', '[[:r :x [1]] [:r :y []]]'),
].join('\n');

test('each anomaly is explained, and each of its transactions links to its operation', async () => {
  const opened = await openHistory(SKEW, {}, new AbortController().signal, () => undefined);
  const choose = vi.fn();
  const element = document.body.appendChild(document.createElement('div'));
  const root = createRoot(element);
  onTestFinished(() => {
    root.unmount();
    element.remove();
  });
  const lab = { store: createStore(() => ({ language: 'en' })) } as unknown as Lab;
  root.render(createElement(LabContext, { value: lab }, createElement(Anomalies, { opened, selected: 0, choose })));
  const found = page.getByRole('region', { name: 'Anomalies' });
  await expect.element(found.getByRole('heading')).toMatchTextContent('G-single-item read skew');
  await expect
    .element(found.getByRole('listitem').first())
    .toMatchTextContent("T1 before T2: T1 read y without T2's append of 1");
  await expect
    .element(found.getByRole('button', { name: /^T2 event 0, line 1/ }))
    .toHaveAttribute('aria-pressed', 'true');
  await found.getByRole('button', { name: /^T1 event 1, line 2/ }).click();
  expect(choose).toHaveBeenCalledWith(1);
});
