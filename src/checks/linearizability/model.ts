/** A model is the sequential specification of an object, against which concurrent histories are checked. */
import { canonical } from '#base/fingerprint.ts';
import type { Plain } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';
import type { Operation } from './operation.ts';
import type { InvariantName } from './result.ts';

/** An operation without its times. Operations with equal calls are interchangeable. */
export type Call = Pick<Operation, 'f' | 'asked' | 'answered' | 'outcome' | 'key'>;

export interface Model {
  readonly name: string;
  readonly initial: Plain;
  /**
   * The possible states after the call takes effect in `state` with its recorded result. The list is empty if that is
   * impossible. For an unknown outcome it has all possible states, and otherwise only unordered queues return several.
   */
  step(state: Plain, call: Call): readonly Plain[];
  /** True if the call never changes the state. */
  reads(call: Call): boolean;
  /**
   * What a `fail` means: `dropped` if nothing happened, or `observed` if the operation saw a state in which it could
   * not succeed. In the second case `step` is called for it.
   */
  readonly failed: 'dropped' | 'observed';
  /** The result of an update depends on the state, and `step` checks it. */
  readonly updatesObserve?: true;
  /** Set if this model accepts a read of nil in any state, as Knossos does. It names the model that checks such reads. */
  readonly checkedAs?: string;
  /** Returns a function that merges states which these operations cannot distinguish, given their results. */
  readonly merge?: (operations: readonly Call[]) => (state: Plain) => Plain;
  /**
   * Returns a function that lists the calls that a change of state makes impossible, so that the search can prune it.
   * Calls are given as indices into `operations`.
   */
  lost?(operations: readonly Operation[]): (from: Plain, to: Plain) => readonly LostCalls[];
  /** The indices of indeterminate operations that no valid order needs. */
  readonly needless?: (operations: readonly Call[]) => ReadonlySet<number>;
  /** The objects that a call uses. The default is the event's key. Calls with no object in common are independent. */
  touches?(call: Call): readonly string[];
  /** Decides linearizability without a search, in close to linear time. null: the search has to decide. */
  decide?(operations: readonly Operation[], initial: Plain): Decision | null;
  /** Applies calls in place. Needed by models whose state grows with the history, because `step` copies it. */
  replay?(initial: Plain): Replay;
  /** An equivalent model that makes the linearizability search of these operations cheaper. */
  specialize?(operations: readonly Operation[]): Model;
  /** Set by such a model if its states only stand for the object's. */
  readonly encoding?: Encoding;
  /**
   * For models whose updates commute: whether the update brings the state closer to what the read returned. A first, cheaper
   * search places operations of unknown outcome only where they do.
   */
  approaches?(state: Plain, update: Call, read: Call): boolean;
  /** The model with another initial value, if that is not simply its state. null: the value has the wrong form. */
  startingWith?(initial: Plain): Model | null;
  readonly invariants?: { readonly [name in InvariantName]?: Invariant };
}

export interface Encoding {
  decode(state: Plain): Plain;
  /** The memory that the states refer to. */
  bytes(): number;
  /** Returns a function that clears what only this operation and those that return before it can see. */
  forgetting(operations: readonly Operation[]): (state: Plain, returned: number) => Plain;
  /** An encoding of the same states that decodes only what this call can see, and never forgets it. */
  focusedOn(call: Call): Encoding;
}

/** An operation that proves the history wrong. `place` is its position in the operations. */
export interface Violation {
  readonly place: number;
  readonly why: Sentence;
}

/** An order that works, as positions in the operations, or the proof that there is none. */
export type Decision = { readonly order: readonly number[] } | Violation;

export interface Replay {
  /** Returns false, and leaves the state unchanged, if the call cannot take effect now. */
  apply(call: Call): boolean;
  state(): Plain;
}

/** Returns the violation that returned first, or null if there is none. A slow check asks `mustStop` as it goes. */
export type Invariant = (
  operations: readonly Operation[],
  initial: Plain,
  mustStop?: () => boolean,
) => Violation | null | 'unknown';

/**
 * Calls that all need the same value, and the calls that could produce it again. Once all of the latter have happened,
 * the former are impossible.
 */
export interface LostCalls {
  readonly calls: readonly number[];
  readonly makers: readonly number[];
}

/** Compares values structurally. */
export function sameValue(a: Plain, b: Plain): boolean {
  return (
    a === b ||
    (a !== null && b !== null && typeof a === 'object' && typeof b === 'object' && canonical(a) === canonical(b))
  );
}

/** A `Map` key that is equal for equal values. Primitive values are their own keys, which is much faster than `canonical`. */
export function valueKey(value: Plain): Plain {
  if (typeof value === 'string') return value.startsWith('\u0000') ? `\u0000${canonical(value)}` : value;
  return value !== null && typeof value === 'object' ? `\u0000${canonical(value)}` : value;
}

export const IMPOSSIBLE: readonly never[] = [];
