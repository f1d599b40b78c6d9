/** Finds the parts of a valid scenario test that do not test what they appear to. */
import { checkedRun } from '#checks/checked-run.ts';
import { reachedAt } from '#checks/goals/evaluate.ts';
import { checkGoal } from '#checks/goals/syntax/names.ts';
import { conditionsOf, parseGoal } from '#checks/goals/syntax/parse.ts';
import { rehearsePlan } from '#checks/rehearse-plan.ts';
import { leaderOf } from '#kernel/plan.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler, clockSchedulerUntil } from '#kernel/schedule.ts';
import { nodesOf } from '#model/choice-nodes.ts';
import { LEADER } from '#model/choice.ts';
import type { Doubt, OwnPlugin, ScenarioTest, TestFailure, TestResult } from '#model/own-tests.ts';
import { TextError } from '#model/sentence.ts';
import type { TestLine } from '#model/test-plan.ts';
import type { Scenario } from '#model/trace.ts';
import { setUpTest } from './set-up.ts';
import { verifyStrings } from './strings/en.ts';
import { linesOf } from './test-problem.ts';

/** How long after the end of a test a slow election may still produce the first leader. */
const ELECTION_WAIT_MS = 10_000;

interface Options {
  readonly graded: boolean;
  readonly seeds: number;
  readonly events: number;
  readonly onEvent: () => void;
}

/** The run did not show what the scenario expects. */
export const isMiss = ({ kind }: TestFailure): boolean => kind === 'goal' || kind === 'not-violated';

/** Adds the warnings about a scenario, and fails a graded one that needs a leader which the protocol never has. */
export function withDoubts(plugin: OwnPlugin, test: ScenarioTest, result: TestResult, options: Options): TestResult {
  const { title, hint, failure } = result;
  // Other failures explain themselves, and replaying them can take long.
  if (failure !== null && (failure.isEndless || !isMiss(failure))) return result;
  if (options.graded && lacksLeader(plugin, test, options)) {
    const why = verifyStrings.en.problems[plugin.description.hasLeaders ? 'neverLeads' : 'noLeads'];
    // This comes after all runs, so a violation that another thread has found takes precedence.
    const run = failure?.run ?? options.seeds + 1;
    return { title, hint, failure: { kind: 'unsuitable', property: null, params: { why }, trace: null, run } };
  }
  const seeds = failure === null ? Array.from({ length: options.seeds }, (_, i) => i + 1) : [failure.run!];
  const doubts = findDoubts(plugin, test, seeds, options);
  return doubts.length === 0 ? result : { ...result, doubts };
}

function findDoubts(
  plugin: OwnPlugin,
  test: ScenarioTest,
  seeds: readonly number[],
  options: Options,
): readonly Doubt[] {
  const { scenario, until } = setUpTest(plugin, test, options.graded);
  const runs = seeds.map((seed) => rehearsePlan(plugin, { ...scenario, seed }, { ...options, until }));
  const idle = new Map(runs.flatMap((run) => run.idle).map(({ line, why }) => [line, why]));
  const isAlwaysIdle = (line: string): boolean => runs.every((run) => run.idle.some((one) => one.line === line));
  const unreached = [...new Set(runs.flatMap((run) => run.unreached))];
  const outOfReach = new Map(runs.flatMap((run) => (options.graded ? [] : run.outOfReach)).map((one) => [one[0], one]));
  return [
    ...linesOf(test, plugin).flatMap(findMisreading),
    ...[...idle].map(([line, why]): Doubt => ['idle', line, why, isAlwaysIdle(line)]),
    ...[...outOfReach.values()].map((request): Doubt => ['outOfReach', ...request]),
    ...(unreached.length === 0 ? [] : [['unreached', unreached, until] satisfies Doubt]),
    ...(test.expect === undefined ? [] : findGoalDoubts(plugin, scenario, test.expect)),
  ];
}

function findMisreading({ typed, invalidPart }: TestLine): readonly Doubt[] {
  return invalidPart === undefined ? [] : [['notSplit', typed, invalidPart]];
}

function findGoalDoubts(plugin: OwnPlugin, scenario: Scenario, goal: string): readonly Doubt[] {
  for (const { text } of conditionsOf(parseGoal(goal))) {
    try {
      checkGoal(text, { plugin, scenario });
    } catch (error) {
      if (error instanceof TextError) return [['unknownName', text, error.message]];
      throw error;
    }
  }
  const start = checkedRun(plugin, scenario, play(plugin.protocol, scenario, clockScheduler(scenario), 0));
  return reachedAt(goal, start) === null ? [] : [['trueAtStart', goal]];
}

/** Whether the plan names the leader, but no server ever leads, with or without the plan's faults. */
function lacksLeader(plugin: OwnPlugin, test: ScenarioTest, { graded, events, onEvent }: Options): boolean {
  const { protocol, description } = plugin;
  const { scenario, until } = setUpTest(plugin, test, graded);
  if (!scenario.plan.some(([, choice]) => nodesOf(choice).includes(LEADER))) return false;
  if (!description.hasLeaders) return true;
  const calm = { ...scenario, plan: scenario.plan.filter(([, { type }]) => type === 'request') };
  for (const run of [scenario, calm])
    for (const { world } of play(protocol, run, clockSchedulerUntil(run, until + ELECTION_WAIT_MS), events)) {
      if (leaderOf(protocol, world) !== null) return false;
      onEvent();
    }
  return true;
}
