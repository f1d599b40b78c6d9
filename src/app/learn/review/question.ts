/** A question generated from a run: where the run stops, what is asked, and a goal for each option. */
import type { Branch } from '#app/run/branch.ts';
import { firstEvent } from '#app/run/first-event.ts';
import { CATEGORY } from '#model/choice.ts';
import type { Goal, Question } from '#model/story/guide.ts';
import type { Language } from '#model/language.ts';

export type QuestionKind = 'leader' | 'vote' | 'committed' | 'answer' | 'fate' | 'law' | 'pick' | 'route';

export interface RunQuestion extends Pick<Question, 'ask' | 'options'> {
  readonly kind: QuestionKind;
  /** The event after which it is asked, and the one that answers it. */
  readonly asked: number;
  readonly answered: number;
  /** The context shown before the question. */
  readonly given: string;
  /** What happened, and why. */
  readonly outcome: { readonly title: string; readonly text: string };
}

/** Returns the questions that an event could answer. */
export type QuestionMaker = (branch: Branch, seq: number, language: Language) => readonly RunQuestion[];

/**
 * Returns the goal of the single option that comes true. Returns null if none or several do, or if a fault or repair
 * that the user cannot predict precedes the answer.
 */
export function rightGoal(
  branch: Branch,
  { asked, answered, options }: Pick<RunQuestion, 'asked' | 'answered' | 'options'>,
): Goal | null {
  if (asked < 1 || options.length < 2 || lastIntervention(branch, answered) > asked) return null;
  const events = options.map(({ comes }) => firstEvent(branch, comes, asked, answered));
  return events.filter((seq) => seq !== null).length === 1 ? (options[events.indexOf(answered)]?.comes ?? null) : null;
}

/** Returns the last fault, repair, node start or planned action up to an event. */
export function lastIntervention({ moments }: Branch, upTo: number): number {
  for (let seq = upTo; seq > 0; seq -= 1) {
    const { choice, world } = moments[seq]!;
    const category = choice === null ? 'step' : CATEGORY[choice.type];
    if (category === 'step' ? world.planned > moments[seq - 1]!.world.planned : category !== 'request') return seq;
  }
  return 0;
}
