/** The parts of `judge`'s options and result. These declarations are published, so the file imports nothing. */

/** A consistency model for single operations. The models are listed from strongest to weakest. */
export type Consistency = 'linearizable' | 'sequential' | 'causal' | 'pram' | 'per-key-sequential';

/** A consistency model for transactions, named as in Elle. The models are listed roughly from weakest to strongest. */
export type ConsistencyModel =
  | 'read-uncommitted'
  | 'read-committed'
  | 'monotonic-view'
  | 'monotonic-snapshot-read'
  | 'monotonic-atomic-view'
  | 'cursor-stability'
  | 'read-atomic'
  | 'update-atomic'
  | 'causal-cerone'
  | 'prefix'
  | 'parallel-snapshot-isolation'
  | 'consistent-view'
  | 'forward-consistent-view'
  | 'update-serializable'
  | 'repeatable-read'
  | 'snapshot-isolation'
  | 'serializable'
  | 'strong-session-read-uncommitted'
  | 'strong-session-read-committed'
  | 'strong-session-snapshot-isolation'
  | 'strong-session-serializable'
  | 'strong-read-uncommitted'
  | 'strong-read-committed'
  | 'strong-snapshot-isolation'
  | 'strict-serializable';

/** What the checkers of Jepsen and Maelstrom test for a counter, a bank or a set. */
export type Invariant = 'read-bounds' | 'constant-total' | 'convergent';

/** Evidence that a database did not isolate its transactions. */
export interface TransactionFindings {
  /** The anomalies found, named as in Elle, with the most severe first. */
  readonly anomalies: readonly {
    /** The name of the anomaly, for example `G1c` or `lost-update`. */
    readonly name: string;
    /** How often the anomaly occurs. For cycles, this is the number of groups of transactions that contain one. */
    readonly count: number;
    /** Up to ten examples. */
    readonly examples: readonly {
      readonly transactions: readonly {
        /** The label used in `reasons`, for example `T1`. */
        readonly name: string;
        /**
         * The indexes of the transaction's invocation and completion events. `return` is null if its outcome is
         * unknown.
         */
        readonly call: number;
        readonly return: number | null;
        /** The 1-based line number in the input, or null if it is unknown. */
        readonly line: number | null;
        readonly text: string;
      }[];
      /**
       * Sentences that explain the anomaly. For a cycle, they say why each transaction must precede the next, and the
       * last the first.
       */
      readonly reasons: readonly string[];
    }[];
  }[];
  /** The weakest models that the history rules out. */
  readonly not: readonly ConsistencyModel[];
  /** All stronger models, which are therefore ruled out too. */
  readonly alsoNot: readonly ConsistencyModel[];
}

/** The basis of a verdict on a history: the model, the assumptions and what was left unchecked. */
export interface CheckDetails {
  /** Why the model was chosen. */
  readonly modelReason: string;
  readonly assumptions: readonly string[];
  /** The number of operations whose result was not checked. */
  readonly unchecked: number;
  readonly uncheckedReasons: readonly {
    readonly kind: 'failed' | 'indeterminate' | 'nil-read' | 'non-final-read' | 'transfer';
    readonly count: number;
    readonly text: string;
  }[];
  /** Options that would check more, or that the caller may have intended. Each has been tried. An initial value is given as JSON. */
  readonly suggestions: readonly {
    readonly option: 'model' | 'consistency' | 'initial' | 'key' | 'time' | 'returns' | 'ignore';
    readonly value: string;
    readonly reason: string;
  }[];
  /** Present if there is no verdict because the model does not use these fields. `suggestions` has options that settle it. */
  readonly unusedFields?: readonly { readonly name: string; readonly text: string }[];
  /** Present if the history is a page that holds Porcupine's own result. */
  readonly porcupine?: {
    /** False if Porcupine's check failed or timed out. The page does not say which. */
    readonly passed: boolean;
    readonly text: string;
    /** What the lab found, if there is no verdict because that contradicts the page. */
    readonly disagreement: string | null;
  };
  /** Why the reported operation is inconsistent, if the model can explain it. */
  readonly explanation?: string;
  /** Present if a history with several keys is not linearizable. `undecided` keys were too expensive to finish. */
  readonly keys?: { readonly failed: readonly unknown[]; readonly undecided: number; readonly total: number };
}

/** How a history is read and checked. */
export interface CheckOptions {
  /** The data model, for example `register` or `key-value`. By default, it is inferred from the operations. */
  readonly model?: string | undefined;
  /** The input format. By default, it is detected from the text. */
  readonly format?: 'jepsen-text' | 'edn' | 'json' | 'kv' | 'jsonl' | 'porcupine' | undefined;
  /** The consistency model to check. The default is `linearizable`, or `strict-serializable` for transactions. */
  readonly consistency?: Consistency | ConsistencyModel | Invariant | undefined;
  /** The fields that say which object an operation uses, or `value` if the values hold the key. */
  readonly key?: string | readonly string[] | undefined;
  /** The field by which the events are ordered. The default is `index`, then `time`. */
  readonly time?: string | undefined;
  /** Checks that updates such as `add` and `append` return the old or the new value of the object. */
  readonly returns?: 'old' | 'new' | undefined;
  /** The fields that do not affect the result. Otherwise an unused field that varies gives the reason `unused-fields`. */
  readonly ignore?: string | readonly string[] | undefined;
  /** The number of configurations to try before giving up with the reason `limit`. The default is 5,000,000. */
  readonly budget?: number | undefined;
}
