/** Branches in which the rest of the scenario's plan has been cancelled, as at a guide's task. */
import { versionsOf } from '#model/scenario-preset.ts';
import { printPlan } from '#model/text.ts';
import type { Branch } from './branch.ts';

/** Returns the branch itself if its plan has no further lines, or if event `cursor` is in its past. */
export function cancelPlan(branch: Branch, cursor: number): Branch {
  const { scenario, moments, wholePlan = scenario.plan } = branch;
  const { planned } = moments[cursor]!.world;
  if (cursor < moments.length - 1 || planned >= scenario.plan.length) return branch;
  return { ...branch, wholePlan, scenario: { ...scenario, plan: scenario.plan.slice(0, planned) } };
}

/** A link has only the part of the plan that had run, so the rest comes from the scenario that it names. */
export function withWholePlan(branch: Branch, scenarioId: string | null): Branch {
  const preset = branch.plugin.scenarios.find(({ id }) => id === scenarioId);
  if (preset === undefined) return branch;
  const { plan } = branch.scenario;
  const plans = versionsOf(preset)
    .map((version) => version.plan)
    .filter((whole) => printPlan(whole.slice(0, plan.length)) === printPlan(plan));
  const isComplete = plans.some(({ length }) => length === plan.length);
  return isComplete || plans[0] === undefined ? branch : { ...branch, wholePlan: plans[0] };
}
