/** A panel that draws several copies of one log on a common ruler of positions, to show how far each copy has got. */
import type { NodeId } from '#model/protocol.ts';

/** The rows' tones are those of `Tone`, and `S` is `Statement`. They are parameters because `panels.ts` imports this file. */
export interface LogRuler<T, S> {
  readonly type: 'log-ruler';
  /** A sentence that stays true until the next moment. */
  readonly summary: S;
  readonly rows: readonly LogRulerRow<T>[];
  readonly lines: readonly S[];
  /** A line through all rows, after the position `index`. */
  readonly target?: { readonly index: number; readonly label: string };
}

export interface LogRulerRow<T = unknown> {
  /** A server, or a name for a row that is not one, such as 'Lost' or 'Archive'. */
  readonly owner: { readonly node: NodeId; readonly tone: T; readonly epoch: number | null } | string;
  /** A few words under the name, such as '3 behind, 240 ms'. */
  readonly status: string;
  /** The positions up to this one are only kept as a snapshot. 0 means that there is none. */
  readonly snapshot: number;
  /** In ascending order of position. There may be gaps, and lost entries may share a position. */
  readonly entries: readonly LogRulerEntry[];
  /** The last position that has reached each stage, or null for a row that has no stages. */
  readonly progress: { readonly [stage in LogStage]: number } | null;
}

export const LOG_STAGES = ['received', 'synced', 'applied'] as const;
export type LogStage = (typeof LOG_STAGES)[number];

export interface LogRulerEntry {
  /** Its position, counted from 1. */
  readonly index: number;
  /** Determines its colour. */
  readonly epoch: number;
  /** A short label, such as 'x = 1'. */
  readonly label: string;
  /** The description for tooltips and screen readers, such as 'put x 1, from c1'. */
  readonly text: string;
  readonly acknowledged: boolean;
  /**
   * `at-risk`: it is acknowledged, but a failover would lose it. `divergent`: it is not in the primary's history. `lost`: it is
   * acknowledged and not in the primary's history. `missing`: this copy should have it but does not. `mistake`: it destroyed data.
   */
  readonly fate: 'at-risk' | 'divergent' | 'lost' | 'missing' | 'mistake' | null;
  /** Set if it was copied from a backup, replayed from an archive, or streamed and not applied yet. */
  readonly source?: 'backup' | 'replay' | 'stream';
  /** A word below the label that explains its fate or source. */
  readonly note?: string | undefined;
}
