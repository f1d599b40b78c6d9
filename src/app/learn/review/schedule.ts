/** Schedules reviews of a finished lesson after a day and after a week. */
import { COURSE, type Lesson } from '#app/learn/course/course.ts';
import type { CourseProgress } from '#app/learn/course/progress.ts';

const DAY = 24 * 60 * 60 * 1_000;
const DELAYS = [DAY, 7 * DAY];

/** The number of questions in a round. */
export const ROUND = 3;

export interface Review {
  readonly lesson: Lesson;
  /** Unix time in ms, or Infinity once both reviews are done. */
  readonly due: number;
}

/** Returns the next review of each finished lesson, earliest first. */
export function reviewsOf({ lessons, reviews }: CourseProgress): readonly Review[] {
  return COURSE.flatMap((lesson) => {
    const [, , ended = null] = lessons[lesson.id] ?? [];
    if (ended === null) return [];
    const [last, count] = reviews[lesson.id] ?? [ended, 0];
    // If the first review was late, keep the second at least a day after it.
    return { lesson, due: Math.max(ended + (DELAYS[count] ?? Infinity), last + DAY) };
  }).toSorted((one, other) => one.due - other.due);
}

export function dueLessons(progress: CourseProgress, now: number): readonly Lesson[] {
  return reviewsOf(progress).flatMap(({ lesson, due }) => (due <= now ? [lesson] : []));
}
