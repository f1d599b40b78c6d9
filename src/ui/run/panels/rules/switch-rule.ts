/**
 * Handles a rule's switch. It offers a comparison, unless a task asks for the switch or two runs are already being
 * compared.
 */
import type { OfferedAction } from '#app/learn/guide/guide-state.ts';
import type { Lab } from '#app/lab.ts';
import type { GuidePlayer } from '#app/learn/guide/guide-player.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import type { RuleId } from '#model/protocol.ts';
import { rerun, withRuleToggled } from './rerun.ts';

export async function switchRule(lab: Lab, rule: RuleId): Promise<void> {
  const { scenario } = lab.store.getState().branch;
  const { guide, exercise, mode } = controllerOf(lab);
  const offer = guide && offerThatDoes(guide, `rule ${rule} ${scenario.off.includes(rule) ? 'on' : 'off'}`);
  if (guide !== null && offer !== null) return guide.act(offer);
  if (exercise?.asksForSwitch(rule) === true || mode.kind === 'comparison')
    return rerun(lab, withRuleToggled(scenario, rule));
  lab.openDialog({ type: 'compare', rule });
}

function offerThatDoes({ guide, standing, store }: GuidePlayer, line: string): OfferedAction | null {
  const actions = guide.tasks[standing.task]?.actions ?? [];
  return store.getState().offers.find(({ action }) => actions[action]?.does.split('; ').includes(line)) ?? null;
}
