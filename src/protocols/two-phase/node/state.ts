/**
 * The state, disks and messages of two-phase commit, under the names of the literature: Gray (1978), Mohan, Lindsay and
 * Obermarck (1986, "R*"), Bernstein, Hadzilacos and Goodman (1987, "BHG"), Gray and Lamport (2006, "Paxos Commit"). The
 * rules are numbered in order: T1 asks for votes, T2 votes, T3 decides, T4 applies the decision, T5 ends, T6 is for
 * participants that only read. All of it is plain data.
 */
import type { Table } from '#base/table.ts';
import type { Env, NodeId } from '#model/protocol.ts';
import type { Ballot } from '#protocols/ballots/node/ballot.ts';
import type { ClientDurable, ClientState } from '#protocols/client/node/client.ts';
import type { ClientMessage } from '#protocols/client/node/wire.ts';
import { NO_LOCKS } from '#protocols/transactions/node/locks.ts';
import type { Operation, Reads, Refusal, Store, TransactionId } from '#protocols/transactions/node/operations.ts';
import type { Recent } from './recent.ts';

export type Nodes = readonly NodeId[];
export type Decision = 'commit' | 'abort';
/** readOnly: this participant has changed nothing, and does not need the outcome (R*). */
export type Vote = 'yes' | 'no' | 'readOnly';
/** How a transaction ended at a participant. */
export type ParticipantOutcome = Decision | 'readOnly';

/** The client's request for a transaction. */
export type Request = { readonly client: NodeId; readonly seq: number };
type Begun = Request & { readonly tid: TransactionId; readonly participants: Nodes };

/** The phase after each decision. */
export const PHASE_AFTER = { commit: 'committed', abort: 'aborted' } as const;
type Decided = (typeof PHASE_AFTER)[Decision];

export function isDecided(phase: string | undefined): phase is Decided {
  return phase === 'committed' || phase === 'aborted';
}

export function decisionIn(phase: Decided): Decision {
  return phase === 'committed' ? 'commit' : 'abort';
}

export function opposite(decision: Decision): Decision {
  return decision === 'commit' ? 'abort' : 'commit';
}

/** A new transaction at its coordinator, without any answers. */
export const NEW_COORDINATION = {
  ops: [] as readonly Operation[],
  worked: [] as Nodes,
  /** In the order in which they were counted. */
  votes: [] as readonly (readonly [node: NodeId, vote: Vote])[],
  reads: {} as Reads,
  /** Who must confirm the decision, and who has. */
  recipients: [] as Nodes,
  acks: [] as Nodes,
};

/** working: participants execute; voting; then the decision is known, and may still need confirmations. */
export type Coordination = Begun &
  Readonly<typeof NEW_COORDINATION> & { readonly phase: 'working' | 'voting' | Decided };

/** Spelled out: one is made at most events of a coordinator, and a spread takes several times as long and more memory. */
export function changedCoordination(
  known: Coordination,
  change: Partial<Omit<Coordination, keyof Begun | 'ops'>>,
): Coordination {
  return {
    tid: known.tid,
    client: known.client,
    seq: known.seq,
    participants: known.participants,
    phase: change.phase ?? known.phase,
    ops: known.ops,
    worked: change.worked ?? known.worked,
    votes: change.votes ?? known.votes,
    reads: change.reads ?? known.reads,
    recipients: change.recipients ?? known.recipients,
    acks: change.acks ?? known.acks,
  };
}

/** A new transaction at a participant. */
export const NEW_PARTICIPATION = {
  ops: [] as readonly Operation[],
  writes: {} as Store,
  reads: {} as Reads,
  /** Why it will vote no, if it will. */
  refusal: null as Refusal | null,
  /** Number of inquiries about the outcome. */
  asked: 0,
};

/**
 * waiting: for locks; prepared: voted yes, in doubt; committed, aborted: by an operator, the outcome is still unknown.
 */
export type ParticipantPhase = 'waiting' | 'working' | 'prepared' | Decided;

export type Participation = Readonly<typeof NEW_PARTICIPATION> & {
  readonly tid: TransactionId;
  readonly coordinator: NodeId;
  readonly participants: Nodes;
  readonly phase: ParticipantPhase;
};

/** Spelled out, as `changedCoordination` is. */
export function changedParticipation(
  known: Participation,
  change: Pick<Participation, 'phase'> & Partial<Pick<Participation, 'writes' | 'reads' | 'refusal' | 'asked'>>,
): Participation {
  return {
    tid: known.tid,
    coordinator: known.coordinator,
    participants: known.participants,
    phase: change.phase,
    ops: known.ops,
    writes: change.writes ?? known.writes,
    reads: change.reads ?? known.reads,
    refusal: change.refusal ?? known.refusal,
    asked: change.asked ?? known.asked,
  };
}

/**
 * collecting: a coordinator, before it asks for votes (presumed commit, and Paxos Commit); prepared: a participant,
 * before it votes yes: all that it needs to commit or to abort, and whom to ask. `participants` of a decision: those
 * that must receive it.
 */
export type LogRecord =
  | ({ readonly kind: 'collecting' } & Begun)
  | ({ readonly kind: Decision; readonly by: 'coordinator'; readonly reads: Reads } & Begun)
  | { readonly kind: 'end'; readonly tid: TransactionId }
  | ({ readonly kind: 'prepared' } & Omit<Participation, 'phase' | 'refusal' | 'asked'>)
  | { readonly kind: Decision; readonly by: 'participant'; readonly tid: TransactionId; readonly heuristic: boolean };

export type RecordKind = LogRecord['kind'];

/** The votes of participants, with what they have read. */
type Votes = { readonly [participant: NodeId]: { readonly vote: Vote; readonly reads: Reads } };

/**
 * The state of an acceptor of Paxos Commit: for each participant the vote that it accepted, in the highest ballot.
 * There is one consensus for each participant of a transaction; a promise is for all of them at once.
 */
export type Acceptance = {
  readonly promised: Ballot;
  readonly accepted: { readonly [participant: NodeId]: Votes[NodeId] & { readonly ballot: Ballot } };
  readonly participants: Nodes;
};

/**
 * A server that has taken over a transaction, to find out what a majority of the acceptors may have chosen (Paxos
 * Commit).
 */
export type Takeover = Begun & {
  readonly ballot: Ballot;
  readonly phase: 'promising' | 'accepting';
  /** What each promise reported as accepted. */
  readonly promises: { readonly [acceptor: NodeId]: Acceptance['accepted'] };
  readonly votes: Votes;
  readonly accepted: Nodes;
};

/** The disk of a server that has never run. */
export const NEW_DISK = {
  kind: 'server' as const,
  /** Number of starts of the coordinator: part of the name of a transaction, so that no name is used twice. */
  incarnation: 0,
  log: [] as readonly LogRecord[],
  /** The committed store. */
  store: {} as Store,
  /** Transactions that are finished at this participant: late messages about them change nothing. */
  finished: [] as Recent<ParticipantOutcome>,
  /** By client: the highest operation that the coordinator has begun, and its answer to the last finished one. */
  heard: {} as { readonly [client: NodeId]: number },
  answers: {} as {
    readonly [client: NodeId]: { readonly seq: number; readonly outcome: Decision; readonly reads: Reads };
  },
  /** Number of decisions of this coordinator. */
  decided: 0,
  acceptor: [] as Recent<Acceptance>,
};

export type ServerDurable = Readonly<typeof NEW_DISK>;
export type ServerState = Readonly<ReturnType<typeof initialState>>;

/** The state after a start with that disk: everything else was in memory and is lost. */
export function initialState(env: Env, disk: ServerDurable) {
  // In the order of a turn's draft, and without a spread: then the engine knows one shape of state.
  return {
    kind: disk.kind,
    incarnation: disk.incarnation,
    log: disk.log,
    store: disk.store,
    finished: disk.finished,
    heard: disk.heard,
    answers: disk.answers,
    decided: disk.decided,
    acceptor: disk.acceptor,
    locks: NO_LOCKS,
    coordinating: {} as Table<Coordination>,
    participating: {} as Table<Participation>,
    takeovers: {} as Table<Takeover>,
    /** Acceptors that confirmed the votes of ballot 0 to the coordinator, by transaction. */
    confirmed: {} as Table<Nodes>,
    env,
    /** The disk as it was last written. */
    disk,
    /** The part of `heard` that a power failure cannot erase. */
    heardForced: disk.heard,
  };
}

export type State = ServerState | ClientState;
export type Durable = ServerDurable | ClientDurable;

/** Messages between servers, by type. */
interface Says {
  /** From the coordinator: execute these operations, and take their locks. */
  WORK: { ops: readonly Operation[]; participants: Nodes };
  WORKED: unknown;
  PREPARE: { participants: Nodes };
  /** `coordinator`: of the transaction, for acceptors, because there may be several. */
  VOTE: { vote: Vote; reads: Reads; participants: Nodes; coordinator?: NodeId };
  COMMIT: unknown;
  ABORT: unknown;
  /** `damage`: an operator had decided otherwise. */
  ACK: { damage: boolean };
  INQUIRY: { participants: Nodes };
  DECISION_REQ: unknown;
  DECISION: { decision: Decision | 'unknown' };
  /** Paxos Commit: phase 1a, 1b and 2a of a server that takes over; phase 2a of ballot 0 is a VOTE. */
  PHASE_1A: { ballot: Ballot };
  PHASE_1B: { ballot: Ballot; accepted: Acceptance['accepted']; participants: Nodes };
  PHASE_2A: { ballot: Ballot; votes: Votes; participants: Nodes };
  /**
   * For all participants of the transaction in one message. `votes`: those of ballot 0, which the coordinator has not
   * received itself.
   */
  PHASE_2B: { ballot: Ballot; votes: Votes };
}

export type MessageOf<T extends keyof Says> = {
  [K in T]: { readonly type: K; readonly tid: TransactionId } & Readonly<Says[K]>;
}[T];
export type CommitMessage = MessageOf<keyof Says>;
export type Message = CommitMessage | ClientMessage;

/** votes: of a coordinator; resend: decision; prepare: participant waits for PREPARE; decision: it waits for the outcome; locks: it waits for locks. */
export const TIMERS = ['votes', 'resend', 'prepare', 'decision', 'locks'] as const;
export type TimerKind = (typeof TIMERS)[number];
/** A timer for each transaction: `votes:c1.3`. */
export type TimerName = `${TimerKind}:${TransactionId}`;
