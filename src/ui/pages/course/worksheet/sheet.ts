/** What a worksheet says of one lesson or exercise. No answer is stored: each comes from playing the run. */
import { cutAfter, firstBranch, type Branch } from '#app/run/branch.ts';
import type { Lesson } from '#app/course/course.ts';
import { answerKey, prepareLesson, type AnsweredQuestion } from '#app/course/prepare.ts';
import { courseStrings } from '#app/course/strings/strings.ts';
import { untouchedRun, type Exercise } from '#app/exercises/exercise.ts';
import { playOn } from '#app/exercises/play-on.ts';
import type { PluginSource } from '#model/plugin.ts';
import type { Language } from '#model/language.ts';
import type { Plan } from '#placement/lab/plan.ts';
import { worksheetStrings } from './strings/strings.ts';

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
    const { LESSON_PLAN, placementKey } = await import('#app/course/placement-lesson.ts');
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
