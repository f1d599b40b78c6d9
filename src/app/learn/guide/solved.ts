/** Plays a whole guide without a screen, solving each task with its own solution. */
import { playAction, playEvent, playOn } from '#app/run/simulate.ts';
import { runToEnd } from '#base/run-to-end.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { nodesOf } from '#model/choice-nodes.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import type { Guide, Question, Stop, Task } from '#model/story/guide.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { parse } from '#model/text.ts';
import type { Trace } from '#model/trace.ts';
import { cutAfter, firstBranch, type Branch } from '#app/run/branch.ts';
import { lookAhead, type Forecast } from './look-ahead.ts';
import { isVariation, varied } from './variation.ts';

/** How long to wait for a task's stops, in virtual ms. */
export const STOP_TIMEOUT_MS = 6_000;
/** The simulated delay between a caption and the user's action, in virtual ms. */
const REACTION_MS = 20;

/** Returns the run at the last stop of the last task. */
export function solvedRun(
  plugin: ProtocolPlugin,
  { scenario, until }: Pick<ScenarioPreset, 'scenario' | 'until'>,
  { stops, tasks }: Guide,
): Trace {
  let run = livedTo(firstBranch(plugin, scenario), stops, until + STOP_TIMEOUT_MS);
  for (const task of tasks) {
    const { done, on } = solveTask(plugin, scenario, withoutPlan(run), task.solution);
    run = livedTo(done, namedStops(task, on), Math.max(until, done.moments.at(-1)!.world.now + STOP_TIMEOUT_MS));
  }
  return { version: 1, scenario: run.scenario, script: run.script, length: run.moments.length - 1 };
}

function livedTo(branch: Branch, stops: readonly Stop[], until: Millis): Branch {
  const last = stopsAhead(branch, stops, until).arrivals.at(-1)?.seq ?? 0;
  const run = cutAfter(branch, branch.moments.length - 1);
  while (run.moments.length <= last) advance(run);
  return run;
}

/** Returns the stops that occur from the run's latest moment onwards. */
export function stopsAhead(
  branch: Branch,
  stops: readonly Stop[],
  until: Millis,
  question: Question | null = null,
): Forecast {
  return runToEnd(lookAhead(branch, branch.moments.length - 1, { stops, next: 0, question }, until));
}

/** Advances by one event, as chosen by the scheduler. */
export function advance(branch: Branch): void {
  playEvent(branch, clockScheduler(branch.scenario)(branch.moments.at(-1)!.world)!);
}

export function withoutPlan(branch: Branch): Branch {
  const { planned } = branch.moments.at(-1)!.world;
  return { ...branch, scenario: { ...branch.scenario, plan: branch.scenario.plan.slice(0, planned) } };
}

export function namedStops({ stops }: Task, on: NodeId | null): readonly Stop[] {
  return stops.map((stop) => ({ ...stop, when: stop.when.replaceAll('{on}', on ?? '') }));
}

/** Returns the run after a task's solution. `on` is the node that it was applied to. */
export function solveTask(
  plugin: ProtocolPlugin,
  scenario: ScenarioPreset['scenario'],
  branch: Branch,
  solution: string,
): { readonly done: Branch; readonly on: NodeId | null } {
  if (isVariation(solution)) return { done: firstBranch(plugin, varied(scenario, solution)), on: null };
  const run = cutAfter(branch, branch.moments.length - 1);
  let on: NodeId | null = null;
  for (const line of solution.split('; ')) {
    const choice = parse(line);
    on ??= nodesOf(choice)[0] ?? null;
    const at = run.moments.at(-1)!.world.now + REACTION_MS;
    playAction(playOn(run, at), [at, choice]);
  }
  return { done: run, on };
}
