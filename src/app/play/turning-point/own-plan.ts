/** Users can make their faults with a plan instead of with clicks. */
import type { Branch } from '#app/run/branch.ts';
import { CATEGORY, type Choice } from '#model/choice.ts';
import { printPlan } from '#model/text.ts';
import type { Scripted } from '#model/trace.ts';
import { wasPlanned } from '#model/world.ts';

const isRequest = ({ type }: Pick<Choice, 'type'>): boolean => CATEGORY[type] === 'request';

/**
 * Returns the same run with the plan's faults as manual actions, unless the plan is that of a built-in scenario. Lines
 * before the first request or fault, such as the choice of a leader, only set the scene.
 */
export function withPlanAsActions(run: Branch): Branch {
  const { plugin, scenario, moments, script } = run;
  const text = printPlan(scenario.plan);
  if (script.length > 0 || plugin.scenarios.some((preset) => printPlan(preset.scenario.plan) === text)) return run;
  const first = scenario.plan.findIndex(([, { type }]) => type !== 'fire');
  const staysInPlan = (line: number): boolean => first < 0 || line < first || isRequest(scenario.plan[line]![1]);
  const actions = moments.slice(1).flatMap(({ world, choice, refused }, before): Scripted[] => {
    const isAction = refused === null && wasPlanned(world, moments[before]!.world) && !staysInPlan(world.planned - 1);
    return isAction ? [[before, world.now, choice!]] : [];
  });
  const plan = scenario.plan.filter((_, line) => staysInPlan(line));
  return { ...run, scenario: { ...scenario, plan }, script: actions };
}
