/** Checks how a run from a link relates to a lesson. */
import { runToEnd } from '#base/run-to-end.ts';
import type { Task } from '#model/story/guide.ts';
import type { Scenario } from '#model/trace.ts';
import type { Branch } from '#app/run/branch.ts';
import { asOfFormatOf } from '#app/share/older-formats.ts';
import { lookAhead } from '#app/learn/guide/look-ahead.ts';
import { isVariation, varied } from '#app/learn/guide/variation.ts';
import { findDifference } from '#app/share/scenario-difference.ts';
import { prepareWithPlugin, type PreparedLesson } from './prepare.ts';

/** Whether the scenario is the lesson's own, or one that a task of the lesson starts. */
export function isRunOf(lesson: PreparedLesson, scenario: Scenario): boolean {
  return [undefined, ...lesson.guide.tasks.filter(beginsAnew)].some((task) => isBegunBy(lesson, task, scenario));
}

/** The lesson with the run that a link contains: its plain run, or its original one. Null if the link has neither. */
export async function lessonWithRun(lesson: PreparedLesson, scenario: Scenario): Promise<PreparedLesson | null> {
  if (isRunOf(lesson, scenario)) return lesson;
  const original = await prepareWithPlugin(lesson.plugin, { ...lesson, plain: undefined }, lesson.language);
  return isRunOf(original, scenario) ? original : null;
}

/** Whether this is the lesson's final run and has passed all of its stops. */
export function reachesEnd(lesson: PreparedLesson, branch: Branch): boolean {
  const { guide } = lesson;
  const last = guide.tasks.findLastIndex(beginsAnew);
  if (!isBegunBy(lesson, guide.tasks[last], branch.scenario)) return false;
  const stops = [guide, ...guide.tasks].slice(last + 1).flatMap((part) => part.stops);
  const { now, seq: length } = branch.moments.at(-1)!.world;
  const { arrivals } = runToEnd(lookAhead(branch, 0, { stops, next: 0 }, now));
  return arrivals.some(({ index, seq }) => index === stops.length - 1 && seq <= length);
}

export function beginsAnew({ solution }: Task): boolean {
  return isVariation(solution);
}

/** The scenario's plan may be shorter, because a task drops the remaining lines. */
export function isBegunBy(
  { plugin, scenario: own }: PreparedLesson,
  task: Task | undefined,
  scenario: Scenario,
): boolean {
  const begun = asOfFormatOf(plugin, scenario, task === undefined ? own : varied(own, task.solution));
  const { latency, loss, duplicate, reorder } = begun.network;
  // The network's other fields follow from the format.
  const network = { ...scenario.network, latency, loss, duplicate, reorder };
  const plan = begun.plan.slice(0, scenario.plan.length);
  return findDifference(plugin.protocol, scenario, { ...begun, network, plan }) === null;
}
