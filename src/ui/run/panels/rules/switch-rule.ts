/** Switches a rule on or off and replays the user's actions. If a task asks for the switch, this completes the task. */
import type { Lab } from '#app/lab.ts';
import { controllerOf, type Controller } from '#app/play/stepping/controller.ts';
import { nextRound } from '#app/play/stepping/step-round.ts';
import { firstViolation } from '#app/run/branch.ts';
import type { Action } from '#model/guide.ts';
import type { RuleId } from '#model/protocol.ts';
import { rerun, withRuleToggled } from './rerun.ts';

const MAX_PRESSES_TO_CONCLUSION = 30;

/** False if an exercise fixes the rule, or if switching it on is a later task of the lesson. */
export function canSwitchOn({ activity, exercise }: Controller, rule: RuleId): boolean {
  if (activity.kind !== 'lesson') return exercise?.asksForSwitch(rule) !== false;
  const { guide, standing } = activity.player;
  const later = guide.tasks.slice(standing.task + 1).flatMap(({ actions }) => actions);
  return !later.some((action) => includesLine(action, `rule ${rule} on`));
}

export async function switchRule(lab: Lab, rule: RuleId): Promise<void> {
  const { scenario } = lab.store.getState().branch;
  const controller = controllerOf(lab);
  const { guide, exercise, showsConclusion } = controller;
  const line = `rule ${rule} ${scenario.off.includes(rule) ? 'on' : 'off'}`;
  const actions = guide?.guide.tasks[guide.standing.task]?.actions ?? [];
  const offer = guide?.store.getState().offers.find(({ action }) => includesLine(actions[action]!, line));
  if (offer !== undefined) return guide!.act(offer);
  // Changing a rule that an exercise has fixed would spoil the attempt.
  if (exercise?.asksForSwitch(rule) === false) return lab.openDialog({ type: 'compare', rule });
  await rerun(lab, withRuleToggled(scenario, rule), exercise === null);
  if (controller.mode.kind === 'free') await showResult(controller, showsConclusion);
}

/** A conclusion is replaced by the new run's conclusion. Otherwise the run stops at its first violation, if it has one. */
async function showResult(controller: Controller, wasConcluded: boolean): Promise<void> {
  const { branch, cursor } = controller.lab.store.getState();
  const violation = firstViolation(branch, 0, cursor);
  if (wasConcluded) {
    for (let presses = 0; presses < MAX_PRESSES_TO_CONCLUSION && controller.canAdvance; presses += 1) {
      await nextRound(controller, { isAnimated: false });
      if (controller.isConcluded) break;
    }
  } else if (violation !== null) await controller.showRound(violation);
}

function includesLine({ does }: Action, line: string): boolean {
  return does.split('; ').includes(line);
}
