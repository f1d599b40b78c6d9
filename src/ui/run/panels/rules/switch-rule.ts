/**
 * Handles a rule's switch. It offers a comparison, unless a task asks for the switch or two runs are already being
 * compared.
 */
import { comparisonOf } from '#app/play/compare/comparison-status.ts';
import type { OfferedAction } from '#app/learn/guide/guide-state.ts';
import { guideOf, type GuideControls } from '#app/learn/guide/guide-status.ts';
import type { Lab } from '#app/lab.ts';
import type { RuleId } from '#model/protocol.ts';
import { rerun, withRuleToggled } from './rerun.ts';

export async function switchRule(lab: Lab, rule: RuleId): Promise<void> {
  const { scenario } = lab.store.getState().branch;
  const status = guideOf(lab).getState();
  const guide = typeof status === 'object' ? status : null;
  const offer = guide && offerThatDoes(guide, `rule ${rule} ${scenario.off.includes(rule) ? 'on' : 'off'}`);
  if (guide !== null && offer !== null) return guide.act(offer);
  if (guide?.asksForSwitch?.(rule) === true || comparisonOf(lab).getState() !== null)
    return rerun(lab, withRuleToggled(scenario, rule));
  lab.openDialog({ type: 'compare', rule });
}

function offerThatDoes({ guide, standing, store }: GuideControls, line: string): OfferedAction | null {
  const actions = guide.tasks[standing?.task ?? -1]?.actions ?? [];
  return store.getState().offers.find(({ action }) => actions[action]?.does.split('; ').includes(line)) ?? null;
}
