import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { stubStorage } from '#testing/app/browser-storage.ts';
import { COURSE } from './course.ts';
import { countCompleted, ProgressStore } from './progress.ts';

let browser: ReturnType<typeof stubStorage>;
beforeEach(() => void (browser = stubStorage()));
afterEach(() => void vi.unstubAllGlobals());

test('a second tab shows a finished lesson, and forgets it, without a reload', () => {
  const [one, other] = [new ProgressStore('device'), new ProgressStore('device')];
  one.chooseCourse(true);
  one.ended('lease', 50);
  browser.tellOtherTabs();
  expect(other.store.getState()).toMatchObject({ lessons: { lease: [50, null, 50] }, isShortCourse: true });
  one.forget();
  browser.tellOtherTabs();
  expect(other.store.getState()).toEqual({ lessons: {}, challenges: {}, reviews: {}, steps: {} });
});

test('an import counts only the lessons that were finished', () => {
  const imported = new ProgressStore('device').import(file({ a: [1, 0, 2], b: [1, 0, null], c: [1, null, null] }));
  expect(countCompleted(imported)).toEqual({ lessons: 1, challenges: 0, steps: 0 });
});

test('the first answer and the best solution are kept across tabs', () => {
  const [one, other] = [new ProgressStore('device'), new ProgressStore('device')];
  one.answered('lease', 2, 10);
  other.answered('lease', 1, 20);
  other.won('silence', 2, 30);
  one.won('silence', 3, 40);
  one.ended('lease', 50);
  expect(new ProgressStore('device').store.getState()).toEqual({
    lessons: { lease: [10, 2, 50] },
    challenges: { silence: [30, 2] },
    reviews: {},
    steps: {},
  });
  one.forget();
  expect(browser.items.size).toBe(0);
  expect(one.store.getState().lessons).toEqual({});
});

test('full progress takes under 46 bytes per record, and an import merges with existing progress', () => {
  const [from, to] = [new ProgressStore('memory'), new ProgressStore('device')];
  for (const { id } of COURSE) {
    from.ended(id);
    from.reviewed(id);
  }
  for (let i = 0; i < 20; i += 1) from.won(`a-challenge-with-a-name-${i}`, 3);
  expect(from.export().length / (2 * COURSE.length + 20)).toBeLessThan(46);
  to.won('own', 1, 5);
  to.import(from.export());
  expect(to.store.getState()).toMatchObject(from.store.getState());
  expect(to.store.getState().challenges['own']).toEqual([5, 1]);
});

test('passed steps of the track survive reopening, an export and an import', () => {
  const [from, to] = [new ProgressStore('memory'), new ProgressStore('device')];
  from.openedStep('raft-1', 10);
  from.passedStep('raft-1', 20);
  from.openedStep('raft-2', 30);
  from.openedStep('raft-1', 40);
  to.openedStep('raft-1', 5);
  to.import(from.export());
  to.import(file({}));
  expect(to.store.getState().steps).toEqual({ 'raft-1': [40, 20], 'raft-2': [30, null] });
});

test('the choice of the short course survives a reload, and the import of an older file', () => {
  const progress = new ProgressStore('device');
  for (const isShortCourse of [true, false]) {
    progress.chooseCourse(isShortCourse);
    progress.import(file({}));
    expect(new ProgressStore('device').store.getState()).toMatchObject({ isShortCourse });
  }
});

const file = (lessons: object) =>
  JSON.stringify({ format: 'consensus-lab progress 1', lessons, challenges: {}, reviews: {} });

test.each([
  ['not a progress file', ''],
  ['not a progress file', '[1]'],
  ['not a progress file', '{"scenario":{}}'],
  ['damaged at “lessons.lease.0”', file({ lease: ['x', 1, null] })],
  ['more than 500 records', file(Object.fromEntries(Array.from({ length: 500 }, (_, i) => [i, [1, 1, 1]])))],
])('a bad file changes nothing: %s', (why, text) => {
  const progress = new ProgressStore('device');
  progress.ended('chosen');
  const before = progress.export();
  expect(() => progress.import(text)).toThrow(why);
  expect(progress.export()).toBe(before);
});

test('if storage is corrupt or full, progress is kept in memory', () => {
  browser.items.set('consensus-lab.progress', '{');
  vi.spyOn(browser.storage, 'setItem').mockImplementation(() => {
    throw new Error('full');
  });
  const progress = new ProgressStore('device');
  progress.ended('lease', 1);
  progress.ended('chosen', 2);
  expect([progress.lasts, Object.keys(progress.store.getState().lessons)]).toEqual([false, ['lease', 'chosen']]);
});
