/**
 * The store under heavy load. The runs are shorter than the standard run, which `npm run bench -- store` measures.
 * `measured/experiments.test.ts` covers 1,000 users with a leader crash, and the retry storms.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { loadedScenario, loadedServer } from '#testing/toy-protocols/loaded-server.ts';
import { countBetween, measuredRun } from '#testing/runs/measured-run.ts';
import { consecutiveSeeds } from '#testing/checkers/random-checks.ts';
import { runsAllCases, sample } from '#testing/vitest/sample.ts';
import { failuresOf, measureStore } from '#testing/subjects/store-run.ts';
import { initialLayout, ownerOf } from './node/layout.ts';
import { storeScenario } from './scenarios/scenarios.ts';

describe('queueing theory', () => {
  // Both runs have the same arrivals and service times. The load generator's tests compare the bare server with theory.
  test('one copy at 80% load has the latency of an M/M/1 queue', () => {
    const load = { rate: 80, serviceTime: 10, serviceDistribution: 'exponential', startAfter: 500 };
    const single = { shards: 1, copies: 1, routers: 1, linger: 0, diskLatency: 0, routerTimeout: 5_000 };
    const { latency } = measureStore(storeScenario({ ...single, ...load }, '0ms latency 0ms'), 30_000);
    const bare = measuredRun(loadedServer, loadedScenario(load), { until: 30_000 }).latency!;
    expect(Math.abs(latency!.mean / bare.mean - 1)).toBeLessThan(0.01);
    expect(Math.abs(latency!.p99 / bare.p99 - 1)).toBeLessThan(0.01);
  });

  test('without think time, the mean latency times the throughput is the number of users', () => {
    const { latency, throughput } = measureStore(storeScenario({ loop: 'closed', users: 100, think: 0 }), 4_000, 1_000);
    expect(Math.abs((latency!.mean * throughput) / 1_000 / 100 - 1)).toBeLessThan(0.02);
  });
});

/** Shards are four times slower here, so that a quarter of the requests saturate them. */
const SLOW = { serviceTime: 4 };

// A store is full when its busiest shard is. Among six shards, the hot key k1 (13%) happens to have only cold
// neighbours with hash sharding, which therefore gains more than the other schemes.
const GAINS = [
  ['hash', 1.84],
  ['consistent-hash', 1.48],
] as const;

// The next test covers the gain from more shards in the sample.
test.runIf(runsAllCases()).each(GAINS)(
  'with %s sharding, six shards carry %d times the load of three, as their busiest shares predict',
  (sharding, gain) => {
    const [three, six] = [3, 6].map((shards) => {
      const scenario = storeScenario({ ...SLOW, sharding, shards, loop: 'closed', users: 200, think: 0 });
      const layout = initialLayout(scenario.config);
      const weights = Array.from({ length: shards }, () => 0);
      for (let rank = 1; rank <= 1_000; rank++) weights[ownerOf(layout, `k${rank}`)]! += rank ** -0.99;
      return { busiest: Math.max(...weights), throughput: measureStore(scenario, 10_000, 3_000).throughput };
    });
    expect(three!.busiest / six!.busiest).toBeCloseTo(gain, 2);
    expect(Math.abs(six!.throughput / three!.throughput / gain - 1)).toBeLessThan(0.08);
  },
);

describe('with a p99 of at most 130 ms, six shards carry 1.7 to 2 times the load of three', () => {
  const p99 = (shards: number, rate: number) =>
    measureStore(storeScenario({ ...SLOW, shards, rate, startAfter: 500 }), 8_000, 1_000).latency!.p99;

  const CAPACITIES = [
    [3, 600, 650],
    [6, 1_100, 1_200],
  ] as const;

  test.each(sample('capacities', CAPACITIES, { oneIn: 10 }))(
    '%i shards carry between %i and %i requests per second',
    (shards, less, more) => {
      expect(p99(shards, less)).toBeLessThanOrEqual(130);
      expect(p99(shards, more)).toBeGreaterThan(130);
    },
  );
});

test.each(['raft', 'multi-paxos', 'zab', 'primary-sync'])(
  '%s gives no wrong answer when a leader crashes',
  (replication) => {
    const config = { replication, shards: 1, rate: 60, keys: 3, clientTimeout: 500, clientRetries: 2 };
    for (const seed of sample(`crashes with ${replication}`, consecutiveSeeds(20), { oneIn: 5 })) {
      const plan = `${800 + seed}ms crash leader:s1 lose 5\n${900 + 50 * seed}ms restart crashed:s1`;
      const run = measureStore(storeScenario(config, plan, seed), 2_500);
      expect(failuresOf(run), `seed ${seed}`).toEqual({});
      expect(countBetween(run, 'ok', 2_000, 2_500), `seed ${seed}`).toBeGreaterThan(10);
    }
  },
);

test('routers that are paused for 5 s cause no election', () => {
  const plan = ['r1', 'r2', 'r3'].map((router) => `1s pause ${router}\n6s resume ${router}`).join('\n');
  const run = measureStore(storeScenario({ rate: 700, check: false }, plan), 7_000);
  expect(run.overflowed).toBeGreaterThan(0);
  expect(run.marks.filter(({ kind, at }) => kind === 'leader' && at >= 1_000)).toEqual([]);
});
