/** Tests the lock chart, using the database lock as the simplest service. */
import type { LockPanel } from '#model/panels/panels.ts';
import { parsePlan } from '#model/text.ts';
import { replayScenario } from '#testing/runs/scenario-run.ts';
import { lockPictures } from '#testing/subjects/lock-picture.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { expect, test } from 'vitest';
import rowLock from './index.ts';

const pictureAt = lockPictures(rowLock);

const barsOf = ({ lanes }: LockPanel, lane: number) =>
  [...lanes[lane]!.rows.flatMap(({ bars }) => bars), ...lanes[lane]!.outages].map(
    ({ kind, from, to, until }) => `${kind} ${from}-${to ?? `(${until ?? ''})`}`,
  );

test.each([
  ['paused-holder', 400, 'plain', 'No client has requested a lock yet.'],
  ['paused-holder', 505, 'plain', 'No client holds x. Waiting: c1.'],
  ['paused-holder', 600, 'good', 'c1 thinks it holds x until 1.47 s; n1 has granted it to c1 until 1.51 s.'],
  [
    'paused-holder',
    1_600,
    'warn',
    'c1 is paused and still thinks it holds x; n1 has granted it to c1 until 1.51 s. Waiting: c2.',
  ],
  ['paused-holder', 1_900, 'bad', 'c1 is paused and still thinks it holds x; n1 granted it to c2 at 1.73 s.'],
  ['paused-holder', 2_500, 'bad', 'c1 is paused and still thinks it holds x; c1’s grant expired at 1.73 s.'],
  ['paused-holder', 3_400, 'plain', 'n2 refused c1’s write: its token 1 is older than 2.'],
  ['paused-holder-unprotected', 3_400, 'bad', 'c1’s write with token 1 overwrote c2’s update with token 2.'],
  ['no-expiry', 3_000, 'warn', 'No client thinks it holds x; n1 has granted it to c1. Down: c1. Waiting: c2.'],
  [
    'look-then-write',
    600,
    'bad',
    'c1 thinks it holds x until 1.49 s and c2 thinks it holds x until 1.493 s; n1 has granted it to c1 and c2.',
  ],
])('the summary of %s at %i ms', (id, time, mood, text) => {
  expect(pictureAt(id, time).summary).toMatchObject({ mood, text });
});

test('with two locks, the summary describes the one at risk in full, and rows name their lock', () => {
  const plan = parsePlan('100ms request c1 lock x\n100ms request c2 lock y\n300ms pause c2');
  const { summary, lanes } = pictureAt('two-clients', 900, { plan });
  expect(summary.text).toBe(
    'c2 is paused and still thinks it holds y; n1 has granted it to c2 until 1.11 s. The lock x is granted to c1.',
  );
  expect(lanes[1]!.rows.map(({ label }) => label)).toEqual(['holds y', 'thinks it holds y']);
  expect(lanes[0]!.rows[0]!.marks.map(({ kind }) => kind)).toEqual(['renewed', 'renewed']);
});

test('a holder stops using the lock one margin before its grant ends', () => {
  expect(barsOf(pictureAt('paused-holder', 600), 0)).toEqual([
    'granted 510-(1510)',
    'waiting 500-520',
    'believed 520-(1470)',
    'margin 1470-1510',
  ]);
});

test('a paused holder thinks it holds the lock after its grant ends, overlapping with the next holder', () => {
  const picture = pictureAt('paused-holder', 3_400);
  expect(barsOf(picture, 0)).toEqual([
    'granted 510-1730',
    'waiting 500-520',
    'believed 520-2900',
    'stale 1730-2900',
    'paused 650-2900',
  ]);
  expect(barsOf(picture, 1)).toEqual(['granted 1730-2091', 'waiting 700-1740', 'believed 1740-2081']);
  expect(picture.conflicts).toMatchObject([{ from: 1_740, to: 2_081 }]);
  expect(picture.limits.met[0]!.text).toMatch(/^“No client thinks it holds a lost lock” did not hold .* a pause of c1/);
});

test('the table highlights only a client that thinks it holds a lock without a grant', () => {
  const cells = pictureAt('paused-holder', 1_900).holders.rows.map((row) => row.cells.slice(1, 4));
  expect(cells).toEqual([
    [{ text: 'x', mood: 'bad' }, { text: 'nothing', mood: 'bad' }, '1'],
    [{ text: 'x', mood: 'plain' }, { text: 'x', mood: 'plain' }, '2'],
  ]);
});

test('a crash ends the client’s use of the lock, but not its grant', () => {
  const picture = pictureAt('no-expiry', 3_000);
  expect(barsOf(picture, 0)).toEqual(['granted 510-()', 'waiting 500-520', 'believed 520-650', 'down 650-()']);
  expect(picture.queues[0]!.places.map(({ text }) => text)).toEqual(['c1, token 1, holds the lock', 'c2 is waiting']);
});

test.each([
  ['paused-holder', 'refused', 'c2'],
  ['paused-holder-unprotected', 'harmful', 'c1'],
  ['check-outside-transaction', 'harmful', 'c1'],
])('the resource in %s: the late write is %s', (id, kind, value) => {
  const [list] = pictureAt(id, 3_400).lists;
  expect(list!.operations.at(-1)).toMatchObject({ kind, label: 'c1 write' });
  expect(list!.figures[0]!.value).toBe(value);
});

test('a client is marked while it thinks it holds a lock, and is offered the matching commands', () => {
  const plan = parsePlan('100ms request c1 lock y');
  const { nodes } = replayScenario(rowLock, 'two-clients', { plan }).world;
  const [c1, c2, n2] = ['c1', 'c2', 'n2'].map((id) => rowLock.views.en.node(nodes[id]!, id));
  expect(c1).toMatchObject({
    holds: { text: 'thinks it holds y', sure: true },
    acts: ['workload 400ms'],
  });
  expect([c2!.holds, c2!.acts]).toEqual([undefined, ['rlock x', 'workload 400ms']]);
  expect(n2!.store).toBe(true);
});

test('a property that did not hold after a pause is excused, and the others are not', () => {
  const checkState = playedBranch(rowLock, 'paused-holder').checkStates.at(-1)!;
  const excused = checkState.excused.map(({ property }) => property);
  expect(excused.toSorted()).toEqual(['BeliefInside']);
});
