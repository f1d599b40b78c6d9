/** What is known about a run because of how it was opened. It does not affect the replay, and no file keeps it. */
import type { Plain } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';

export interface Provenance {
  /** A search chose the settings, so the user gets no advice on them. A link keeps this. */
  readonly hasRandomSettings?: boolean;
  /** The run was made to show its old code, so the user's actions keep that code. A link keeps this too. */
  readonly keepsCode?: boolean;
  /** The fixes that the run lacks because it came in an old format. */
  readonly omittedFixes?: OmittedFixes | undefined;
  /** The format of a scenario file that runs differently now that the lab has corrected its code. */
  readonly correctedFormat?: number;
  /** What the lab assumed and left out when it read the start from a file or a table. */
  readonly startNotes?: readonly Sentence[];
  /** The title of the failed test whose run this is. */
  readonly testTitle?: string;
  /** The myth from whose card the run was opened. */
  readonly claim?: ShownClaim;
}

export interface ShownClaim {
  /** A `ClaimId`. */
  readonly id: string;
  readonly run: string;
  /** The event at which the run was opened. */
  readonly seq: number;
}

export interface OmittedFixes {
  /** The format of a scenario file, which its author can simply raise. It is null for a link or a recording. */
  readonly fileFormat: number | null;
  readonly newest: number;
  readonly rules: readonly string[];
  /** How many corrections a scenario file lacks. A saved run mentions them only if it fails (`lab-bug.ts`). */
  readonly corrections: number;
  readonly settings: readonly { readonly key: string; readonly value: Plain; readonly current: Plain }[];
}
