import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { stubStorage } from '#testing/app/browser-storage.ts';
import { json, Stored, TEXT } from './stored.ts';

let browser: ReturnType<typeof stubStorage>;
beforeEach(() => void (browser = stubStorage()));
afterEach(() => void vi.unstubAllGlobals());

test('a subscriber hears of changes in this tab and in others, but not of other keys', () => {
  const [here, there] = [new Stored('note', TEXT), new Stored('note', TEXT)];
  const seen: (string | null)[] = [];
  const stop = here.subscribe(() => seen.push(here.get()));
  here.set('mine');
  there.set('theirs');
  new Stored('other', TEXT).set('unrelated');
  browser.tellOtherTabs();
  browser.items.clear();
  browser.events.dispatchEvent(new Event('pageshow'));
  stop();
  here.set('unheard');
  browser.tellOtherTabs();
  expect(seen).toEqual(['mine', 'theirs', 'theirs', null]);
});

test('each id has its own key, and a damaged value counts as missing', () => {
  const counts = new Stored('count.', json(Number));
  counts.set(1, 'a');
  counts.set(2, 'b');
  counts.set(null, 'a');
  browser.items.set('consensus-lab.count.c', '{');
  expect(counts.ids().map((id) => [id, counts.get(id)])).toEqual([
    ['b', 2],
    ['c', null],
  ]);
  expect(browser.items.get('consensus-lab.count.b')).toBe('2');
});

test('a value that does not fit stays in memory until a later one is stored', () => {
  const note = new Stored('note', TEXT);
  note.set('short');
  vi.spyOn(browser.storage, 'setItem').mockImplementationOnce(() => {
    throw new DOMException('full', 'QuotaExceededError');
  });
  note.set('too long');
  expect([note.get(), note.isSaved()]).toEqual(['too long', false]);
  note.set('fits');
  expect([new Stored('note', TEXT).get(), note.isSaved()]).toEqual(['fits', true]);
});

test('each area uses only its own storage', () => {
  const areas = (['device', 'tab', 'memory'] as const).map((area) => {
    const note = new Stored('note', TEXT, area);
    note.set(area);
    return note;
  });
  expect(areas.map((note) => note.get())).toEqual(['device', 'tab', 'memory']);
  expect([[...browser.items.values()], [...browser.tabItems.values()]]).toEqual([['device'], ['tab']]);
});
