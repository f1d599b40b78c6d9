/** @module-tag slow */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Checkpoints } from '#checks/measure/checkpoints.ts';
import { LATENCY_PARTS, partsFrom, type LatencyParts } from '#model/load/latency-parts.ts';
import type { Scenario } from '#model/trace.ts';
import storePlugin from '#protocols/store/index.ts';
import { REPLICATIONS } from '#protocols/store/node/settings.ts';
import { storeScenario } from '#protocols/store/scenarios/scenarios.ts';
import { measuredRun } from '#testing/runs/measured-run.ts';
import { sample } from '#testing/vitest/sample.ts';
import { measureStore } from '#testing/subjects/store-run.ts';
import { sweep } from '#testing/vitest/sweep.ts';

type Config = Scenario['config'];

const sumOf = (parts: LatencyParts): number => LATENCY_PARTS.reduce((sum, part) => sum + parts[part], 0);
const only = (parts: Partial<LatencyParts>): LatencyParts => partsFrom((part) => parts[part] ?? 0);

/** Every message takes 2 ms and every call 3 ms. The plan makes the requests, from 1 s on. */
function partsOf(config: Config, plan: readonly string[]): LatencyParts | null | undefined {
  const fixed = { shards: 1, routers: 1, serviceTime: 3, serviceDistribution: 'constant' };
  const scenario = storeScenario({ ...fixed, ...config }, plan.join('\n'));
  return measureStore({ ...scenario, network: { ...scenario.network, latency: [2, 2] } }, 2_000, 1_000).latencyParts;
}

const WRITE = '1s request c1 post /k';
const READ = '1s request c1 get /k';
/** Six hops, one call, the wait of `linger`, and a round trip to a follower. */
const PLAIN = { network: 12, service: 3, groupCommit: 10, replication: 4 };
const UPDATES = { workload: 'ycsb-f', locks: 'fenced', linger: 0 };

describe('the parts equal a calculation', () => {
  sweep<[string, Config, readonly string[], Partial<LatencyParts>]>([
    ['a write', {}, [WRITE], PLAIN],
    ['Raft, whose copies sync in parallel', { diskLatency: 7 }, [WRITE], { ...PLAIN, fsync: 7 }],
    ['Multi-Paxos', { diskLatency: 7, replication: 'multi-paxos' }, [WRITE], { ...PLAIN, fsync: 7 }],
    ['ZAB', { diskLatency: 7, replication: 'zab' }, [WRITE], { ...PLAIN, fsync: 7 }],
    [
      'a primary that syncs before it ships',
      { diskLatency: 7, replication: 'primary-sync' },
      [WRITE],
      { ...PLAIN, fsync: 14 },
    ],
    [
      'an asynchronous primary',
      { diskLatency: 7, replication: 'primary-async' },
      [WRITE],
      { ...PLAIN, replication: 0 },
    ],
    ['a single copy', { diskLatency: 7, copies: 1 }, [WRITE], { ...PLAIN, fsync: 7, replication: 0 }],
    [
      'distant copies',
      { diskLatency: 7 },
      ['900ms slow s1a-s1b,s1a-s1c,s1b-s1c 30ms', WRITE],
      { ...PLAIN, fsync: 7, replication: 60 },
    ],
    ['a read from any copy', { readFrom: 'any' }, [READ], { network: 12, service: 3 }],
    ['a ReadIndex read', { readFrom: 'read-index', diskLatency: 7 }, [READ], { ...PLAIN, groupCommit: 0 }],
    ['a lease read', { readFrom: 'lease', diskLatency: 7 }, [READ], { network: 12, service: 3 }],
    [
      'a slow disk at the leader',
      {},
      ['900ms request leader:s1 disk 50ms', WRITE],
      { ...PLAIN, fsync: 50, replication: 0 },
    ],
    [
      'the same with Multi-Paxos',
      { replication: 'multi-paxos', copies: 1 },
      ['900ms request leader:s1 disk 50ms', WRITE],
      { ...PLAIN, fsync: 50, replication: 0 },
    ],
    ['a slow disk at a ZAB leader', { replication: 'zab' }, ['900ms request leader:s1 disk 50ms', WRITE], PLAIN],
    ['a slow disk at one follower', {}, ['900ms request follower:s1 disk 50ms', WRITE], PLAIN],
    [
      'a slow disk at the only follower',
      { copies: 2 },
      ['900ms request follower:s1 disk 50ms', WRITE],
      { ...PLAIN, fsync: 50 },
    ],
    // The second call is served 1 ms before the entry of the first one is committed.
    [
      'a full window',
      { linger: 0, window: 1 },
      [WRITE, WRITE],
      { network: 12, service: 3, queue: 1.5, replication: 4.5 },
    ],
    ['a cache miss', { cache: true }, [READ], { ...PLAIN, network: 16 }],
    ['a cache hit', { cache: true }, ['800ms request c1 get /k', READ], { network: 12 }],
    ['two calls at once', { linger: 0 }, [WRITE, WRITE], { ...PLAIN, groupCommit: 0, queue: 1.5 }],
    ['a full balancer', { maxConnections: 1 }, [WRITE, WRITE], { ...PLAIN, queue: 25 / 2 }],
    ['a paused router', {}, ['1s pause r1', WRITE, '1054ms resume r1'], { ...PLAIN, queue: 50 }],
    ['a held link', {}, ['1s hold c1>lb1', WRITE, '1052ms heal'], { ...PLAIN, network: 62 }],
    ['an update, which makes two calls', UPDATES, [WRITE], { network: 16, service: 6, replication: 8 }],
    // The second update is refused. The router's timer sends it again 25 ms after the first one has arrived.
    ['two updates of one key', UPDATES, [WRITE, WRITE], { network: 16, service: 6, replication: 8, lock: 25 / 2 }],
    // The calls for the chunks take 0.3 ms each.
    [
      'a file of one chunk',
      { deduplication: true, chunksPerFile: 1 },
      [WRITE],
      { network: 16, service: 3, groupCommit: 20, replication: 8 },
    ],
    [
      'a client timeout',
      { clientTimeout: 200, clientRetries: 1 },
      ['1s cut c1>lb1', WRITE, '1100ms heal'],
      { ...PLAIN, retry: 200 },
    ],
    [
      'a router timeout',
      { copies: 1 },
      ['1s cut r1>s1a', WRITE, '1100ms heal'],
      { ...PLAIN, replication: 0, retry: 300 },
    ],
    [
      'a balancer timeout',
      { routers: 2, check: false, responseTimeout: 100 },
      ['1s cut lb1>r1,lb1>r2', WRITE, '1050ms heal'],
      { ...PLAIN, retry: 100 },
    ],
  ])('for %s', (_title, config, plan, expected) => {
    // The first request shows the routers who the leader is.
    const first = Array.from({ length: Number(config['routers'] ?? 1) }, () => '600ms request c1 post /other');
    expect(partsOf(config, [...first, ...plan])).toEqual(only(expected));
  });
});

test('there are no parts if no request succeeded', () => {
  expect(partsOf({}, ['0s crash lb1', WRITE])).toBeNull();
});

const SERVICES: readonly Config[] = [
  {},
  { readFrom: 'any' },
  { cache: true },
  { workload: 'ycsb-f' },
  { workload: 'ycsb-f', locks: 'fenced', keys: 3 },
  { deduplication: true },
  { dropDuplicates: false, routerTimeout: 20, queueOrder: 'lifo', workers: 2 },
  { clientTimeout: 150, clientRetries: 2, clientBackoff: 20, queueLimit: 2, maxConnections: 2 },
];
const FAULTS = [
  '900ms request s1a disk 60ms',
  '900ms request leader:s1 transfer',
  '900ms crash s1a\n1300ms restart s1a',
  '900ms pause s1b\n1300ms resume s1b',
  '900ms crash r1\n1200ms restart r1',
  '900ms pause r2\n1200ms resume r2',
  '900ms pause c1\n1000ms resume c1',
  '900ms crash lb1\n1000ms restart lb1',
  '900ms partition s2a | s2b,s2c,r1\n1300ms heal',
  '900ms loss 10%',
  '900ms duplication 20%',
  '900ms clock c1 rate 1.5',
  '900ms request monitor add-shards 1',
];

const designs = fc.record({
  services: fc.constantFrom(...SERVICES),
  readFrom: fc.constantFrom('leader', 'read-index', 'lease'),
  zones: fc.constantFrom(1, 3),
  diskLatency: fc.constantFrom(0, 4),
  linger: fc.constantFrom(0, 10),
  fault: fc.option(fc.constantFrom(...FAULTS), { freq: 4 }),
  seed: fc.integer({ min: 1, max: 1_000 }),
});

sweep(sample('latency parts', REPLICATIONS, { oneIn: 5 }))(
  'with %s, the parts of every bucket add up to its latency',
  async (replication) => {
    await fc.assert(
      fc.property(designs, ({ services, fault, seed, readFrom, ...times }) => {
        const config = {
          replication,
          shards: 2,
          rate: 50,
          serviceTime: 3,
          startAfter: 500,
          ...(replication === 'raft' && { readFrom }),
          ...times,
          ...services,
        };
        const run = measuredRun(storePlugin, storeScenario(config, fault ?? '', seed), { until: 1_800, warmUp: 800 });
        for (const { partTotals, latency } of run.buckets) {
          expect(sumOf(partTotals!)).toBeCloseTo(latency.sum, 6);
          expect(Math.min(...Object.values(partTotals!))).toBeGreaterThanOrEqual(0);
        }
        const parts = run.latencyParts!;
        expect(sumOf(parts)).toBeCloseTo(run.latency!.mean, 6);
        if (times.diskLatency === 0 && fault?.includes('disk') !== true) expect(parts.fsync).toBe(0);
        if (times.linger === 0) expect(parts.groupCommit).toBe(0);
        if (services['locks'] === undefined) expect(parts.lock).toBe(0);
      }),
      { numRuns: replication === 'raft' ? 6 : 10 },
    );
  },
);

sweep(SERVICES.slice(0, 6).map((one) => [one] as const))('a healthy store with %j has no retry time', (services) => {
  const scenario = storeScenario({ shards: 2, rate: 40, diskLatency: 3, startAfter: 500, ...services });
  expect(measureStore(scenario, 2_500, 1_500).latencyParts).toMatchObject({ retry: 0 });
});

test('a run that resumes from a checkpoint has the same parts', () => {
  const scenario = storeScenario({ shards: 1, rate: 1_000, serviceTime: 0.5, diskLatency: 5, startAfter: 800 });
  const checkpoints = new Checkpoints();
  const whole = measuredRun(storePlugin, scenario, { until: 1_200, checkpoints });
  const copy = new Checkpoints();
  copy.add(structuredClone(checkpoints.before(1_000)!), 0, 0);
  // Without `exported`, a short run is resumed instead of being started again.
  const { exported: _, variant: _variant, ...plugin } = storePlugin;
  const resumed = measuredRun(plugin, scenario, {
    until: 1_200,
    checkpoints: copy,
    earlier: whole.buckets.slice(0, 10),
  });
  expect(resumed.buckets).toEqual(whole.buckets);
  expect(resumed.latencyParts).toEqual(whole.latencyParts);
});
