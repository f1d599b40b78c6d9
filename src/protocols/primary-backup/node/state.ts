/** The types of a server's memory and its disk. */
import type { KeyTable } from '#base/key-table.ts';
import type { Env, Millis, NodeId, OpId, Plain } from '#model/protocol.ts';
import type { ClientDurable, ClientState as BasicClient } from '#protocols/shared/client/node/client.ts';
import type { RefusalCode } from '#protocols/shared/client/node/refusal-codes.ts';

/** How far a replica has got with an entry: it has received it, synced it to disk, or applied it so that reads see it. */
export type Level = 'received' | 'synced' | 'applied';

export type Positions = { readonly [level in Level]: number };

/** What a write waits for before the primary acknowledges it. */
export interface WriteConcern {
  /** Whether it waits for the primary's own fsync. */
  readonly fsync: boolean;
  /** The number of replicas that must reach `level`. 0 is asynchronous replication. */
  readonly replicas: number;
  readonly level: Level;
  /** Whether they must also have applied the write, although `level` is `synced`. */
  readonly needsApply?: boolean;
  /** Whether fewer replicas are enough when the others are disconnected or silent. */
  readonly isBestEffort?: boolean;
  /** The replicas that count, in order of priority. */
  readonly among: readonly NodeId[];
  /** `first` waits for the first connected replicas in `among`, even if others are faster. */
  readonly pick: 'first' | 'any';
  /** See `Policy.onTimeout`. Null means no limit. */
  readonly timeout: Millis | null;
}

/** What a primary does in a clean shutdown. */
export interface Shutdown {
  /** Whether it first ends all sessions and logs a checkpoint, as PostgreSQL does. Otherwise it only pauses writes. */
  readonly isFinalEntryLogged: boolean;
  /** It waits for all connected replicas to reach a level, for a replica that can replace it, or for nothing. */
  readonly waitsFor: Level | 'successor' | null;
  readonly timeout: Millis | null;
}

/** The general mechanisms, as the preset and its options configure them. Only `presets.ts` knows the products. */
export interface Policy {
  /** The servers that hold data. */
  readonly members: readonly NodeId[];
  /** With `failover=monitor`, the last server is the monitor. */
  readonly monitor: NodeId | null;
  readonly concern: WriteConcern;
  /** Whether other clients see a write only after its wait has ended. */
  readonly hidesWaiting: boolean;
  /** Whether a replica's confirmation still counts after its connection has closed. */
  readonly keepsConfirmations: boolean;
  /** Whether cancelling a statement or ending its session ends its wait for replicas. */
  readonly canCancel: boolean;
  /** A wait that times out switches to asynchronous replication, reports an error, or continues. */
  readonly onTimeout: 'degrade' | 'error' | 'ignore';
  /** Whether the primary switches to asynchronous replication as soon as too few replicas are connected. */
  readonly degradesAlone: boolean;
  /** The primary refuses writes unless it has heard from this many replicas within `maxLag`. */
  readonly minReplicas: number;
  readonly maxLag: Millis;
  /** What a read returns: the latest data, only data that a majority has, or the result of a write to the log. */
  readonly readConcern: 'local' | 'majority' | 'linearizable';
  /** Whether the servers keep track of the last entry that a majority has synced. */
  readonly tracksMajority: boolean;
  /** Whether a replica serves reads while it is not connected to a primary. */
  readonly servesStale: boolean;
  /**
   * Where an entry is until its fsync if no write waits for that: only in `memory`, so a crash loses it, or in a `file`, so only a power failure
   * does. With `none` there is no log on disk, only snapshots.
   */
  readonly unsynced: 'memory' | 'file' | 'none';
  /** How long an fsync takes, and when one happens that no write is waiting for. */
  readonly diskLatency: Millis;
  readonly syncInterval: Millis;
  /** Whether an fsync covers only what was written before it began. */
  readonly strictFsync: boolean;
  /** Whether an entry must be synced before the primary sends it, and before a replica applies it. */
  readonly sendsAfterSync: boolean;
  readonly appliesAfterSync: boolean;
  readonly applyDelay: Millis;
  /** The most entries that the log keeps, the most bytes (null: no limit), and the bytes that a checkpoint keeps. */
  readonly logLimit: number;
  readonly backlogBytes: number | null;
  readonly keepBytes: number;
  /** Whether a replica gets a full copy automatically if the log that it needs is gone. */
  readonly copiesAutomatically: boolean;
  /** Whether a restart loses the position in the log, so that replication resumes with a full copy. */
  readonly forgetsPosition: boolean;
  /** What a replica does if it has applied entries that the primary does not have. */
  readonly rejoin: 'stop' | 'rollback' | 'full-copy' | 'continue';
  /** The setting of that name. */
  readonly strictRejoin: boolean;
  /** Whether a replica accepts a write that a client sends directly to it. */
  readonly writableReplicas: boolean;
  readonly shutdown: Shutdown;
  /** How long a switchover waits for a replica to catch up. Null means no limit. */
  readonly switchoverTimeout: Millis | null;
  readonly failover: 'operator' | 'monitor' | 'election';
  readonly failoverTimeout: Millis;
  /** The number of members whose position a failover must know. */
  readonly quorum: number;
  /** What stops an old primary: nothing, news of a later epoch, or also the end of its lease from the monitor. */
  readonly fencing: 'none' | 'epoch' | 'lease';
  /** Whether the replicas switch to a new primary by themselves. */
  readonly repoints: boolean;
  /** Whether the operator's `promote` first applies everything that the replica has received. */
  readonly promotionApplies: boolean;
  /** Whether a promotion alone, without any write, makes the log diverge from the old primary's. */
  readonly promotionForks: boolean;
  /** Whether a replica discards the entries that it has not applied when replication starts. */
  readonly purgesRelayLog: boolean;
  /** The role of a primary after a restart. `truncated` is a replica that has removed its unacknowledged entries. */
  readonly restartsAs: 'primary' | 'replica' | 'truncated';
  readonly heartbeat: Millis;
  /** How long the primary and a replica keep a silent connection open. Null means no limit. */
  readonly senderTimeout: Millis | null;
  readonly receiverTimeout: Millis | null;
  /** The product's errors for a write at a replica, a wait at a demoted primary, and a cancelled wait (null: success). */
  readonly readOnlyError: RefusalCode;
  readonly demotedError: RefusalCode;
  readonly cancelError: RefusalCode | null;
}

/**
 * A part of the log that one primary wrote without a restart, like a PostgreSQL timeline or a Redis replication ID. Two
 * entries are the same if they have the same index and branch.
 */
export interface Branch {
  readonly id: string;
  readonly epoch: number;
  /** The index of its first entry. */
  readonly start: number;
  /** The errant writes that its primary brought with it. Their rows follow the first entry. */
  readonly adopts?: readonly Span[];
}

/** Consecutive entries of one branch. */
export type Span = { readonly branch: string; readonly from: number; readonly to: number };

/** The writes that a replica has applied although they are not in the primary's log, like MySQL's errant transactions. */
export interface Errant {
  readonly spans: readonly Span[];
  /** The rows in which its data differs from the result of the log up to `index`. Null is a deleted row. */
  readonly rows: { readonly [key: string]: string | null };
  readonly index: number;
}

export interface Entry {
  readonly index: number;
  readonly epoch: number;
  readonly branch: string;
  /** The size in bytes of the whole log up to and including this entry. */
  readonly offset: number;
  /** Null for a new primary's first entry and for the operator's `fill`. */
  readonly command: Plain;
  /** The client operation that wrote it, if any. */
  readonly op: OpId | null;
  /** See `Branch.adopts`. */
  readonly adopts?: readonly Span[];
}

export interface Log {
  /** The application's state after all entries up to `index`, which are no longer in `entries`. */
  readonly base: { readonly index: number; readonly offset: number; readonly store: KeyTable<string> };
  readonly entries: readonly Entry[];
  /** The branches of all entries, including those before the base, oldest first. */
  readonly history: readonly Branch[];
}

/** The primary's record of a replica. `heard` is a reading of the primary's clock. */
export interface Peer extends Positions {
  readonly connected: boolean;
  readonly heard: Millis;
}

/** Why a wait ended before enough replicas had confirmed the write. */
export type EarlyEnd = 'timeout' | 'degraded' | 'cancelled';

/** A write that has not been acknowledged yet, or a Redis WAIT for an earlier write. */
export interface Waiter {
  readonly kind: 'write' | 'wait';
  readonly index: number;
  /** Null for a proposal in a group. */
  readonly client: NodeId | null;
  readonly seq: number;
  readonly concern: WriteConcern;
  readonly deadline: Millis | null;
  readonly ended: EarlyEnd | null;
  /** The command's result, once it has been applied. */
  readonly result: Plain;
}

/** A read that waits until the server has caught up. */
export interface WaitingRead {
  readonly client: NodeId;
  readonly seq: number;
  readonly command: Plain;
  /** The position that the client has already seen (see `stampOf`), or 0. */
  readonly seen: number;
  readonly majority: boolean;
}

/** An attempt to replace the primary, by the monitor or by a replica that calls an election. */
export interface Campaign {
  readonly epoch: number;
  /** A dry run only checks that a quorum is reachable, and changes nothing. */
  readonly dryRun: boolean;
  readonly votes: readonly Candidate[];
  /** True once it has waited long enough for the votes beyond the quorum. */
  readonly due: boolean;
}

export type LogPosition = { readonly epoch: number; readonly index: number };

/** A member and the position of its last entry. */
export type Candidate = { readonly id: NodeId } & LogPosition;

export type Role = 'primary' | 'replica' | 'monitor';

/** Why a replica cannot follow its source until the operator repairs it. */
export type Blocked = 'diverged' | 'log-removed' | 'rewind-failed';

/** What a replica asks for when it connects. With `no-position`, it cannot tell which entries its data contains. */
export type Repair = 'rewind' | 'rebuild' | 'no-position';

/** A clean shutdown or a switchover that is in progress. The primary takes no writes meanwhile. */
export interface Leaving {
  readonly kind: 'shutdown' | 'switchover';
  /** The replica that should take over, or the server to follow after the next start. */
  readonly target: NodeId | null;
  /** Whether a server without a log on disk writes a snapshot before it stops. */
  readonly saves: boolean;
  /** Set until the monitor has answered a ping that was sent at or after this clock reading. */
  readonly awaitsMonitor?: Millis;
  /** The clock reading at which it stops waiting. Null means no limit. */
  readonly deadline: Millis | 'passed' | null;
}

export interface ServerState {
  readonly kind: 'server';
  readonly env: Env;
  readonly policy: Policy;
  /** The options that the operator has changed on this server. */
  readonly overrides: Env['config'];
  /** Those that were changed only until the next restart. They take precedence. */
  readonly unsaved: Env['config'];
  readonly leaving: Leaving | null;
  readonly role: Role;
  /** The highest epoch that the server knows. */
  readonly epoch: number;
  /** The server that it considers the primary, which may be itself. */
  readonly primary: NodeId | null;
  /** The primary from which the operator has moved this server away. Its announcements do not bring the server back. */
  readonly left: { readonly epoch: number; readonly primary: NodeId | null } | null;
  /** The branch that it writes as the primary, and the number of branches that it has started. */
  readonly branch: string;
  readonly branches: number;
  /** The end of the log is the received position. */
  readonly log: Log;
  readonly synced: number;
  readonly applied: number;
  /** The application's state after all applied entries. */
  readonly store: KeyTable<string>;
  readonly errant: Errant | null;
  /** The last entry that a majority has synced, if `Policy.tracksMajority`. */
  readonly majority: number;
  /** The latest snapshot on disk, if there is no log on disk. */
  readonly saved: Log | null;
  /** The commands that a rollback or a full copy has removed, as text. */
  readonly rolledBack: readonly string[];
  /** Whether an fsync is in progress, or is scheduled for later. */
  readonly syncing: 'now' | 'later' | null;
  /** With `strictFsync`: the last entry that the fsync in progress covers, when it began, and whether a later entry is urgent. */
  readonly fsync: { readonly index: number; readonly began: Millis; readonly isNextUrgent: boolean } | null;
  readonly paused: { readonly fsync: boolean; readonly apply: boolean };
  readonly reads: readonly WaitingRead[];
  /** The clients to notify if this server is promoted. */
  readonly clients: readonly NodeId[];
  readonly campaign: Campaign | null;
  /** On a group's monitor, the latest entry that no failover may undo. */
  readonly pinned: LogPosition | null;
  /** With `fencing=lease`, the clock reading at which a primary's lease ends, or the last one that a monitor has granted. */
  readonly leaseEnds: Millis;

  // Only a primary uses these fields.
  readonly peers: { readonly [id: NodeId]: Peer };
  /** The last entry that it has sent to the connected replicas. */
  readonly sent: number;
  readonly waiting: readonly Waiter[];
  /** The deadline for which the `wait` timer is set. */
  readonly alarm: Millis | null;
  /** True while semi-synchronous replication has fallen back to asynchronous. */
  readonly degraded: boolean;

  // Only a replica uses these fields.
  /** Its connection to the primary. `stopped` means that the operator has closed it. */
  readonly link: 'streaming' | 'connecting' | 'closed' | 'stopped';
  /** Numbers its connection attempts, so that it can ignore the response to an earlier one. */
  readonly attempt: number;
  /** When it last heard from the primary or tried to connect. */
  readonly heard: Millis;
  readonly blocked: Blocked | null;
  readonly repair: Repair | null;
  /** With `applyDelay`, the entries up to each `index` may be applied at the clock reading `at`. */
  readonly delayed: readonly { readonly index: number; readonly at: Millis }[];
  /** The last entry whose delay has passed. */
  readonly ripe: number;
  /** How it caught up the last time that it connected. */
  readonly catchUp: { readonly by: 'log' | 'snapshot'; readonly bytes: number } | null;
}

export interface ServerDurable extends Pick<
  ServerState,
  | 'kind'
  | 'overrides'
  | 'role'
  | 'epoch'
  | 'primary'
  | 'left'
  | 'branches'
  | 'log'
  | 'applied'
  | 'majority'
  | 'rolledBack'
  | 'errant'
  | 'pinned'
> {}

export interface ClientState extends BasicClient {
  /** The server that confirmed that it is the primary, while the connection to it is open. */
  readonly connected: NodeId | null;
  /** The server that is working on the current operation. */
  readonly target: NodeId | null;
  readonly epoch: number;
  /** The index that its last command at a primary saw or wrote, which is what WAIT waits for. */
  readonly offset: number;
  /** The members that have not responded since it started. Any of them may be a later primary. */
  readonly unheard: readonly NodeId[];
  /** Set while it waits longer than `retryAfter`. `sent` is the clock reading at its latest request. */
  readonly backoff: { readonly timeout: Millis; readonly sent: Millis } | null;
}

export type State = ServerState | ClientState;
export type Durable = ServerDurable | ClientDurable;

/** `heartbeat` also checks for silent connections and reconnects. `election` is the monitor's timeout too. */
export const SERVER_TIMERS = ['heartbeat', 'fsync', 'apply', 'wait', 'election', 'votes'] as const;
export type ServerTimer = (typeof SERVER_TIMERS)[number];

/** The facts that servers report for properties and views. An entry is identified by `index` and `branch`. */
export interface Claims {
  /**
   * The primary has acknowledged a write. It was configured to wait for `required` replicas to reach `level`, and
   * those in `confirmedBy` had done so.
   */
  acknowledged: {
    op: OpId | null;
    index: number;
    branch: string;
    epoch: number;
    required: number;
    confirmedBy: readonly NodeId[];
    level: Level;
    fsync: boolean;
    early: EarlyEnd | null;
    /** Set if a replica took the write, which is then in no log. */
    atReplica?: true;
  };
  /** A Redis WAIT for the entries up to `index` has returned `replicas`. */
  waited: { op: OpId; index: number; required: number; replicas: number };
  /** A read has returned the state after the entries up to `index`, plus the later entries listed in `also`. */
  read: { op: OpId; index: number; also: readonly number[]; concern: 'local' | 'majority' };
  /** The server has become the primary. Its log ended at `index` before it added its own first entry. */
  promoted: { epoch: number; index: number; by: Policy['failover'] };
}
