/** What is said of transactions: bad input, and why a history is not what was promised. */
import type { AnomalyName, CyclicAnomaly } from '#checks/transactions/consistency-models.ts';
import type { EdgeKind } from '#checks/transactions/dependency-graph.ts';
import type { Workload } from '#checks/transactions/workload.ts';

/** What is wrong with the text of a history: one sentence, in one line and without a full stop. Events by their index. */
export interface TransactionErrorStrings {
  readonly noTransaction: (event: number, workload: Workload) => string;
  readonly noPart: (event: number, part: string, workload: Workload) => string;
  readonly noList: (event: number, key: string, value: string) => string;
  /** `before`: the event that wrote it first. */
  readonly twice: (event: number, value: string, key: string, before: number) => string;
}

/** `who`: T1, T2, in the order of the anomaly's transactions; values as text. */
type Said = (who: readonly string[], key: string, values: readonly string[]) => string;

export interface AnomalyStrings {
  /** What the name stands for, in a word or two. */
  readonly titles: { readonly [name in AnomalyName]: string };
  /** Of what is no cycle. */
  readonly evidence: { readonly [name in Exclude<AnomalyName, CyclicAnomaly>]: Said };
  /** Why the first of two comes before the second. */
  readonly steps: { readonly [workload in Workload]: { readonly [kind in EdgeKind]: Said } };
  readonly nil: string;
  /** Why there is no verdict. */
  readonly undecided: { readonly [why in 'unrelated' | 'limit']: string };
}
