/**
 * On slow and stuck disks, Raft behaves like real etcd and ZAB like real ZooKeeper.
 *
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { assemble } from '#app/share/scenario.ts';
import { leaderOf } from '#kernel/plan.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import raft from '#protocols/raft/index.ts';
import zab from '#protocols/zab/index.ts';
import { ETCD_SETTINGS, MEASUREMENTS, median, toleranceFor } from '#testing/real-systems/measurements.ts';

/** In both systems, n3 is the first leader. */
const SYSTEMS = {
  etcd: { plugin: raft, settings: ETCD_SETTINGS, start: ['0ms fire n3 election'], lengthMs: 8_000 },
  zookeeper: {
    plugin: zab,
    settings: { tickTime: 2_000, initLimit: 10, syncLimit: 5, diskLatency: 1, sessions: false },
    start: [],
    lengthMs: 30_000,
  },
};
type System = keyof typeof SYSTEMS;

const FAULT_AT_MS = 2_000;
/** The measured write times leave out this much time after the fault. */
const WARM_UP_MS = 500;
const CLIENTS = 5;
/** A serial writer's previous write has always ended. */
const WRITE_EVERY_MS = { serial: 510, steady: 100 };
/** Without any jitter, every other write of the steady writer would arrive in the very millisecond in which a sync begins. */
const LATENCY = '1-2ms';

/** The plan for each measured case. */
const FAULTS: { readonly [name: string]: readonly string[] } = {
  'leader traced without delay (control)': [],
  'leader 200 ms': ['slow disk n3 200ms'],
  'leader 200 ms, log file only': ['slow disk n3 200ms'],
  'leader 200 ms, one follower down': ['slow disk n3 200ms', 'crash n2'],
  'leader 2 s': ['slow disk n3 2s'],
  'leader stuck': ['slow disk n3 stuck'],
  'leader stuck, one follower down': ['slow disk n3 stuck', 'crash n2'],
  'one follower 200 ms': ['slow disk n1 200ms'],
  'one follower 200 ms, the other down': ['slow disk n1 200ms', 'crash n2'],
  'one follower stuck': ['slow disk n1 stuck'],
  'one follower stuck, the other down': ['slow disk n1 stuck', 'crash n2'],
  'both followers 200 ms': ['slow disk n1,n2 200ms'],
};

interface Case {
  readonly system: System;
  readonly name: string;
  readonly writer: keyof typeof WRITE_EVERY_MS;
}

const rowsOf = ({ system, name, writer }: Case) =>
  MEASUREMENTS.filter((row) => row['system'] === system && row['case'] === name && row['writer'] === writer);

const valuesOf = (one: Case, column: string): readonly number[] => rowsOf(one).map((row) => Number(row[column]));

/** ZooKeeper's undisturbed writes took up to 24 ms on the busy machine, so that time is subtracted. */
function realWriteTime(one: Case): Millis {
  const undisturbed = (remarks: string): number =>
    one.system === 'zookeeper' ? Number(/median before ([\d.]+)/.exec(remarks)![1]) : 0;
  return median(rowsOf(one).map((row) => Number(row['write_median']) - undisturbed(row['remarks']!)));
}

function runCase({ system, name, writer }: Case, seed = 1) {
  const { plugin, settings, start, lengthMs } = SYSTEMS[system];
  const [fault, place] = name.split('; ');
  const server = place === 'client at follower' ? 'n1' : 'n3';
  const end = FAULT_AT_MS + lengthMs;
  const plan = [...start, ...FAULTS[fault!]!.map((line) => `${FAULT_AT_MS}ms ${line}`)];
  for (let at = 1_000 + seed, count = 0; at < end; at += WRITE_EVERY_MS[writer], count++)
    plan.push(`${at}ms request c${1 + (count % CLIENTS)}>${server} put x ${count}`);
  const cluster = { servers: 3, clients: CLIENTS, network: { latency: LATENCY }, seed };
  const { scenario, loadErrors } = assemble(plugin, { ...cluster, settings: { ...settings, retryAfter: 490 }, plan });
  expect(loadErrors).toEqual([]);
  const began = new Map<string, Millis>();
  const writes: { readonly began: Millis; readonly ended: Millis }[] = [];
  const leaders = new Set<NodeId | null>();
  const moments = [...play(plugin.protocol, scenario, clockSchedulerUntil(scenario, end), 50_000)];
  for (const { effects, world } of moments) {
    if (world.now >= FAULT_AT_MS) leaders.add(leaderOf(plugin.protocol, world));
    for (const effect of effects)
      if (effect.type === 'invoke') began.set(effect.op, world.now);
      else if (effect.type === 'reply' && effect.outcome === 'ok')
        writes.push({ began: began.get(effect.op)!, ended: world.now });
  }
  expect(writes[0]!.ended).toBeLessThan(FAULT_AT_MS);
  const times = writes.filter((one) => one.began >= FAULT_AT_MS + WARM_UP_MS).map((one) => one.ended - one.began);
  const longestGap = Math.max(...writes.slice(1).map(({ ended }, index) => ended - writes[index]!.ended));
  return { times, longestGap, leaders: [...leaders], world: moments.at(-1)!.world };
}

const CASES = Array.from(
  Map.groupBy(
    MEASUREMENTS.filter((row) => row['kind'] === 'disk'),
    (row) => [row['system'], row['case'], row['writer']].join(),
  ).values(),
  ([row]) => ({ system: row!['system'], name: row!['case'], writer: row!['writer'] }) as Case,
);

const SECOND_SYNC = 'leader 200 ms; client at leader';

function kindOf(one: Case): 'outage' | 'halt' | 'write' {
  const row = rowsOf(one)[0]!;
  if (row['write_median'] === '') return 'halt';
  return row['new_leader_after'] === '' ? 'write' : 'outage';
}

const casesOf = (kind: ReturnType<typeof kindOf>) =>
  CASES.filter((one) => kindOf(one) === kind && one.name !== SECOND_SYNC);

test('the measurements have cases of each kind', () => {
  expect((['write', 'outage', 'halt'] as const).map((kind) => casesOf(kind).length)).toEqual([14, 2, 2]);
});

test.each(casesOf('write'))('the write time of $system: $name ($writer)', (one) => {
  const { times, leaders } = runCase(one);
  const real = realWriteTime(one);
  expect(times.length).toBeGreaterThan(10);
  expect(Math.abs(median(times) - real), `${median(times)} against ${real}`).toBeLessThanOrEqual(toleranceFor(real));
  expect(leaders).toEqual(['n3']);
});

test.each(casesOf('outage'))('the outage of $system: $name', (one) => {
  const runs = Array.from({ length: 8 }, (_, index) => runCase(one, index + 1));
  const [lab, real] = [runs.map(({ longestGap }) => longestGap), valuesOf(one, 'write_gap')];
  expect(Math.min(...lab)).toBeLessThanOrEqual(Math.max(...real));
  expect(Math.max(...lab)).toBeGreaterThanOrEqual(Math.min(...real));
  for (const { leaders } of runs) expect(['n1', 'n2']).toContain(leaders.at(-1));
});

test.each(casesOf('halt'))('no write succeeds in $system: $name', (one) => {
  const { times, leaders } = runCase(one);
  expect(times).toEqual([]);
  // The leader of etcd steps down, because its follower no longer responds. ZooKeeper's still hears from its follower.
  expect(leaders).toEqual(one.system === 'etcd' ? ['n3', null] : ['n3']);
});

describe('the differences that the reference lists', () => {
  test('a write at a slow leader waits for one sync, and in etcd for two', () => {
    const one: Case = { system: 'etcd', name: SECOND_SYNC, writer: 'serial' };
    const real = realWriteTime(one);
    expect(Math.abs(2 * median(runCase(one).times) - real)).toBeLessThanOrEqual(toleranceFor(real));
  });

  test('a follower with a stuck disk stays connected, whereas ZooKeeper drops it', () => {
    const one: Case = { system: 'zookeeper', name: 'one follower stuck', writer: 'serial' };
    for (const row of rowsOf(one)) expect(row['remarks']).toMatch(/dropped the follower after 10\d{3}$/);
    expect(runCase(one).world.nodes['n1']!.state).toMatchObject({ role: 'FOLLOWING' });
  });
});
