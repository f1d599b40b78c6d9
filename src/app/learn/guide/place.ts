/** A guide's position as stored in a URL, for example `figure-8-broken.answer-1.task-0.from-45.on-n3`. */
import type { NodeId } from '#model/protocol.ts';
import type { RunState } from '#app/state.ts';
import type { GuideState, Progress } from './guide-state.ts';

/** The parts of the position that cannot be derived from the moment on screen. */
export interface GuidePlace {
  readonly scenarioId: string;
  readonly answer: number | null;
  /** -1 before the first task. A value past the last task means that the guide has ended. */
  readonly task: number;
  /** The event before the task's first action, or null if the task is not done yet. */
  readonly from: number | null;
  readonly on: NodeId | null;
  readonly done: readonly number[];
  /** After a detour, the event of the last caption that was shown. Otherwise null. */
  readonly left: number | null;
  /** The event at which the open task was set, if the user has moved on since. Otherwise null. */
  readonly given: number | null;
}

export function printPlace({ scenarioId, answer, task, from, on, done, left, given }: GuidePlace): string {
  return [
    scenarioId,
    ...(answer === null ? [] : [`answer-${answer}`]),
    ...(task < 0 ? [] : [`task-${task}`]),
    ...(from === null ? [] : [`from-${from}`]),
    ...(on === null ? [] : [`on-${on}`]),
    ...done.map((action) => `done-${action}`),
    ...(left === null ? [] : [`left-${left}`]),
    ...(given === null ? [] : [`given-${given}`]),
  ].join('.');
}

/** A guide player's current position. */
export interface GuidePosition
  extends Pick<GuideState, 'phase' | 'answer'>, Pick<GuidePlace, 'left' | 'given'>, Progress {
  /** The event before the first action of the task. */
  readonly since: number;
}

/** Returns null if the run is not that of a built-in scenario. */
export function placeOf({ scenarioId }: Pick<RunState, 'scenarioId'>, standing: GuidePosition): string | null {
  const { acted, since, done } = standing;
  if (scenarioId === null) return null;
  return printPlace({ ...standing, scenarioId, from: acted ? since : null, done: acted ? [] : done });
}

/** Ignores unknown parts, and the `stop-N` of older links. */
export function parsePlace(text: string): GuidePlace {
  const [scenarioId = '', ...words] = text.split('.');
  const said = (name: string): readonly string[] =>
    words.filter((word) => word.startsWith(`${name}-`)).map((word) => word.slice(name.length + 1));
  const numbers = (name: string): readonly number[] =>
    said(name)
      .filter((value) => /^\d{1,9}$/.test(value))
      .map(Number);
  const [answer = null] = numbers('answer');
  const [task = -1] = numbers('task');
  const [from = null] = task < 0 ? [] : numbers('from');
  const [on = null] = said('on');
  const [left = null] = numbers('left');
  const [given = null] = numbers('given');
  return { scenarioId, answer, task, from, on, done: numbers('done'), left, given };
}
