/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { assembleNew } from '#app/share/start-problem.ts';
import type { Scenario } from '#model/trace.ts';
import type { MeasuredRun } from '#testing/runs/measured-run.ts';
import { failuresOf, measureStore, notesNamed, playStore } from '#testing/subjects/store-run.ts';
import { sweep } from '#testing/vitest/sweep.ts';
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

test('an asynchronous primary does not lose a handover in a failover', () => {
  const config = { ...GROWING, replication: 'primary-async', replicationLag: 500 };
  const plan = `${ADD}\n1300ms crash leader:s1 lose 9\n1300ms crash leader:s3 lose 9`;
  const run = measureStore(storeScenario(config, plan), 3_000);
  expect(run.ok + run.open).toBe(run.begun);
  expect(run.open).toBeLessThan(15);
  expect(Object.values(failuresOf(run))).not.toContain('violated');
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

test('a directory evens out the load of hot keys', () => {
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
    [{}, 'rebalance', 'sharding=directory'],
    [{}, 'add-shards some', 'add-shards 3'],
    [{}, 'add-shards 13', 'at most 12 shards'],
    [{ shards: 12, copies: 5 }, 'add-shards 2', 'the limit is 72'],
  ])('with %j, %s is refused', (settings, command, reason) => {
    const { loadErrors } = assembleNew(plugin, { settings, plan: [`1s request monitor ${command}`] });
    expect(JSON.stringify(loadErrors)).toContain(reason);
  });

  test('the monitor queues its commands, and adds only the spares that are left', () => {
    const plan = [500, 501, 900].map((at) => `${at}ms request monitor add-shards 1`).join('\n');
    const { plan: lines } = storeScenario({}, plan);
    const moments = playStore({ ...storeScenario({ shards: 1, spareShards: 2 }), plan: lines }, 1_000);
    expect(notesNamed(moments, 'ends-move')).toEqual([{ after: 2 }, { after: 3 }]);
    for (const note of ['queues-command', 'too-few-spares']) expect(notesNamed(moments, note), note).toHaveLength(1);
  });
});

test('the shards that a plan adds run as spares from the start', () => {
  const plan = ['1s request monitor add-shards 2 # first\n2s request monitor add-shards 1', '3s crash leader:s6'];
  const { scenario, loadErrors } = assembleNew(plugin, { plan });
  expect(loadErrors).toEqual([]);
  expect(scenario.config['spareShards']).toBe(3);
});
