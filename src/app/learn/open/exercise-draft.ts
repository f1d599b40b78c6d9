/** The exercise that a teacher is writing. */
import { latestAt } from '#app/run/branch.ts';
import type { Lab } from '#app/lab.ts';
import { lastSeq, type Exercise, type ExerciseForm, type Option } from '#app/learn/exercises/exercise.ts';
import { startOf } from '#app/learn/exercises/start-change.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';

export type StartKind = 'exercise' | 'screen' | 'action' | 'beginning';

interface Draft extends ExerciseForm {
  readonly startsAt: StartKind;
}

export const BLANK_OPTION: Option = { say: '', comes: '' };
export const BLANK_FORM: ExerciseForm = {
  title: '',
  question: '',
  options: [BLANK_OPTION, BLANK_OPTION],
  task: '',
  goal: '',
  hint: '',
};

/** If an exercise is open, the draft starts as a copy of it. This is how exercises are edited. */
export function draftOf(exercise: Exercise | null): Draft {
  return { ...trimmed(exercise ?? BLANK_FORM), startsAt: exercise === null ? 'screen' : 'exercise' };
}

export function trimmed({ title, question, options, task, goal, hint }: ExerciseForm): ExerciseForm {
  return {
    title: title.trim(),
    question: question.trim(),
    options: options.map(({ say, comes }) => ({ say: say.trim(), comes: comes.trim() })),
    task: task.trim(),
    goal: goal.trim(),
    hint: hint.trim(),
  };
}

/** The moments of the branch on screen at which students can take over. */
export function possibleStarts(lab: Lab): ReadonlyMap<StartKind, number> {
  const { branch, cursor } = lab.store.getState();
  const exercise = controllerOf(lab).exercise?.exercise ?? null;
  const firstAction = branch.script[0]?.[0];
  const starts = new Map<StartKind, number>([['screen', cursor]]);
  if (exercise !== null) starts.set('exercise', Math.min(lastSeq(startOf(exercise, branch.scenario)), lastSeq(branch)));
  if (firstAction !== undefined) starts.set('action', firstAction);
  return starts.set('beginning', Math.min(latestAt(branch, 0), firstAction ?? Infinity));
}
