import { expect, test } from 'vitest';
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { THREE_REGIONS } from '#testing/subjects/sites.ts';
import { findPeriods } from './periods.ts';
import { lengthOf } from './waits.ts';

function periodsOf(plugin: ProtocolPlugin, plan: string, until: number, parts: ScenarioParts = {}) {
  const { scenario, loadErrors } = assemble(plugin, { servers: 3, ...parts, plan: plan.split('; ') });
  expect(loadErrors).toEqual([]);
  const moments = play(plugin.protocol, scenario, clockSchedulerUntil(scenario, until), 50_000);
  const found = findPeriods(plugin, scenario, moments, until);
  return { ...found, writes: found.periods.map(({ writes }) => writes) };
}

const LIKE_ETCD = { electionTimeout: 1000, heartbeat: 100, followers: 'forward', retryAfter: 1000 };

test.each([1, 2, 3])('with seed %i, losing a region once is one outage, however slow writes are afterwards', (seed) => {
  const plan = '0ms fire fra-1 election; 1s request c1 traffic 200ms; 4s crash Frankfurt';
  const { periods, outages, writes } = periodsOf(raft, plan, 12_000, { ...THREE_REGIONS, settings: LIKE_ETCD, seed });
  expect(writes).toEqual(['starting', 'possible', 'no-leader', 'possible']);
  expect(outages).toEqual([{ from: 4_000, to: periods[3]!.from, isOngoing: false }]);
  expect(periods[2]!.actions).toHaveLength(2);
  expect(periods[1]).toMatchObject({ leader: 'fra-1', epoch: 1, writeMs: 27, via: null });
  expect(periods[3]!.writeMs).toBeGreaterThan(85);
  expect(periods[2]!.wait).toMatchObject({ client: 'c1', end: 'written' });
  expect(periods[2]!.wait!.to).toBeGreaterThan(outages[0]!.to);
});

test('the first election is no outage, even after a fault', () => {
  const { outages, writes } = periodsOf(raft, '20ms crash n3', 1_000);
  expect([outages, writes]).toEqual([[], ['starting', 'starting', 'possible']]);
});

test('a cluster that starts without a majority has an outage', () => {
  expect(periodsOf(raft, '', 1_000, { stopped: ['n1', 'n2'] }).outages).toEqual([
    { from: 0, to: 1_000, isOngoing: true },
  ]);
});

test('an outage lasts through a lost majority and the election after it', () => {
  const { outages, writes } = periodsOf(zab, '1s crash n2,n3; 2s restart n2', 3_000);
  expect(writes).toEqual(['starting', 'possible', 'no-quorum', 'no-leader', 'possible']);
  expect(outages).toMatchObject([{ from: 1_000, isOngoing: false }]);
});

test('a client that is cut off waits, although writes are possible', () => {
  const { outages, notableWaits } = periodsOf(raft, '500ms request c1 traffic 100ms; 1s isolate c1; 2s heal', 3_000);
  expect(outages).toEqual([]);
  expect(notableWaits).toHaveLength(1);
  expect(lengthOf(notableWaits[0]!)).toBeGreaterThan(900);
});

test('a failure ends a wait only if the client stops asking', () => {
  const settings = { giveUpAfter: 400 };
  const ends = (plan: string) => periodsOf(raft, `500ms crash n1,n2,n3; ${plan}`, 3_000, { settings }).notableWaits;
  expect(ends('1s write x = 1')).toMatchObject([{ from: 1_000, to: 1_400, end: 'gave-up' }]);
  expect(ends('1s request c1 workload 100ms')).toMatchObject([{ to: 3_000, end: 'ongoing' }]);
});

test('a stuck disk stops a Raft leader, but a ZAB leader commits through its followers', () => {
  const stuck = '1s slow disk leader stuck; 1s write x = 1';
  expect(periodsOf(raft, stuck, 3_000).outages).toMatchObject([{ from: 1_000, isOngoing: false }]);
  expect(periodsOf(zab, stuck, 3_000).outages).toEqual([]);
  expect(periodsOf(zab, `${stuck}; 2s crash follower`, 3_000).outages).toMatchObject([
    { from: 2_000, isOngoing: true },
  ]);
});

test('a slow disk makes writes slow, and stops none', () => {
  const plan = '0ms fire n1 election; 500ms request c1 traffic 300ms; 1s slow disk n2,n3 200ms';
  const { outages, periods } = periodsOf(raft, plan, 4_000, { settings: LIKE_ETCD });
  expect(outages).toEqual([]);
  expect(periods.at(-1)!.writeMs).toBeGreaterThan(200);
});

test.each([
  [twoPhase, {}],
  [multiPaxos, { variant: 'basic' }],
])('without one leader for all writes, only the waits are known (%#)', (plugin, settings) => {
  const plan = '500ms crash n1,n2; 600ms write x = 1; 1500ms restart n1,n2';
  const { writes, outages, notableWaits } = periodsOf(plugin, plan, 4_000, { settings });
  expect([writes, outages]).toEqual([['unknown', 'unknown', 'unknown'], []]);
  expect(notableWaits).toMatchObject([{ from: 600, end: 'written' }]);
});
