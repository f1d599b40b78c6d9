/** The content of the worksheet for one lesson or exercise. Answers are not stored but computed by playing the run. */
import { cutAfter, firstBranch, type Branch } from '#app/run/branch.ts';
import type { Lesson } from '#app/learn/course/course.ts';
import { answerKey, prepareLesson, type AnsweredQuestion } from '#app/learn/course/prepare.ts';
import { courseStrings } from '#app/learn/course/strings/en.ts';
import { untouchedRun, type Exercise } from '#app/learn/exercises/exercise.ts';
import { playOn } from '#app/run/simulate.ts';
import type { PluginSource } from '#model/plugin.ts';
import type { Language } from '#model/language.ts';
import type { Plan } from '#placement/lab/plan.ts';
import { worksheetStrings } from './strings/en.ts';

/** Missing texts are empty strings. `Run` is either a branch that ends at the event to show, or a picture of it. */
export interface Sheet<Run = Branch> extends Omit<AnsweredQuestion, 'right'> {
  readonly title: string;
  readonly task: string;
  /** The index of the correct option. It is null if there is no question, in which case there is no answer page. */
  readonly right: number | null;
  readonly why: string;
  /** The URL fragment, without `#`, that opens the lesson or exercise in the lab. */
  readonly fragment: string;
  readonly asked: Run | null;
  readonly answered: Run | null;
  /** A placement plan to use instead of a run. The question shows it before its changes, and the answer after them. */
  readonly plan?: Plan;
}

export async function lessonSheet(
  plugins: readonly PluginSource[],
  lesson: Lesson,
  language: Language,
): Promise<Sheet> {
  const { title, why } = courseStrings[language].lessons[lesson.id];
  const texts = {
    title: worksheetStrings[language].lesson(lesson.number, title),
    why,
    task: '',
    fragment: `lesson=${lesson.id}`,
  };
  if (lesson.opens === null) {
    const { LESSON_PLAN, placementKey } = await import('#app/learn/course/placement-lesson.ts');
    return { ...texts, ...placementKey(language), asked: null, answered: null, plan: LESSON_PLAN };
  }
  const prepared = await prepareLesson(plugins, lesson, language);
  const key = answerKey(prepared);
  const answered = playOn(firstBranch(prepared.plugin, prepared.scenario), Infinity, key.answered.length);
  return { ...texts, ...key, asked: cutAfter(answered, key.asked.length), answered };
}

export function exerciseSheet(
  { title, question, options, task, goal, key, start, address }: Exercise,
  language: Language,
): Sheet {
  return {
    title: title || worksheetStrings[language].exercise,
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
