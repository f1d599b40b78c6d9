/** Validates each field of an exercise form against its run. */
import type { Branch } from '#app/run/branch.ts';
import { reachedAt } from '#checks/goals/evaluate.ts';
import { actionsBetween } from '#checks/goals/actions.ts';
import { checkGoal } from '#checks/goals/syntax/names.ts';
import type { Goal } from '#model/story/guide.ts';
import { sentence, TextError, type Sentence } from '#model/sentence.ts';
import {
  lastSeq,
  OTHERWISE,
  reachedUntouched,
  untouchedRun,
  type Answer,
  type ExerciseForm,
  type Option,
} from './exercise.ts';
import { exerciseStrings, type FormStrings } from './strings/en.ts';

export interface Remark {
  readonly text: Sentence;
  /** True if this prevents the exercise from being created. */
  readonly wrong: boolean;
}

export interface CheckedForm {
  readonly question: Remark | null;
  readonly options: readonly (Remark | null)[];
  readonly goal: Remark | null;
  /** The first thing that is wrong or missing. */
  readonly problem: Sentence | null;
  readonly key: Answer | null;
  readonly best: number | null;
}

/** `whole` is the author's run, which may continue from `start` to a solution. */
export function checkForm(form: ExerciseForm, start: Branch, whole = start): CheckedForm {
  const { question, options, key } = checkQuestion(form, start);
  const { goal, best = null } = checkTask(form, start, whole);
  const nothing = key === null && goal === null ? mistake((strings) => strings.nothing) : null;
  const problem = [...options, question, goal, nothing].find((one) => one?.wrong === true)?.text ?? null;
  return { question, options, goal, problem, key, best };
}

export function isBlank({ say, comes }: Option): boolean {
  return say === '' && comes === '';
}

function checkQuestion(form: ExerciseForm, start: Branch): Pick<CheckedForm, 'question' | 'options' | 'key'> {
  const checked = form.options.map((option) => checkOption(option, start));
  const options = checked.map(({ said }) => said);
  const given = form.options.filter((option) => !isBlank(option));
  const open = (question: Remark | null) => ({ question, options, key: null });
  if (form.question === '') return open(given.length === 0 ? null : mistake((strings) => strings.noQuestion));
  if (given.length < 2) return open(mistake((strings) => strings.fewOptions));
  if (options.some((one) => one?.wrong === true)) return open(null);
  if (new Set(given.map(({ say }) => say)).size < given.length) return open(mistake((strings) => strings.sameOptions));
  const first = Math.min(...checked.map(({ seq }) => seq ?? Infinity));
  const right = form.options.filter(({ comes }, index) =>
    first === Infinity ? comes === OTHERWISE : checked[index]!.seq === first,
  );
  const [only] = right;
  if (only === undefined) return open(mistake((strings) => strings.noneRight));
  if (right.length > 1) return open(mistake((strings) => strings.severalRight(right.map(({ say }) => say))));
  const key = { option: form.options.indexOf(only), seq: Math.min(first, lastSeq(untouchedRun(start))) };
  return { question: remark((strings) => strings.right(only.say)), options, key };
}

function checkOption(option: Option, start: Branch): { readonly said: Remark | null; readonly seq?: number } {
  const { say, comes } = option;
  if (isBlank(option)) return { said: null };
  if (say === '' || comes === '') return { said: mistake((strings) => strings.halfOption) };
  if (comes === OTHERWISE) return { said: remark((strings) => strings.otherwise) };
  const unreadable = mistakeIn(comes, start);
  if (unreadable !== null) return { said: unreadable };
  const seq = reachedUntouched(comes, start);
  const { now } = untouchedRun(start).moments.at(seq ?? -1)!.world;
  if (seq === null) return { said: remark((strings) => strings.doesNotCome(now)) };
  return seq === lastSeq(start)
    ? { said: mistake((strings) => strings.trueAtStart) }
    : { said: remark((strings) => strings.comes(now)), seq };
}

function checkTask(
  { task, goal }: ExerciseForm,
  start: Branch,
  whole: Branch,
): { readonly goal: Remark | null; readonly best?: number } {
  if (task === '' && goal === '') return { goal: null };
  const unreadable = mistakeIn(goal, start);
  if (unreadable !== null) return { goal: unreadable };
  const from = lastSeq(start);
  const alone = reachedUntouched(goal, start);
  if (alone === from) return { goal: mistake((strings) => strings.trueAtStart) };
  if (alone !== null)
    return { goal: remark((strings) => strings.solvesItself(untouchedRun(start).moments[alone]!.world.now)) };
  const solved = reachedAt(goal, whole, from);
  if (solved === null) return { goal: remark((strings) => strings.unsolved) };
  const best = actionsBetween(whole, from, solved).length;
  return { goal: remark((strings) => strings.solved(whole.moments[solved]!.world.now, best)), best };
}

function mistakeIn(goal: Goal, start: Branch): Remark | null {
  try {
    checkGoal(goal, start);
    return null;
  } catch (error) {
    if (!(error instanceof TextError)) throw error;
    return { text: error.said, wrong: true };
  }
}

function remark(say: (strings: FormStrings) => string): Remark {
  return { text: sentence((language) => say(exerciseStrings[language].form)), wrong: false };
}

function mistake(say: (strings: FormStrings) => string): Remark {
  return { ...remark(say), wrong: true };
}
