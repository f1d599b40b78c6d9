/** Checks the clients' whole history against a consistency model, in one go. */
import { check } from '#checks/linearizability/check.ts';
import { specModel } from '#checks/linearizability/spec-model.ts';
import { checkConsistency } from '#checks/linearizability/weaker.ts';
import { isStartKnown } from '#model/spec.ts';
import { specEvents } from './client-events.ts';
import type { History } from './history.ts';
import { PROMISES, type HistoryPromise } from './properties.ts';
import type { HistoryResult } from './property-states.ts';
import type { Subject } from './run-checks.ts';

/**
 * Returns 'unknown' if this many configurations are not enough, if there is no spec, or if the starting disks do not
 * determine the initial state.
 */
export function checkHistory(
  { plugin: { spec }, scenario: { disks } }: Subject,
  history: History,
  promise: HistoryPromise,
  configurations: number,
): HistoryResult {
  if (spec === null || !isStartKnown(spec, disks)) return 'unknown';
  const events = specEvents(spec, history);
  const model = specModel(spec, spec.given?.(disks) ?? spec.initial);
  const budget = { configurations };
  if (promise === 'linearizable') {
    const { verdict, firstBad, operations } = check(events, model, budget);
    if (firstBad === null) return verdict === true ? null : 'unknown';
    const { value, call, return: end } = operations[firstBad.operation]!;
    const { client, seq } = events[end!]!;
    const keys = spec.touches?.(events[call]!.value);
    return { property: PROMISES.linearizable, seq, params: { client, value }, keys };
  }
  const verdict = checkConsistency(events, model, promise, budget);
  if (verdict === 'unknown') return verdict;
  if (verdict) return null;
  // Finds the result that made the history inconsistent, so that a later fault cannot excuse it.
  let [good, bad] = [0, events.length];
  while (bad - good > 1) {
    const middle = (good + bad) >> 1;
    if (checkConsistency(events.slice(0, middle), model, promise, budget) === false) bad = middle;
    else good = middle;
  }
  return { property: PROMISES[promise], seq: events[bad - 1]!.seq, params: {} };
}
