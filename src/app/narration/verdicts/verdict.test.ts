import { expect, test, vi } from 'vitest';
import { parse } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { eventually } from '#testing/vitest/eventually.ts';
import { scenarioBranch } from '#testing/runs/scenario-branch.ts';
import { replayInSlices } from '#app/run/replay-in-slices.ts';
import { firstViolation, violatedAt, type Branch } from '#app/run/branch.ts';
import { keyEvents } from '#app/run/key-events.ts';
import { Lab } from '#app/lab.ts';
import { sequentialAt } from '#app/run/checkers/guarantee.ts';
import { NO_HISTORY, recordMoment } from '#checks/history.ts';
import { checkHistory } from '#checks/consistency.ts';
import { verdictAt } from './verdict.ts';
import { convergenceAt, eventsInside, involvedIn, orderAt } from './verdict-details.ts';

test('without duplicate detection, the read that sees a repeated command is the first wrong operation', () => {
  const branch = scenarioBranch(raft, 'duplicate-request-broken', 300);
  expect(verdictAt(branch, 288)).toMatchObject({ state: 'holds', hasResults: true, wrong: null });
  const verdict = verdictAt(branch, 300);
  expect(verdict).toEqual({
    state: 'wrong',
    unchecked: null,
    promise: 'linearizable',
    hasResults: true,
    wrong: { op: 'c1.3', client: 'c1', command: 'get x', result: 'aa', seq: 289, refused: false, instead: ['a'] },
    violated: 289,
  });
  expect(violatedAt(branch, 288)).toBe(true); // A property is violated here. The guarantee is violated one event later, where playback stops again.
  expect(firstViolation(branch, 288, 300)).toBe(289);
  expect(firstViolation(branch, 289, 300)).toBeNull();
});

test('orderAt lists only the operations before the first wrong one', () => {
  const branch = scenarioBranch(raft, 'duplicate-request-broken', 300);
  expect(orderAt(branch, 288)).toEqual(['c1.1', 'c1.2']);
  expect(orderAt(branch, 300)).toEqual(['c1.1', 'c1.2']);
});

test('a stale read from a deposed leader spans four events', () => {
  const branch = scenarioBranch(raft, 'stale-read', 300);
  const { wrong } = verdictAt(branch, 300);
  expect(wrong).toMatchObject({ client: 'c1', command: 'get x local', result: '1', instead: ['2'] });
  const operation = branch.histories[300]!.operations.chunks.flat().find(({ op }) => op === wrong!.op)!;
  const inside = eventsInside(branch, 'c1', operation.invoked.seq, wrong!.seq);
  expect(inside.map((seq) => branch.moments[seq]!.node)).toEqual(['c1', 'n1', 'c1']);
});

test('under a weaker guarantee a stale read is not a violation, and that guarantee is checked', async () => {
  const branch = scenarioBranch(zab, 'stale-read', 110);
  const verdict = verdictAt(branch, 110);
  expect(verdict).toMatchObject({ state: 'wrong', promise: 'sequential', violated: null });
  expect(violatedAt(branch, 110)).toBe(false);
  expect(await sequentialAt(branch, 110)).toBe(true);
});

test('a client that reads a value it has already overwritten violates sequential consistency', () => {
  const branch = scenarioBranch(zab, 'stale-read', 110);
  // The same run with c2's read attributed to c1, so that c1 reads a value that it has overwritten.
  const history = branch.moments
    .map((moment) => ({ ...moment, node: moment.node === 'c2' ? 'c1' : moment.node }))
    .reduce(recordMoment, NO_HISTORY);
  expect(checkHistory(branch, history, 'sequential', 20_000)).toMatchObject({ property: 'sequential-consistency' });
});

test('runs with initial disks are checked only if the disks determine the initial state', () => {
  const run = scenarioBranch(twoPhase, 'presumed-abort', 30);
  expect(verdictAt(run, 30)).toMatchObject({ state: 'holds', hasResults: true });
  expect(verdictAt(scenarioBranch(raft, 'figure-7', 30), 30)).toMatchObject({
    state: 'unjudged',
    unchecked: 'starting-disks',
    promise: null,
  });
});

test(
  'an eventually consistent store is checked for convergence, and its first non-linearizable result is shown',
  { tags: 'slow' },
  () => {
    const skewed = scenarioBranch(ring, 'clock-skew', 2_000);
    const end = skewed.moments.length - 1;
    expect(verdictAt(skewed, end)).toMatchObject({ state: 'wrong', promise: 'convergent', violated: null });
    expect(convergenceAt(skewed, end)).toEqual({ property: 'TreesEqual', violated: null });
    const apart = scenarioBranch(ring, 'no-anti-entropy', 5_000);
    const { violated } = convergenceAt(apart, apart.moments.length - 1);
    expect([violatedAt(apart, violated! - 1), violatedAt(apart, violated!)]).toEqual([false, true]);
  },
);

test('only the first wrong operation and the writers of its actual and expected results are involved', () => {
  const branch = scenarioBranch(raft, 'stale-read', 300);
  const commands = involvedIn(branch).map((op) => {
    const operation = branch.histories
      .at(-1)!
      .operations.chunks.flat()
      .find((one) => one.op === op)!;
    return raft.commands.print(operation.command);
  });
  expect(commands).toEqual(['get x local', 'put x 2', 'put x 1']);
  expect(involvedIn(scenarioBranch(raft, 'first-election', 50))).toEqual([]);
});

test('playback also stops when a guarantee weaker than linearizability is violated', async () => {
  // n1 has applied a transaction twice, so no order explains the read.
  const broken = zab.scenarios.find(({ id }) => id === 'fuzzy-snapshot-broken')!.scenario;
  const scenario: Scenario = { ...broken, plan: [...broken.plan, [1_900, parse('request c1>n1 get z')]] };
  const shared = { trace: { version: 1 as const, scenario, script: [], length: 300 }, position: 0, checksum: null };
  const { branch } = await replayInSlices(zab, shared, () => {});
  const violated = firstOf(branch.promises);
  expect([
    await sequentialAt(branch, violated - 1),
    await sequentialAt(branch, violated),
    violatedAt(branch, violated),
  ]).toEqual([true, false, true]);
  expect([
    firstViolation(branch, violated - 1, 300),
    firstViolation(branch, violated, 300),
    keyEvents.after(branch, violated - 1) === violated,
  ]).toEqual([violated, null, true]);

  const lab = new Lab(async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null }), zab, scenario, {
    speed: Infinity,
  });
  // The server's wrong data violates a property before any client reads it, and playback would stop there first.
  const start = violated - 5;
  await lab.openShared(zab, { ...shared, trace: { ...shared.trace, length: start }, position: start }, null);
  vi.stubGlobal('requestAnimationFrame', (frame: FrameRequestCallback) =>
    setTimeout(() => frame(performance.now()), 1),
  );
  lab.play();
  await eventually(() => expect(lab.store.getState()).toMatchObject({ status: 'violated', cursor: violated }));
  vi.unstubAllGlobals();
});

function firstOf(promises: Branch['promises']): number {
  return promises.find((seq) => seq !== null)!;
}
