/** What the observer remembers about a run. */
import type { KeyTable } from '#base/key-table.ts';
import type { Sequence } from '#base/sequence.ts';
import type { Exemption } from '#model/property.ts';
import type { Millis, NodeId, OpId } from '#model/protocol.ts';
import type { NoteParams } from '#protocols/recovery/node/notes.ts';
import type {
  Backup,
  RecoveryEnd,
  RecoveryProblem,
  RestoreOptions,
  Segment,
  Target,
} from '#protocols/recovery/node/state.ts';
import type { Entries, Entry } from './history.ts';

/** Why acknowledged writes were lost. `disk` means that the primary's own disk no longer has them, and `not-replayed` that a recovery stopped although the archive had the next record. */
export type LossCause = RecoveryEnd | 'other-timeline' | 'two-primaries' | 'disk' | 'not-replayed';

/** A restore, or a promotion of the replica. */
export interface Attempt {
  readonly id: string;
  readonly node: NodeId;
  readonly target: Target;
  /** The options in the operator's command. */
  readonly asked: RestoreOptions;
  readonly chain: readonly Backup[];
  /** The segments that the archive had when it started, except those that were missing when it asked for them. */
  readonly archived: readonly Segment[];
  /** The backups that the archive had when it started. */
  readonly stored: readonly Backup[];
  readonly startedAt: Millis;
  readonly endedAt: Millis | null;
  readonly result: 'running' | 'paused' | 'opened' | 'failed' | 'abandoned';
  readonly problem: RecoveryProblem | null;
  /** Where replay ended, and the rows that it produced. */
  readonly reached: {
    readonly tip: number;
    readonly rows: KeyTable<string>;
    readonly end: RecoveryEnd;
    readonly isPremature: boolean;
  } | null;
  readonly opened: {
    readonly timeline: number;
    /** When the primary stopped or the rows were deleted, or null if the old primary was still serving them. */
    readonly incidentAt: Millis | null;
    /** When the old primary stopped serving, or else when it was replaced. */
    readonly stoppedAt: Millis;
    readonly lost: Sequence<Entry>;
    readonly cause: LossCause;
    readonly keepsMistake: boolean;
  } | null;
}

/** What the latest event did, for the properties. */
export interface News {
  readonly acknowledged?: true;
  /** An acknowledged write for which no primary has stored a record. */
  readonly unlogged?: OpId;
  readonly loss?: {
    readonly node: NodeId;
    readonly writes: readonly Entry[];
    readonly cause: LossCause;
    /** The replaced disk that took the last copy. */
    readonly fault?: Exemption | null;
  };
  /** The recovery whose replay has ended, and the one that has opened, paused or failed. */
  readonly replayed?: Attempt;
  readonly finished?: Attempt;
  /** Set if it has failed although the archive had what it needed. */
  readonly isAvoidable?: boolean;
  /** Set when replay ends after a mistake. `xid` is null if the mistake was not replayed. */
  readonly mistake?: { readonly node: NodeId; readonly xid: number | null; readonly isReplica: boolean };
  readonly archived?: true;
  readonly gap?: { readonly segment: number; readonly cause: 'removed-file' | 'unarchived-parent' | null };
  readonly overwritten?: { readonly timeline: number; readonly segment: number };
}

export interface Observed {
  readonly entries: Entries;
  /** The primary that opened last, and the entry of its latest record. */
  readonly primary: NodeId;
  readonly tip: number;
  readonly era: number;
  /** Since when that primary has not been serving, and when the first mistake in its history was committed. */
  readonly downSince: Millis | null;
  readonly mistakeAt: Millis | null;
  readonly attempts: readonly Attempt[];
  /** Set while that primary's disk is erased. */
  readonly erased: Exemption | null;
  /** The acknowledged writes of which no copy is left. */
  readonly gone: readonly { readonly op: OpId; readonly cause: LossCause }[];
  /** All backups that were ever stored. */
  readonly backups: readonly { readonly backup: Backup; readonly at: Millis }[];
  readonly removed: { readonly segments: readonly number[]; readonly history: boolean };
  readonly rejected: Sequence<NoteParams['command-rejected'] & { readonly node: NodeId; readonly at: Millis }>;
  readonly news: News | null;
}
