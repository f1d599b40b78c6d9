/** When a finished lesson is asked about again: after a day, and after a week. */
import { COURSE, type Lesson } from '#app/course/course.ts';
import type { CourseProgress } from '#app/course/progress.ts';

const DAY = 24 * 60 * 60 * 1_000;
const DELAYS = [DAY, 7 * DAY];

/** Questions that are asked in a row. */
export const ROUND = 3;

export interface Review {
  readonly lesson: Lesson;
  /** ms since 1970; Infinity: both reviews are done. */
  readonly due: number;
}

/** Of all finished lessons, the earliest first. */
export function reviewsOf({ lessons, reviews }: CourseProgress): readonly Review[] {
  return COURSE.flatMap((lesson) => {
    const [, , ended = null] = lessons[lesson.id] ?? [];
    if (ended === null) return [];
    const [last, count] = reviews[lesson.id] ?? [ended, 0];
    // Whoever comes late to the first review is not asked twice on one day.
    return { lesson, due: Math.max(ended + (DELAYS[count] ?? Infinity), last + DAY) };
  }).toSorted((one, other) => one.due - other.due);
}

export function dueLessons(progress: CourseProgress, now: number): readonly Lesson[] {
  return reviewsOf(progress).flatMap(({ lesson, due }) => (due <= now ? [lesson] : []));
}
