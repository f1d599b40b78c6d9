/** The result of one failure, with the leader in one site. */
import type { Millis } from '#model/protocol.ts';
import type { Trace } from '#model/trace.ts';
import type { Failure } from './failures.ts';
import type { Trial, TrialVerdict } from './trial.ts';

/** `no-client` means that writes are possible, but not for the client. It passes, and so does `cannot-lead`. */
export type Verdict = TrialVerdict | 'no-client' | 'cannot-lead';

export interface CellRun extends Pick<Trial, 'failsAfter' | 'outageMs'> {
  readonly trace: Trace;
  readonly writeMs: Millis | null;
}

export interface Cell {
  readonly failure: Failure;
  /** The site of the leader before the failure, or null if there are no sites. */
  readonly leaderIn: string | null;
  readonly verdict: Verdict;
  readonly runs: number;
  /** Null if writes do not resume for good. */
  readonly outageMs: { readonly median: Millis; readonly worst: Millis } | null;
  /** The write time after the failure, which depends on the server that then leads. */
  readonly writeMs: { readonly min: Millis; readonly max: Millis } | null;
  /** The runs with the median and the longest outage. If the cell fails, both are the run that failed. */
  readonly traces: { readonly median: CellRun; readonly worst: CellRun } | null;
}
