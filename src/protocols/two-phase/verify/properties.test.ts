/** Correct code never violates these properties, so the tests plant faults in a valid event. */
import { checkMoment, initialCheckState, type CheckState } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { Effect, Fact } from '#model/protocol.ts';
import type { World } from '#model/world.ts';
import { describe, expect, test } from 'vitest';
import type { KnownTransaction, TwoPhaseObserved } from './observer.ts';
import { TWO_PHASE_PROPERTIES, type TwoPhaseProperty } from './properties.ts';
import type { TwoPhaseMoment, TwoPhaseWorld } from './records.ts';
import type { Durable, Message, ServerDurable, ServerState } from '#protocols/two-phase/node/state.ts';
import twoPhase from '#protocols/two-phase/index.ts';

/** n1 has committed c1.1 and crashed. Only n2 received the decision, so n3 and n4 are in doubt. */
const { moment: GOOD, checkState: CHECK_STATE } = lastOf(200);

function lastOf(until: number): { readonly moment: TwoPhaseMoment; readonly checkState: CheckState } {
  const { scenario } = twoPhase.scenarios.find(({ id }) => id === 'cooperative-fails')!;
  let checkState = initialCheckState(twoPhase, scenario);
  let was: World | null = null;
  let last: TwoPhaseMoment | null = null;
  for (const moment of play(twoPhase.protocol, scenario, clockScheduler(scenario), 10_000)) {
    if (moment.world.now > until) break;
    if (was !== null) checkState = checkMoment(twoPhase, checkState, moment, was);
    was = moment.world;
    last = moment as TwoPhaseMoment;
  }
  return { moment: last!, checkState };
}

const OBSERVED = CHECK_STATE.observed as TwoPhaseObserved;
const server = (node: string, world: TwoPhaseWorld = GOOD.world) => world.nodes[node]!.state as ServerState;

const claim = (name: string, params: object): Effect<Message, Durable> => ({
  type: 'fact',
  fact: { type: 'claims', claim: name, with: { tid: 'c1.1', ...params } } as Fact,
});

interface Change {
  readonly state?: Partial<ServerState>;
  readonly disk?: Partial<ServerDurable>;
  readonly effects?: readonly Effect<Message, Durable>[];
}

/** Builds the next event, with the given changes and effects at this server. */
function after(node: string, { state, disk, effects = [] }: Change = {}): TwoPhaseMoment {
  const { world } = GOOD;
  const record = world.nodes[node]!;
  const changed = {
    ...record,
    state: record.state === null ? null : { ...record.state, ...state },
    durable: { ...record.durable!, ...disk },
  } as typeof record;
  return {
    ...GOOD,
    choice: { type: 'deliver', packet: 'n1>n2#999' },
    node,
    packet: null,
    effects,
    losses: [],
    world: { ...world, seq: world.seq + 1, nodes: { ...world.nodes, [node]: changed } },
  };
}

function verdict(
  property: TwoPhaseProperty,
  moment: TwoPhaseMoment,
  observed: TwoPhaseObserved = OBSERVED,
  was: TwoPhaseWorld = GOOD.world,
): unknown {
  const seen = twoPhase.observer.observe(observed, moment, was) as TwoPhaseObserved;
  const params = TWO_PHASE_PROPERTIES.find(({ name }) => name === property)!.check(moment, was, seen);
  if (params !== null)
    expect(twoPhase.strings.en.properties[property]!.violation(params)).not.toMatch(/undefined|null|NaN|object/);
  return params;
}

function believing(change: Partial<KnownTransaction>): TwoPhaseObserved {
  return { ...OBSERVED, transactions: OBSERVED.transactions.map((known) => ({ ...known, ...change })) };
}

test('a valid event violates no property', () => {
  expect(CHECK_STATE.violated).toEqual([]);
  expect(OBSERVED.transactions[0]).toMatchObject({ tid: 'c1.1', outcome: 'commit', settled: { n2: 'commit' } });
  for (const { name, kind } of TWO_PHASE_PROPERTIES)
    if (kind === 'always') expect(verdict(name as TwoPhaseProperty, after('n3'))).toBeNull();
});

describe('decisions', () => {
  test('AC1 and NoUnilateral catch n3 aborting what n1 has committed', () => {
    const moment = after('n3', { effects: [claim('settles', { decision: 'abort', prepared: true })] });
    expect(verdict('AC1', moment)).toMatchObject({ node: 'n3', decision: 'abort', otherDecision: 'commit' });
    expect(verdict('NoUnilateral', moment)).toEqual({ tid: 'c1.1', node: 'n3', decision: 'abort' });
  });

  test('AC2 catches a commit despite a missing vote or a no vote', () => {
    const moment = after('n2', { effects: [claim('decides', { decision: 'commit' })] });
    const { votes } = OBSERVED.transactions[0]!;
    expect(
      verdict('AC2', moment, believing({ votes: { n2: votes['n2']!, n3: { ...votes['n3']!, vote: 'no' } } })),
    ).toEqual({ tid: 'c1.1', node: 'n2', missing: ['n4'], against: ['n3'] });
  });

  test('AC3 catches an abort when all voted yes', () => {
    const voting = {
      tid: 'c1.1',
      client: 'c1',
      seq: 1,
      ops: [],
      participants: ['n2'],
      phase: 'voting',
      worked: [],
      incarnations: {},
      votes: [['n2', 'yes']],
      reads: {},
      recipients: [],
      acks: [],
    } as const;
    const was = after('n2', { state: { coordinating: { 'c1.1': voting } } }).world;
    expect(verdict('AC3', after('n2', { effects: [claim('decides', { decision: 'abort' })] }), OBSERVED, was)).toEqual({
      tid: 'c1.1',
      node: 'n2',
      yes: ['n2'],
    });
  });

  test('AC4 and DecidedOnce catch a second, different decision', () => {
    expect(
      verdict('AC4', after('n2', { effects: [claim('settles', { decision: 'abort', prepared: false })] })),
    ).toEqual({ tid: 'c1.1', node: 'n2', first: 'commit', second: 'abort' });
    expect(verdict('DecidedOnce', after('n2', { effects: [claim('decides', { decision: 'abort' })] }))).toEqual({
      tid: 'c1.1',
      node: 'n2',
      first: 'commit',
      second: 'abort',
    });
  });

  test('BegunOnce catches a reused transaction id', () => {
    expect(
      verdict('BegunOnce', after('n2', { effects: [claim('begins', { client: 'c1', ops: [], participants: [] })] })),
    ).toEqual({ tid: 'c1.1', node: 'n2', times: 2 });
  });

  test('AC5 and EndInTime catch a long wait without faults', () => {
    const late = { ...after('n3'), world: { ...after('n3').world, now: 20_000 } };
    expect(verdict('AC5', late, { ...OBSERVED, faultFreeSince: 300 })).toMatchObject({ tid: 'c1.1', node: 'n3' });
    expect(verdict('AC5', late, { ...OBSERVED, faultFreeSince: 19_000 })).toBeNull();
    expect(verdict('AC5', late, { ...OBSERVED, faultFreeSince: null })).toBeNull();
    expect(verdict('EndInTime', late, { ...OBSERVED, faultFreeSince: 300 })).toMatchObject({ tid: 'c1.1' });
  });

  test('HeuristicDamage catches an operator aborting a committed transaction', () => {
    expect(verdict('HeuristicDamage', after('n3', { effects: [claim('heuristic', { decision: 'abort' })] }))).toEqual({
      tid: 'c1.1',
      node: 'n3',
      decided: 'abort',
      outcome: 'commit',
    });
    expect(
      verdict('HeuristicDamage', after('n3', { effects: [claim('heuristic', { decision: 'commit' })] })),
    ).toBeNull();
  });
});

describe('disks and memory', () => {
  test('WAL catches a yes vote, an acknowledgement and a commit without their records', () => {
    const vote: Effect<Message, Durable> = {
      type: 'send',
      to: 'n1',
      message: { type: 'VOTE', tid: 'c1.9', vote: 'yes', reads: {}, participants: [] },
    };
    expect(verdict('WAL', after('n3', { effects: [vote] }))).toEqual({
      node: 'n3',
      tid: 'c1.9',
      said: 'VOTE yes',
      lacks: 'prepared',
    });
    const ack: Effect<Message, Durable> = {
      type: 'send',
      to: 'n1',
      message: { type: 'ACK', tid: 'c1.1', damage: false },
    };
    expect(verdict('WAL', after('n3', { effects: [ack] }))).toMatchObject({ said: 'ACK', lacks: 'decision' });
    const open = { ...server('n3'), coordinating: { 'c1.1': {} } } as unknown as ServerState;
    expect(
      verdict('WAL', after('n3', { state: open, effects: [claim('decides', { decision: 'commit' })] })),
    ).toMatchObject({ said: 'COMMIT', lacks: 'commit' });
  });

  test('WAL catches an unforced vote, promise and acceptance in Paxos Commit', () => {
    const env = { ...server('n3').env, config: { ...server('n3').env.config, paxosCommit: true } };
    const said = (message: Message, disk: Partial<ServerDurable> = {}) => {
      const was = after('n3', { state: { env }, disk }).world;
      return verdict(
        'WAL',
        after('n3', { state: { env }, disk, effects: [{ type: 'send', to: 'n1', message }] }),
        OBSERVED,
        was,
      );
    };
    const no = { type: 'VOTE', tid: 'c1.9', vote: 'no', reads: {}, participants: [] } as const;
    expect(said(no)).toEqual({ node: 'n3', tid: 'c1.9', said: 'VOTE no', lacks: 'vote' });
    expect(said(no, { finished: [['c1.9', 'abort']] })).toBeNull();
    for (const earlier of ['readOnly', 'commit'] as const)
      expect(said(no, { finished: [['c1.9', earlier]] })).toMatchObject({ said: 'VOTE no', lacks: 'vote' });
    const acceptor = (promised: number): Partial<ServerDurable> => ({
      acceptor: [
        ['c1.9', { promised, accepted: { n2: { ballot: promised, vote: 'yes', reads: {} } }, participants: ['n2'] }],
      ],
    });
    const promise = { type: 'PHASE_1B', tid: 'c1.9', ballot: 11, accepted: {}, participants: [] } as const;
    expect(said(promise)).toEqual({ node: 'n3', tid: 'c1.9', said: 'PHASE_1B', lacks: 'promise' });
    expect(said(promise, acceptor(10))).toMatchObject({ lacks: 'promise' });
    expect(said(promise, acceptor(11))).toBeNull();
    const acceptance = {
      type: 'PHASE_2B',
      tid: 'c1.9',
      ballot: 11,
      votes: { n2: { vote: 'yes', reads: {} } },
    } as const;
    expect(said(acceptance, acceptor(10))).toEqual({ node: 'n3', tid: 'c1.9', said: 'PHASE_2B', lacks: 'acceptance' });
    expect(said(acceptance, acceptor(11))).toBeNull();
  });

  test('WAL catches a commit whose votes were dropped while a participant is in doubt', () => {
    const { env } = server('n3');
    const moment = after('n3', {
      state: { env: { ...env, config: { ...env.config, paxosCommit: true, acceptors: 'n3' } } },
      disk: { settled: { n2: { c1: 1 }, n3: { c1: 1 }, n4: { c1: 1 } } },
      effects: [claim('decides', { decision: 'commit' })],
    });
    expect(verdict('WAL', moment, OBSERVED, moment.world)).toMatchObject({ said: 'COMMIT', lacks: 'acceptors' });
  });

  test('InDoubtLocks catches a prepared transaction without its lock', () => {
    expect(verdict('InDoubtLocks', after('n3', { state: { locks: {} } }))).toEqual({
      tid: 'c1.1',
      node: 'n3',
      key: 'y',
    });
  });

  test('ForgetSafe catches a presumed outcome that is wrong', () => {
    expect(
      verdict('ForgetSafe', after('n2', { effects: [claim('presumes', { decision: 'abort', to: 'n3' })] })),
    ).toEqual({ tid: 'c1.1', node: 'n3', outcome: 'commit', presumption: 'abort' });
    expect(
      verdict('ForgetSafe', after('n2', { effects: [claim('presumes', { decision: 'abort', to: 'n2' })] })),
    ).toBeNull();
  });

  test('EndSafe catches an end record before every participant has the decision', () => {
    expect(verdict('EndSafe', after('n2', { effects: [claim('logs', { record: 'end' })] }))).toEqual({
      tid: 'c1.1',
      coordinator: 'n2',
      node: 'n3',
      outcome: 'commit',
    });
  });

  test('Serializable catches a vote based on a value that was not committed', () => {
    const ops = [{ op: 'add', key: 'x', amount: 1 }] as const;
    const moment = after('n4', {
      effects: [
        claim('begins', { tid: 'c1.2', client: 'c1', ops, participants: ['n2'] }),
        claim('votes', { tid: 'c1.2', vote: 'yes', ops, reads: {}, writes: { x: '1' } }),
      ],
    });
    expect(verdict('Serializable', moment)).toEqual({ tid: 'c1.2', node: 'n4', key: 'x', found: '1', right: '2' });
    expect(verdict('Serializable', moment, { ...OBSERVED, guessedKeys: ['x'] })).toBeNull();
    expect(verdict('Serializable', moment, { ...OBSERVED, guessedKeys: ['y'] })).toMatchObject({ key: 'x' });
  });
});
