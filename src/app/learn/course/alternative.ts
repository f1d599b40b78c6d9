/** Builds the run in which a wrong answer would have been right. */
import type { Guide } from '#model/story/guide.ts';
import type { Scenario } from '#model/trace.ts';
import { varied } from '#app/learn/guide/variation.ts';
import type { PreparedLesson } from './prepare.ts';

/** Returns null if the lesson has no alternative run for this option. */
export function alternativeOf(
  { scenario, guide }: PreparedLesson,
  option: number,
): { readonly scenario: Scenario; readonly guide: Guide } | null {
  const { comes, rightWith } = guide.question.options[option]!;
  if (rightWith === undefined) return null;
  const { changes, say, when = comes } = rightWith;
  return {
    scenario: varied(scenario, changes),
    guide: { stops: [{ when, say }], tasks: [], end: guide.end },
  };
}
