/** What can be compared between any two runs, however their messages differ: laws, answers, crashes, leaders, decisions. */
import type { Branch } from '#app/run/branch.ts';
import { valueText } from '#app/exports/events.ts';
import { lawTitle } from '#app/explore/property-strings.ts';
import { at } from '#base/sequence.ts';
import type { Language } from '#model/language.ts';
import type { Millis } from '#model/protocol.ts';
import { eventTitle } from './first-event.ts';
import { brokenAt } from './summary.ts';
import { comparisonWords } from './strings/strings.ts';

/** The most significant first. */
export const MILESTONE_KINDS = ['violation', 'answer', 'status', 'leader', 'decision', 'sighting'] as const;

export interface Milestone {
  readonly kind: (typeof MILESTONE_KINDS)[number];
  readonly seq: number;
  readonly at: Millis;
  /** What it is about among those of its kind: a law, an operation, a status. */
  readonly subject: string;
  /** Equal for two that say the same of their subject. */
  readonly value: string;
  readonly text: string;
  /** What is said of a run that has none about this subject; null: only that it does not happen there. */
  readonly absent: string | null;
}

export function milestonesAt(branch: Branch, seq: number, language: Language): readonly Milestone[] {
  const { exhibit, moments, histories, costs, judgements } = branch;
  const { effects, world, node } = moments[seq]!;
  const { milestone: words, answer } = comparisonWords[language];
  const found: Milestone[] = [];
  const add = (kind: Milestone['kind'], subject: string, value: string, text: string, absent: string | null) =>
    found.push({ kind, seq, at: world.now, subject, value, text, absent });
  const before = brokenAt(branch, seq - 1);
  for (const law of brokenAt(branch, seq))
    if (!before.includes(law)) add('violation', law, '', words.violated(lawTitle(exhibit, language, law)), null);
  for (const id in world.nodes) {
    const [was, { status }] = [moments[seq - 1]!.world.nodes[id]!, world.nodes[id]!];
    if (was.boots === 0 || was.status === status) continue;
    add('status', status, id, status === 'down' ? words.down(id) : eventTitle(branch, seq, language), null);
  }
  for (const { law } of judgements[seq]!.sighted.slice(judgements[seq - 1]!.sighted.length))
    add('sighting', law, '', words.seen(lawTitle(exhibit, language, law)), null);
  for (const effect of effects) {
    if (effect.type === 'reply') {
      const { operations, open } = histories[seq - 1]!;
      const index = open[effect.op];
      const command = index === undefined ? effect.op : valueText(exhibit, at(operations, index)!.command);
      const told = answer(effect.outcome, effect.result);
      add('answer', effect.op, told, words.answered(node!, command, told), words.unanswered);
    } else if (effect.type === 'fact' && effect.fact.type === 'leads')
      add('leader', '', node!, words.leads(node!), words.noLeader);
    else if (
      effect.type === 'fact' &&
      effect.fact.type === 'decides' &&
      costs[seq]!.decided > costs[seq - 1]!.decided
    ) {
      const value = valueText(exhibit, effect.fact.value);
      add('decision', '', value, words.decides(node!, value), words.undecided);
    }
  }
  return found;
}
