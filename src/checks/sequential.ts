/**
 * Checks sequential consistency in a run. The history must be consistent after every response, because a later write of the
 * same value could otherwise explain a read that was wrong when it returned.
 */
import { at } from '#base/sequence.ts';
import { specModel } from '#checks/linearizability/spec-model.ts';
import { checkConsistency } from '#checks/linearizability/weaker.ts';
import { isStartKnown } from '#model/spec.ts';
import { MAX_SEQUENTIAL_OPERATIONS, needsCheck, type CheckedRun } from './checked-run.ts';
import { specEvents } from './client-events.ts';
import type { History } from './history.ts';
import { brokenAssumption, PROMISES } from './properties.ts';
import type { HistoryResult } from './property-states.ts';
import type { Subject } from './run-checks.ts';

/** The budget of each search. Using all of it takes a few milliseconds. */
const CONFIGURATIONS = 4_000;

/** Checks the responses from event `from` on. Those before the first one that is not linearizable need no check. */
export function checkSequential(
  { plugin: { spec }, scenario: { disks } }: Subject,
  history: History,
  from: number,
): HistoryResult {
  if (spec === null || !isStartKnown(spec, disks)) return 'unknown';
  const { operations } = history;
  const isTooLong = operations.length > MAX_SEQUENTIAL_OPERATIONS;
  const end = isTooLong ? at(operations, MAX_SEQUENTIAL_OPERATIONS)!.invoked.seq : Infinity;
  const events = specEvents(spec, history).filter(({ seq }) => seq < end);
  const model = specModel(spec, spec.given?.(disks) ?? spec.initial);
  let isUndecided = isTooLong;
  for (const { type, seq } of events) {
    if (seq < from || type === 'invoke' || type === 'info') continue;
    const prefix = events.filter((event) => event.seq <= seq);
    const verdict = checkConsistency(prefix, model, 'sequential', { configurations: CONFIGURATIONS });
    if (verdict === false) return { property: PROMISES.sequential, seq, params: {} };
    if (verdict === 'unknown') isUndecided = true;
  }
  return isUndecided ? 'unknown' : null;
}

/** Checks the latest moment if it needs it, and records the result. Returns true if it violates the guarantee. */
export function checkLatestResponse(run: CheckedRun): boolean {
  if (!needsCheck(run)) return false;
  const { moments, histories, monitors, checkStates, promises } = run;
  const last = moments.length - 1;
  const result = checkSequential(run, histories[last]!, last);
  const isWrong = result !== null && result !== 'unknown';
  monitors[last] = {
    ...monitors[last]!,
    notSequential: isWrong ? last : (result ?? monitors[last - 1]!.notSequential),
  };
  if (!isWrong || brokenAssumption(checkStates[last]!, PROMISES.sequential, last) !== null) return false;
  promises[last] = last;
  return true;
}
