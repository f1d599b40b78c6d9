import { expect, test } from 'vitest';
import { isWithin, suggestedRange } from './time-range.ts';

const viewport = { start: 100, scale: 2, extent: 800 };

test.each([
  ['the outer markers', [120, 200, 700], 300, { from: 120, to: 700 }],
  ['a marker and the present', [120], 300, { from: 120, to: 300 }],
  ['the present and a later marker', [450], 300, { from: 300, to: 450 }],
  ['the window, if the only marker is the present', [300], 300, { from: 100, to: 500 }],
  ['the window, without markers', [], 300, { from: 100, to: 500 }],
  ['no more than there is, after an undo', [800, 1_400], 300, { from: 800, to: 1_000 }],
])('a picture shows %s', (_, markers, time, range) => {
  expect(suggestedRange({ markers, viewport, activity: [], time, end: 1_000 })).toEqual(range);
});

test.each([
  ['skips the silence before the first message', null, 165, { from: 150, to: 165 }],
  ['skips the silence after the last message', null, 600, { from: 150, to: 170 }],
  ['leaves out messages long before the latest', null, 900, { from: 800, to: 810 }],
  ['includes a fault after the last message', null, 960, { from: 800, to: 950 }],
  ['fits the messages in the window', viewport, 900, { from: 150, to: 170 }],
  ['ends at the present before any message', null, 40, { from: 0, to: 40 }],
  ['is the whole run at its start', null, 0, { from: 0, to: 1_000 }],
])('the default range %s', (_, window, time, range) => {
  const activity = [...[150, 160, 800].map((from) => ({ from, to: from + 10 })), { from: 950, to: 950 }];
  expect(suggestedRange({ markers: [], viewport: window, activity, time, end: 1_000 })).toEqual(range);
});

const late = { start: 2_700, scale: 2, extent: 800 };

test.each([
  ['is the whole of a short run', { time: 600 }, { from: 100, to: 510 }],
  ['has the latest fault, its exchange and what follows', {}, { from: 980, to: 1_310 }],
  ['ignores a fault that is still to come', { time: 995 }, { from: 100, to: 510 }],
  ['leaves a window that has moved past the fault', { viewport: late, isFollowing: true }, { from: 980, to: 1_310 }],
  ['keeps a window that the user has moved', { viewport: late }, { from: 2_900, to: 2_910 }],
])('with faults, the default range %s', (_, changes, range) => {
  const activity = [
    ...[100, 500, 980, 990, 1_300, 2_900].map((from) => ({ from, to: from + 10 })),
    ...[105, 1_000].map((at) => ({ from: at, to: at, isFault: true })),
  ];
  expect(suggestedRange({ markers: [], viewport: null, activity, time: 3_000, end: 3_000, ...changes })).toEqual(range);
});

test.each([
  [-1, 5],
  [5, 5],
  [6, 5],
  [0, 11],
  [NaN, 5],
])('the range from %d to %d is invalid for a run of 10 ms', (from, to) => {
  expect(isWithin({ from, to }, 10)).toBe(false);
});
