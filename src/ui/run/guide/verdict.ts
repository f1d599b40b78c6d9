import type { GuideState } from '#app/learn/guide/guide-state.ts';
import type { Guide } from '#model/story/guide.ts';
import type { GuideStrings } from './strings/en.ts';

/** Describes the user's answer and whether it was right. Returns '' if there is nothing to report yet. */
export function verdictOf(
  strings: GuideStrings,
  { question }: Pick<Guide, 'question'>,
  { answer, right }: GuideState,
): string {
  if (answer === null || question === undefined) return '';
  const name = (option: number): string => {
    const chosen = question.options[option]!;
    return 'say' in chosen ? chosen.say : chosen.on;
  };
  if (right === null) return '';
  return right === answer ? strings.right : strings.wrong(name(answer), name(right));
}
