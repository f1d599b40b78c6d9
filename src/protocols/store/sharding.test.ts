import { describe, expect, test } from 'vitest';
import { assembleNew } from '#app/share/start-problem.ts';
import type { Scenario } from '#model/trace.ts';
import type { MeasuredRun } from '#testing/measured-run.ts';
import { failuresOf, measureStore, notesNamed, playStore } from '#testing/store-run.ts';
import { sweep } from '#testing/sweep.ts';
import plugin from './index.ts';
import { initialLayout, nextLayout, ownerOf } from './node/layout.ts';
import { storeScenario } from './scenarios/scenarios.ts';

const SHARDINGS = ['hash', 'consistent-hash', 'range', 'directory'];
const KEYS = Array.from({ length: 1_000 }, (_, index) => `k${index + 1}`);
const GROWING = { shards: 2, spareShards: 1, rate: 200, keys: 40, keyDistribution: 'uniform' };
const ADD = '1200ms request monitor add-shards 1';

/** The sum of a gauge over a shard's copies, in the buckets from time `from` on. */
function sumOf({ buckets }: MeasuredRun, shard: string, gauge: string, from: number): number {
  const rows = buckets.filter(({ at }) => at >= from).flatMap(({ gauges }) => Object.entries(gauges));
  return rows.reduce((sum, [node, gauges]) => sum + (node.startsWith(shard) ? gauges[gauge]! : 0), 0);
}

test.each([
  ['hash', 0.75],
  ['consistent-hash', 0.25],
  ['range', 0.25],
  ['directory', 0.25],
])('with %s sharding, a fourth shard makes a share of about %d of the keys move', (sharding, share) => {
  const before = initialLayout(storeScenario({ sharding }).config);
  const after = nextLayout(before, 4, []);
  const moved = KEYS.filter((key) => ownerOf(before, key) !== ownerOf(after, key));
  expect(Math.abs(moved.length / KEYS.length - share)).toBeLessThan(0.07);
});

sweep(SHARDINGS)('with %s sharding, keys move to a new shard under load and no answer is wrong', (sharding) => {
  const run = measureStore(storeScenario({ ...GROWING, sharding }, ADD), 2_500);
  expect(failuresOf(run)).toEqual({});
  expect(run.ok + run.open).toBe(run.begun);
  expect(run.open).toBeLessThan(15);
  const keysAt = (bucket: number, node: string) => run.buckets[bucket]!.gauges[node]!['keys']!;
  expect(keysAt(11, 's3a')).toBe(0);
  expect(keysAt(13, 's3a')).toBeGreaterThan(5);
  expect(keysAt(24, 's1a') + keysAt(24, 's2a') + keysAt(24, 's3a')).toBe(40);
});

test('a shard that does not wait for its new keys serves stale reads', () => {
  const scenario = storeScenario(GROWING, `1100ms slow monitor>leader:s2 150ms\n${ADD}`);
  expect(failuresOf(measureStore(scenario, 1_800))).toEqual({});
  const careless = measureStore({ ...scenario, off: ['wait-for-moved-keys'] }, 1_800);
  expect(failuresOf(careless)['NoStaleReads']).toBe('violated');
});

sweep(['raft', 'multi-paxos', 'zab', 'primary-sync'])(
  'with %s, a move survives lost replies and crashes of a leader and the monitor',
  (replication) => {
    const plan = `1s lossy leader:s1>r1 50%
      ${ADD}
      1205ms crash leader:s2
      1220ms crash monitor
      1500ms restart monitor
      2500ms restart crashed:s2`;
    const run = measureStore(storeScenario({ ...GROWING, replication, rate: 100, keys: 20 }, plan), 4_000);
    expect(failuresOf(run)).toEqual({});
    const keysOf = (node: string) => run.buckets.at(-1)!.gauges[node]!['keys']!;
    expect(keysOf('s1a') + keysOf('s2a') + keysOf('s3a')).toBe(20);
    expect(sumOf(run, 's3', 'served', 3_000)).toBeGreaterThan(10);
  },
);

test('a directory evens out the load of hot keys', { tags: 'slow' }, () => {
  const spread = (plan: string) => {
    const run = measureStore(storeScenario({ sharding: 'directory', shards: 4, rate: 1_000, keys: 50 }, plan), 6_000);
    const served = ['s1', 's2', 's3', 's4'].map((shard) => sumOf(run, shard, 'served', 3_000));
    return Math.max(...served) / Math.min(...served);
  };
  expect(spread('')).toBeGreaterThan(1.6);
  expect(spread('2500ms request monitor rebalance')).toBeLessThan(1.3);
});

describe('commands that cannot be carried out', () => {
  test.each<[Scenario['config'], string, string]>([
    [{}, 'add-shards 1', 'needs spareShards=1'],
    [{}, 'rebalance', 'sharding=directory'],
    [{ spareShards: 1 }, 'add-shards some', 'add-shards 3'],
    [{ replication: 'primary-async', sharding: 'directory' }, 'rebalance', 'cannot be moved'],
  ])('with %j, %s is refused', (settings, command, reason) => {
    const { loadErrors } = assembleNew(plugin, { settings, plan: [`1s request monitor ${command}`] });
    expect(JSON.stringify(loadErrors)).toContain(reason);
  });

  test('the monitor makes one move at a time, and only with spares that are left', () => {
    const plan = [500, 501, 900].map((at) => `${at}ms request monitor add-shards 1`).join('\n');
    const moments = playStore(storeScenario({ shards: 1, spareShards: 1 }, plan), 1_000);
    for (const note of ['ends-move', 'monitor-busy', 'too-few-spares'])
      expect(notesNamed(moments, note), note).toHaveLength(1);
  });
});
