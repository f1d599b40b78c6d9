/** A panel that shows writes, backups, the archived log and recoveries on one time axis. */
import type { Millis } from '#model/protocol.ts';

/** Kinds that are drawn at one instant. A write is `exposed` until the archive can restore it. */
export type RecoveryMark =
  | 'write'
  | 'exposed'
  | 'lost'
  | 'mistake'
  | 'point'
  | 'opened'
  | 'backup'
  | 'incremental'
  | 'removed';

/** Kinds that last for a period. `link` leads from a backup or a timeline to one that depends on it. */
export type RecoveryBar = 'archived' | 'pending' | 'missing' | 'link' | 'applied' | 'loss' | 'downtime' | 'attempt';

export interface RecoveryItem {
  readonly kind: RecoveryMark | RecoveryBar;
  readonly from: Millis;
  /** Only bars have an end. */
  readonly to?: Millis;
  readonly label?: string;
  /** Replaces the label of a mark if that does not fit. */
  readonly short?: string;
  /** The full description, for tooltips and screen readers. */
  readonly text: string;
}

/** `S` is the type of a statement. */
export interface RecoveryChart<S> {
  readonly type: 'recovery';
  readonly summary: S;
  readonly figures: readonly { readonly name: string; readonly value: string; readonly isBad: boolean }[];
  readonly from: Millis;
  readonly to: Millis;
  /** A row that `continues` belongs to the one above it. */
  readonly rows: readonly {
    readonly label: string;
    readonly continues?: true;
    readonly items: readonly RecoveryItem[];
  }[];
  /** Lines across all rows, in time order: the latest mistake, and where the latest recovery stopped. */
  readonly lines: readonly { readonly kind: 'mistake' | 'target'; readonly at: Millis; readonly label: string }[];
  readonly legend: readonly { readonly kind: RecoveryItem['kind']; readonly text: string }[];
}
