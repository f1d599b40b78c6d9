/** Checks whether a student's scenario still matches the exercise. */
import { resize } from '#app/play/repeat/resize-scenario.ts';
import { withConfig } from '#app/play/start/with-config.ts';
import { firstBranch, type Branch } from '#app/run/branch.ts';
import { asOfFormatOf } from '#app/share/older-formats.ts';
import { findDifference } from '#app/share/scenario-difference.ts';
import { assemble } from '#app/share/scenario.ts';
import { conditionsOf, parseGoal } from '#checks/goals/syntax/parse.ts';
import { withUncorrected } from '#model/corrections.ts';
import { printPlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { followingTimeouts } from '#model/typed-settings.ts';
import type { Exercise } from './exercise.ts';
import { playOn } from '#app/run/simulate.ts';
import { runToEnd } from '#base/run-to-end.ts';

/** `cluster` covers the protocol, nodes, seed, network and disks. `past` covers events before the student took over. */
export type StartChange = 'cluster' | 'rules' | 'settings' | 'plan' | 'past';

/** Returns the rules and settings named in the goal, which the student may change. */
export function changeableNames({ goal }: Pick<Exercise, 'goal'>): readonly string[] {
  return goal === '' ? [] : conditionsOf(parseGoal(goal)).flatMap(({ rule, setting }) => rule ?? setting ?? []);
}

/** The exercise's scenario in the release that an attempt with this scenario comes from. */
function givenScenario({ start, challenge }: Exercise, scenario: Scenario): Scenario {
  const { plugin } = start;
  if (challenge?.formerSettings !== undefined) {
    const parts = { ...challenge.scenario, settings: challenge.formerSettings };
    const former = asOfFormatOf(plugin, scenario, assemble(plugin, parts).scenario);
    if (findDifference(plugin.protocol, former, { ...former, config: scenario.config }) === null) return former;
  }
  return asOfFormatOf(plugin, scenario, start.scenario);
}

/** The start of an attempt with this scenario. Older code may take another number of events to reach a challenge's start. */
export function startOf(exercise: Exercise, scenario: Scenario): Branch {
  const { start, challenge } = exercise;
  if (challenge === null) return start;
  const given = withUncorrected(givenScenario(exercise, scenario), scenario.uncorrected);
  return playOn(firstBranch(start.plugin, given), challenge.begins);
}

/** Whether the attempt's rules or settings differ from the start's, so that its events have other numbers. */
export function hasOtherOptions({ plugin, scenario }: Branch, { off, config }: Scenario): boolean {
  return findDifference(plugin.protocol, scenario, { ...scenario, off, config }) !== null;
}

/**
 * The given scenario with the nodes and the plan that follow from an attempt's settings. Up to release 2.0.0, a setting
 * that decides the number of servers did not add any, so an attempt may also have the given number.
 */
export function withNodesOf(exercise: Exercise, given: Scenario, attempt: Scenario): Scenario {
  const { plugin } = exercise.start;
  const named = changeableNames(exercise);
  const settings = Object.fromEntries(Object.entries(attempt.config).filter(([key]) => named.includes(key)));
  const size = plugin.founders?.serversFor?.(given, settings);
  const isResized = size === attempt.servers.length && size !== given.servers.length;
  if (isResized) return { ...runToEnd(resize(plugin, given, { size, settings })).scenario, config: given.config };
  if (findDifference(plugin.protocol, given, { ...given, config: attempt.config }) === null) return given;
  return { ...withConfig(plugin, given, attempt.config).scenario, config: given.config };
}

export function scenarioChange(exercise: Exercise, scenario: Scenario): StartChange | null {
  const { plugin } = exercise.start;
  const given = withNodesOf(exercise, givenScenario(exercise, scenario), scenario);
  const named = changeableNames(exercise);
  const chosen = Object.fromEntries(Object.entries(scenario.config).filter(([key]) => named.includes(key)));
  const followers = Object.entries(followingTimeouts(plugin.protocol.settings, given.config, chosen));
  const free = [...named, ...followers.filter(([key, value]) => scenario.config[key] === value).map(([key]) => key)];
  const fixed = (one: Scenario): Scenario => ({
    ...one,
    off: one.off.filter((rule) => !free.includes(rule)),
    config: Object.fromEntries(Object.entries(one.config).filter(([key]) => !free.includes(key))),
  });
  const field = findDifference(plugin.protocol, fixed(given), fixed(scenario), ['plan']);
  if (field !== null) return field === 'off' ? 'rules' : field === 'config' ? 'settings' : 'cluster';
  // A solution must not rely on a bug that a teacher's own run does not have. A challenge may be from any release.
  const hasFurtherBug = scenario.uncorrected?.some((name) => !given.uncorrected?.includes(name));
  if (hasFurtherBug && exercise.challenge === null) return 'rules';
  return scenario.plan.length - addedLines(given, scenario).size < given.plan.length ? 'plan' : null;
}

/**
 * Returns the indexes of plan lines that the student added. Up to release 1.11.0, an action that was dragged to another
 * time became a plan line.
 */
export function addedLines(given: Scenario, { plan }: Scenario): ReadonlySet<number> {
  const added = new Set<number>();
  for (const [index, line] of plan.entries()) {
    const expected = given.plan[index - added.size];
    if (expected === undefined || printPlan([expected]) !== printPlan([line])) added.add(index);
  }
  return added;
}
