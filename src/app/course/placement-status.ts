import { createStore } from 'zustand/vanilla';
import { parsePlace, printPlace, type GuidePlace } from '#app/guide/place.ts';
import type { Lesson } from './course.ts';

/** In their order; in a link they are the tasks from -1 on, as in other lessons. */
const STEPS = ['question', 'task', 'result'] as const;

export interface PlacementLessonState {
  readonly lesson: Lesson & { readonly hideWhy: boolean };
  readonly step: (typeof STEPS)[number];
  readonly answer: number | null;
}

/** The lesson that is on in the placement lab; one for each page, like that lab. */
export const placementLesson = createStore<PlacementLessonState | null>(() => null);

export function stepAt({ task }: GuidePlace): PlacementLessonState['step'] {
  return STEPS[task + 1] ?? 'result';
}

/** The fragment that opens the lesson where the reader is, with the answer. */
export function placementLessonLink({ lesson: { id, hideWhy }, step, answer }: PlacementLessonState): string {
  const place = printPlace({ ...parsePlace(id), answer, task: STEPS.indexOf(step) - 1 });
  return `lesson=${place}${hideWhy ? '&hide=why' : ''}`;
}
