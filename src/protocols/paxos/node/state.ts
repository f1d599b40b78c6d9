/**
 * The state, disk and messages of single-decree Paxos. A server is a proposer, an acceptor, a learner, or several of
 * these; the fields of other roles stay empty. Names after "Paxos Made Simple" §2 and its specifications: promised
 * (maxBal), vBal (maxVBal), vVal (maxVal).
 */
import { ruleOn, type Env, type NodeId } from '#model/protocol.ts';
import type { Ballot } from '#protocols/ballots/node/ballot.ts';
import type { ClientDurable, ClientState } from '#protocols/client/node/client.ts';
import type { ClientMessage } from '#protocols/client/node/wire.ts';
import { WriteAheadTurn } from '#protocols/kit/node/turn.ts';
import type { Roles } from './roles.ts';
import type { PaxosCommand } from './commands.ts';
import type { Claims, NoteParams } from './notes.ts';

export type State = ServerState | ClientState;
export type Durable = ServerDurable | ClientDurable;

export type Value = string;

/** What an acceptor must never forget, and the last round that a proposer used. */
export type ServerDurable = Readonly<typeof EMPTY_DISK>;

/** The disk of a server that has never run. */
export const EMPTY_DISK = { kind: 'server' as const, promised: 0, vBal: 0, vVal: null as Value | null, round: 0 };

/**
 * The phase of a proposer. prepare: phase 1; ready: phase 1 is done and there is nothing to propose; accept: phase 2;
 * backoff: refused, waiting; done: it knows the chosen value.
 */
export type ProposerPhase = 'idle' | 'prepare' | 'ready' | 'accept' | 'backoff' | 'done';

export type ServerState = Readonly<ReturnType<typeof initialState>>;

/** The state after a start with that disk: everything else was in memory and is lost. */
export function initialState(env: Env, roles: Roles, disk: ServerDurable, seen: Ballot) {
  const { promised, vBal, vVal, round } = disk;
  return {
    kind: 'server' as const,
    env,
    roles,
    /** As it was last persisted; changes are forced to disk before the next message is sent. */
    disk,
    promised,
    vBal,
    vVal,
    round,

    // The proposer.
    phase: 'idle' as ProposerPhase,
    ballot: 0,
    value: null as Value | null,
    /** Promises for `ballot`, one per acceptor. */
    promises: [] as readonly ReceivedPromise[],
    accepts: [] as readonly NodeId[],
    refusals: [] as readonly NodeId[],
    /** The highest ballot that it has heard of. */
    seen,
    /** Failed rounds in a row. */
    tries: 0,
    /** Waiting clients, one request each. */
    requests: [] as readonly Request[],

    // The distinguished proposer, and the highest ballot of which a leader's heartbeat arrived.
    leaderId: null as NodeId | null,
    reign: 0,

    // The learner.
    accepted: [] as readonly VotesCounted[],
    chosen: null as Proposal | null,
  };
}

export type ReceivedPromise = Readonly<{ from: NodeId; vBal: Ballot; vVal: Value | null }>;

export interface Request {
  readonly client: NodeId;
  readonly seq: number;
  readonly command: PaxosCommand;
  /** The proposer's ballot when the request arrived: only a later round proves that nothing was chosen by then. */
  readonly asked: Ballot;
}

export type Proposal = Readonly<{ ballot: Ballot; value: Value }>;

/** The votes that a learner has received: acceptors that voted for this value in this ballot. */
export type VotesCounted = Proposal & Readonly<{ from: readonly NodeId[] }>;

/** Messages between servers, by type. */
interface Says {
  /** 1a. */
  Prepare: { ballot: Ballot };
  /** 1b: promises no vote below `ballot`; the latest vote was (vBal, vVal). */
  Promise: { ballot: Ballot; vBal: Ballot; vVal: Value | null };
  /** 2a. */
  Accept: Proposal;
  /** 2b. */
  Accepted: Proposal;
  /** Refuses `ballot`, because a higher one is promised. */
  Nack: { ballot: Ballot; promised: Ballot };
  Chosen: Proposal;
  /** A learner asks for votes. */
  Query: unknown;
  /** From the distinguished proposer to the other proposers. */
  Heartbeat: { ballot: Ballot };
}

export type Message = ClientMessage | { [T in keyof Says]: { readonly type: T } & Readonly<Says[T]> }[keyof Says];

/** Messages of that type. */
export type MessageOf<T extends Message['type']> = Extract<Message, { readonly type: T }>;

/**
 * retry: end of the back-off; prepare, accept: send again; heartbeat, election: the distinguished proposer; query:
 * learners.
 */
export const PAXOS_TIMERS = ['retry', 'prepare', 'accept', 'heartbeat', 'election', 'query'] as const;
export type PaxosTimer = (typeof PAXOS_TIMERS)[number];

/** The timer of a proposer's phase; it ends with the phase. */
export const PHASE_TIMERS: { readonly [P in ProposerPhase]?: PaxosTimer } = {
  prepare: 'prepare',
  accept: 'accept',
  backoff: 'retry',
};

/** "Paxos Made Simple" §2.5: "an acceptor records its intended response in stable storage before actually sending the response". */
export class ServerTurn extends WriteAheadTurn<ServerState, Message, ServerDurable, NoteParams, PaxosTimer, Claims> {
  /** Forces the changes to disk. */
  syncToDisk(): void {
    const { state } = this;
    const { env, disk } = state;
    const { promised, vBal, vVal } = ruleOn(env, 'acceptor-durable') ? state : disk;
    const { round } = ruleOn(env, 'fresh-ballot-after-restart') ? state : disk;
    if (promised === disk.promised && vBal === disk.vBal && vVal === disk.vVal && round === disk.round) return;
    state.disk = { kind: 'server', promised, vBal, vVal, round };
    this.persist(state.disk);
  }

  stopPhaseTimer(): void {
    const timer = PHASE_TIMERS[this.state.phase];
    if (timer !== undefined) this.cancelTimer(timer);
  }
}
