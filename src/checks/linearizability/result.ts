/** The results of the history checkers. */
import type { Plain } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';

/** 'unknown' means that the budget ran out before the search finished. */
export type HistoryVerdict = true | false | 'unknown';

/** The consistency models, strongest first. */
export const CONSISTENCIES = ['linearizable', 'sequential', 'causal', 'pram', 'per-key-sequential'] as const;
export type Consistency = (typeof CONSISTENCIES)[number];

/** The conditions that Jepsen's and Maelstrom's own checkers test for some workloads. Each model lists those it supports. */
export const INVARIANTS = ['read-bounds', 'constant-total', 'convergent'] as const;
export type InvariantName = (typeof INVARIANTS)[number];

/** An operation that does not fit. */
export interface BadOperation {
  /** Its position in `operations`. */
  readonly operation: number;
  /**
   * Up to 16 states that were possible just before it. Empty if none is known. A long history may leave out the states
   * that need an operation of unknown outcome. Those of a large store may have only the keys that the operation uses.
   */
  readonly states: readonly Plain[];
  /** Set if `states` is cut. */
  readonly hasMoreStates?: true;
  /** Why it does not fit, if the model can say. */
  readonly why?: Sentence;
  /** Set if the history may already be wrong at an earlier operation. */
  readonly mayNotBeFirst?: true;
}

/** The verdicts of the individual keys of a history that is wrong. */
export interface KeyVerdicts {
  readonly failed: readonly Plain[];
  /** The number of keys whose search did not finish. */
  readonly undecided: number;
  readonly total: number;
}

/** One operation from its call to its return, both given as `HistoryEvent.index`. */
export interface CheckedOperation {
  readonly process: number | string;
  readonly f: string;
  /** The argument or, for a read, the result. */
  readonly value: Plain;
  /** What an update returned, if that is not its argument. */
  readonly result?: Plain;
  readonly key?: Plain;
  readonly call: number;
  /** Null if the outcome is unknown, so that it may take effect at any later time or never. */
  readonly return: number | null;
}

export interface HistoryCheckResult {
  readonly verdict: HistoryVerdict;
  readonly operations: readonly CheckedOperation[];
  /**
   * A valid order as indices into `operations`, with indeterminate ones only where needed. Null unless the verdict is
   * true.
   */
  readonly order: readonly number[] | null;
  /**
   * The first operation, by return time, that no order explains. null unless the verdict is false, and if the budget ended
   * before it was found.
   */
  readonly firstBad: BadOperation | null;
  /** Present if `CheckOptions.allKeys` was set, the verdict is false and the history has several keys. */
  readonly keys?: KeyVerdicts;
  /** Set if convergence is unknown because an object has no successful final read. */
  readonly lacksFinalRead?: true;
  /** Set if the verdict is unknown because the consistency level is defined only for plain reads and writes. */
  readonly needsReadsAndWrites?: true;
  /** The number of configurations tried. */
  readonly steps: number;
}
