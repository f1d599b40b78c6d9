/** The state, disks and messages of the database servers and the archive. */
import type { KeyTable } from '#base/key-table.ts';
import type { Env, Millis, NodeId, OpId } from '#model/protocol.ts';
import type { ClientDurable, ClientState } from '#protocols/shared/client/node/client.ts';
import type { Store } from '#protocols/shared/client/node/key-value.ts';
import type { ClientMessage } from '#protocols/shared/client/node/wire.ts';

/** A record holds the new value of a row, so replaying it over a newer copy of that row does no harm. */
export type Change =
  | { readonly type: 'put'; readonly key: string; readonly value: string }
  | { readonly type: 'delete'; readonly key: string }
  | { readonly type: 'delete-all' }
  | { readonly type: 'restore-point'; readonly name: string };

export interface WalRecord {
  /** The position in the log, from 1. Different timelines reuse positions. */
  readonly lsn: number;
  /** A checksum of this record and all before it, and that of the previous record. */
  readonly id: number;
  readonly prev: number;
  readonly segment: number;
  /** The number of transactions so far. A restore point is not a transaction, and has no `op`. */
  readonly xid: number;
  readonly op: OpId | null;
  /** The commit time on the primary's clock. */
  readonly at: Millis;
  readonly change: Change;
}

export interface Segment {
  readonly timeline: number;
  readonly number: number;
  readonly records: readonly WalRecord[];
  /** Set on the segment that a server was still writing when its recovery began. */
  readonly isOpen?: true;
}

/** A timeline and its ancestors, oldest first. Each begins in `segment`, after the record at `lsn`. */
export type History = readonly { readonly timeline: number; readonly segment: number; readonly lsn: number }[];

export type BackupKind = 'full' | 'incremental' | 'snapshot';

/** What an incremental backup needs to know about the backup before it. */
export interface Manifest {
  readonly id: string;
  readonly name: string;
  readonly lsn: number;
}

export interface Backup {
  readonly id: string;
  /** The archive names a backup when it stores it. */
  readonly name: string;
  readonly kind: BackupKind;
  readonly parent: Manifest | null;
  /** The keys of all rows, and the rows that were copied. Rows may have changed between `start` and `end`. */
  readonly keys: readonly string[];
  readonly rows: Store;
  readonly start: Log;
  readonly end: WalRecord;
  /** The log that was written during the backup, as with `pg_basebackup --wal-method=stream`. */
  readonly wal: readonly Segment[];
  /** `Database.written` at `start`. */
  readonly written?: Database['written'];
}

export interface RunningBackup {
  /** It gets its rows once the last one has been copied. */
  readonly copy: Backup;
  readonly toCopy: readonly string[];
  /** The number of keys at the end of `toCopy` that have not been copied. With none left, the backup is being uploaded. */
  readonly remaining: number;
  readonly copied: KeyTable<string>;
}

export interface Archive {
  /** In the order in which they were stored. */
  readonly backups: readonly Backup[];
  readonly segments: readonly Segment[];
  /** The timeline history files. `id` identifies the recovery that created one. */
  readonly histories: readonly { readonly id: string; readonly history: History }[];
  readonly backupsTaken: number;
}

/** The end of a server's log: the last record that it has applied, and the open segment with its records. */
export interface Log {
  readonly history: History;
  readonly last: WalRecord;
  readonly segment: number;
  readonly open: readonly WalRecord[];
}

export interface Database extends Log {
  readonly rows: KeyTable<string>;
  /** The position of each row's latest change. */
  readonly changed: KeyTable<number>;
  /** The sequence number of each client's latest write in the log. */
  readonly written: { readonly [client: NodeId]: number };
  /** Closed segments that the archive has not confirmed. During a restore with `wal=keep`, the open one is here too. */
  readonly unarchived: readonly Segment[];
  /** On the primary, the records that the replica has not confirmed. */
  readonly unreplicated: readonly WalRecord[];
  /** On the replica, the records that it has received but not applied. */
  readonly received: readonly WalRecord[];
  readonly lastBackup: Manifest | null;
}

export type Target =
  | { readonly kind: 'latest' | 'immediate' | 'before-delete' }
  | { readonly kind: 'time' | 'xid' | 'lsn'; readonly value: number; readonly inclusive: boolean }
  | { readonly kind: 'name'; readonly name: string };

export interface RestoreOptions {
  readonly target: Target;
  readonly timeline: 'latest' | 'current' | number;
  /** A backup's name, `snapshot` for the latest snapshot, or null to choose one that fits the target. */
  readonly backup: string | null;
  /** Null means the setting `recovery_target_action`. */
  readonly action: 'pause' | 'promote' | null;
  /** Whether the segments that this server has not archived are replayed too. */
  readonly keepsWal: boolean;
}

/** Why replay ended. */
export type RecoveryEnd = 'target' | 'end-of-log' | 'gap' | 'snapshot' | 'replica';

export type RecoveryProblem =
  | 'no-backup'
  | 'broken-chain'
  | 'no-timeline'
  | 'not-on-timeline'
  | 'no-delete'
  | 'target-not-reached'
  | 'not-consistent'
  | 'gap'
  | 'backup-after-target';

export interface Recovery {
  readonly id: string;
  /** While it is `requested`, the server keeps its data and its role. */
  readonly phase: 'requested' | 'copying' | 'fetching' | 'replaying' | 'paused' | 'promoting';
  readonly options: RestoreOptions;
  /** The backups that are restored, starting with the full one. It is empty when a replica is promoted. */
  readonly chain: readonly Backup[];
  /** The timeline to follow, and that of the segment that was read last. */
  readonly follows: History;
  readonly reads: number;
  readonly isConsistent: boolean;
  /** Segments on the server's own disk, which are used if the archive does not have them. */
  readonly local: readonly Segment[];
  /** The segment that is being replayed. */
  readonly segment: Segment | null;
  /** The request that the archive has not answered. */
  readonly request: Message | null;
  readonly end: RecoveryEnd | null;
}

export interface ServerDurable {
  readonly kind: 'server';
  readonly role: 'primary' | 'replica' | 'archive' | 'spare';
  readonly db: Database;
  readonly archive: Archive;
  /** Counts backups and recoveries, to give each an id. */
  readonly jobs: number;
}

export interface ServerState extends ServerDurable {
  readonly env: Env;
  readonly backup: RunningBackup | null;
  readonly recovery: Recovery | null;
  /** Whether this server streams its log to the replica. */
  readonly streams: boolean;
  /** The newest primary that this server has heard of. Clients are redirected there. */
  readonly primary: { readonly node: NodeId; readonly timeline: number };
  /** The clients that it has turned away since it last heard of a primary. */
  readonly redirected: readonly NodeId[];
  /** Each client's latest write at this server since it started, even if a restore has undone it. */
  readonly lastSeq: { readonly [client: NodeId]: number };
}

export type Message =
  | ClientMessage
  /** A `resent` message has all records that the primary still keeps. */
  | {
      readonly type: 'WalData';
      readonly history: History;
      readonly records: readonly WalRecord[];
      readonly resent: boolean;
    }
  | { readonly type: 'WalReceived'; readonly timeline: number; readonly id: number; readonly follows: boolean }
  | { readonly type: 'ArchiveSegment'; readonly segment: Segment }
  | { readonly type: 'SegmentArchived'; readonly timeline: number; readonly number: number }
  | { readonly type: 'StoreBackup'; readonly backup: Backup }
  | { readonly type: 'BackupStored'; readonly id: string; readonly name: string }
  | { readonly type: 'FetchBackup'; readonly id: string; readonly options: RestoreOptions }
  | {
      readonly type: 'BackupFiles';
      readonly id: string;
      readonly chain: readonly Backup[];
      readonly history: History;
      readonly target: Target;
    }
  | { readonly type: 'BackupUnavailable'; readonly id: string; readonly problem: RecoveryProblem }
  | { readonly type: 'FetchSegment'; readonly id: string; readonly number: number; readonly history: History }
  /** `later` is the number of the next segment that the archive has, if this one is missing. */
  | {
      readonly type: 'SegmentFile';
      readonly id: string;
      readonly number: number;
      readonly segment: Segment | null;
      readonly later: number | null;
    }
  | {
      readonly type: 'CreateTimeline';
      readonly id: string;
      readonly after: number;
      readonly parent: History;
      readonly segment: number;
      readonly lsn: number;
    }
  | { readonly type: 'TimelineCreated'; readonly id: string; readonly history: History }
  | { readonly type: 'FindPrimary' }
  | { readonly type: 'NewPrimary'; readonly timeline: number };

export type MessageOf<T extends Message['type']> = Extract<Message, { readonly type: T }>;

export type State = ServerState | ClientState;
export type Durable = ServerDurable | ClientDurable;

export const TIMERS = [
  'archive-timeout',
  'archive-retry',
  'wal-retry',
  'apply-delay',
  'backup-step',
  'recovery-step',
] as const;
export type Timer = (typeof TIMERS)[number];
