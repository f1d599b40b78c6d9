/** Decides how long a scenario is tested, and which faults and scenarios a search uses. */
import {
  DEFAULT_UNTIL_MS,
  FAULTS,
  type OwnPlugin,
  type ScenarioTest,
  type SearchTest,
  type Test,
} from '#model/own-tests.ts';
import { AFTER_PLAN_MS } from '#model/plan-lines.ts';
import type { Scenario } from '#model/trace.ts';
import { testProblem } from './test-problem.ts';

/**
 * Like `plugin.setUp`, but without `until` the plan's last line always gets the same time, so that the verdict does not
 * depend on when the plan starts. The track's tests keep the lengths for which they were written.
 */
export function setUpTest(plugin: OwnPlugin, test: ScenarioTest, graded: boolean): ReturnType<OwnPlugin['setUp']> {
  const usual = plugin.setUp(test, graded);
  if (test.until !== undefined || test.track !== undefined) return usual;
  const last = usual.scenario.plan.at(-1)?.[0] ?? 0;
  const extended = plugin.setUp({ ...test, until: last + AFTER_PLAN_MS }, graded);
  return extended.until > usual.until ? extended : usual;
}

/** A scenario that switches a rule off need not wait for a request that is pending at the end of a short plan. */
export function mayLeaveRequestPending(plugin: OwnPlugin, test: ScenarioTest, { off, plan }: Scenario): boolean {
  if (test.until !== undefined || plugin.description.eventually.length > 0) return false;
  return off.length > 0 && plan.every(([at]) => at <= DEFAULT_UNTIL_MS);
}

/** A graded search takes its faults and scenarios from the tests, so that the file cannot make it easier. */
export function withAssumptions(
  plugin: OwnPlugin,
  test: SearchTest,
  suite: readonly Test[],
  graded: boolean,
): OwnPlugin {
  const { faults = graded ? FAULTS : plugin.description.faults } = test;
  const description = { ...plugin.description, faults };
  if (!graded) return { ...plugin, description };
  const scenarios = suite
    .filter((one) => 'plan' in one)
    .filter((one) => testProblem(one, plugin) === null)
    .map((one, index) => ({ id: String(index), ...plugin.setUp(one, true), violates: one.violates ?? null }));
  return { ...plugin, scenarios, description: { ...description, maxDown: 0 } };
}
