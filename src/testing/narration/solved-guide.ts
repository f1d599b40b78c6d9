/** Plays a whole guide without a screen, solving each task with its own solution. */
import { playAction, playOn } from '#app/run/simulate.ts';
import { nodesOf } from '#model/choice-nodes.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import type { Guide, Stop, Task } from '#model/story/guide.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { parse } from '#model/text.ts';
import type { Trace } from '#model/trace.ts';
import { cutAfter, firstBranch, type Branch } from '#app/run/branch.ts';
import { advance, STOP_TIMEOUT_MS, stopsAhead } from '#app/learn/guide/stops-ahead.ts';
import { isVariation, varied } from '#app/learn/guide/variation.ts';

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
