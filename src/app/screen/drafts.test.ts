import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { stubStorage } from '#testing/app/browser-storage.ts';
import { Drafts } from './drafts.ts';

let browser: ReturnType<typeof stubStorage>;
beforeEach(() => void (browser = stubStorage()));
afterEach(() => void vi.unstubAllGlobals());

const reload = (): Drafts => new Drafts(false);

test('a draft survives a reload, even with an empty number field, and stays off the device’s storage', () => {
  reload().set('form', { plan: '1s crash n1', seed: NaN });
  expect([reload().get('form'), browser.items.size]).toEqual([{ plan: '1s crash n1', seed: NaN }, 0]);
});

test('an embedded lab keeps drafts only in memory', () => {
  const drafts = new Drafts(true);
  drafts.setPasted('box', 'text');
  expect([drafts.get('box'), browser.tabItems.size]).toEqual(['text', 0]);
});

test('text that is too long to store does not bring back older text, and the browser asks before a reload', () => {
  const mayReload = (): boolean => browser.events.dispatchEvent(new Event('beforeunload', { cancelable: true }));
  const drafts = reload();
  drafts.setPasted('box', 'older');
  drafts.setPasted('box', 'x'.repeat(1_000_001));
  expect([drafts.get<string>('box')!.length, reload().get('box'), mayReload()]).toEqual([1_000_001, null, false]);
  drafts.setPasted('box', 'short');
  expect(mayReload()).toBe(true);
});

test('only the named fields of a store come back', () => {
  const open = () => {
    const store = createStore(() => ({ text: '', isBusy: false }));
    reload().follow('tool', store, ['text']);
    return store;
  };
  open().setState({ text: 'typed', isBusy: true });
  expect(open().getState()).toEqual({ text: 'typed', isBusy: false });
});
