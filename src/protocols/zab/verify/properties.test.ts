/**
 * Correct code never violates these properties, so the tests plant faults in a valid event. The other properties are
 * tested in rules.test.ts.
 */
import { checkMoment, initialCheckState, type CheckState } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { Effect, Fact, Params } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { expect, test } from 'vitest';
import type { ZabObserved } from './observer.ts';
import zab from '#protocols/zab/index.ts';
import { ZAB_PROPERTIES, type ZabProperty } from './properties.ts';
import { FIXED_LATENCY, servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import type { ZabMoment, ZabWorld } from './records.ts';
import type { Durable, Message, ServerState } from '#protocols/zab/node/state.ts';
import type { Txn } from '#protocols/zab/node/txn.ts';
import { zxidOf } from '#protocols/zab/node/zxid.ts';

/** Three servers. n3 is the leader of epochs 1 and 2, with two transactions in each. */
const SCENARIO: Scenario = {
  protocol: 'zab',
  servers: servers(3),
  clients: ['c1'],
  config: { sessions: false },
  off: [],
  seed: 1,
  network: FIXED_LATENCY,
  disks: {},
  plan: parsePlan(`
    500ms  request c1>n3 put x 1
    600ms  request c1>n3 put x 2
    700ms  crash n3
    701ms  restart n3
    2000ms request c1>n3 put y 3
    2100ms request c1>n3 put y 4`),
};

const { moment: GOOD, checkState: CHECK_STATE } = lastOf();

function lastOf(): { readonly moment: ZabMoment; readonly checkState: CheckState } {
  let checkState = initialCheckState(zab, SCENARIO);
  let was: World | null = null;
  let last: ZabMoment | null = null;
  for (const moment of play(zab.protocol, SCENARIO, clockScheduler(SCENARIO), 10_000)) {
    if (moment.world.now > 2_300) break;
    if (was !== null) checkState = checkMoment(zab, checkState, moment, was);
    was = moment.world;
    last = moment as ZabMoment;
  }
  return { moment: last!, checkState };
}

function server(node: string, { nodes }: ZabWorld = GOOD.world): ServerState {
  return nodes[node]!.state as ServerState;
}

/** Builds the next event, with the given changes to this server's memory and disk, and the given facts. */
function after(node: string, change: Partial<ServerState>, facts: readonly Fact[] = []): ZabMoment {
  const { world } = GOOD;
  const state = { ...server(node), ...change };
  const { log, snapshot, acceptedEpoch, currentEpoch } = state;
  const disk = { ...state.disk, log, snapshot, acceptedEpoch, currentEpoch };
  const nodes = { ...world.nodes, [node]: { ...world.nodes[node]!, state: { ...state, disk }, durable: disk } };
  const effects = facts.map((fact): Effect<Message, Durable> => ({ type: 'fact', fact }));
  return {
    ...GOOD,
    choice: { type: 'deliver', packet: 'n1>n2#999' },
    node,
    packet: null,
    effects,
    world: { ...world, seq: world.seq + 1, nodes },
  };
}

const claims = (claim: string, params: Params): Fact => ({ type: 'claims', claim, with: params });
const delivers = (zxid: number, value: string): Fact =>
  claims('delivers', { zxid, value, client: null, session: null, seq: 0 });

/** `observed` overrides parts of the observer's recorded history. */
function verdict(property: ZabProperty, moment: ZabMoment, observed: Partial<ZabObserved> = {}): unknown {
  const seen = zab.observer.observe(
    { ...(CHECK_STATE.observed as ZabObserved), ...observed },
    moment,
    GOOD.world,
  ) as ZabObserved;
  return ZAB_PROPERTIES.find(({ name }) => name === property)!.check(moment, GOOD.world, seen);
}

const last = (node: string): Txn => server(node).log.txns.at(-1)!;
const grown = (...zxids: readonly number[]) => ({
  base: 0,
  txns: [...server('n2').log.txns, ...zxids.map((zxid) => ({ ...last('n2'), zxid }))],
});

test('the base run violates no property and ends in the expected state', () => {
  expect(CHECK_STATE.violated).toEqual([]);
  expect(server('n3')).toMatchObject({
    role: 'LEADING',
    phase: 'BROADCAST',
    currentEpoch: 2,
    lastCommitted: zxidOf(2, 2),
  });
  expect(server('n2').log.txns.map(({ zxid }) => zxid)).toEqual([
    zxidOf(1, 1),
    zxidOf(1, 2),
    zxidOf(2, 1),
    zxidOf(2, 2),
  ]);
  for (const { name, kind } of ZAB_PROPERTIES)
    if (kind === 'always') expect(verdict(name, after('n2', {})), name).toBeNull();
});

test('Leadership1 and Leadership2 catch a second leader of an epoch', () => {
  const second = after('n2', { role: 'LEADING', phase: 'SYNCHRONIZATION' }, [{ type: 'leads', epoch: 2 }]);
  expect(verdict('Leadership1', second)).toEqual({ epoch: 2, first: 'n3', second: 'n2' });
  expect(verdict('Leadership2', second)).toEqual({ epoch: 2, first: 'n3', second: 'n2' });
});

test('LeaderLogCompleteness catches a later leader that is missing a committed transaction', () => {
  const log = { base: 0, txns: server('n2').log.txns.slice(0, 3) };
  const moment = after('n2', { role: 'LEADING', phase: 'SYNCHRONIZATION', currentEpoch: 3, acceptedEpoch: 3, log }, [
    { type: 'leads', epoch: 3 },
  ]);
  expect(verdict('LeaderLogCompleteness', moment)).toEqual({
    leader: 'n2',
    epoch: 3,
    zxid: zxidOf(2, 2),
    committedIn: 2,
    found: null,
  });
});

test('TotalOrder catches a skipped or repeated delivery', () => {
  const places = { n2: { last: zxidOf(1, 1), most: zxidOf(2, 2) } };
  expect(verdict('TotalOrder', after('n2', {}, [delivers(zxidOf(2, 1), 'y ← 3')]), { places })).toMatchObject({
    node: 'n2',
    zxid: zxidOf(2, 1),
    expected: zxidOf(1, 2),
  });
  expect(verdict('TotalOrder', after('n2', {}, [delivers(zxidOf(2, 1), 'y ← 3')]))).toMatchObject({
    zxid: zxidOf(2, 1),
    expected: zxidOf(2, 2),
    by: 'n2',
  });
});

test('Agreement catches a different value at the same position, and an unknown transaction', () => {
  const places = { n2: { last: zxidOf(1, 2), most: zxidOf(2, 2) } };
  expect(verdict('Agreement', after('n2', {}, [delivers(zxidOf(2, 1), 'y ← 9')]), { places })).toMatchObject({
    value: 'y ← 9',
    other: zxidOf(2, 1),
    otherValue: 'y ← 3',
  });
  expect(verdict('Agreement', after('n2', {}, [delivers(zxidOf(1, 3), 'x ← 9')]), { places })).toMatchObject({
    zxid: zxidOf(1, 3),
    other: zxidOf(2, 1),
  });
});

test('Integrity catches a delivery that was never proposed', () => {
  expect(verdict('Integrity', after('n2', {}, [delivers(zxidOf(2, 3), 'z ← 0')]))).toEqual({
    node: 'n2',
    zxid: zxidOf(2, 3),
    value: 'z ← 0',
    proposed: null,
  });
});

test('LocalPrimaryOrder and GlobalPrimaryOrder catch gaps within an epoch and decreasing epochs', () => {
  expect(verdict('LocalPrimaryOrder', after('n2', {}, [delivers(zxidOf(2, 4), 'z')]))).toEqual({
    node: 'n2',
    zxid: zxidOf(2, 4),
    previous: zxidOf(2, 2),
  });
  expect(verdict('GlobalPrimaryOrder', after('n2', {}, [delivers(zxidOf(1, 3), 'z')]))).toEqual({
    node: 'n2',
    zxid: zxidOf(1, 3),
    previous: zxidOf(2, 2),
  });
});

test('PrimaryIntegrity catches a leader that proposes before delivering earlier epochs', () => {
  const places = { ...(CHECK_STATE.observed as ZabObserved).places, n3: { last: zxidOf(1, 1), most: zxidOf(1, 1) } };
  const moment = after('n3', { lastCommitted: zxidOf(1, 1) }, [
    claims('proposes', { zxid: zxidOf(2, 3), value: 'z', epoch: 2 }),
  ]);
  expect(verdict('PrimaryIntegrity', moment, { places })).toMatchObject({
    node: 'n3',
    epoch: 2,
    missing: zxidOf(1, 2),
  });
});

test('PrefixConsistency catches a serving history that differs from the delivered one', () => {
  const txns = server('n2').log.txns.filter(({ zxid }) => zxid !== zxidOf(1, 2));
  const serving = after('n2', { log: { base: 0, txns } });
  const was = {
    ...GOOD.world,
    nodes: {
      ...GOOD.world.nodes,
      n2: { ...GOOD.world.nodes['n2']!, state: { ...server('n2'), phase: 'SYNCHRONIZATION' } as ServerState },
    },
  };
  const property = ZAB_PROPERTIES.find(({ name }) => name === 'PrefixConsistency')!;
  expect(property.check(serving, was, CHECK_STATE.observed as ZabObserved)).toMatchObject({
    node: 'n2',
    zxid: zxidOf(2, 1),
    expected: zxidOf(1, 2),
  });
});

test('CommittedLogDurability catches a committed transaction that is no longer on a quorum of disks', () => {
  const shorter = { base: 0, txns: server('n2').log.txns.slice(0, 3) };
  const without = (id: string) => ({ ...GOOD.world.nodes[id]!, durable: { ...server(id).disk, log: shorter } });
  const was = { ...GOOD.world, nodes: { ...GOOD.world.nodes, n1: without('n1') } };
  const moment = {
    ...GOOD,
    node: 'n2',
    effects: [],
    world: { ...was, nodes: { ...was.nodes, n2: without('n2') } },
  } as ZabMoment;
  const property = ZAB_PROPERTIES.find(({ name }) => name === 'CommittedLogDurability')!;
  expect(property.check(moment, was, CHECK_STATE.observed as ZabObserved)).toMatchObject({
    zxid: zxidOf(2, 2),
    holders: ['n3'],
    voters: ['n1', 'n2', 'n3'],
  });
});

test('CommittedLogMonotonicity catches a server that serves an older state than before', () => {
  const moment = after('n2', {}, [claims('serves', { epoch: 3, delivered: zxidOf(2, 1) })]);
  expect(verdict('CommittedLogMonotonicity', moment)).toEqual({
    node: 'n2',
    before: zxidOf(2, 2),
    after: zxidOf(2, 1),
  });
});

test('ProposalConsistency catches a gap within an epoch or at its start', () => {
  expect(verdict('ProposalConsistency', after('n2', { log: grown(zxidOf(2, 4)) }))).toEqual({
    node: 'n2',
    zxid: zxidOf(2, 4),
    previous: zxidOf(2, 2),
  });
  expect(verdict('ProposalConsistency', after('n2', { log: grown(zxidOf(2, 3)) }))).toBeNull();
  const early = { base: 0, txns: [...server('n2').log.txns.slice(0, 1), { ...last('n2'), zxid: zxidOf(2, 1) }] };
  const was = {
    ...GOOD.world,
    nodes: {
      ...GOOD.world.nodes,
      n2: { ...GOOD.world.nodes['n2']!, state: { ...server('n2'), log: { base: 0, txns: early.txns.slice(0, 1) } } },
    },
  };
  const property = ZAB_PROPERTIES.find(({ name }) => name === 'ProposalConsistency')!;
  expect(property.check(after('n2', { log: early }), was, CHECK_STATE.observed as ZabObserved)).toEqual({
    node: 'n2',
    zxid: zxidOf(2, 1),
    previous: zxidOf(1, 1),
  });
});

test('Epochs catches epoch files that are inconsistent or decrease', () => {
  expect(verdict('Epochs', after('n2', { currentEpoch: 3 }))).toMatchObject({
    node: 'n2',
    why: 'order',
    currentEpoch: 3,
    acceptedEpoch: 2,
  });
  expect(verdict('Epochs', after('n2', { currentEpoch: 1 }))).toMatchObject({ why: 'current-back', before: 2 });
  expect(verdict('Epochs', after('n2', { acceptedEpoch: 1 }))).toMatchObject({ why: 'accepted-back', before: 2 });
});

test('BestVote catches a winner with an older history than one of its supporters', () => {
  const looks = { n1: { 7: { peerEpoch: 2, zxid: zxidOf(2, 2), at: 0 } } };
  const elects = claims('elects', {
    leader: 'n2',
    peerEpoch: 2,
    zxid: zxidOf(2, 1),
    round: 7,
    supporters: ['n1', 'n2'],
  });
  expect(verdict('BestVote', after('n2', {}, [elects]), { looks })).toMatchObject({
    leader: 'n2',
    supporter: 'n1',
    supporterZxid: zxidOf(2, 2),
  });
});

const health = { ...(CHECK_STATE.observed as ZabObserved).liveness.health, since: 0 };

test('LeaderInTime catches a connected quorum without a leader', () => {
  const liveness = { health, serving: {}, idle: { n1: 0, n2: 0, n3: 0 }, led: 0, isolated: {}, oldest: {} };
  const looking = (id: string) => ({
    ...GOOD.world.nodes[id]!,
    state: { ...server(id), role: 'LOOKING', phase: 'ELECTION' } as ServerState,
  });
  const world = {
    ...GOOD.world,
    now: 60_000,
    nodes: { ...GOOD.world.nodes, n1: looking('n1'), n2: looking('n2'), n3: looking('n3') },
  };
  const property = ZAB_PROPERTIES.find(({ name }) => name === 'LeaderInTime')!;
  const moment = { ...GOOD, node: 'n1', effects: [], world } as ZabMoment;
  expect(property.check(moment, world, { ...(CHECK_STATE.observed as ZabObserved), liveness })).toEqual({
    voters: ['n1', 'n2', 'n3'],
    since: 60_000,
  });
});

test('CommitInTime catches a proposal that stays uncommitted without faults', () => {
  const liveness = {
    health,
    serving: { n3: 0 },
    idle: {},
    led: 0,
    isolated: {},
    oldest: { n3: { zxid: zxidOf(2, 3), since: 1_000 } },
  };
  const world = { ...GOOD.world, now: 61_000 };
  const property = ZAB_PROPERTIES.find(({ name }) => name === 'CommitInTime')!;
  const moment = { ...GOOD, node: 'n3', effects: [], world } as ZabMoment;
  expect(property.check(moment, world, { ...(CHECK_STATE.observed as ZabObserved), liveness })).toEqual({
    leader: 'n3',
    epoch: 2,
    zxid: zxidOf(2, 3),
    since: 60_000,
  });
});
