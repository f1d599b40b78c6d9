/** Tests each property with a violating event, built manually from a good one. */
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { Effect, Fact } from '#model/protocol.ts';
import { checkMoment, initialCheckState, type CheckState } from '#checks/properties.ts';
import { ballotOf } from '#protocols/shared/ballots/node/ballot.ts';
import type { World } from '#model/world.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { expect, test } from 'vitest';
import type { PaxosObserved, PaxosMoment, PaxosWorld } from './observer.ts';
import { INITIAL_LIVENESS } from './liveness.ts';
import paxos from '#protocols/paxos/index.ts';
import { PAXOS_PROPERTIES } from './properties.ts';
import type { PaxosProperty } from './properties.ts';
import type { Durable, Message, ServerState } from '#protocols/paxos/node/state.ts';

/** n3 and n4 chose n1's tea in 1.1, and n2 has proposed it again to n4 and n5 in 1.2. */
const { moment: GOOD, checkState: CHECK_STATE } = endOf('own-value-cured');

function endOf(id: string): { readonly moment: PaxosMoment; readonly checkState: CheckState } {
  const { scenario, until } = presetOf(paxos, id);
  let checkState = initialCheckState(paxos, scenario);
  let was: World | null = null;
  let last: PaxosMoment | null = null;
  for (const moment of play(paxos.protocol, scenario, clockScheduler(scenario), 10_000)) {
    if (moment.world.now > until) break;
    if (was !== null) checkState = checkMoment(paxos, checkState, moment, was);
    was = moment.world;
    last = moment as PaxosMoment;
  }
  return { moment: last!, checkState };
}

const SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5'];
const ballot = (round: number, owner: string) => ballotOf(round, owner, SERVERS);

type Happened =
  | Effect<Message, Durable>
  | { readonly claim: string; readonly with: Extract<Fact, { type: 'claims' }>['with'] };

/** Builds the next event, in which the server's state and disk have the given changes and the given things happen. */
function after(
  node: string,
  change: Partial<ServerState>,
  happened: readonly Happened[] = [],
  onDisk = true,
): PaxosMoment {
  const { world } = GOOD;
  const state = { ...(world.nodes[node]!.state as ServerState), ...change };
  const { promised, vBal, vVal, round } = state;
  const durable = onDisk ? { kind: 'server' as const, promised, vBal, vVal, round } : world.nodes[node]!.durable;
  const effects = happened.map((one): Effect<Message, Durable> =>
    'claim' in one ? { type: 'fact', fact: { type: 'claims', ...one } } : one,
  );
  const nodes = { ...world.nodes, [node]: { ...world.nodes[node]!, state, durable } };
  return {
    ...GOOD,
    choice: { type: 'deliver', packet: 'n1>n2#999' },
    node,
    packet: null,
    effects,
    world: { ...world, seq: world.seq + 1, nodes },
  };
}

function verdict(property: PaxosProperty, moment: PaxosMoment): unknown {
  const observed = paxos.observer.observe(CHECK_STATE.observed, moment, GOOD.world) as PaxosObserved;
  return PAXOS_PROPERTIES.find(({ name }) => name === property)!.check(moment, GOOD.world, observed);
}

const proposes = (at: number, value: string): Happened => ({
  claim: 'proposes',
  with: { ballot: at, value, from: null, vBal: 0, promises: [] },
});
const votes = (at: number, value: string): Happened => ({ claim: 'votes', with: { ballot: at, value } });
const promises = (at: number, vBal: number, vVal: string | null): Happened => ({
  claim: 'promises',
  with: { ballot: at, vBal, vVal },
});
const HIGH = ballot(7, 'n1');

test('a correct event violates no property', () => {
  expect(CHECK_STATE.violated).toEqual([]);
  expect((CHECK_STATE.observed as PaxosObserved).chosen).toEqual({ ballot: ballot(1, 'n1'), value: 'tea' });
});

test('Agreement detects a quorum that votes for another value', () => {
  const moment = after('n3', { promised: HIGH, vBal: HIGH, vVal: 'cake' }, [votes(HIGH, 'cake')]);
  expect(verdict('Agreement', moment)).toBeNull();
  const observed = paxos.observer.observe(CHECK_STATE.observed, moment, GOOD.world);
  const second = after('n4', { promised: HIGH, vBal: HIGH, vVal: 'cake' }, [votes(HIGH, 'cake')]);
  const seen = paxos.observer.observe(observed, second, moment.world) as PaxosObserved;
  expect(PAXOS_PROPERTIES[0]!.check(second, moment.world, seen)).toEqual({
    ballot: HIGH,
    value: 'cake',
    first: 'tea',
    firstBallot: ballot(1, 'n1'),
    voters: ['n3', 'n4'],
  });
});

test('Validity detects a value that no client proposed', () => {
  expect(verdict('Validity', after('n1', {}, [proposes(HIGH, 'tea')]))).toBeNull();
  expect(verdict('Validity', after('n1', {}, [proposes(HIGH, 'gin')]))).toEqual({
    node: 'n1',
    ballot: HIGH,
    value: 'gin',
  });
});

test('Learned detects a value learned without a quorum in that ballot', () => {
  const decides = (epoch: number): Happened => ({
    type: 'fact',
    fact: { type: 'decides', slot: 1, value: 'tea', epoch },
  });
  expect(verdict('Learned', after('n1', {}, [decides(ballot(1, 'n2'))]))).toBeNull();
  expect(verdict('Learned', after('n1', {}, [decides(HIGH)]))).toEqual({ node: 'n1', ballot: HIGH, value: 'tea' });
});

test('OneValuePerBallot and OneVote detect a second value in a ballot', () => {
  expect(verdict('OneValuePerBallot', after('n2', {}, [proposes(ballot(1, 'n2'), 'cake')]))).toEqual({
    node: 'n2',
    ballot: ballot(1, 'n2'),
    first: 'tea',
    second: 'cake',
  });
  expect(verdict('OneVote', after('n4', {}, [votes(ballot(1, 'n2'), 'cake')]))).toEqual({
    node: 'n4',
    ballot: ballot(1, 'n2'),
    first: 'tea',
    second: 'cake',
  });
});

test('ShowsSafe detects a proposal that lacks or contradicts promises', () => {
  expect(verdict('ShowsSafe', after('n1', {}, [proposes(HIGH, 'tea')]))).toEqual({
    node: 'n1',
    ballot: HIGH,
    value: 'tea',
    promises: [],
    shown: null,
    shownBallot: 0,
  });
  expect(verdict('ShowsSafe', after('n2', {}, [proposes(ballot(1, 'n2'), 'cake')]))).toMatchObject({
    promises: ['n4', 'n5'],
    shown: 'tea',
    shownBallot: ballot(1, 'n1'),
  });
});

test('VotesSafe detects a vote against a value that is or may still be chosen', () => {
  expect(
    verdict('VotesSafe', after('n5', { promised: HIGH, vBal: HIGH, vVal: 'cake' }, [votes(HIGH, 'cake')])),
  ).toMatchObject({ node: 'n5', value: 'cake', below: ballot(1, 'n2'), rivals: ['n3', 'n4', 'n5'] });
  expect(
    verdict('VotesSafe', after('n5', { promised: HIGH, vBal: HIGH, vVal: 'tea' }, [votes(HIGH, 'tea')])),
  ).toMatchObject({ below: HIGH - 1, rivals: ['n3', 'n4'] });
});

test('AccInv detects a vote above the promise, an incomplete vote and a vote that was never cast', () => {
  expect(verdict('AccInv', after('n4', { vBal: HIGH }))).toMatchObject({
    node: 'n4',
    why: 'vote-above-promise',
    vBal: HIGH,
  });
  expect(verdict('AccInv', after('n4', { vVal: null }))).toMatchObject({ why: 'half-a-vote' });
  expect(verdict('AccInv', after('n4', { vVal: 'cake' }))).toMatchObject({ why: 'no-such-vote', vVal: 'cake' });
});

test('PromiseMonotone detects a retracted promise or vote', () => {
  expect(verdict('PromiseMonotone', after('n4', { promised: ballot(1, 'n1') }))).toEqual({
    node: 'n4',
    what: 'promised',
    before: ballot(1, 'n2'),
    after: ballot(1, 'n1'),
  });
  expect(verdict('PromiseMonotone', after('n4', { vBal: 0, vVal: null }))).toEqual({
    node: 'n4',
    what: 'vBal',
    before: ballot(1, 'n2'),
    after: 0,
  });
});

test('MsgInv detects messages that are unsynced, false, unsolicited or invented', () => {
  expect(verdict('MsgInv', after('n4', { promised: HIGH }, [promises(HIGH, ballot(1, 'n2'), 'tea')]))).toBeNull();
  expect(
    verdict('MsgInv', after('n4', { promised: HIGH }, [promises(HIGH, ballot(1, 'n2'), 'tea')], false)),
  ).toMatchObject({ message: 'Promise', why: 'not-on-disk', isBallot: ballot(1, 'n2') });
  expect(verdict('MsgInv', after('n4', { promised: HIGH }, [promises(HIGH, 0, null)]))).toMatchObject({
    message: 'Promise',
    why: 'not-the-latest-vote',
    isBallot: ballot(1, 'n2'),
  });
  expect(verdict('MsgInv', after('n4', { promised: HIGH, vBal: HIGH }, [votes(HIGH, 'tea')], false))).toMatchObject({
    message: 'Accepted',
    why: 'not-on-disk',
  });
  expect(verdict('MsgInv', after('n4', { promised: HIGH, vBal: HIGH }, [votes(HIGH, 'tea')]))).toMatchObject({
    message: 'Accepted',
    why: 'no-proposal',
  });
  const said: Happened = { type: 'send', to: 'n2', message: { type: 'Accepted', ballot: HIGH, value: 'tea' } };
  expect(verdict('MsgInv', after('n4', {}, [said]))).toMatchObject({
    message: 'Accepted',
    why: 'never-made',
    ballot: HIGH,
  });
  const promised: Happened = {
    type: 'send',
    to: 'n2',
    message: { type: 'Promise', ballot: HIGH, vBal: 0, vVal: null },
  };
  expect(verdict('MsgInv', after('n4', {}, [promised]))).toMatchObject({
    message: 'Promise',
    why: 'never-made',
    ballot: HIGH,
  });
});

test('ReadSafety detects a result that is not chosen and a missed chosen value', () => {
  const answers = (result: string | null): Happened => ({
    type: 'send',
    to: 'c2',
    message: { type: 'ClientReply', seq: 2, status: 'ok', result },
  });
  expect(verdict('ReadSafety', after('n2', {}, [answers('tea')]))).toBeNull();
  expect(verdict('ReadSafety', after('n2', {}, [answers('cake')]))).toEqual({
    op: 'c2.2',
    node: 'n2',
    value: 'cake',
    why: 'not-chosen',
    chosen: 'tea',
  });
  const asked: Happened = { type: 'invoke', op: 'c2.2', command: { op: 'read' } };
  expect(verdict('ReadSafety', after('n2', {}, [asked, answers(null)]))).toEqual({
    op: 'c2.2',
    node: 'n2',
    value: null,
    why: 'chosen-before',
    chosen: 'tea',
  });
});

test('DecidedInTime is violated once the time limit passes', () => {
  const { observed } = endOf('duel').checkState;
  const late = { ...GOOD.world, now: 17_500 };
  const waiting = {
    ...(CHECK_STATE.observed as PaxosObserved),
    liveness: {
      ...INITIAL_LIVENESS,
      waiting: { n1: { since: 0, ballot: ballot(1, 'n1'), promised: 0, defeats: 0, rival: 0 } },
    },
  };
  const property = PAXOS_PROPERTIES.find(({ name }) => name === 'DecidedInTime')!;
  expect(property.check({ ...GOOD, world: late }, GOOD.world as PaxosWorld, waiting)).toMatchObject({
    node: 'n1',
    rounds: 0,
  });
  expect(
    property.check({ ...GOOD, world: late }, GOOD.world as PaxosWorld, CHECK_STATE.observed as PaxosObserved),
  ).toBeNull();
  expect(Object.keys((observed as PaxosObserved).liveness.waiting)).toEqual(['n1', 'n2']);
});
