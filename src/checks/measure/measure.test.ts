import { readdirSync, readFileSync } from 'node:fs';
import { sweep } from '#testing/vitest/sweep.ts';
import { describe, expect, test } from 'vitest';
import { runToEnd } from '#base/run-to-end.ts';
import { checkMoment } from '#checks/properties.ts';
import { apply } from '#kernel/kernel.ts';
import { checksum, play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { mergeHistograms, summarise } from '#model/load/histogram.ts';
import { LOAD_LIMITS, type Report } from '#model/load/load.ts';
import type { Scenario } from '#model/trace.ts';
import { loadedScenario, loadedServer } from '#testing/toy-protocols/loaded-server.ts';
import { measuredRun } from '#testing/runs/measured-run.ts';
import { sample } from '#testing/vitest/sample.ts';
import { Checkpoints, openCheckpoint, seeking } from './checkpoints.ts';
import { measureProblem } from './limits.ts';
import { measuring } from './measure.ts';
import { sweeping, sweepRates } from './sweep.ts';

const measure = (scenario: Scenario, until: number, warmUp = 0) =>
  measuredRun(loadedServer, scenario, { until, warmUp });
const statesIn = ({ properties }: Report) => Object.fromEntries(properties.map(({ name, state }) => [name, state]));

const ROUGH = loadedScenario(
  { rate: 150, clientTimeout: 200, clientRetries: 2, clientBackoff: 20, clientRetryBudget: 20, queueLimit: 5 },
  `300ms request c1 get /error
   500ms crash s1
   900ms restart s1
   1200ms pause s2
   1500ms crash c2
   1700ms restart c2
   1800ms resume s2
   2100ms pause c1
   2900ms resume c1
   3000ms crash s3
   3000ms crash s3`,
  {
    servers: ['s1', 's2', 's3'],
    clients: ['c1', 'c2'],
    network: { latency: [1, 5], loss: 0.02, duplicate: 0.02, reorder: true },
  },
);

describe('the counts', () => {
  sweep([1, 2, 3])('every request is counted exactly once after every bucket, with seed %i', (seed) => {
    const run = measure({ ...ROUGH, seed }, 4_000);
    let open = 0;
    for (const { begun, ok, refused, failed, unknown, ...bucket } of run.buckets) {
      open += begun - ok - refused - failed - unknown;
      expect(bucket.open).toBe(open);
    }
    expect(run.begun).toBe(run.ok + run.refused + run.failed + run.unknown + run.open);
    expect(Math.min(run.ok, run.refused, run.unknown, run.open, run.sent - run.begun)).toBeGreaterThan(0);
    expect(new Set(Object.values(statesIn(run)))).toEqual(new Set(['holds']));
  });

  test('a measured run has the same events as an ordinary run', { tags: 'slow' }, () => {
    const moments = [...play(loadedServer.protocol, ROUGH, clockSchedulerUntil(ROUGH, 3_999), Infinity)];
    const replies = moments.flatMap(({ effects }) => effects.filter((effect) => effect.type === 'reply'));
    const run = measure(ROUGH, 4_000);
    expect(run.events).toBe(moments.length - 1);
    expect(run.ok).toBe(replies.filter(({ outcome }) => outcome === 'ok').length);
  });

  test('the warm-up is left out of the latency and the throughput, but not out of the counts', () => {
    const run = measure(
      loadedScenario(
        { rate: 10, arrivals: 'even', serviceDistribution: 'constant' },
        '0ms request s1 slowdown 3\n1s request s1 slowdown off',
      ),
      3_000,
      1_000,
    );
    expect(run).toMatchObject({ begun: 30, ok: 30, warmUp: 1_000, throughput: 10, latency: { mean: 20, max: 20 } });
    expect(run.nodes['s1']).toMatchObject({ served: 20, busyMs: 400, queue: 0 });
  });

  test('the checksum repeats, and changes with the seed', { tags: 'slow' }, () => {
    expect(measure(ROUGH, 2_000).checksum).toBe(measure({ ...ROUGH }, 2_000).checksum);
    expect(measure(ROUGH, 2_000).checksum).not.toBe(measure({ ...ROUGH, seed: 2 }, 2_000).checksum);
  });

  test('the plan is marked, including a line that was skipped', () => {
    const marks = measure(ROUGH, 4_000).marks;
    expect(marks.map(({ at }) => at)).toEqual(ROUGH.plan.map(([at]) => at));
    expect(marks.at(-1)).toEqual({ at: 3_000, kind: 'plan', choice: { type: 'crash', node: 's3' }, skipped: true });
  });
});

describe('the properties', () => {
  const SLOW = { rate: 60, clientTimeout: 50, clientRetries: 2, clientRetryBudget: 10 };

  sweep([
    ['request-timeout', 'RequestsAccountedFor'],
    ['discard-late-responses', 'AtMostOneResponse'],
    ['discard-late-responses', 'LittlesLaw'],
    ['client-retry-budget', 'ClientRetryBudgetKept'],
  ])('without %s, %s is violated and marked', (rule, property) => {
    expect(statesIn(measure(loadedScenario(SLOW), 3_000))[property]).toBe('holds');
    const run = measure(loadedScenario(SLOW, '', { off: [rule] }), 3_000);
    const { state, at } = run.properties.find(({ name }) => name === property)!;
    expect(state).toBe('violated');
    expect(run.marks).toContainEqual({ at, kind: 'property', property, guaranteed: true });
  });

  test('properties can be not applicable, not checked, or failed without a guarantee', () => {
    expect(statesIn(measure(loadedScenario({ rate: 10 }), 1_000))['ClientRetryBudgetKept']).toBe('not-applicable');
    const calm = loadedScenario({ rate: 10, clientRetryBudget: 10 }, '200ms clock c1 rate 2');
    expect(statesIn(measure(calm, 2_000))).toMatchObject({
      ClientRetryBudgetKept: 'not-checked',
      LittlesLaw: 'failed-not-guaranteed',
    });
  });

  test('an exception in a node is a violation', () => {
    const run = measure(loadedScenario({ serviceDistribution: 'constant' }, '100ms request c1 get /throw'), 1_000);
    expect(run.properties.at(-1)).toMatchObject({ name: 'no-error', state: 'violated', at: 120 });
    expect(run.marks.at(-1)).toEqual({ at: 120, kind: 'error', node: 's1', error: 'a planted fault' });
  });

  test('a consistency guarantee is never reported as holding, because the history is not checked', () => {
    const run = measuredRun({ ...loadedServer, guarantee: () => 'linearizable' }, ROUGH, { until: 500 });
    expect(statesIn(run)['linearizability']).toBe('not-checked');
  });
});

describe('agreement with theory', () => {
  test('in a closed loop, users = throughput × (latency + think time)', { tags: 'slow' }, () => {
    for (const think of [0, 300]) {
      const { throughput, latency } = measure(
        loadedScenario({ loop: 'closed', users: 50, think, arrivals: 'even', serviceTime: 10 }),
        30_000,
        2_000,
      );
      expect((throughput * (latency!.mean + think)) / 1_000 / 50).toBeCloseTo(1, 2);
    }
  });

  test('a stall hides from the latency since the send, but not from the latency since the intended start', () => {
    const plan = '0ms request c1 users 1 at 100/s\n5000ms pause s1\n6000ms resume s1';
    const run = measure(loadedScenario({ serviceTime: 1, serviceDistribution: 'constant' }, plan), 10_000);
    expect(run.ok).toBe(1_000);
    expect(run.latency).toMatchObject({ mean: 2, p99: 1, max: 1_001 });
    expect(run.intendedLatency).toMatchObject({ p50: 1, p90: 101, p95: 551, p99: 911 });
    expect(Math.round(run.intendedLatency!.mean)).toBe(57);
  });

  // At 80% load the mean of n requests has a relative standard error of 9 / √n, which is 0.8% for these four hours.
  describe('M/M/1 at 80% load with 10 ms of work', { tags: 'slow' }, () => {
    const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8];
    const sampled = sample('M/M/1', SEEDS, { oneIn: 100 });
    const config = { rate: 80, serviceTime: 10, serviceDistribution: 'exponential' };
    const reports: Report[] = [];
    const halfHour = (seed: number) =>
      (reports[seed] ??= runToEnd(measuring(loadedServer, loadedScenario(config, '', { seed }), { until: 1_800_000 })));

    test.each(sampled)('is stable for half an hour with seed %i', (seed) => {
      expect(halfHour(seed)).toMatchObject({ stopped: null, unknown: 0, backlog: { growing: false } });
    });

    // Fewer runs vary too much for this tolerance.
    test.runIf(sampled.length === SEEDS.length)('has a mean and a p99 within 5% of theory (only in test:full)', () => {
      const { mean, p99 } = summarise(mergeHistograms(SEEDS.map((seed) => halfHour(seed).histogram)))!;
      expect(Math.abs(mean / 50 - 1)).toBeLessThan(0.05);
      expect(Math.abs(p99 / (50 * Math.log(100)) - 1)).toBeLessThan(0.05);
    });
  });
});

describe('checkpoints', () => {
  test('a cloned checkpoint continues as an ordinary run that ends in the next one', { tags: 'slow' }, () => {
    const scenario = { ...ROUGH, off: ['discard-late-responses'] };
    const checkpoints = new Checkpoints();
    measuredRun(loadedServer, scenario, { until: 4_000, checkpoints });
    expect(checkpoints.size).toBe(4);
    for (const at of [0, 1_000, 2_000]) {
      const checkpoint = structuredClone(checkpoints.before(at)!);
      const scheduler = clockSchedulerUntil(scenario, at + 999);
      let { world } = checkpoint;
      let checkState = openCheckpoint(loadedServer, scenario, checkpoint);
      for (let next = scheduler(world); next !== null; next = scheduler(world)) {
        const moment = apply(loadedServer.protocol, scenario, world, next[1], next[0]);
        checkState = checkMoment(loadedServer, checkState, moment, world);
        world = moment.world;
      }
      const following = checkpoints.before(at + 1_000)!;
      expect(checksum(world)).toBe(checksum(following.world));
      expect(checkState).toEqual(openCheckpoint(loadedServer, scenario, following));
    }
  });

  test('a long run keeps fewer checkpoints, and any second can still be opened', { tags: 'slow' }, () => {
    const scenario = loadedScenario({ rate: 1 });
    const checkpoints = new Checkpoints();
    runToEnd(measuring(loadedServer, scenario, { until: 1_300_000, checkpoints }));
    expect(checkpoints.size).toBeLessThan(600);
    expect(checkpoints.before(777_000)!.at).toBe(776_000);
    const [near, far] = [checkpoints, undefined].map((kept) =>
      runToEnd(seeking(loadedServer, scenario, 777_000, kept)),
    );
    expect(near).toEqual(far);
  });
});

describe('limits', () => {
  const problem = (scenario: Scenario, until = 1_000, warmUp = 0) =>
    measureProblem(loadedServer, scenario, until, warmUp)?.en;
  const two = { clients: ['c1', 'c2'] };

  test('too much load is refused before the run starts', () => {
    expect(problem(loadedScenario({ rate: 10_000 }, '', { clients: ['c1', 'c2', 'c3'] }))).toBeUndefined();
    const both = loadedScenario({}, '0ms request c1 load 6000/s\n9s request c2 burst 6000/s for 1s', two);
    expect(problem(both)).toBe('12,000 requests per second is above the limit of 10,000; lower the rate');
    expect(() => measure(both, 1_000)).toThrow('above the limit');
    expect(problem(loadedScenario({}, '0ms request c1 users 6000\n0ms request c2 users 6000', two))).toMatch(
      '12,000 users',
    );
    expect(problem(loadedScenario({ rate: 10_000 }), 600_000)).toMatch('limit of 5,000,000 requests');
  });

  test('a run needs load, a duration, and time after its warm-up', () => {
    expect(problem(loadedScenario({}))).toMatch('no load');
    for (const until of [0, NaN, 3_600_001]) expect(problem(ROUGH, until)).toMatch('must last from 100 ms to 3,600 s');
    expect(problem(ROUGH, 1_000, 950)).toMatch('nothing to measure');
  });

  test('the caller can stop a run and still gets a report', () => {
    const run = measuring(loadedServer, ROUGH, { until: 60_000 });
    for (let bucket = 0; bucket < 5; bucket++) run.next();
    expect(run.next(true)).toMatchObject({
      done: true,
      value: { stopped: 'cancelled', duration: 500, warmUp: 0, ok: measure(ROUGH, 500).ok },
    });
  });

  test('a growing backlog is reported, and a draining one is not', () => {
    expect(measure(loadedScenario({ rate: 100 }), 5_000).backlog).toMatchObject({ growing: true });
    const drains = measure(loadedScenario({ rate: 40 }, '0ms request c1 burst 500/s for 1s'), 5_000).backlog;
    expect(drains.growing).toBe(false);
    expect(drains.queued).toBeGreaterThan(300);
  });

  test('a run stops when its backlog reaches the limit', { tags: 'slow' }, () => {
    const { stopped, duration, backlog } = runToEnd(
      measuring(loadedServer, loadedScenario({ rate: 10_000 }), { until: 60_000 }),
    );
    expect([stopped, Math.round(duration / 1_000)]).toEqual(['backlog', 10]);
    expect(backlog.queued).toBeLessThan(LOAD_LIMITS.backlog * 1.02);
  });

  test('a second beyond that limit cannot be opened', { tags: 'slow' }, () => {
    expect(() => runToEnd(seeking(loadedServer, loadedScenario({ rate: 10_000 }), 60_000))).toThrow('were waiting');
  });

  test('a run stops when users who never think are answered instantly', { tags: 'slow' }, () => {
    const scenario = loadedScenario({ loop: 'closed', users: 500, think: 0, serviceTime: 0 });
    expect(measure(scenario, 60_000).stopped).toBe('eventsPerSecond');
  });

  test('a paused node fills only its own inbox', { tags: 'slow' }, () => {
    const scenario = loadedScenario({ rate: 5_000, serviceTime: 0 }, '1ms pause s1', { servers: ['s1', 's2'] });
    const run = measure(scenario, 600);
    expect(run.overflowed).toBeGreaterThan(100);
    expect(run.open - run.overflowed).toBe(1_024);
  });
});

test('a sweep raises the load until the servers are overloaded', { tags: 'slow' }, () => {
  const scenario = loadedScenario({ loop: 'closed' });
  expect(sweepRates(loadedServer, scenario)).toEqual([5, 15, 25, 30, 35, 40, 42.5, 45, 47.5, 50, 55]);
  const [calm, busy, over] = runToEnd(sweeping(loadedServer, scenario, [10, 40, 100], { until: 10_000 }));
  expect([calm, busy, over].map((point) => point!.overloaded)).toEqual([false, false, true]);
  expect(busy!.latency!.mean).toBeGreaterThan(calm!.latency!.mean);
  expect([calm!.errors, Math.round(over!.throughput / 5)]).toEqual([0, 10]);
  expect(() => sweeping(loadedServer, scenario, [10, 20_000], { until: 1_000 }).next()).toThrow('above the limit');
});

test('a sweep keeps the plan’s faults', () => {
  const scenario = loadedScenario({}, '2s crash s1');
  const [point] = runToEnd(sweeping(loadedServer, scenario, [10], { until: 10_000, warmUp: 0 }));
  // The server answers for a fifth of the time.
  expect(point!.throughput).toBeCloseTo(2, 0);
});

test('the measurement imports no protocol, and only the theory knows about service times', () => {
  const files = readdirSync(import.meta.dirname).filter((file) => /(?<!\.test)\.ts$/.test(file));
  const matching = (pattern: RegExp) =>
    files.filter((file) => pattern.test(readFileSync(`${import.meta.dirname}/${file}`, 'utf8')));
  expect(files).toContain('measure.ts');
  expect(matching(/#protocols|\.config\b/)).toEqual([]);
  expect(matching(/serviceMs|serviceTime|workers|randomAt/)).toEqual(['theory.ts']);
  expect(matching(/theory\.ts/)).toEqual(['sweep.ts']);
});
