/**
 * A run that keeps every moment with the state of its checks. Each part of that state has its own column, because an object
 * for each moment would need more memory.
 */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario, Scripted } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import type { History } from './history.ts';
import type { Writes } from './lost-writes.ts';
import { initialMonitor, monitorMoment, type Monitored, type WrongOperation } from './monitor.ts';
import { brokenAssumption, PROMISES, unexcusedException, type CheckState } from './properties.ts';
import { checkEvent, initialChecks, type RunChecks, type Subject } from './run-checks.ts';

/** The search for sequential consistency is repeated for every response, so a longer history is checked only as a whole. */
export const MAX_SEQUENTIAL_OPERATIONS = 200;

export interface Columns {
  readonly moments: Moment[];
  readonly checkStates: CheckState[];
  readonly histories: History[];
  /** Tracks acknowledged writes, to check that they are still stored. */
  readonly writes: Writes[];
  /** The state of the client history checker, or null if the history cannot be checked. */
  readonly monitors: (Monitored | null)[];
  /** The event that violated the consistency guarantee, or null if it still holds. */
  readonly promises: (number | null)[];
}

/** The columns may grow. */
export interface CheckedRun extends Subject, Columns {
  readonly script: readonly Scripted[];
}

/** `resumed` is the check state of a checkpoint at which the run begins. */
export function firstColumns(subject: Subject, first: Moment, resumed?: CheckState): Columns {
  const { checkState, history, writes } = initialChecks(subject, resumed);
  return {
    moments: [first],
    checkStates: [checkState],
    histories: [history],
    writes: [writes],
    // A client history cannot be checked without its beginning.
    monitors: [resumed === undefined ? initialMonitor(subject.plugin.spec, subject.scenario) : null],
    promises: [null],
  };
}

export function checksAt({ checkStates, histories, writes }: Columns, seq: number): RunChecks {
  return { checkState: checkStates[seq]!, history: histories[seq]!, writes: writes[seq]! };
}

/**
 * Appends a moment and checks it. Returns true if it newly violates a property or linearizability. Sequential
 * consistency is undecided until the caller has run the search that `needsCheck` asks for.
 */
export function appendChecked(run: CheckedRun, moment: Moment): boolean {
  const { moments, checkStates, monitors, promises } = run;
  const last = moments.length - 1;
  const { checkState, history, writes } = checkEvent(run, checksAt(run, last), moment, moments[last]!.world);
  const monitor = monitorMoment(run.plugin.spec, monitors[last]!, moment);
  const wrong = monitor === monitors[last] ? null : (monitor?.wrong ?? null);
  const promise = promises[last] ?? (wrong !== null && isViolation(run, checkState, wrong) ? wrong.seq : null);
  moments.push(moment);
  checkStates.push(checkState);
  run.histories.push(history);
  run.writes.push(writes);
  monitors.push(monitor);
  promises.push(promise);
  if (needsCheck(run)) monitors[last + 1] = { ...monitor!, notSequential: 'unknown' };
  const before = checkStates[last]!;
  return (
    checkState.violated.length > before.violated.length ||
    unexcusedException(checkState) !== unexcusedException(before) ||
    promise !== promises[last]
  );
}

/** True if the history may violate sequential consistency, and is not yet known to. A linearizable history cannot. */
function isInDoubt(monitor: Monitored | null): boolean {
  if (monitor === null || (monitor.wrong === null && monitor.lost === null)) return false;
  return typeof monitor.notSequential !== 'number';
}

/** True if the latest moment may have violated sequential consistency. */
export function needsCheck({ plugin, scenario, moments, histories, monitors }: CheckedRun): boolean {
  const last = moments.length - 1;
  return (
    isInDoubt(monitors[last]!) &&
    histories[last] !== histories[last - 1] &&
    histories[last]!.operations.length <= MAX_SEQUENTIAL_OPERATIONS &&
    moments[last]!.effects.some(({ type }) => type === 'reply') &&
    plugin.guarantee(scenario) === 'sequential'
  );
}

/** True if the history may violate sequential consistency, but is too long for a check after every response. */
export function needsWholeCheck({ plugin, scenario, histories, monitors }: CheckedRun): boolean {
  return (
    isInDoubt(monitors.at(-1)!) &&
    histories.at(-1)!.operations.length > MAX_SEQUENTIAL_OPERATIONS &&
    plugin.guarantee(scenario) === 'sequential'
  );
}

/** Whether linearizability was guaranteed when this operation returned. */
export function isViolation({ plugin, scenario }: Subject, checkState: CheckState, wrong: WrongOperation): boolean {
  return (
    plugin.guarantee(scenario) === 'linearizable' &&
    brokenAssumption(checkState, PROMISES.linearizable, wrong.seq, plugin.spec?.touches?.(wrong.command)) === null
  );
}

/** Checks the moments of a run without manual choices, starting with its initial moment. */
export function checkedRun(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  moments: Iterable<Moment>,
  onMoment?: () => void,
): CheckedRun {
  let run: CheckedRun | undefined;
  for (const moment of moments) {
    if (run === undefined) run = { plugin, scenario, script: [], ...firstColumns({ plugin, scenario }, moment) };
    else appendChecked(run, moment);
    onMoment?.();
  }
  return run!;
}
