/** Assignments, and how a submitted link is graded against one. */
import { COURSE } from '#app/learn/course/course.ts';
import { lessonWithRun, reachesEnd } from '#app/learn/course/lesson-run.ts';
import { placementKey } from '#app/learn/course/placement-lesson.ts';
import { answerKey, prepareLesson } from '#app/learn/course/prepare.ts';
import { watchAttempt } from '#app/learn/exercises/attempt.ts';
import { traceOf, type Exercise } from '#app/learn/exercises/exercise.ts';
import { answerIn, branchIn, exerciseIn, parametersOf } from '#app/learn/exercises/link.ts';
import { exerciseStrings } from '#app/learn/exercises/strings/en.ts';
import { parsePlace } from '#app/learn/guide/place.ts';
import { canonical } from '#base/fingerprint.ts';
import { nearestName } from '#base/nearest-name.ts';
import { BadInput } from '#cli/command.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';
import type { PluginSource } from '#model/plugin.ts';

export const RESULTS = ['passed', 'failed', 'changed', 'unreadable', 'missing'] as const;

/** A field is null if the assignment does not ask for it, or if it could not be checked. */
export interface Grade {
  readonly result: (typeof RESULTS)[number];
  readonly answer: 'right' | 'wrong' | 'none' | null;
  /** The text of the option that was chosen. */
  readonly chosen: string | null;
  readonly solved: boolean | null;
  readonly actions: number | null;
  readonly why: string | null;
}

export interface Assignment {
  readonly title: string;
  /** Throws a TextError if the link cannot be read. */
  grade(link: string): Promise<Grade>;
}

const strings = cli.grade;

export function ungraded(result: Grade['result'], why: string): Grade {
  return { result, answer: null, chosen: null, solved: null, actions: null, why };
}

/** Returns the assignment that a link refers to, or null if there is none. */
export async function assignmentIn(plugins: readonly PluginSource[], link: string): Promise<Assignment | null> {
  const place = parametersOf(link).get('lesson');
  if (place !== null) return lessonAssignment(plugins, parsePlace(place).scenarioId);
  const exercise = await exerciseIn(plugins, link, LANGUAGE);
  if (exercise === null) return null;
  const { challenge, title, question, goal } = exercise;
  return {
    title: challenge === null ? title || question || goal : strings.challenge(challenge.id),
    grade: (handedIn) => gradeExercise(plugins, exercise, handedIn),
  };
}

async function gradeExercise(plugins: readonly PluginSource[], exercise: Exercise, link: string): Promise<Grade> {
  const { changes, obstacles } = exerciseStrings[LANGUAGE];
  const parameters = parametersOf(link);
  const carried = link.split('&').includes(exercise.address) ? null : await exerciseIn(plugins, link, LANGUAGE);
  const difference = carried === null ? null : differenceOf(carried, exercise);
  if (difference !== null) return ungraded('changed', difference);
  if (!parameters.has('s')) return ungraded('failed', strings.noRun);
  const branch = await branchIn(plugins, link);
  const { changed, reached, actions, obstacle } = watchAttempt(exercise, branch)();
  const { key, goal, options } = exercise;
  if (changed !== null) return ungraded('changed', changes[changed]);
  return graded({
    ...(key === null
      ? { answer: null, chosen: null }
      : answered(
          options.map(({ say }) => say),
          key.option,
          answerIn(link, exercise),
        )),
    ...(goal === '' ? { solved: null, actions: null } : { solved: reached !== null, actions }),
    why: obstacle === null ? null : obstacles[obstacle],
  });
}

/** Ignores differences in wording, because a teacher may correct it after some students have started. */
function differenceOf(carried: Exercise, given: Exercise): string | null {
  const differs = (part: (of: Exercise) => unknown) => canonical(part(carried)) !== canonical(part(given));
  if (carried.challenge !== null && carried.challenge !== given.challenge)
    return strings.belongsTo(strings.challenge(carried.challenge.id));
  if (differs(({ goal }) => goal)) return strings.otherGoal(carried.goal);
  if (differs(({ options }) => options.map(({ comes }) => comes))) return strings.otherOptions;
  return differs(({ start }) => traceOf(start)) ? strings.otherStart : null;
}

async function lessonAssignment(plugins: readonly PluginSource[], name: string): Promise<Assignment> {
  const found = COURSE.find(({ id, number }) => id === name.toLowerCase() || String(number) === name);
  const known = COURSE.map(({ id }) => id);
  if (found === undefined) throw new BadInput(strings.noLesson(name, nearestName(name, known), known));
  if (found.opens === null) return placementAssignment(found.id);
  const lesson = await prepareLesson(plugins, found, LANGUAGE);
  const { options, right } = answerKey(lesson);
  return {
    title: strings.lesson(lesson.id),
    async grade(link) {
      const parameters = parametersOf(link);
      const place = parsePlace(parameters.get('lesson') ?? lesson.id);
      if (!parameters.has('s')) return ungraded('failed', strings.noRun);
      if (place.scenarioId !== lesson.id)
        return ungraded('changed', strings.belongsTo(strings.lesson(place.scenarioId)));
      const branch = await branchIn(plugins, link);
      const taken = await lessonWithRun(lesson, branch.scenario);
      if (taken === null) return ungraded('changed', strings.otherStart);
      return graded({
        ...answered(options, right, place.answer),
        solved: reachesEnd(taken, branch),
        actions: null,
        why: null,
      });
    },
  };
}

/** The placement lesson has no run to replay, so only the answer is checked. */
function placementAssignment(id: string): Assignment {
  const { options, right } = placementKey(LANGUAGE);
  return {
    title: strings.lesson(id),
    async grade(link) {
      const named = parametersOf(link).get('lesson');
      if (named === null) return ungraded('changed', strings.otherStart);
      const { scenarioId, answer, task } = parsePlace(named);
      if (scenarioId !== id) return ungraded('changed', strings.belongsTo(strings.lesson(scenarioId)));
      if (answer === null && task < 0) return ungraded('failed', strings.noRun);
      return graded({ ...answered(options, right, answer), solved: null, actions: null, why: null });
    },
  };
}

function answered(options: readonly string[], right: number, given: number | null): Pick<Grade, 'answer' | 'chosen'> {
  const chosen = options[given ?? -1] ?? null;
  return { answer: chosen === null ? 'none' : given === right ? 'right' : 'wrong', chosen };
}

function graded(parts: Omit<Grade, 'result'>): Grade {
  return { result: (parts.answer ?? 'right') === 'right' && parts.solved !== false ? 'passed' : 'failed', ...parts };
}
