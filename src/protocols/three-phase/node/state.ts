/**
 * The state, disk and messages of three-phase commit (Skeen, "Nonblocking Commit Protocols"; Bernstein, Hadzilacos,
 * Goodman, §7.5; Keidar and Dolev for E3PC). Plain data.
 */
import type { KeyTable } from '#base/key-table.ts';
import type { Sequence } from '#base/sequence.ts';
import type { Env, NodeId } from '#model/protocol.ts';
import { ballotOf, type Ballot } from '#protocols/shared/ballots/node/ballot.ts';
import type { ClientDurable, ClientState } from '#protocols/shared/client/node/client.ts';
import type { ClientMessage } from '#protocols/shared/client/node/wire.ts';
import type { LockTable } from '#protocols/shared/transactions/node/locks.ts';
import type { Operation, Reads, Store, TransactionId } from '#protocols/shared/transactions/node/operations.ts';

export type State = SiteState | ClientState;
export type Durable = SiteDurable | ClientDurable;
export type Nodes = readonly NodeId[];

/**
 * Skeen's state letters: q working, w uncertain (voted yes), p committable, pa abortable (quorum-based variants only),
 * c committed, a aborted.
 */
export const STATE_LETTERS = ['q', 'w', 'p', 'pa', 'c', 'a'] as const;
export type StateLetter = (typeof STATE_LETTERS)[number];
export type Outcome = 'commit' | 'abort';

/**
 * The rank of a coordinator: a round and an index in the cluster, so that no two coordinators of a transaction share
 * one.
 */
export type Rank = Ballot;

/** The first coordinator, n1, has rank 1.1. A site that takes over uses a rank higher than any it has seen. */
export function firstRank({ servers }: Env): Rank {
  return ballotOf(1, servers[0]!, servers);
}

/** Why a transaction was aborted, as reported to the client and shown on screen. */
export type Reason =
  | 'vote-no'
  | 'vote-timeout'
  | 'lock-timeout'
  | 'never-voted'
  | 'all-uncertain'
  | 'pre-aborted'
  | 'alone'
  | 'told';

/**
 * What a site must remember about an undecided transaction. It is not on disk in state q. This is a type rather than an
 * interface so that it is assignable to Plain.
 */
export type Entry = {
  readonly tid: TransactionId;
  /** The participating sites, with the coordinator first. Each has one vote. */
  readonly sites: Nodes;
  /** This site's share of the operations. */
  readonly ops: readonly Operation[];
  readonly state: 'q' | 'w' | 'p' | 'pa';
  /** The writes that a commit will apply at this site. */
  readonly writes: Store;
  /** The values read: only this site's while it is uncertain, and the whole transaction's once it is committable. */
  readonly reads: Reads;
  /** last_elected: the rank of the newest coordinator that this site has heard of. */
  readonly elected: Rank;
  /** last_attempt: the rank of the coordinator that moved this site to p or pa, or 0 if none has. */
  readonly attempt: Rank;
  /** UP in BHG §7.5: the sites that this site considers operational. */
  readonly up: Nodes;
};

/** How a transaction ended. */
export type DecisionRecord = {
  readonly tid: TransactionId;
  readonly outcome: Outcome;
  readonly reads: Reads;
  readonly why: Reason | null;
};

/** A site's disk: undecided transactions, decisions by transaction number, and the committed data. */
export interface SiteDurable {
  readonly kind: 'server';
  readonly entries: { readonly [tid: TransactionId]: Entry };
  readonly endings: Sequence<DecisionRecord | null>;
  readonly store: KeyTable<string>;
}

/** What a site can wait for, with the minimum and maximum wait in multiples of the timeout. */
export const TIMEOUTS = {
  locks: [0, 0],
  // A coordinator waits for votes, acknowledgements or states, or until its next attempt.
  votes: [1, 1],
  acks: [1, 1],
  states: [1, 1],
  retry: [2, 4],
  // A participant waits for the coordinator, for the site that it elected, for that site's instructions, or, if there
  // is no quorum, for the next attempt.
  preCommit: [2, 2],
  decision: [2, 2],
  elected: [1, 1],
  order: [2, 2],
  blocked: [5, 7],
  // A recovered site waits for sites that may know the outcome.
  answers: [2, 3],
} as const satisfies { readonly [wait: string]: readonly [min: number, max: number] };
export type Wait = keyof typeof TIMEOUTS;

/** A reply to STATE_REQ. */
export type Reported = Pick<Entry, 'attempt' | 'reads'> & { readonly state: 'w' | 'p' | 'pa' };

/**
 * The reply from a site that does not know the outcome either. If it is recovering, `up` lists the sites that it
 * considered up when it crashed. `rank` is that of the newest coordinator it knows.
 */
export type UndecidedReport = { readonly recovering: boolean; readonly rank: Rank; readonly up: Nodes };

/** An undecided transaction in memory. */
export interface ActiveTransaction {
  readonly entry: Entry;
  readonly wait: Wait;
  /** The site that this site is waiting for, or itself if it is the coordinator. */
  readonly leader: NodeId;
  /** The sites that voted yes or, while waiting for acknowledgements, those that are in the requested state. */
  readonly said: Nodes;
  /** The state that the coordinator has requested, while it waits for acknowledgements. */
  readonly goal: 'p' | 'pa';
  readonly reported: { readonly [site: NodeId]: Reported };
  /**
   * True if the site crashed while uncertain or committable. It then asks for the outcome and takes no part in deciding
   * (BHG §7.5).
   */
  readonly recovering: boolean;
  readonly heard: { readonly [site: NodeId]: UndecidedReport };
  /** In the quorum-based variants, the factor for all timeouts, and the attempts that have timed out since it grew. */
  readonly backOff: { readonly factor: number; readonly expired: readonly Rank[] };
}

/** The fields of a transaction before any replies have arrived. */
export const UNANSWERED = {
  said: [],
  goal: 'p',
  reported: {},
  heard: {},
  backOff: { factor: 1, expired: [] },
} as const;

export interface SiteState extends Pick<SiteDurable, 'kind' | 'endings' | 'store'> {
  readonly env: Env;
  /** The disk as it was last persisted or written. */
  readonly disk: SiteDurable;
  readonly live: { readonly [tid: TransactionId]: ActiveTransaction };
  readonly locks: LockTable;
  /** Transactions from before the restart that have not been resumed yet. */
  readonly backlog: readonly TransactionId[];
  /** An operator's order for the next vote. It is absent otherwise. */
  readonly willVoteNo?: true;
}

/** Messages between sites, by type. `rank` identifies the coordinator that sends the message or is being replied to. */
interface Says {
  CanCommit: { rank: Rank; sites: Nodes; ops: readonly Operation[] };
  Yes: { reads: Reads };
  No: { why: Reason };
  PreCommit: { rank: Rank; reads: Reads };
  PreAbort: { rank: Rank };
  Ack: { rank: Rank; state: 'p' | 'pa' };
  DoCommit: { reads: Reads };
  Abort: { why: Reason | null };
  /** UR_ELECTED: the sender assumes that the coordinator has crashed and that the receiver is its successor. */
  Elect: unknown;
  /** After a total failure, `after` lists the recovered sites that decide together. Otherwise it is null. */
  StateReq: { rank: Rank; after: Nodes | null };
  State: { rank: Rank; reported: Reported };
  /** The sender follows a newer coordinator. */
  Newer: { rank: Rank };
  /** The coordinator has no quorum and will try again. */
  Blocked: { rank: Rank };
  /** A recovered site asks for the outcome. */
  DecisionReq: { rank: Rank };
  Undecided: { heard: UndecidedReport };
}

export type MessageOf<T extends keyof Says> = {
  [K in T]: { readonly type: K; readonly tid: TransactionId } & Readonly<Says[K]>;
}[T];
export type SiteMessage = MessageOf<keyof Says>;
export type Message = ClientMessage | SiteMessage;

/** One timer per transaction, because a site waits for one thing at a time: `wait:c1.3`. */
export const SITE_TIMERS = ['wait'] as const;
/** `recovery` resumes the backlog, and `wake` the transactions that have acquired their locks. */
export type SiteTimer = (typeof SITE_TIMERS)[number] | 'recovery' | 'wake';
