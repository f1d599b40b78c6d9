/** @module-tag slow */
import { expect, test } from 'vitest';
import { Stored, TEXT } from '#app/screen/stored.ts';
import { warnBeforeLeaving } from '#app/screen/unsaved.ts';
import { parse } from '#model/text.ts';
import { listedActions } from './edited-steps.ts';
import { openFakeTab } from './fake-tab.ts';

const STORY = '#/two-phase/all-or-nothing';

test('a fake tab keeps an action through a reload, another link, Back and Forward', async () => {
  const tab = await openFakeTab(STORY);
  await tab.lab.choose(parse('crash n2'));
  expect(listedActions(await tab.reload())).toContain('crash n2');
  await tab.visit('#/raft/new-leader');
  await tab.back();
  expect(listedActions(tab.lab)).toContain('crash n2');
  await tab.forward();
  expect([tab.lab.store.getState().original.scenarioId, tab.history.length]).toEqual(['new-leader', 2]);
});

test('a duplicated tab shares the local storage, and gets a copy of the session storage', async () => {
  const [onDevice, inTab] = [new Stored('a', TEXT), new Stored('b', TEXT, 'tab')];
  const first = await openFakeTab(STORY);
  inTab.set('first');
  const seen: (string | null)[] = [];
  onDevice.subscribe(() => seen.push(onDevice.get()));
  await first.duplicate();
  expect(inTab.get()).toBe('first');
  for (const stored of [onDevice, inTab]) stored.set('second');
  expect(seen).toEqual([]);
  await first.focus();
  expect([seen, inTab.get()]).toEqual([['second'], 'first']);
});

test.each([{ quota: 0 }, { isBlocked: true }])('a reload forgets what a storage with %o refused', async (failure) => {
  const stored = new Stored('a', TEXT, 'tab');
  const tab = await openFakeTab(STORY);
  Object.assign(tab.sessionStorage, failure);
  stored.set('text');
  warnBeforeLeaving('test', true);
  expect([stored.get(), await tab.asksBeforeLeaving()]).toEqual(['text', true]);
  await tab.reload();
  expect([stored.get(), await tab.asksBeforeLeaving()]).toEqual([null, false]);
});

test('a long timer fires only when the tab waits, and never after a reload', async () => {
  const tab = await openFakeTab(STORY);
  const fired: number[] = [];
  for (const delay of [0, 400, 900]) setTimeout(() => fired.push(delay), delay);
  await tab.focus();
  expect(fired).toEqual([0]);
  await tab.wait(500);
  await tab.reload();
  await tab.wait();
  expect(fired).toEqual([0, 400]);
});
