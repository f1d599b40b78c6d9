/** Switches a rule on or off and replays the user's actions. If a task asks for the switch, this completes the task. */
import type { Lab } from '#app/lab.ts';
import { controllerOf, type Controller } from '#app/play/stepping/controller.ts';
import type { RuleId } from '#model/protocol.ts';
import { findTaskAction, includesLine, rerun, withRuleToggled } from './rerun.ts';

/** False if an exercise fixes the rule, or if switching it on is a later task of the lesson. */
export function canSwitchOn({ activity, exercise }: Controller, rule: RuleId): boolean {
  if (activity.kind !== 'lesson') return exercise?.asksForSwitch(rule) !== false;
  const { guide, standing } = activity.player;
  const later = guide.tasks.slice(standing.task + 1).flatMap(({ actions }) => actions);
  return !later.some((action) => includesLine(action, `rule ${rule} on`));
}

export async function switchRule(lab: Lab, rule: RuleId): Promise<void> {
  const { scenario } = lab.store.getState().branch;
  const task = findTaskAction(lab, `rule ${rule} ${scenario.off.includes(rule) ? 'on' : 'off'}`);
  if (task !== null) return task();
  // Changing a rule that an exercise has fixed would spoil the attempt.
  if (controllerOf(lab).exercise?.asksForSwitch(rule) === false) return lab.openDialog({ type: 'compare', rule });
  await rerun(lab, (latest) => withRuleToggled(latest, rule));
}
