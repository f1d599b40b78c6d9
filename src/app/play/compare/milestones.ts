/**
 * Milestones can be compared between any two runs, even if their messages differ. They cover properties, results,
 * crashes, leaders and decisions.
 */
import type { Branch } from '#app/run/branch.ts';
import { valueText } from '#app/site/exports/events.ts';
import { propertyTitle } from '#app/plugins/property-strings.ts';
import { pendingOperation } from '#checks/history.ts';
import type { Language } from '#model/language.ts';
import type { Millis } from '#model/protocol.ts';
import { eventTitle } from './first-event.ts';
import { resultValue } from './meanings.ts';
import { comparableIds } from './operation-ids.ts';
import { violatedAt } from './summary.ts';
import { comparisonStrings } from './strings/en.ts';

/** Ordered from most to least significant. */
export const MILESTONE_KINDS = ['violation', 'answer', 'status', 'leader', 'decision', 'sighting'] as const;

export interface Milestone {
  readonly kind: (typeof MILESTONE_KINDS)[number];
  readonly seq: number;
  readonly at: Millis;
  /** What the milestone is about, for example a property, an operation or a status. */
  readonly subject: string;
  /** Two milestones with the same subject match if their values are equal. */
  readonly value: string;
  readonly text: string;
  /**
   * The text for a run that has no milestone on this subject. If null, the sentence only says that it does not happen
   * there.
   */
  readonly absent: string | null;
}

export function milestonesAt(branch: Branch, seq: number, language: Language): readonly Milestone[] {
  const { plugin, moments, histories, costs, checkStates } = branch;
  const { effects, world, node } = moments[seq]!;
  const { milestone: strings, answer } = comparisonStrings[language];
  const found: Milestone[] = [];
  const add = (kind: Milestone['kind'], subject: string, value: string, text: string, absent: string | null) =>
    found.push({ kind, seq, at: world.now, subject, value, text, absent });
  const before = violatedAt(branch, seq - 1);
  for (const property of violatedAt(branch, seq))
    if (!before.includes(property))
      add('violation', property, '', strings.violated(propertyTitle(plugin, language, property)), null);
  for (const id in world.nodes) {
    const [was, { status }] = [moments[seq - 1]!.world.nodes[id], world.nodes[id]!];
    if (was === undefined || was.boots === 0 || was.status === status) continue;
    add('status', status, id, status === 'down' ? strings.down(id) : eventTitle(branch, seq, language), null);
  }
  for (const { property } of checkStates[seq]!.sighted.slice(checkStates[seq - 1]!.sighted.length))
    add('sighting', property, '', strings.seen(propertyTitle(plugin, language, property)), null);
  for (const effect of effects) {
    if (effect.type === 'reply') {
      const id = comparableIds(branch, seq)(effect.op);
      if (id === null) continue;
      const operation = pendingOperation(histories[seq - 1]!, effect.op);
      const command = operation === undefined ? effect.op : valueText(plugin, operation.command);
      const told = answer(effect.outcome, effect.result);
      const value = operation === undefined ? effect.result : resultValue(plugin, operation.command, effect.result);
      add('answer', id, answer(effect.outcome, value), strings.answered(node!, command, told), strings.unanswered);
    } else if (effect.type === 'fact' && effect.fact.type === 'leads')
      add('leader', '', node!, strings.leads(node!), strings.noLeader);
    else if (
      effect.type === 'fact' &&
      effect.fact.type === 'decides' &&
      costs[seq]!.decided > costs[seq - 1]!.decided
    ) {
      const value = valueText(plugin, effect.fact.value);
      add('decision', '', value, strings.decides(node!, value), strings.undecided);
    }
  }
  return found;
}
