import { expect, test } from 'vitest';
import type { Round } from '#model/story/story.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { defaultRange } from './default-range.ts';

const branch = playedBranch(twoPhase, 'all-or-nothing', { until: 0 });

const REPAIR = 100;

test.each([
  ['a short run is drawn whole', 20, [19], 1, 20],
  ['a long run without faults gets its last rounds', 40, [], 21, 40],
  ['a few rounds at the start are not left out', 23, [], 1, 23],
  ['the range starts with the exchange that a fault interrupts', 40, [29], 26, 40],
  ['the range stays at a fault, however long the run goes on', 400, [14], 11, 28],
  ['a recent earlier fault is included', 40, [23, 34], 21, 40],
  ['a repair is drawn with its fault', 400, [84, REPAIR], 81, 114],
  ['a distant repair does not displace its fault', 400, [14, REPAIR], 11, 28],
  ['a distant earlier fault is left out', 400, [14, 203], 201, 217],
])('%s', (_, length, faults: number[], first, last) => {
  // A silence follows every fifth round.
  const rounds = Array.from({ length }, (_round, index) => ({
    kind: faults.includes(index + 1) ? 'fault' : 'protocol',
    action: index + 1 === REPAIR ? 'restart' : 'crash',
    at: 10 * index + 100 * Math.floor(index / 5),
    to: 0,
  }));
  expect(defaultRange({ branch, rounds: rounds as Round[] })).toEqual({ first, last });
});
