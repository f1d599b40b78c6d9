/**
 * The vocabulary of Raft: what a server remembers, keeps on disk and says (dissertation, figure 3.1, and its later
 * chapters). Plain data, flat, shared between versions: an entry, a log or a configuration is never written twice.
 */
import type { ClientDurable, ClientState } from '#protocols/client/node/client.ts';
import type { Machine } from '#protocols/client/node/machine.ts';
import type { ClientMessage } from '#protocols/client/node/wire.ts';
import type { Env, Millis, NodeId, OpId, Plain } from '#model/protocol.ts';
import type { ReadMode } from '#protocols/client/node/key-value.ts';

export type State = ServerState | ClientState;
export type Durable = ServerDurable | ClientDurable;

export type Role = 'follower' | 'preCandidate' | 'candidate' | 'leader';

/** Who decides. While `old` is not null the configuration is joint: majorities of `old` and of `voters` must agree (§4.3). */
export type Configuration = {
  readonly voters: readonly NodeId[];
  readonly old: readonly NodeId[] | null;
  /** They receive the log and count for nothing. */
  readonly learners: readonly NodeId[];
};

export type Entry = { readonly index: number; readonly term: number } & (
  | { readonly kind: 'no-op' }
  /** `session` null: no protection against executing it twice. */
  | {
      readonly kind: 'command';
      readonly command: Plain;
      readonly client: NodeId | null;
      readonly session: number | null;
      readonly seq: number;
    }
  /** Opens a session whose id is this entry's index (§6.3). */
  | { readonly kind: 'register'; readonly client: NodeId }
  /** In force from the moment it is appended. `client`, `seq`: who asked for it. */
  | { readonly kind: 'config'; readonly config: Configuration; readonly client: NodeId | null; readonly seq: number }
);

/** The entries from `base + 1` on; what came before is compacted away and known by `baseTerm` only. */
export interface Log {
  readonly base: number;
  readonly baseTerm: number;
  readonly entries: readonly Entry[];
}

/** The state machine as of `lastIndex`. lastIndex 0: the beginning. */
export interface Snapshot {
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly config: Configuration;
  readonly machine: Machine;
}

export interface ServerDurable {
  readonly kind: 'server';
  readonly currentTerm: number;
  readonly votedFor: NodeId | null;
  readonly log: Log;
  readonly snapshot: Snapshot;
}

export interface ServerState extends ServerDurable {
  readonly env: Env;
  /** As it was last persisted or written; changes go to disk before the next message is sent. */
  readonly disk: ServerDurable;
  /** The last index that is forced to disk; beyond it entries are written only. */
  readonly synced: number;
  readonly role: Role;
  readonly leaderId: NodeId | null;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly machine: Machine;
  /** The latest configuration of the log, committed or not, and its index (0: of the beginning or of the snapshot). */
  readonly config: Configuration;
  readonly configIndex: number;
  /**
   * The own clock at the last message of a leader, or possibly before a crash; null where it is not needed
   * (check-quorum off).
   */
  readonly heardAt: Millis | null;
  /** While a (pre-)candidate: who said yes, who said no. */
  readonly votes: { readonly granted: readonly NodeId[]; readonly refused: readonly NodeId[] } | null;
  readonly leading: Leading | null;
  /** Reads that wait: for a round, for an index, or for the leader's word. */
  readonly reads: readonly PendingRead[];
  /** An operator wants it to stop, and it led: as soon as another leads, or the timer `stop` is over. */
  readonly stopping?: true;
}

/** What only a leader knows. */
export interface Leading {
  /** Everyone it replicates to, itself excluded: voters of both halves, learners, servers that are caught up. */
  readonly peers: { readonly [id: NodeId]: Progress };
  /** The first index of the own term; once it is committed, reads and configuration changes are safe. */
  readonly termStart: number;
  /** The number that heartbeats carry and answers echo, so that a read knows which came after it (§6.4). */
  readonly round: number;
  /** Rounds that no quorum has answered yet, and when they were sent: for leases only. */
  readonly rounds: readonly { readonly round: number; readonly at: Millis }[];
  /** The own clock when the last round that a quorum answered was sent; null: no lease. */
  readonly leaseFrom: Millis | null;
  /** A read uses a lease, so every heartbeat is a round. */
  readonly leasing: boolean;
  /** TimeoutNow was sent in this term: another may be elected at any time, so no lease holds any more. */
  readonly handedOver: boolean;
  readonly transfer: Transfer | null;
  readonly change: MembershipChange | null;
}

/**
 * The progress of one follower. probe: one message at a time, to find where the logs agree; replicate: a stream;
 * snapshot: one is being sent.
 */
export interface Progress {
  readonly mode: 'probe' | 'replicate' | 'snapshot';
  readonly nextIndex: number;
  readonly matchIndex: number;
  /** It has answered since the last check for a quorum. */
  readonly active: boolean;
  /** Of what was sent. A late answer is one that did not come within a heartbeat: the next heartbeat sends again. */
  readonly awaits: 'nothing' | 'answer' | 'late-answer';
  /** The latest round that it answered. */
  readonly round: number;
}

/** Who waits for an answer, and its number for what it asked. */
export type RequestId = { readonly client: NodeId; readonly seq: number };

/** Leadership on its way to another server (§3.10). `sent`: TimeoutNow was sent; `asked` null: nobody waits for an answer. */
export interface Transfer {
  readonly asked: RequestId | null;
  readonly to: NodeId;
  readonly sent: boolean;
}

/** A change of membership whose new servers are caught up first, in rounds (§4.2.1). */
export interface MembershipChange extends RequestId {
  readonly target: Configuration;
  readonly catchUp: readonly NodeId[];
  readonly round: number;
  /** The round is over when all of `catchUp` match this index. */
  readonly goal: number;
  /** Election timeouts that have passed since the round began. */
  readonly ticks: number;
}

export interface PendingRead extends RequestId {
  /** The follower that will read, and only wants to know the index; null: the server that holds this reads itself. */
  readonly via: NodeId | null;
  readonly command: Plain;
  readonly mode: 'read-index' | 'lease';
  /** The commit index when the read was asked; null: not known yet. */
  readonly index: number | null;
  /** The round that must be answered by a quorum; null: none, or not started. */
  readonly round: number | null;
}

/** A candidate's term, and where its log ends. */
type Candidacy = { term: number; lastLogIndex: number; lastLogTerm: number };
type Answered = { term: number; granted: boolean };

/** What servers say to each other, by type: the arguments and results of figure 3.1. */
interface ServerMessages {
  /** Would you vote for me in this term? Nobody adopts the term (§9.6). */
  PreVote: Candidacy;
  /** granted: `term` is the requested one; refused: the voter's own. */
  PreVoteResponse: Answered;
  RequestVote: Candidacy & { force: boolean };
  RequestVoteResponse: Answered;
  AppendEntries: {
    term: number;
    prevLogIndex: number;
    prevLogTerm: number;
    entries: readonly Entry[];
    leaderCommit: number;
    round: number;
  };
  AppendEntriesResponse: {
    term: number;
    success: boolean;
    /** success: the follower's log equals the leader's up to here. */
    matchIndex: number;
    /** failure: the prevLogIndex that was refused, and where to look next. */
    rejectedIndex: number;
    hintIndex: number;
    hintTerm: number;
    round: number;
    /** Success without entries: only the leader's timers need it, so it is drawn thin. */
    heartbeat: boolean;
  };
  InstallSnapshot: { term: number; snapshot: Snapshot; round: number };
  TimeoutNow: { term: number };
  /** A follower asks up to where to apply before it reads for its client (§6.4). */
  ReadIndex: RequestId & { term: number; mode: PendingRead['mode'] };
  ReadIndexResponse: RequestId & { term: number; index: number };
}

export type ServerMessage = {
  [T in keyof ServerMessages]: { readonly type: T } & Readonly<ServerMessages[T]>;
}[keyof ServerMessages];
export type MessageOf<T extends keyof ServerMessages> = Extract<ServerMessage, { readonly type: T }>;
export type Message = ClientMessage | ServerMessage;

/** election: T to 2T; heartbeat, quorum (every T), sync, commit and transfer: leaders (sync also followers that answer too early). */
export const RAFT_TIMERS = ['election', 'heartbeat', 'quorum', 'sync', 'commit', 'transfer'] as const;
/** answer: a read whose lease was checked is answered; stop: a leader that is to stop waits no longer. Random tests draw from the others. */
export type RaftTimer = (typeof RAFT_TIMERS)[number] | 'answer' | 'stop';

type Applied = { index: number; term: number; value: string };

/** What servers claim, for properties to check, by the name of the claim. A type, not an interface, so that it is Plain. */
export type Claims = {
  votes: { term: number; for: NodeId };
  commits: { index: number; entryTerm: number; commitTerm: number; value: string; config: Configuration | null };
  applies: Applied & { client: NodeId | null; session: number | null; seq: number; executed: boolean };
  registers: { index: number; client: NodeId; session: number };
  reads: { mode: ReadMode; index: number; op: OpId; term: number; result: Plain };
  leases: { term: number };
  snapshots: { index: number; term: number };
  installs: { index: number; term: number };
};
