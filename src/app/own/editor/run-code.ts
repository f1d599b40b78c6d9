/**
 * The editor's Run button. QuickJS cannot be interrupted inside a built-in function, so new code plays in a worker
 * before the main thread touches it. Until that has succeeded, the last good run stays on screen.
 */
import { carryOver } from '#app/play/repeat/carry-over.ts';
import { isSameChoice } from '#app/play/repeat/counterpart.ts';
import type { Translated } from '#app/play/compare/other-protocol.ts';
import type { Lab } from '#app/lab.ts';
import { firstViolation, latestAt, type Branch } from '#app/run/branch.ts';
import { beginScenario } from '#app/play/scenarios/open-scenario.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import type { LabState } from '#app/state.ts';
import { tryInWorker, warmVerifier, type TrialOptions } from '#hosts/own/verifier.ts';
import { ownCode } from '#model/own-name.ts';
import type { Planned, Scenario, Trace } from '#model/trace.ts';
import { toFailure, type Editor, type Failure } from './editor.ts';
import { refusedLines, samePlan, withSameMessages } from './same-plan.ts';
import { loadTrusted } from './trust.ts';

const TRIAL_SECONDS = 5;
/** New code that floods the network would otherwise take minutes to reach the time on screen. */
const MAX_EXTRA_EVENTS = 5_000;

/** Starts the worker and fetches the sandbox, so that the first Run does not wait for them. */
export function prepareToRun(): void {
  // Run reports it if either of them fails.
  Promise.resolve()
    .then(warmVerifier)
    .catch(() => undefined);
  import('#hosts/own/load.ts').catch(() => undefined);
}

/**
 * Runs the document. If an earlier version of it is on screen, the new one repeats that run up to the same time.
 * Resolves to false if it failed or was cancelled.
 */
export async function runCode(editor: Editor): Promise<boolean> {
  const { lab, store } = editor;
  const { text: source, ran } = editor.document;
  const signal = editor.begin('run');
  lab.pause();
  store.setState({ isRunning: true, failure: null, leftOut: [] });
  // The run on screen may not have reached an exception yet, but the user wants to know about it now.
  let failure: Failure | null = null;
  const trial: TrialOptions = {
    signal,
    maxSeconds: TRIAL_SECONDS,
    onCrash: ({ node, at, error }) => (failure = { ...toFailure(source, error), crash: { node, at } }),
  };
  try {
    await tryInWorker({ source }, trial);
    const plugin = await loadTrusted(lab, source);
    const before = lab.store.getState();
    const isRepeated = ran !== null && ownCode(before.plugin.protocol.name) === ran && before.length > 1;
    // A mistake in the plan of the scenario on screen must not replace its run by one without a plan.
    if (isRepeated && before.plugin.scenarios.find(({ id }) => id === before.scenarioId)?.problem === undefined)
      (await import('#hosts/own/load.ts')).requireValidPlan(source, plugin, before.scenarioId);
    const setup = isRepeated ? samePlan(before.branch, before.scenarioId, plugin) : null;
    const replay = setup === null ? null : await carryOverSafely(source, before.branch, setup, trial);
    signal.throwIfAborted();
    editor.markRun(source);
    if (setup === null || replay === null) {
      const preset = plugin.scenarios.find(({ id }) => ran !== null && id === before.scenarioId);
      await beginScenario(lab, plugin, preset ?? plugin.scenarios[0]!);
    } else {
      await showReplay(lab, setup, replay.trace, before);
      const refused = refusedLines(lab.store.getState().branch, before.branch);
      store.setState({ leftOut: [...replay.leftOut, ...refused] });
    }
    store.setState({ isLarge: false, failure });
    return true;
  } catch (error) {
    if (!signal.aborted) editor.fail(source, error);
    return false;
  } finally {
    if (!signal.aborted) store.setState({ isRunning: false });
  }
}

/** In the worker, the manual actions are lines of the plan. */
async function carryOverSafely(source: string, branch: Branch, setup: Translated, trial: TrialOptions) {
  const manual = branch.script.flatMap(([, at, choice]): Planned[] => (choice.type === 'plan' ? [] : [[at, choice]]));
  const scenario: Scenario = {
    ...setup.scenario,
    plan: [...setup.scenario.plan, ...manual].toSorted(([a], [b]) => a - b),
  };
  const until = Math.max(branch.moments.at(-1)!.world.now, scenario.plan.at(-1)?.[0] ?? 0);
  await tryInWorker({ source, scenario, until }, trial);
  const maxEvents = branch.moments.length + MAX_EXTRA_EVENTS;
  const matched = await withSameMessages(branch, setup, maxEvents);
  const { trace, leftOut } = await carryOver(branch, matched, { maxEvents });
  return { trace, leftOut: [...matched.leftOut, ...leftOut] };
}

function showReplay(lab: Lab, { plugin }: Translated, trace: Trace, before: LabState): Promise<void> {
  const { run, screen } = lab;
  const { cursor, time, scenarioId } = before;
  controllerOf(lab).enter();
  const task = async (): Promise<void> => {
    await run.openShared(plugin, { trace, position: cursor, checksum: null }, scenarioId);
    const { branch } = run.store.getState();
    const isSame = isSameChoice(branch.moments[cursor], before.branch.moments[cursor]);
    run.seek(isSame ? cursor : latestAt(branch, time));
    if (time < run.nextEvent()) await run.reach(time);
    // If the replay was cut short, a violation may say why.
    else if (!isSame) run.seek(firstViolation(branch, 0, trace.length) ?? trace.length);
  };
  return screen.act(run, task, undefined);
}
