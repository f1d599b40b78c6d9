/** What a worksheet says of one lesson or exercise. No answer is stored: each comes from playing the run. */
import { cutAfter, firstBranch, type Branch } from '#app/run/branch.ts';
import type { CourseLesson } from '#app/course/course.ts';
import { answerKey, prepareLesson, type AnsweredQuestion } from '#app/course/prepare.ts';
import { courseWords } from '#app/course/strings/strings.ts';
import { untouchedRun, type Exercise } from '#app/exercises/exercise.ts';
import { playOn } from '#app/exercises/play-on.ts';
import type { ExhibitSource } from '#model/plugin.ts';
import type { Language } from '#model/language.ts';
import type { Plan } from '#placement/lab/plan.ts';
import { worksheetWords } from './strings/strings.ts';

/** Texts that it does not have are empty. `Run`: a branch that ends at the moment to be shown, or its picture. */
export interface Sheet<Run = Branch> extends Omit<AnsweredQuestion, 'right'> {
  readonly title: string;
  readonly task: string;
  /** null: nothing is asked, and there is no page with an answer. */
  readonly right: number | null;
  readonly why: string;
  /** Opens it in the lab; without `#`. */
  readonly fragment: string;
  readonly asked: Run | null;
  readonly answered: Run | null;
  /** In place of a run: it is asked before its changes, and answered after them. */
  readonly plan?: Plan;
}

export async function lessonSheet(
  exhibits: readonly ExhibitSource[],
  lesson: CourseLesson,
  language: Language,
): Promise<Sheet> {
  const { title, why } = courseWords[language].lessons[lesson.id];
  const texts = {
    title: worksheetWords[language].lesson(lesson.number, title),
    why,
    task: '',
    fragment: `lesson=${lesson.id}`,
  };
  if (lesson.opens === null) {
    const { LESSON_PLAN, placementKey } = await import('#app/course/placement-lesson.ts');
    return { ...texts, ...placementKey(language), asked: null, answered: null, plan: LESSON_PLAN };
  }
  const prepared = await prepareLesson(exhibits, lesson, language);
  const key = answerKey(prepared);
  const answered = playOn(firstBranch(prepared.exhibit, prepared.scenario), Infinity, key.answered.length);
  return { ...texts, ...key, asked: cutAfter(answered, key.asked.length), answered };
}

export function exerciseSheet(
  { title, question, options, task, goal, key, start, address }: Exercise,
  language: Language,
): Sheet {
  return {
    title: title || worksheetWords[language].exercise,
    before: [],
    ask: question,
    options: options.map(({ say }) => say),
    task: task || goal,
    right: key?.option ?? null,
    why: '',
    fragment: address,
    asked: start,
    answered: key === null ? null : cutAfter(untouchedRun(start), key.seq),
  };
}
