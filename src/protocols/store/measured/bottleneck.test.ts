/** @module-tag slow */
import { expect, test } from 'vitest';
import type { Scenario } from '#model/trace.ts';
import { storeScenario } from '#protocols/store/scenarios/scenarios.ts';
import { measureStore } from '#testing/subjects/store-run.ts';
import { storeBottleneck } from './bottleneck.ts';

/** Each shard can serve 50 calls per second. */
const SLOW = {
  shards: 2,
  serviceTime: 20,
  serviceDistribution: 'constant',
  keyDistribution: 'uniform',
  startAfter: 400,
};
const CROWD = { loop: 'closed', users: 20, think: 0 };

function bottleneckOf(config: Scenario['config'], plan = '') {
  const scenario = storeScenario({ ...SLOW, ...config }, plan);
  const { text, node, saturated } = storeBottleneck(scenario, measureStore(scenario, 2_500, 1_000));
  return { text: text.en, node, saturated };
}

test.each<[string, Scenario['config'], string, RegExp]>([
  ['the only shard', { ...CROWD, shards: 1 }, '', /is s1., which was 100% busy .* because its shard is the only one/],
  ['evenly loaded shards', { rate: 150 }, '', /spread evenly/],
  ['a hot key', { rate: 120, keys: 1 }, '', /owns the hot key k1, which gets 100%/],
  [
    'a hot range',
    { rate: 200, workload: 'ycsb-d', keyDistribution: 'zipf', sharding: 'range', shards: 4 },
    '',
    /served \d+% of all calls, where an even share is 25%/,
  ],
  [
    'a slow follower',
    { rate: 90, readFrom: 'any', routerTimeout: 5_000, workload: 'ycsb-c' },
    '0ms request s2c slowdown 8',
    /is s2c, .* took 1\d\d ms instead of 20 ms/,
  ],
  ['work that comes too late', { rate: 120, shards: 1, clientTimeout: 200 }, '', /after their users had given up/],
  [
    'resent calls',
    { ...CROWD, users: 10, shards: 1, copies: 1, routerTimeout: 50, dropDuplicates: false, routerRetryBudget: 0 },
    '',
    /retries made the shards serve/,
  ],
  ['a shard during a move', { rate: 200, keys: 1, spareShards: 1 }, '2s request monitor add-shards 1', /keys moved/],
  [
    'a short overload',
    { rate: 20, shards: 1, queueLimit: 2 },
    '1s request c1 burst 300/s for 200ms',
    /rejected \d+ calls/,
  ],
  [
    'a storm late in the run',
    { rate: 20, shards: 1 },
    '2s request c1 load 400/s',
    /was [3-7]\d% busy with on average \d\d calls/,
  ],
  ['a lock', { ...CROWD, serviceTime: 1, workload: 'ycsb-f', locks: 'fenced', keys: 1 }, '', /lock contention/],
  ['the balancer', { ...CROWD, serviceTime: 1, maxConnections: 1 }, '', /connection limit of lb1/],
  ['a shard without a leader', { rate: 20 }, '0ms partition s2a | s2b | s2c', /s2, which had no leader for 100%/],
  [
    'a shard without a majority',
    { rate: 20 },
    '0ms crash s2a\n0ms crash s2b',
    /s2, which had too few running copies for 100%/,
  ],
  [
    'a paused shard',
    { rate: 20 },
    '1s pause s2a\n1s pause s2b\n1s pause s2c',
    /s2, which had too few running copies for 100%/,
  ],
  [
    'a primary without replicas',
    { rate: 20, replication: 'primary-sync' },
    '1s crash s1b\n1s crash s1c',
    /s1, which had too few running copies/,
  ],
  [
    'an added shard',
    { rate: 20 },
    '500ms request monitor add-shards 1\n1750ms crash s3a\n1750ms crash s3b\n1750ms crash s3c',
    /s3, which had too few running copies/,
  ],
  ['a crashed client', { rate: 20 }, '1750ms crash c1', /is c1, which was down or paused for 50%/],
  ['a crashed balancer', { rate: 20 }, '0ms crash lb1', /is lb1, which was down or paused for 100%/],
  [
    'all routers',
    { rate: 20, routers: 2 },
    '0ms crash r1\n1s pause r2\n1750ms resume r2',
    /the routers, which were all down or paused for 50%/,
  ],
  ['the network', { rate: 20 }, '0ms cut c1-lb1', /no request succeeded.*“cut c1-lb1” was still in force/],
])('the bottleneck is found when it is %s', (_title, config, plan, text) => {
  expect(bottleneckOf(config, plan)).toMatchObject({ saturated: true, text: expect.stringMatching(text) as string });
});

test('the first election is not blamed in a short run', () => {
  const scenario = storeScenario({ rate: 50 });
  expect(storeBottleneck(scenario, measureStore(scenario, 1_000)).saturated).toBe(false);
});

test.each<[Scenario['config'], string, RegExp]>([
  [{ loop: 'closed', users: 20, think: 1_000 }, '', /^The busiest processor.*think time limits/],
  [
    { rate: 25, shards: 1, arrivals: 'even' },
    '',
    /(49|50|51)% busy, and the request rate .* 20 ms spent being served\. A sweep/,
  ],
  [{ ...CROWD, users: 2, serviceTime: 1, linger: 100 }, '', /limited by 2 users waiting 1\d\d ms/],
  [{ rate: 20 }, '1s partition s1a,s1b,s1c | r1,r2,r3', /\d\d requests were stuck .*“partition .*” was still in force/],
])('no node is blamed with %j', (config, plan, text) => {
  expect(bottleneckOf(config, plan)).toEqual({
    node: null,
    saturated: false,
    text: expect.stringMatching(text) as string,
  });
});
