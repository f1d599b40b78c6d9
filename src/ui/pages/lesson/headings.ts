/** The heading of a lesson, and the headline of its result. */
import { isInserted, SHORT_COURSE, type Lesson } from '#app/learn/course/course.ts';
import type { AnsweredQuestion } from '#app/learn/course/prepare.ts';
import type { lessonStrings } from './strings/en.ts';

type Strings = (typeof lessonStrings)['en'];

/** The number of an inserted lesson is left out, because it does not tell how many lessons come before it. */
export function lessonHeading(strings: Strings, lesson: Lesson, title: string, isInShortCourse: boolean): string {
  if (!isInShortCourse)
    return isInserted(lesson.id) ? strings.unnumberedHeading(title) : strings.heading(lesson.number, title);
  return strings.shortHeading(SHORT_COURSE.findIndex(({ id }) => id === lesson.id) + 1, SHORT_COURSE.length, title);
}

/** If the picture shows another run, it may contradict the answer, so the headline says which run is meant. */
export function resultHeadline(
  strings: Strings,
  { options, right }: AnsweredQuestion,
  answer: number | null,
  showsOtherRun: boolean,
): string {
  const option = options[right]!;
  if (showsOtherRun) return answer === right ? strings.rightAboutFirstRun(option) : strings.outcomeOfFirstRun(option);
  return answer === right ? strings.right(option) : strings.outcome(option);
}
