/** The words of traces that other tools have written. A language is one more file here; a missing key is a compile error. */
import type { TraceProblem } from '#checks/traces/trace-error.ts';

export interface TraceStrings {
  /** Why a file is no trace, a sentence. */
  readonly wrong: (wrong: TraceProblem) => string;
}
