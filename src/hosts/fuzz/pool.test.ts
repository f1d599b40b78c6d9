/** Workers divide the seeds between them, and must find the same as a single worker. */
import { workerThread } from '#library/thread.ts';
import { Fuzzer } from '#checks/fuzz/fuzzer.ts';
import { Shrink } from '#checks/fuzz/shrink.ts';
import type { Trace } from '#model/trace.ts';
import raft from '#protocols/raft/index.ts';
import { raftTests } from '#protocols/raft/verify/random-tests.ts';
import { gossipPlugin, gossipTests } from '#testing/toy-protocols/gossip-plugin.ts';
import { withThrowingCheck } from '#testing/checkers/planted-bug.ts';
import { expect, test } from 'vitest';
import { fuzzerInPlace } from './in-place.ts';
import { FuzzPool, shrinkInWorker, type FuzzProgress, type FuzzRange } from './pool.ts';
import type { WorkerLike } from '#hosts/nodes/worker-link.ts';

const QUIET: FuzzRange = { protocol: 'gossip', off: [], from: 1, last: 12, properties: [] };
const PLANTED: FuzzRange = { ...QUIET, properties: ['Short Lists'] };
const THROWING: FuzzRange = { ...QUIET, last: 6 };
const inPlace = () => fuzzerInPlace(async () => gossipPlugin);

/** Runs a pool until it ends. `each` receives every progress report and may control the pool. */
function fuzzed(
  range: FuzzRange,
  workers: number,
  spawn: () => WorkerLike,
  each: (pool: FuzzPool, progress: FuzzProgress) => void = () => {},
): Promise<FuzzProgress> {
  return new Promise((resolve) => {
    const pool: FuzzPool = new FuzzPool(
      range,
      workers,
      (progress) => {
        queueMicrotask(() => each(pool, progress));
        if (!['running', 'paused'].includes(progress.state)) resolve(progress);
      },
      spawn,
    );
  });
}

test('real threads find the same violation as the current thread, and count their runs', { tags: 'slow' }, async () => {
  const range: FuzzRange = {
    protocol: 'raft',
    off: ['majority-quorum'],
    from: 1,
    last: 60,
    properties: ['CommittedOnQuorum'],
  };
  const hunt = new Fuzzer(raft, raftTests, { off: range.off, from: 1, step: 1, properties: range.properties! });
  const found = hunt.advance(Infinity)!;
  const { state, found: theirs, tally } = await fuzzed(range, 2, () => workerThread('hosts/fuzz/fuzz.worker.ts'));
  expect(state).toBe('found');
  expect(theirs).toEqual(found);
  expect(tally.runs).toBeGreaterThanOrEqual(hunt.tally.runs);
  const small = await shrinkInWorker(
    { protocol: 'raft', trace: found.trace, property: found.verdict.property },
    () => {},
    new AbortController().signal,
    () => workerThread('hosts/fuzz/fuzz.worker.ts'),
  );
  const shrink = new Shrink(raft, found.trace, found.verdict.property);
  while (!shrink.advance(Infinity));
  expect(small).toEqual(shrink.trace);
});

test.each([1, 2, 5])('with %i workers the lowest failing seed wins, whichever is found first', async (workers) => {
  const late: typeof gossipPlugin = {
    ...gossipPlugin,
    randomTests: async () => (seed, off) => ({ ...gossipTests(seed, off), until: seed < 4 ? 10 : 2_000 }),
  };
  const { state, found } = await fuzzed(PLANTED, workers, () => fuzzerInPlace(async () => late));
  expect([state, found?.seed]).toEqual(['found', 4]);
});

test('without a violation, every seed runs once and the pool reports the end', { tags: 'slow' }, async () => {
  const { state, tally, found, failures } = await fuzzed(QUIET, 3, inPlace);
  expect([state, tally.runs, found, failures]).toEqual(['ended', 12, null, []]);
  expect(tally.millis).toBeGreaterThan(12 * 1_000);
});

test('a paused pool runs nothing until it is resumed', { tags: 'slow' }, async () => {
  const heard: string[] = [];
  const { promise: ended, resolve: end } = Promise.withResolvers<void>();
  const pool = new FuzzPool(
    { ...QUIET, last: 30 },
    2,
    ({ state }) => {
      if (heard.at(-1) !== state) heard.push(state);
      if (state === 'ended') end();
    },
    inPlace,
  );
  pool.pause();
  const { worked } = pool.progress;
  // A second pool with the same work finishes while the first stays paused.
  expect(await fuzzed({ ...QUIET, last: 30 }, 2, inPlace)).toMatchObject({ state: 'ended' });
  expect(pool.progress).toMatchObject({ state: 'paused', worked, tally: { runs: 0 } });
  pool.resume();
  await ended;
  expect([heard, pool.progress.tally.runs]).toEqual([['paused', 'running', 'ended'], 30]);
});

test('without a last seed it runs until stopped, and keeps its results', { tags: 'slow' }, async () => {
  const { state, tally } = await fuzzed({ ...QUIET, last: null }, 2, inPlace, (pool, progress) => {
    if (progress.state === 'running') pool.stop();
  });
  expect(state).toBe('stopped');
  expect(tally.runs).toBeGreaterThan(0);
});

const SEED_5_FAILED = 'seed 5 could not be tested, because a worker failed: planted';

test.each([1, 2, 5])('with %i workers, the lowest seed that throws twice ends an endless search', async (workers) => {
  const plugin = withThrowingCheck(gossipPlugin, (seed) => seed === 5 || seed === 6);
  const progress = await fuzzed({ ...THROWING, last: null }, workers, () => fuzzerInPlace(async () => plugin));
  expect(progress).toMatchObject({ state: 'failed', error: SEED_5_FAILED });
});

test('seeds that throw only once are repeated, and none is lost', async () => {
  const flaky = new Set([1, 2, 3, 5]);
  const plugin = withThrowingCheck(gossipPlugin, (seed) => flaky.delete(seed));
  const { state, tally, failures, error } = await fuzzed(THROWING, 1, () => fuzzerInPlace(async () => plugin));
  expect([state, tally.runs, failures.length, error]).toEqual(['ended', 6, 4, null]);
});

test('a pool that is stopped before it has repeated a failed seed fails', async () => {
  const plugin = withThrowingCheck(gossipPlugin, (seed) => seed === 5);
  const spawn = () => fuzzerInPlace(async () => plugin);
  const progress = await fuzzed(THROWING, 1, spawn, (pool, { failures }) => {
    if (failures.length > 0) pool.stop();
  });
  expect(progress).toMatchObject({ state: 'failed', error: SEED_5_FAILED, failures: { length: 1 } });
});

test('a violation is reported although a higher seed throws', async () => {
  const plugin = withThrowingCheck(gossipPlugin, (seed) => seed === 2);
  const progress = await fuzzed(PLANTED, 2, () => fuzzerInPlace(async () => plugin));
  expect(progress).toMatchObject({ state: 'found', found: { seed: 1 }, error: null });
});

test('a protocol that cannot be loaded fails the pool, with the reason', async () => {
  const { state, error } = await fuzzed(QUIET, 1, () =>
    fuzzerInPlace(() => Promise.reject(new Error('no such protocol'))),
  );
  expect([state, error]).toEqual(['failed', 'seed 1 could not be tested, because a worker failed: no such protocol']);
});

test('the pool fails with a message where workers are forbidden', async () => {
  const { state, failures } = await fuzzed(QUIET, 1, () => {
    throw new Error('not in this frame');
  });
  expect([state, failures[0]]).toEqual(['failed', 'workers are not allowed here: Error: not in this frame']);
});

test('aborting a shrink terminates its worker and rejects', async () => {
  const trace: Trace = { version: 1, scenario: gossipTests(1, []).scenario, script: [], length: 40 };
  const [now, soon] = [AbortSignal.abort(), new AbortController()];
  await expect(
    shrinkInWorker({ protocol: 'gossip', trace, property: 'Short Lists' }, () => {}, now, inPlace),
  ).rejects.toThrow('stopped');
  const waiting = shrinkInWorker(
    { protocol: 'gossip', trace, property: 'Short Lists' },
    () => {},
    soon.signal,
    inPlace,
  );
  soon.abort();
  await expect(waiting).rejects.toThrow('stopped');
});
