/** Whether a student's scenario is still that of the exercise. */
import { canonical } from '#base/fingerprint.ts';
import { conditionsOf, parseGoal } from '#checks/goals/syntax/parse.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import { printPlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { Exercise } from './exercise.ts';

/** cluster: protocol, nodes, seed, network or disks. past: what happened before the student took over. */
export type StartChange = 'cluster' | 'rules' | 'settings' | 'plan' | 'past';

/** The rules and settings that the goal names: the student may change these. */
export function changeableNames({ goal }: Pick<Exercise, 'goal'>): readonly string[] {
  return goal === '' ? [] : conditionsOf(parseGoal(goal)).flatMap(({ rule, setting }) => rule ?? setting ?? []);
}

export function scenarioChange(exercise: Exercise, scenario: Scenario): StartChange | null {
  const { plugin, scenario: given } = exercise.start;
  const free = changeableNames(exercise);
  const differs = (part: (of: Scenario) => unknown) => canonical(part(given)) !== canonical(part(scenario));
  if (
    differs(({ protocol, servers, clients, seed, network, disks }) => [
      protocol,
      servers,
      clients,
      seed,
      network,
      disks,
    ])
  )
    return 'cluster';
  if (differs(({ off }) => off.filter((rule) => !free.includes(rule)).sort())) return 'rules';
  if (
    differs(({ config }) =>
      Object.entries(completeSettings(plugin.protocol, config)).filter(([key]) => !free.includes(key)),
    )
  )
    return 'settings';
  return scenario.plan.length - addedLines(given, scenario).size < given.plan.length ? 'plan' : null;
}

/** The places of the lines of a plan that were not given. An action that is dragged to another time becomes one. */
export function addedLines(given: Scenario, { plan }: Scenario): ReadonlySet<number> {
  const added = new Set<number>();
  for (const [index, line] of plan.entries()) {
    const expected = given.plan[index - added.size];
    if (expected === undefined || printPlan([expected]) !== printPlan([line])) added.add(index);
  }
  return added;
}
