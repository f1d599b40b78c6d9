/** The messages between `verifier.ts` and its worker. */
import type { TestResult, Tests } from '#model/own-tests.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Scenario, Trace } from '#model/trace.ts';
import type { SandboxProblem } from './sandbox-error.ts';

export interface VerifyRequest {
  readonly source: string;
  /** The default is the file's scenarios, random runs, searches and the check for state in top-level variables. */
  readonly tests?: Tests | undefined;
  /** The file that `tests` come from, which may also export the application. */
  readonly testsSource?: string | undefined;
  /** Runs only the test with this title, or else those whose titles contain it. */
  readonly only?: string | undefined;
  /** See `VerifyOptions.graded`. */
  readonly graded?: boolean | undefined;
  /** For each test, the number of its runs that any worker has claimed. See `verifier-pool.ts`. */
  readonly claims?: Int32Array | undefined;
}

/** Plays `trace`, or else `scenario`, or else the file's first scenario. */
export interface TryRequest {
  readonly source: string;
  readonly trace?: Trace | undefined;
  readonly scenario?: Scenario | undefined;
  readonly until?: Millis | undefined;
}

/** The first exception in a trial. */
export interface Crash {
  readonly node: NodeId;
  readonly at: Millis;
  readonly error: string;
}

export type ToVerifier =
  | ({ readonly type: 'verify' } & VerifyRequest)
  | ({ readonly type: 'try' } & TryRequest)
  | { readonly type: 'read-tests'; readonly source: string };

export type FromVerifier =
  /** The worker is not stuck. `done` counts the finished runs of the current test. */
  | { readonly type: 'alive'; readonly done: number }
  | { readonly type: 'started'; readonly titles: readonly string[] }
  | { readonly type: 'result'; readonly result: TestResult }
  | { readonly type: 'crashed'; readonly crash: Crash }
  | { readonly type: 'finished'; readonly tests?: Tests }
  | {
      readonly type: 'mistake';
      readonly reason: string | SandboxProblem;
      readonly line: number | null;
      readonly column: number | null;
    }
  | { readonly type: 'failed'; readonly message: string };
