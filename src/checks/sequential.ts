/**
 * Checks sequential consistency in a run. The history must be consistent after every response, because a later write of the
 * same value could otherwise explain a read that was wrong when it returned.
 */
import { at } from '#base/sequence.ts';
import { specModel } from '#checks/linearizability/spec-model.ts';
import { checkConsistency } from '#checks/linearizability/weaker.ts';
import { isStartKnown } from '#model/spec.ts';
import { MAX_SEQUENTIAL_OPERATIONS, needsCheck, needsWholeCheck, type CheckedRun } from './checked-run.ts';
import { specEvents } from './client-events.ts';
import { checkHistory } from './consistency.ts';
import type { History } from './history.ts';
import { brokenAssumption, PROMISES, type Verdict } from './properties.ts';
import type { HistoryResult } from './property-states.ts';
import type { Subject } from './run-checks.ts';

/** The budget of each search. Using all of it takes a few milliseconds. */
const CONFIGURATIONS = 4_000;

/**
 * Checks the responses from event `from` on. Those before the first one that is not linearizable need no check. The rest of
 * a long history is checked in one search.
 */
export function checkSequential(subject: Subject, history: History, from: number): HistoryResult {
  const { spec } = subject.plugin;
  const { disks } = subject.scenario;
  if (spec === null || !isStartKnown(spec, disks)) return 'unknown';
  const { operations } = history;
  const isTooLong = operations.length > MAX_SEQUENTIAL_OPERATIONS;
  const end = isTooLong ? at(operations, MAX_SEQUENTIAL_OPERATIONS)!.invoked.seq : Infinity;
  const events = specEvents(spec, history).filter(({ seq }) => seq < end);
  const model = specModel(spec, spec.given?.(disks) ?? spec.initial);
  let isUndecided = false;
  for (const { type, seq } of events) {
    if (seq < from || type === 'invoke' || type === 'info') continue;
    const prefix = events.filter((event) => event.seq <= seq);
    const verdict = checkConsistency(prefix, model, 'sequential', { configurations: CONFIGURATIONS });
    if (verdict === false) return { property: PROMISES.sequential, seq, params: {} };
    if (verdict === 'unknown') isUndecided = true;
  }
  if (isTooLong) return checkWhole(subject, history);
  return isUndecided ? 'unknown' : null;
}

/** Checks the latest moment if it needs it, and records the result. Returns true if it violates the guarantee. */
export function checkLatestResponse(run: CheckedRun): boolean {
  if (!needsCheck(run)) return false;
  const { moments, histories, monitors } = run;
  const last = moments.length - 1;
  const result = checkSequential(run, histories[last]!, last);
  if (result !== null && result !== 'unknown') return recordFailure(run, last);
  monitors[last] = { ...monitors[last]!, notSequential: result ?? monitors[last - 1]!.notSequential };
  return false;
}

/** Checks a long history as a whole if it needs it, and records a failure. Returns true if it found one. */
export function checkLongHistory(run: CheckedRun): boolean {
  if (!needsWholeCheck(run)) return false;
  const result = checkWhole(run, run.histories.at(-1)!);
  if (result !== 'unknown') recordFailure(run, result.seq);
  return result !== 'unknown';
}

/** A history that is consistent as a whole may still have been inconsistent after an earlier response. */
function checkWhole(subject: Subject, history: History): Verdict | 'unknown' {
  return checkHistory(subject, history, 'sequential', CONFIGURATIONS) ?? 'unknown';
}

/** Marks every moment from event `seq` on as inconsistent. Returns true if that violates the guarantee. */
function recordFailure({ monitors, checkStates, promises }: CheckedRun, seq: number): boolean {
  const isGuaranteed = brokenAssumption(checkStates[seq]!, PROMISES.sequential, seq) === null;
  for (let later = seq; later < monitors.length; later++) {
    monitors[later] = { ...monitors[later]!, notSequential: seq };
    if (isGuaranteed) promises[later] = seq;
  }
  return isGuaranteed;
}
