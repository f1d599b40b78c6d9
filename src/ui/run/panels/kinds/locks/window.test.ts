import type { LockBar } from '#model/panels/lock-chart.ts';
import { expect, test } from 'vitest';
import { extentsOf, sharedWindow, shownAt } from './window.ts';

const window = { length: 4_000, ahead: 1_000, quietSince: null };

test('the window grows to its full length, then scrolls, and stops when nothing happens', () => {
  expect([0, 2_000, 9_000].map((now) => shownAt(window, now))).toMatchObject([
    { from: 0, to: 2_000 },
    { from: 0, to: 3_000 },
    { from: 6_000, to: 10_000 },
  ]);
  expect(shownAt({ ...window, quietSince: 5_000 }, 60_000)).toMatchObject({ from: 2_000, to: 6_000 });
});

test('a long lease does not squeeze the start of a run', () => {
  const long = { length: 12_000, ahead: 4_000, quietSince: null };
  expect([0, 1_000, 2_500, 10_000].map((now) => shownAt(long, now).to)).toEqual([2_000, 2_000, 4_000, 14_000]);
});

const extents = (times: Pick<LockBar, 'from' | 'to' | 'until'>) =>
  extentsOf({ from: 1_000, to: 2_000, now: 1_500 }, { kind: 'granted', client: 0, label: '', text: '', ...times }).map(
    (extent) => extent && [extent.left, extent.width],
  );

test('a bar is split at the current time and clipped at the edges', () => {
  expect(extents({ from: 0, to: null, until: 3_000 })).toEqual([
    [0, 50],
    [50, 50],
  ]);
  expect(extents({ from: 1_600, to: 1_700 })).toEqual([null, [60, 10]]);
  expect(extents({ from: 0, to: 900 })).toEqual([null, null]);
});

test('an open bar extends to the current time, even past its planned end', () => {
  expect(extents({ from: 1_100, to: null, until: 1_200 })).toEqual([[10, 40], null]);
});

test('two compared charts get the same window, which scrolls while either run is active', () => {
  const short = { length: 4_000, ahead: 900, quietSince: 1_000 };
  const long = { length: 10_000, ahead: 4_000, quietSince: null };
  for (const window of [sharedWindow(short, long), sharedWindow(long, short)])
    expect(shownAt(window, 12_000)).toEqual({ from: 2_900, to: 12_900, now: 12_000 });
});
