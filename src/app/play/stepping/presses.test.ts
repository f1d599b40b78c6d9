/** In a pattern, `f` is a folded round and `S` is a shown one. The rounds end at events 10, 20, 30 and so on. */
import { expect, test } from 'vitest';
import type { Reading } from '#app/narration/rounds/reading.ts';
import { cutAfter } from '#app/run/branch.ts';
import type { Round } from '#model/story/story.ts';
import raft from '#protocols/raft/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { foldBefore, groupRounds, pressAfter, pressBefore, type Folding } from './presses.ts';

const branch = playedBranch(raft, 'new-leader');

/** `r` is a routine round, which is folded if another one follows it. */
function foldingFrom(pattern: string, stops: readonly number[] = []): Folding & { readonly rounds: readonly Round[] } {
  const rounds = pattern
    .split('')
    .map((name, i): Round => ({ from: 10 * i + 1, to: 10 * i + 10, at: 0, kind: 'protocol', name, text: '' }));
  const reading: Pick<Reading, 'after' | 'latest'> = {
    after: (_, seq) => rounds.find(({ to }) => to > seq) ?? null,
    latest: (_, seq) =>
      rounds.map((round, i) => ({ round, number: i + 1 })).findLast(({ round }) => round.to <= seq) ?? null,
  };
  return {
    rounds,
    branch,
    reading: reading as Reading,
    stops: stops.map((to) => ({ to, at: 0 })),
    isFolded: ({ name }, next) => name === 'f' || (name === 'r' && next(Infinity)?.name === 'r'),
  };
}

test.each([
  ['SSS', [], [10, 20, 30]],
  ['SffS', [], [10, 40]],
  ['ffSfS', [], [30, 50]],
  ['rrrS', [], [30, 40]],
  ['Sff', [], [10]],
  ['fffS', [20], [20, 40]],
  ['fffS', [15, 25], [15, 25, 40]],
  ['SS', [15, 25], [10, 15, 20, 25]],
])('in %s with stops at %j, presses end at %j in both directions', (pattern, stops, ends) => {
  const folding = foldingFrom(pattern, stops);
  expect([0, ...ends].map((seq) => pressAfter(folding, seq)?.to ?? null)).toEqual([...ends, null]);
  expect(ends.map((seq) => pressBefore(folding, seq))).toEqual([0, ...ends.slice(0, -1)]);
});

test.each([
  { seq: 15, back: 10, next: 50, skipped: [] },
  { seq: 20, back: 10, next: 30, skipped: [] },
  { seq: 30, back: 20, next: 40, skipped: [] },
  { seq: 31, back: 30, next: 40, skipped: [] },
  { seq: 50, back: 10, next: 60, skipped: [20, 30, 40] },
  { seq: 60, back: 50, next: undefined, skipped: [] },
])('from event $seq of SfffSS, Back goes to $back and Next round to $next', ({ seq, back, next, skipped }) => {
  const folding = foldingFrom('SfffSS');
  expect([pressBefore(folding, seq), pressAfter(folding, seq)?.to]).toEqual([back, next]);
  expect(foldBefore(folding, seq).map(({ to }) => to)).toEqual(skipped);
});

const endsOf = (groups: ReturnType<typeof groupRounds>) =>
  groups.map((group) => (Array.isArray(group) ? group.map(({ to }) => to) : group.to));

test.each([
  ['SffS', [], 0, [10, [20, 30], 40]],
  ['SffS', [], 40, [10, [20, 30], 40]],
  ['ffSffS', [], 20, [10, 20, 30, [40, 50], 60]],
  ['fffS', [15], 0, [[10], [20, 30], 40]],
  ['fffS', [20], 0, [[10], [30], 40]],
  ['rrrS', [], 0, [[10, 20], 30, 40]],
])('the strip of %s with stops at %j, seen from event %i, is %j', (pattern, stops, seq, groups) => {
  const folding = foldingFrom(pattern, stops);
  expect(endsOf(groupRounds(folding, folding.rounds, seq))).toEqual(groups);
});

test.each([
  ['Srrr', 39, 10, [10]],
  ['Srrr', 40, 10, [10, [20, 30], 40]],
  ['Srrr', 39, 20, [10, 20, 30, 40]],
  ['SffS', 39, 10, [10, [20, 30], 40]],
])(
  'a closed fold is left out if it may go on: %s, played to event %i and seen from %i',
  (pattern, played, seq, groups) => {
    const folding = { ...foldingFrom(pattern), branch: cutAfter(branch, played) };
    expect(endsOf(groupRounds(folding, folding.rounds, seq))).toEqual(groups);
  },
);
