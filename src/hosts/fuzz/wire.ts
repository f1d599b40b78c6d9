/** All that crosses the boundary between the lab and a worker that fuzzes. */
import type { FoundViolation, FuzzerOptions } from '#checks/fuzz/fuzzer.ts';
import type { Tally } from '#checks/fuzz/tally.ts';
import type { ShrinkProgress } from '#checks/fuzz/shrink.ts';
import type { Trace } from '#model/trace.ts';

/** The seeds that a worker runs: `from`, `from + step` and so on up to `last`, or indefinitely if `last` is null. */
export interface SeedRange extends FuzzerOptions {
  readonly protocol: string;
  readonly last: number | null;
  /** Each seed is a deep search instead of a single run. */
  readonly deep?: boolean;
}

/** The first message is `hunt` or `shrink`. The others may follow at any time. */
export type ToFuzzer =
  | { readonly type: 'hunt'; readonly lane: SeedRange }
  | { readonly type: 'shrink'; readonly protocol: string; readonly trace: Trace; readonly property: string }
  /** Seeds after `last` are no longer needed. */
  | { readonly type: 'until'; readonly last: number }
  | { readonly type: 'pause' | 'resume' };

/** The progress of a fuzzing worker. `next` is the first unfinished seed of its lane. */
export interface FuzzerState {
  readonly tally: Tally;
  readonly next: number;
  readonly fired: readonly string[];
}

export type FromFuzzer =
  | { readonly type: 'hunting'; readonly state: FuzzerState }
  /** The final message of a hunt. `found` is null if the lane ended without a violation. */
  | { readonly type: 'hunted'; readonly state: FuzzerState; readonly found: FoundViolation | null }
  | { readonly type: 'shrinking'; readonly progress: ShrinkProgress }
  | { readonly type: 'shrunk'; readonly progress: ShrinkProgress; readonly trace: Trace }
  /**
   * The worker cannot continue. `why` is a clause in English, and `state` is its progress, or null if it was not
   * fuzzing.
   */
  | { readonly type: 'failed'; readonly why: string; readonly state: FuzzerState | null };
