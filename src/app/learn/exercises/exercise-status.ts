/** Checks whether an exercise is active without loading the exercise code. */
import { guideOf, type GuideStatus } from '#app/learn/guide/guide-status.ts';
import type { Lab } from '#app/lab.ts';
import type { ExercisePlayer } from './exercise-player.ts';
import type { Exercise } from './exercise.ts';

export function isExercisePlayer(guide: GuideStatus): guide is ExercisePlayer {
  return typeof guide === 'object' && guide !== null && 'exercise' in guide;
}

export function exerciseOn(lab: Lab): Exercise | null {
  const guide = guideOf(lab).getState();
  return isExercisePlayer(guide) ? guide.exercise : null;
}
