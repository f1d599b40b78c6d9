/** The types of the library's functions for protocols that you write. */
import type { Trace } from './types.ts';

/** A protocol from `loadProtocol`. `run`, `explore`, `fuzz` and `verify` accept it in place of a name. */
export interface LoadedProtocol {
  /** The name that results use, such as `own-3fa9c1d2`. It is made from the source. */
  readonly id: string;
  /** The `name` in its file. */
  readonly name: string;
  readonly source: string;
}

/** A step of the track "Build Raft yourself". */
export type TrackStepName = 'raft-1' | 'raft-2' | 'raft-3' | 'raft-4';

export interface VerifyOptions {
  /**
   * Does not let the file make the tests easier: key-value tests need `keyValue`, and its `faults` and `byzantine` are ignored. The
   * default is true if you pass tests.
   */
  readonly graded?: boolean | undefined;
}

export interface TestReport {
  readonly title: string;
  readonly ok: boolean;
  /**
   * Why it failed, or null: a property was violated, its goal was not reached, the property in `violates` held, it had too
   * many events, the code relies on top-level variables, the code had to be stopped, or the test does not fit the protocol.
   */
  readonly reason:
    | 'violation'
    | 'goal'
    | 'not-violated'
    | 'too-long'
    | 'hidden-state'
    | 'stopped'
    | 'unsuitable'
    | null;
  /** The violated property, such as `Agreement` or `linearizability`. It is `no-error` if a server threw an exception. */
  readonly property: string | null;
  readonly message: string | null;
  /** The test's hint, if it failed. */
  readonly hint: string | null;
  /** For a test that passed: what it could not check, or a mistake that does not count as a failure. */
  readonly warning: string | null;
  /** The URL fragment that opens the failing run, if there is one. */
  readonly link: string | null;
}

/** What `verify --json` prints. */
export interface VerifyDocument {
  /** The protocol's `id`. */
  readonly protocol: string;
  readonly name: string;
  readonly ok: boolean;
  readonly passed: number;
  readonly failed: number;
  /** The properties that any failed test violated. */
  readonly violated: readonly string[];
  /** Likely mistakes in the file that do not stop it from running. */
  readonly warnings: readonly { readonly reason: string; readonly line: number; readonly column: number }[];
  /** What happened in the tests that passed. */
  readonly coverage: {
    readonly requests: { readonly sent: number; readonly succeeded: number };
    /** The properties that had something to check. */
    readonly checked: readonly string[];
    /** The properties that never had. */
    readonly notExercised: readonly string[];
    /** The built-in properties that need a field which the file lacks. */
    readonly notDeclared: readonly string[];
    readonly handlersNotRun: readonly string[];
    /** The properties in `eventually` that were not checked after a permanent crash, because `maxDown` is not set. */
    readonly onlyWithAllUp: readonly string[];
    /** How far the searches of the default tests got. */
    readonly searched: {
      readonly [
        count in 'crashPoints' | 'crashPointsLeft' | 'races' | 'states' | 'modelChecks' | 'completeModelChecks'
      ]: number;
    };
  };
  readonly tests: readonly TestReport[];
}

export interface VerifyResult extends VerifyDocument {
  readonly tests: readonly (TestReport & { readonly trace: Trace | null })[];
}
