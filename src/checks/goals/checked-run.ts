/** The run that goals are evaluated on, and the user's actions in it. */
import { NO_HISTORY, recordMoment, type History } from '#checks/history.ts';
import { brokenAssumption, checkMoment, initialCheckState, PROMISES, type CheckState } from '#checks/properties.ts';
import { initialMonitor, monitorMoment, type Monitored } from '#checks/monitor.ts';
import type { Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { print } from '#model/text.ts';
import type { Scenario, Scripted } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';

/** A run with the check results of each moment. The arrays may grow. */
export interface CheckedRun {
  readonly plugin: ProtocolPlugin;
  readonly scenario: Scenario;
  readonly script: readonly Scripted[];
  readonly moments: readonly Moment[];
  readonly checkStates: readonly CheckState[];
  readonly histories: readonly History[];
  readonly monitors: readonly (Monitored | null)[];
  readonly promises: readonly (number | null)[];
}

type Columns = 'moments' | 'checkStates' | 'histories' | 'monitors' | 'promises';
type GrowingRun = Omit<CheckedRun, Columns> & { readonly [column in Columns]: CheckedRun[column][number][] };

/**
 * Appends a moment and checks it. Returns true if it newly violates a property or linearizability. Weaker guarantees are
 * checked separately.
 */
export function appendChecked(run: GrowingRun, moment: Moment): boolean {
  const { moments, checkStates, histories, monitors, promises, plugin, scenario } = run;
  const last = moments.length - 1;
  const checkState = checkMoment(plugin, checkStates[last]!, moment, moments[last]!.world);
  const monitor = monitorMoment(plugin.spec, monitors[last]!, moment);
  const wrong =
    monitor === monitors[last] ||
    monitor?.wrong == null ||
    plugin.guarantee(scenario) !== 'linearizable' ||
    brokenAssumption(
      checkState,
      PROMISES.linearizable,
      monitor.wrong.seq,
      plugin.spec?.touches?.(monitor.wrong.command),
    ) !== null
      ? null
      : monitor.wrong.seq;
  const promise = promises[last] ?? wrong;
  moments.push(moment);
  checkStates.push(checkState);
  histories.push(recordMoment(histories[last]!, moment));
  monitors.push(monitor);
  promises.push(promise);
  return checkState.violated.length > checkStates[last]!.violated.length || promise !== promises[last];
}

/** Checks the moments of a run without manual choices, starting with its initial moment. */
export function checkedRun(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  moments: Iterable<Moment>,
  onMoment?: () => void,
): CheckedRun {
  const run: GrowingRun = {
    plugin,
    scenario,
    script: [],
    moments: [],
    checkStates: [initialCheckState(plugin, scenario)],
    histories: [NO_HISTORY],
    monitors: [initialMonitor(plugin.spec, scenario)],
    promises: [null],
  };
  for (const moment of moments) {
    if (run.moments.length === 0) run.moments.push(moment);
    else appendChecked(run, moment);
    onMoment?.();
  }
  return run;
}

/** The user's choices between two moments. Placing a client is part of the request that follows it. */
export function actionsBetween({ script }: Pick<CheckedRun, 'script'>, from: number, to: number): readonly Choice[] {
  const choices = script.filter(([seq]) => seq >= from && seq < to).map(([, , choice]) => choice);
  return choices.filter(({ type }, index) => type !== 'client' || choices[index + 1]?.type !== 'request');
}

/** The choice's first word in a plan. An interrupted step counts as a crash, and placing a client as a request. */
export function actionKind(choice: Choice): string {
  if (choice.type === 'client') return 'request';
  return 'cut' in choice ? 'crash' : print(choice).split(' ', 1)[0]!;
}
