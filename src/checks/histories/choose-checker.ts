/** Who checks a history, and by which promise: as it was asked for, or as its operations suggest. */
import { CONSISTENCIES, type Consistency } from '#checks/linearizability/result.ts';
import type { Model } from '#checks/linearizability/model.ts';
import { CONSISTENCY_MODELS, type ConsistencyModel } from '#checks/transactions/consistency-models.ts';
import { workloadOf, WORKLOADS, type Workload } from '#checks/transactions/workload.ts';
import type { Plain } from '#model/protocol.ts';
import type { HistoryEvent } from './event.ts';
import { withInitialValue } from './initial.ts';
import { modelFor } from './model-for.ts';
import { historyError } from './strings/strings.ts';

/** What can be promised, of single operations and of transactions. */
export const PROMISES = [...CONSISTENCIES, ...CONSISTENCY_MODELS] as const;
export type Promised = Consistency | ConsistencyModel;

/** `model`: of operations on one object each; `workload`: of transactions. */
export type CheckerChoice =
  | { readonly model: Model; readonly workload: null; readonly consistency: Consistency }
  | { readonly model: null; readonly workload: Workload; readonly consistency: ConsistencyModel };

/** `initial`: see `withInitialValue`. Throws a TextError where the names do not exist, or do not fit the history or each other. */
export function chooseChecker(
  events: readonly HistoryEvent[],
  name: string | undefined,
  consistency: Promised | undefined,
  initial?: Plain,
): CheckerChoice {
  const workload = name === undefined ? workloadOf(events) : (WORKLOADS.find((known) => known === name) ?? null);
  if (workload !== null && initial !== undefined) throw historyError(null, (strings) => strings.noStart(workload));
  if (workload !== null)
    return {
      model: null,
      workload,
      consistency: promiseAmong(CONSISTENCY_MODELS, consistency, workload, 'strict-serializable'),
    };
  return checkerFor(withInitialValue(modelFor(events, name), initial), consistency);
}

/** Of operations on an object that is known. Throws a TextError where the promise is one for transactions. */
export function checkerFor(model: Model, consistency: Promised | undefined): CheckerChoice {
  return { model, workload: null, consistency: promiseAmong(CONSISTENCIES, consistency, model.name, 'linearizable') };
}

function promiseAmong<P extends Promised>(
  known: readonly P[],
  asked: Promised | undefined,
  model: string,
  usual: P,
): P {
  const found = known.find((one) => one === (asked ?? usual));
  if (found === undefined) throw historyError(null, (strings) => strings.otherConsistency(model, asked!, known));
  return found;
}

/** A promise by its name. Throws a TextError that says which there are. */
export function consistencyNamed(name: string): Promised {
  const found = PROMISES.find((known) => known === name);
  if (found === undefined) throw historyError(null, (strings) => strings.unknownConsistency(name, PROMISES));
  return found;
}
