import { createStore } from 'zustand/vanilla';
import { parsePlace, printPlace, type GuidePlace } from '#app/learn/guide/place.ts';
import type { Lesson } from './course.ts';

/** The steps in order. Links encode them as task numbers starting at -1, as in other lessons. */
const STEPS = ['question', 'task', 'result'] as const;

export interface PlacementLessonState {
  readonly lesson: Lesson & { readonly hideWhy: boolean };
  readonly step: (typeof STEPS)[number];
  readonly answer: number | null;
}

/** The active lesson in the placement tool. Like that tool, there is one per page. */
export const placementLesson = createStore<PlacementLessonState | null>(() => null);

export function stepAt({ task }: GuidePlace): PlacementLessonState['step'] {
  return STEPS[task + 1] ?? 'result';
}

/** Returns the URL fragment for the user's current step and answer. */
export function placementLessonLink({ lesson: { id, hideWhy }, step, answer }: PlacementLessonState): string {
  const place = printPlace({ ...parsePlace(id), answer, task: STEPS.indexOf(step) - 1 });
  return `lesson=${place}${hideWhy ? '&hide=why' : ''}`;
}
