/** The track "Build Raft yourself": the user's place in it. Its code and tests load only with `open.ts`. */
import type { CourseProgress } from '#app/learn/course/progress.ts';
import { TRACK_STEPS, type TrackStep } from '#model/track.ts';

/** The extended version, whose section numbers the steps and hints use. */
export const RAFT_PAPER = 'https://raft.github.io/raft.pdf';

export const numberOf = (step: TrackStep): number => TRACK_STEPS.indexOf(step) + 1;

export const addressOfStep = (step: TrackStep): string => `#/learn/raft/${numberOf(step)}`;

export function hasPassed({ steps }: CourseProgress, step: TrackStep): boolean {
  return (steps[step]?.[1] ?? null) !== null;
}

/** The step that was opened last, or null if none has been. */
export function latestStep({ steps }: CourseProgress): TrackStep | null {
  const opened = TRACK_STEPS.filter((step) => steps[step] !== undefined);
  return opened.toSorted((a, b) => steps[b]![0] - steps[a]![0])[0] ?? null;
}

/** Where to continue: at the latest step, or at the first one after it that has not been passed. Null if there is none. */
export function nextStep(progress: CourseProgress): TrackStep | null {
  const from = TRACK_STEPS.indexOf(latestStep(progress) ?? TRACK_STEPS[0]);
  return TRACK_STEPS.slice(from).find((step) => !hasPassed(progress, step)) ?? null;
}
