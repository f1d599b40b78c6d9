/** Updates that return the object's value, such as fetch-and-add, get-and-set, or an append that returns the old text. */
import { IMPOSSIBLE, sameValue, type Model } from '#checks/linearizability/model.ts';
import type { Plain } from '#model/protocol.ts';

/** Whether an update returns the value before it or after it. */
export const RETURNED_VALUES = ['old', 'new'] as const;
export type ReturnedValue = (typeof RETURNED_VALUES)[number];

/** The models whose state is the value that a read returns. */
export const MODELS_WITH_RESULTS: readonly string[] = [
  'register',
  'cas-register',
  'cas-register-strict',
  'knossos-register',
  'key-value',
  'counter',
  'typed-store',
];

/** Returns a model that also checks the results of the operations named in `updates`. */
export function withUpdateResults(model: Model, updates: ReadonlySet<string>, returned: ReturnedValue): Model {
  // These would treat states as equal, or give a verdict, without looking at the results.
  const { merge: _, invariants: __, needless: ___, ...rest } = model;
  return {
    ...rest,
    updatesObserve: true,
    step(state, call) {
      const next = model.step(state, call);
      if (call.outcome !== 'ok' || !updates.has(call.f) || typeof call.answered === 'boolean') return next;
      if (returned === 'new') return next.filter((to) => isSeenAs(to, call.answered));
      return isSeenAs(state, call.answered) ? next : IMPOSSIBLE;
    },
  };
}

/** A missing value may be returned as an empty string or as 0, and the other way round. */
function isSeenAs(state: Plain, result: Plain): boolean {
  const isEmpty = (value: Plain): boolean => value === '' || value === 0;
  return sameValue(state, result) || (state === null && isEmpty(result)) || (result === null && isEmpty(state));
}
