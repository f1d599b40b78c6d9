/**
 * How long replication takes: disks, distances, reads that bypass the log, and transfers of the leadership.
 * @module-tag slow
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { assembleNew } from '#app/share/start-problem.ts';
import { RunRecord } from '#library/record.ts';
import type { LoadClaims } from '#model/load/load.ts';
import type { Scenario } from '#model/trace.ts';
import { failuresOf, measureStore, notesNamed, playStore } from '#testing/subjects/store-run.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import plugin from './index.ts';
import { REPLICATIONS } from './node/settings.ts';
import { storeScenario } from './scenarios/scenarios.ts';

type Config = Scenario['config'];

const WRITES = { shards: 1, routers: 1, check: false, workload: 'custom', writes: 100, linger: 0, serviceTime: 0 };
const DURABLE = REPLICATIONS.filter((replication) => replication !== 'primary-async');

/** Without any latency of its own, the network adds nothing that could hide a missing wait. */
function instant(config: Config, plan = '', seed = 1): Scenario {
  const scenario = storeScenario({ ...WRITES, ...config }, plan, seed);
  return { ...scenario, network: { ...scenario.network, latency: [0, 0] } };
}

/** The latencies of the requests that succeeded. */
function latenciesOf(scenario: Scenario, until: number): readonly number[] {
  return playStore(scenario, until)
    .flatMap(({ effects }) => effects)
    .flatMap((effect) => {
      if (effect.type !== 'fact' || effect.fact.type !== 'claims' || effect.fact.claim !== 'request-ended') return [];
      const { outcome, latency } = effect.fact.with as LoadClaims['request-ended'];
      return outcome === 'ok' ? [latency] : [];
    });
}

function problemOf(settings: Config, line = 'heal'): string | undefined {
  const [error] = assembleNew(plugin, { settings, plan: [`1s ${line}`] }).loadErrors;
  return error !== undefined && 'detail' in error ? error.detail.en : error?.kind;
}

const reasonsOf = (config: Config, plan: string) =>
  measureStore(instant({ rate: 5, ...config }, plan), 1_100).marks.flatMap((mark) =>
    mark.kind === 'ignored' ? [mark.params['reason']] : [],
  );

describe('durable writes', () => {
  sweep(DURABLE)('with %s, none is faster than an fsync plus the round trip to the copies', async (replication) => {
    const designs = fc.record({
      copies: fc.integer({ min: replication === 'primary-sync' ? 2 : 1, max: 5 }),
      diskLatency: fc.integer({ min: 0, max: 40 }),
      zoneLatency: fc.integer({ min: 0, max: 20 }),
      linger: fc.constantFrom(0, 0, 3),
      snapshotEvery: fc.constantFrom(4, 64),
    });
    const holds = fc.property(designs, fc.nat(1_000), (design, seed) => {
      const config = { ...design, replication, zones: design.copies, rate: 100, startAfter: 1_200 };
      const latencies = latenciesOf(instant(config, '', seed), 1_800);
      const roundTrip = design.copies > 1 ? 2 * design.zoneLatency : 0;
      expect(latencies.length).toBeGreaterThan(10);
      expect(Math.min(...latencies)).toBeGreaterThanOrEqual(design.diskLatency + roundTrip);
    });
    await fc.assert(holds, { numRuns: 6 });
  });

  sweep([
    ['raft', 1],
    ['zab', 3],
    ['primary-sync', 2],
  ])('without strictFsync, %s with %i copies acknowledges some too early', (replication, copies) => {
    const config = { replication, copies, diskLatency: 50, strictFsync: false, rate: 100, startAfter: 600 };
    expect(Math.min(...latenciesOf(instant(config), 1_500))).toBeLessThan(replication === 'primary-sync' ? 100 : 50);
  });

  test('an asynchronous primary waits for neither', () => {
    const config = { replication: 'primary-async', diskLatency: 50, zones: 3, zoneLatency: 20, rate: 50 };
    expect(new Set(latenciesOf(instant(config), 500))).toEqual(new Set([0]));
  });
});

describe('distant copies', () => {
  const slowLinks = '0s slow s1a-s1b,s1a-s1c,s1b-s1c 35ms';

  test.each(DURABLE)('%s needs one round trip', (replication) => {
    const latencies = latenciesOf(instant({ replication, rate: 300, startAfter: 1_500 }, slowLinks), 2_200);
    expect(latencies.length).toBeGreaterThan(150);
    expect(latencies.toSorted((a, b) => a - b)[latencies.length >> 1]).toBe(70);
  });

  test('calls that wait for a full window share an entry, so Multi-Paxos keeps up', () => {
    const latenciesWith = (window: number) =>
      latenciesOf(instant({ replication: 'multi-paxos', window, rate: 200, startAfter: 1_500 }, slowLinks), 3_000);
    expect(Math.max(...latenciesWith(4))).toBeLessThanOrEqual(2 * 70);
    expect(Math.max(...latenciesWith(0))).toBeGreaterThan(4 * 70);
  });

  test.each(REPLICATIONS)('%s works in regions that are 160 ms apart, and survives the loss of one', (replication) => {
    for (const zone of replication === 'raft' ? ['z1', 'z2', 'z3'] : ['z1']) {
      const config = { replication, shards: 1, zones: 3, zoneLatency: 160, rate: 10, startAfter: 6_000 };
      const run = measureStore(storeScenario(config, `8s crash zone:${zone}`), 20_000, 16_000);
      expect(run.throughput, zone).toBeGreaterThan(6);
      expect(run.latency!.max, zone).toBeLessThan(4 * 160 + 50);
      expect(Object.values(failuresOf(run)), zone).not.toContain('violated');
    }
  });

  test.each(['raft', 'multi-paxos', 'zab'])(
    '%s works with the shortest electionTimeout that is accepted',
    (replication) => {
      const config = { replication, shards: 1, zones: 3, zoneLatency: 80, diskLatency: 10, rate: 10 };
      const electionTimeout = Number(/set it to (\d+)/.exec(problemOf({ ...config, electionTimeout: 1 })!)![1]);
      const run = measureStore(storeScenario({ ...config, electionTimeout }), 6_000, 4_000);
      expect(run.throughput).toBeGreaterThan(6);
      expect(run.marks.filter(({ kind, at }) => kind === 'leader' && at > 4_000)).toEqual([]);
    },
  );

  test.each(['raft', 'multi-paxos', 'zab'])('%s replaces a leader after electionTimeout', (replication) => {
    const config = { replication, electionTimeout: 700, rate: 1 };
    const { marks } = measureStore(instant(config, '3s pause leader:s1'), 5_000);
    const pause = marks.findLast(({ kind }) => kind === 'leader')!.at - 3_000;
    expect(pause).toBeGreaterThan(700 * (2 / 3));
    expect(pause).toBeLessThan(2 * 700 + 50);
  });
});

describe('a slow disk', () => {
  const latenciesWith = (replication: string, plan: string) =>
    latenciesOf(instant({ replication, rate: 40, startAfter: 700 }, plan), 1_500);

  sweep(DURABLE)('with %s, delays writes only if they need that disk', (replication) => {
    const slowest = (plan: string) => Math.max(...latenciesWith(replication, `600 request ${plan}`).slice(2));
    const fastest = (plan: string) => Math.min(...latenciesWith(replication, `600 request ${plan}`));
    expect(slowest('follower:s1 disk 60ms')).toBe(0);
    // A ZAB leader can commit with the acknowledgements of its followers alone.
    expect(fastest('leader:s1 disk 60ms')).toBeGreaterThanOrEqual(replication === 'zab' ? 0 : 60);
    expect(fastest('zone:z1 disk 60ms')).toBeGreaterThanOrEqual(60);
    expect(latenciesWith(replication, '600 request zone:z1 disk 60ms\n900 request zone:z1 disk off').at(-1)).toBe(0);
  });
});

describe('reads that bypass the log', () => {
  const READS = { writes: 0, zones: 3, routers: 1, zoneLatency: 10, diskLatency: 7, rate: 40, startAfter: 800 };

  test.each([
    ['leader', 2 * 10 + 7],
    ['read-index', 2 * 10],
    ['lease', 0],
  ])('with readFrom=%s, the leader needs %i ms', (readFrom, expected) => {
    const scenario = instant({ ...READS, readFrom }, '0s slow r1-s1a,r1-s1b,r1-s1c 0ms');
    expect(Math.min(...latenciesOf(scenario, 1_300))).toBe(expected);
  });

  /** The router keeps sending the users' reads to the old leader, while another one writes to the new leader. */
  function runWithDeposedLeader(readFrom: string, more: string) {
    const config = { ...WRITES, routers: 2, writes: 50, keys: 1, readFrom, rate: 100, routerTimeout: 100 };
    const plan = `500 request leader:s1 transfer s1a\n800 partition s1a,r1 | s1b,s1c,r2\n${more}`;
    return measureStore(storeScenario(config, plan), 2_000);
  }

  test.each(['read-index', 'lease'])('%s returns nothing stale from a deposed leader', (readFrom) => {
    expect(failuresOf(runWithDeposedLeader(readFrom, ''))).toEqual({});
  });

  test('a slow clock makes a lease, but not ReadIndex, return stale values', () => {
    const plan = '800 clock s1a rate 0.05';
    expect(failuresOf(runWithDeposedLeader('read-index', plan))).toEqual({});
    const run = runWithDeposedLeader('lease', plan);
    expect(Object.keys(failuresOf(run))).toEqual(['NoStaleReads']);
    expect(run.wrongAnswers!.listed[0]!.params['cause']).toBe('skewed-clocks');
  });

  test('a single copy confirms its own reads', () => {
    const moments = playStore(instant({ ...READS, zones: 1, copies: 1, readFrom: 'read-index' }), 1_000);
    expect(notesNamed(moments, 'reads-after-round').length).toBeGreaterThan(2);
  });
});

describe('a transfer of the leadership', () => {
  sweep(['raft', 'primary-sync', 'primary-async'])('lets %s restart every copy with short pauses', (replication) => {
    const plan = ['s1a', 's1b', 's1c'].flatMap((node, turn) => {
      const at = 700 + 900 * turn;
      return [`${at} request ${node} transfer`, `${at + 200} crash ${node}`, `${at + 300} restart ${node}`];
    });
    const run = measureStore(
      storeScenario({ replication, shards: 1, rate: 60, startAfter: 500 }, plan.join('\n')),
      3_400,
    );
    expect(run.marks.filter(({ kind, at }) => kind === 'leader' && at > 700).length).toBeGreaterThan(0);
    expect(run.latency!.max).toBeLessThan(120);
    expect([run.ok + run.open, failuresOf(run)]).toEqual([run.begun, {}]);
  });
});

describe('a command without effect says why', () => {
  sweep<[Config, string, string | null]>([
    [{}, 'request follower:s1 slowdown 9', 'no-service-time'],
    [{ serviceTime: 1 }, 'request follower:s1 slowdown 9', 'not-serving'],
    [{ replication: 'primary-async' }, 'request leader:s1 disk 1s', 'asynchronous'],
    [{ writes: 0, readFrom: 'lease' }, 'request leader:s1 disk 1s', 'no-writes'],
    [{ replication: 'zab' }, 'request leader:s1 transfer', 'no-transfers'],
    [{}, 'request follower:s1 transfer', 'not-the-leader'],
    [{ replication: 'primary-sync' }, 'request s1a transfer s1a', 'leads-already'],
    [{ replication: 'primary-sync' }, 'crash s1b\n610 request s1a transfer s1b', 'no-successor'],
    [{ serviceTime: 1 }, 'request leader:s1 slowdown 9', null],
    [{ serviceTime: 1, readFrom: 'any' }, 'request follower:s1 slowdown 9', null],
    [{}, 'request zone:z1 disk off', null],
  ])('%j, %j: %s', (config, plan, reason) => {
    expect(reasonsOf(config, `600 ${plan}`)).toEqual(reason === null ? [] : [reason]);
  });

  test('an ordinary run lists it among the lines without effect', () => {
    const scenario = instant({}, '600 request follower:s1 transfer');
    const record = new RunRecord(plugin, scenario);
    for (const moment of playStore(scenario, 610)) record.add(moment);
    expect(record.withoutEffect.map(({ why }) => why)).toEqual([
      'It is not the leader, so it has no leadership to transfer.',
    ]);
  });

  test('a transfer without a target passes over a copy that has just crashed', () => {
    const plan = '400 request leader:s1 transfer s1a\n600 crash s1b\n600 request s1a transfer';
    const { marks } = measureStore(instant({ rate: 1 }, plan), 1_000);
    const kinds = marks.filter(({ at }) => at >= 600).map(({ kind }) => kind);
    expect(kinds).toContain('leader');
    expect(kinds).not.toContain('ignored');
  });

  test('a transfer to a crashed copy times out, and the calls that waited are served', () => {
    const plan = '400 request leader:s1 transfer s1a\n590 crash s1b\n600 request s1a transfer s1b';
    const run = measureStore(instant({ rate: 100 }, plan), 1_000);
    expect(run.marks.findLast(({ kind }) => kind === 'ignored')).toMatchObject({
      at: 750,
      params: { reason: 'transfer-timed-out' },
    });
    expect([run.ok, failuresOf(run)]).toEqual([run.begun, {}]);
  });
});

test.each<[Config, string, string]>([
  [{ readFrom: 'lease', replication: 'zab' }, 'heal', 'readFrom=lease is implemented only for Raft'],
  [{ electionTimeout: 5 }, 'heal', 'set it to 30 or more'],
  [{ electionTimeout: 150, zones: 3, zoneLatency: 160 }, 'heal', 'a vote takes a round trip between zones (320 ms)'],
  [{}, 'request s1a disk slow', "expected 'disk 500ms'"],
  [{}, 'request r1 disk 5ms', 'write: request leader:s1 disk 5ms'],
  [{}, 'request leader:s2 transfer s1a', "expected 'transfer', 'transfer s2a', "],
  [{ copies: 1 }, 'request s1a transfer', 'there is no other copy'],
])('%j with “%s” is refused', (settings, line, message) => {
  expect(problemOf(settings, line)).toContain(message);
});
