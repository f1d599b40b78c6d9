/**
 * The state, disks and messages of two-phase commit. All of it is plain data. The invariants hold while all rules are
 * on.
 */
import { tableOf } from '#base/key-table.ts';
import type { Table } from '#base/table.ts';
import type { Env, NodeId } from '#model/protocol.ts';
import type { Ballot } from '#protocols/shared/ballots/node/ballot.ts';
import type { ClientDurable, ClientState } from '#protocols/shared/client/node/client.ts';
import type { ClientMessage } from '#protocols/shared/client/node/wire.ts';
import { NO_LOCKS } from '#protocols/shared/transactions/node/locks.ts';
import type {
  Operation,
  Reads,
  Refusal,
  Store,
  TransactionId,
} from '#protocols/shared/transactions/node/operations.ts';
import type { Recent } from './recent.ts';

export type Nodes = readonly NodeId[];
export type Decision = 'commit' | 'abort';
/** `readOnly` means that the participant changed nothing and does not need the outcome (R*). */
export type Vote = 'yes' | 'no' | 'readOnly';
/** How a transaction ended at a participant. */
export type ParticipantOutcome = Decision | 'readOnly';

/** The client's request for a transaction. */
export type Request = { readonly client: NodeId; readonly seq: number };
export type Begun = Request & { readonly tid: TransactionId; readonly participants: Nodes };

/** For each client, the number of an operation. That operation and all earlier ones are behind the horizon. */
export type Horizon = { readonly [client: NodeId]: number };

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

/** A new transaction at its coordinator, before any replies. */
export const NEW_COORDINATION = {
  ops: [] as readonly Operation[],
  /** The participants that have executed their part. PREPARE is sent only once all have. */
  worked: [] as Nodes,
  /** The incarnation in which each participant did its work, unless it was the first. */
  incarnations: {} as { readonly [node: NodeId]: number },
  /** At most one vote per participant, in the order in which they were counted. */
  votes: [] as readonly (readonly [node: NodeId, vote: Vote])[],
  reads: {} as Reads,
  /** The participants that must acknowledge the decision, and those that have. */
  recipients: [] as Nodes,
  acks: [] as Nodes,
};

/**
 * A transaction at its coordinator. Participants execute it (working) and then vote (voting). Once decided, it may
 * still need acknowledgements.
 *
 * Invariants: the phase only moves forward, and a decision never changes. It is `committed` only if every participant
 * voted yes or read-only. `acks` is a subset of `recipients`.
 */
export type Coordination = Begun &
  Readonly<typeof NEW_COORDINATION> & { readonly phase: 'working' | 'voting' | Decided };

export function newCoordination(
  tid: TransactionId,
  { client, seq }: Request,
  participants: Nodes,
  ops: readonly Operation[],
): Coordination {
  const { worked, incarnations, votes, reads, recipients, acks } = NEW_COORDINATION;
  const phase = 'working';
  return { tid, client, seq, participants, phase, ops, worked, incarnations, votes, reads, recipients, acks };
}

/**
 * Copies field by field, because this runs on most coordinator events and a spread is several times slower and uses
 * more memory.
 */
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
    incarnations: change.incarnations ?? known.incarnations,
    votes: change.votes ?? known.votes,
    reads: change.reads ?? known.reads,
    recipients: change.recipients ?? known.recipients,
    acks: change.acks ?? known.acks,
  };
}

/** A new transaction at a participant. */
export const NEW_PARTICIPATION = {
  ops: [] as readonly Operation[],
  /** These reach the store only on commit, so an abort has nothing to undo. */
  writes: {} as Store,
  reads: {} as Reads,
  /** The participants that may vote read-only. */
  readers: [] as Nodes,
  /** The reason for voting no, or null. */
  refusal: null as Refusal | null,
  /** Number of inquiries about the outcome. */
  asked: 0,
};

/**
 * - waiting: it needs locks that other transactions hold, and has executed nothing.
 * - working: it holds all its locks and has executed its part. It has not voted, so it may still abort.
 * - prepared: it is in doubt. Its prepared record is on disk, it keeps its locks, and it may not decide by itself.
 * - committed, aborted: an operator has decided, and the real outcome is still unknown.
 */
export type ParticipantPhase = 'waiting' | 'working' | 'prepared' | Decided;

export type Participation = Readonly<typeof NEW_PARTICIPATION> & {
  readonly tid: TransactionId;
  readonly coordinator: NodeId;
  readonly participants: Nodes;
  readonly phase: ParticipantPhase;
};

export function newParticipation(coordinator: NodeId, message: MessageOf<'WORK'>): Participation {
  const { tid, ops, participants, readers = NEW_PARTICIPATION.readers } = message;
  const { writes, reads, refusal, asked } = NEW_PARTICIPATION;
  return { tid, coordinator, participants, readers, phase: 'waiting', ops, writes, reads, refusal, asked };
}

/** Copies field by field for speed, like `changedCoordination`. */
export function changedParticipation(
  known: Participation,
  change: Pick<Participation, 'phase'> & Partial<Pick<Participation, 'writes' | 'reads' | 'refusal' | 'asked'>>,
): Participation {
  return {
    tid: known.tid,
    coordinator: known.coordinator,
    participants: known.participants,
    readers: known.readers,
    phase: change.phase,
    ops: known.ops,
    writes: change.writes ?? known.writes,
    reads: change.reads ?? known.reads,
    refusal: change.refusal ?? known.refusal,
    asked: change.asked ?? known.asked,
  };
}

/**
 * A log record. A coordinator writes `collecting` before it asks for votes (presumed commit and Paxos Commit). A
 * participant writes `prepared` before it votes yes, with everything it needs to commit or abort and the servers to
 * ask. In a decision record, `participants` lists those that must receive the decision.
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
 * An acceptor's state in Paxos Commit: for each participant, the vote accepted in the highest ballot. There is one
 * consensus instance per participant, and a promise covers all of them.
 *
 * Invariants: `promised` never decreases, and no accepted ballot is above it. Both are on disk before they are reported.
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

export function newTakeover({ tid, client, seq, participants }: Begun, ballot: Ballot): Takeover {
  return { tid, client, seq, ballot, participants, phase: 'promising', promises: {}, votes: {}, accepted: [] };
}

/** The disk of a server that has never run. */
export const NEW_DISK = {
  kind: 'server' as const,
  /** How often the server has started. It distinguishes transaction ids and work from those before a crash. */
  incarnation: 0,
  /** Old records are dropped, but never those of a transaction that is still open here. */
  log: [] as readonly LogRecord[],
  /** The committed store. */
  store: tableOf<string>({}),
  /** Transactions that have finished at this participant. Late messages about them change nothing. */
  finished: [] as Recent<ParticipantOutcome>,
  /** Covers every transaction whose record was dropped. Their clients have all begun later operations. */
  horizon: {} as Horizon,
  /** For each client, the latest request for a heuristic decision, and whether it was carried out. */
  guesses: {} as { readonly [client: NodeId]: { readonly seq: number; readonly done: boolean } },
  /** For each client, the highest operation that the coordinator has begun, and the reply to the last finished one. */
  heard: {} as { readonly [client: NodeId]: number },
  answers: {} as {
    readonly [client: NodeId]: { readonly seq: number; readonly outcome: Decision; readonly reads: Reads };
  },
  /** How many decisions this coordinator has made. */
  decided: 0,
  acceptor: [] as Recent<Acceptance>,
  /** The horizons that the participants have reported to this acceptor. */
  settled: {} as { readonly [participant: NodeId]: Horizon },
};

export type ServerDurable = Readonly<typeof NEW_DISK>;
export type ServerState = Readonly<ReturnType<typeof initialState>> & {
  /** An operator has told this participant to vote no at its next vote. */
  readonly willVoteNo?: true;
  /** How often each takeover's timeout has doubled, and the highest ballot that was known the last time. */
  readonly backOffs?: Table<{ readonly doublings: number; readonly after: Ballot }>;
};

/** The state after starting from that disk. Everything else was in memory and is lost. */
export function initialState(env: Env, disk: ServerDurable) {
  // Same field order as a turn's draft and no spread, so that the JavaScript engine sees a single object shape.
  return {
    kind: disk.kind,
    incarnation: disk.incarnation,
    log: disk.log,
    store: disk.store,
    finished: disk.finished,
    horizon: disk.horizon,
    guesses: disk.guesses,
    heard: disk.heard,
    answers: disk.answers,
    decided: disk.decided,
    acceptor: disk.acceptor,
    settled: disk.settled,
    locks: NO_LOCKS,
    /** A decision that needs acknowledgements stays here until all have arrived. */
    coordinating: {} as Table<Coordination>,
    /** The open transactions. None of them is in `finished`. */
    participating: {} as Table<Participation>,
    takeovers: {} as Table<Takeover>,
    /** Acceptors that confirmed the votes of ballot 0 to the coordinator, by transaction. */
    confirmed: {} as Table<Nodes>,
    /** Transactions from before the restart that have not been resumed yet. */
    backlog: [] as readonly TransactionId[],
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
  WORK: { ops: readonly Operation[]; participants: Nodes; readers?: Nodes };
  /** `incarnation` is absent if it is 1. */
  WORKED: { incarnation?: number };
  /** With `incarnation`, the participant votes no if it has restarted since then. */
  PREPARE: { participants: Nodes; incarnation?: number };
  /** `coordinator` tells the acceptors which coordinator owns the transaction, because there may be several. */
  VOTE: { vote: Vote; reads: Reads; participants: Nodes; coordinator?: NodeId; settled?: Horizon };
  COMMIT: unknown;
  ABORT: unknown;
  /** `damage` is true if an operator had made the opposite decision. */
  ACK: { damage: boolean };
  INQUIRY: { participants: Nodes };
  DECISION_REQ: unknown;
  DECISION: { decision: Decision | 'unknown' };
  /** Paxos Commit: phase 1a, 1b and 2a of a server that takes over; phase 2a of ballot 0 is a VOTE. */
  PHASE_1A: { ballot: Ballot; participants?: Nodes };
  PHASE_1B: { ballot: Ballot; accepted: Acceptance['accepted']; participants: Nodes };
  PHASE_2A: { ballot: Ballot; votes: Votes; participants: Nodes };
  /**
   * One message covers all participants of the transaction. `votes` carries the votes of ballot 0, which the
   * coordinator has not received directly.
   */
  PHASE_2B: { ballot: Ballot; votes: Votes };
  /** An acceptor's reply about a transaction that is over at all its participants. */
  FORGOTTEN: unknown;
}

export type MessageOf<T extends keyof Says> = {
  [K in T]: { readonly type: K; readonly tid: TransactionId } & Readonly<Says[K]>;
}[T];
export type CommitMessage = MessageOf<keyof Says>;
export type Message = CommitMessage | ClientMessage;

/**
 * A coordinator has timers for votes and for resending its decision. A participant has timers for PREPARE, the decision
 * and locks.
 */
export const TIMERS = ['votes', 'resend', 'prepare', 'decision', 'locks'] as const;
export type TimerKind = (typeof TIMERS)[number];
/** These resume the next batch of transactions, after a restart or a release of locks. */
export type BatchTimer = 'recovery' | 'wake';
/** All other timers are per transaction, for example `votes:c1.3`. */
export type TimerName = `${TimerKind}:${TransactionId}` | BatchTimer;
