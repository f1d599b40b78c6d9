/** Runs a table of tests on a user's protocol. A failure comes with a trace that the page can open. */
import { Run, type Outcome } from '#checks/fuzz/run.ts';
import { Shrink } from '#checks/fuzz/shrink.ts';
import { withTornSteps } from '#checks/fuzz/torn.ts';
import { checkedRun } from '#checks/checked-run.ts';
import { reachedAt } from '#checks/goals/evaluate.ts';
import { NODE_THREW, PROMISES, type Verdict } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler, scriptScheduler, type Scheduler } from '#kernel/schedule.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import { CodeError } from '#model/own-name.ts';
import {
  DEFAULT_UNTIL_MS,
  RANDOM_RUNS,
  REPLY_WAIT_MS,
  SEARCHES,
  withHastyClients,
  withPatientClients,
  type OwnPlugin,
  type ScenarioTest,
  type SearchCoverage,
  type SearchTest,
  type Test,
  type TestFailure,
  type TestResult,
  type Tests,
} from '#model/own-tests.ts';
import type { Millis, Params } from '#model/protocol.ts';
import type { RandomTest } from '#model/random-test.ts';
import { traceUntil, type Scenario, type Scripted, type Trace } from '#model/trace.ts';
import { NOT_SEARCHED } from './coverage.ts';
import { findCrashPoints, runsFor } from './crash-points.ts';
import { isMiss, withDoubts } from './doubts.ts';
import { explainFailure } from './explain.ts';
import { findHiddenState } from './hidden-state.ts';
import { checkModel } from './model-check.ts';
import { diagnose } from './raft/diagnose.ts';
import { mayLeaveRequestPending, setUpTest, withAssumptions } from './set-up.ts';
import { verifyStrings } from './strings/en.ts';
import { needsKeyValue, problemText, testProblem } from './test-problem.ts';

const strings = verifyStrings.en;

/** Each scenario is played with this many seeds, so that a pass does not depend on one order of messages. */
const SEEDS = 3;
const RACES = 200;
export const MAX_EVENTS = 20_000;
const SLICE_EVENTS = 200;
const SHRINK_EVENTS = 30_000;
/** An exception can take seconds, as it does when memory runs out, and shrinking repeats it in every attempt. */
const SHRINK_ATTEMPTS_AFTER_ERROR = 15;

/** Hands out the runs of each test, so that several threads can share them. Tests are identified by their index. */
export interface Runs {
  /** Returns the number of the next run that no thread has taken, counting from 1. */
  claim(test: number): number;
  /** Tells the other threads that the test has failed, so that they start no later run. */
  cancel(test: number): void;
}

export interface VerifyOptions {
  readonly runs?: Runs | undefined;
  /** The tests are not the author's own, so the file's `faults`, `maxDown` and `byzantine` are ignored. */
  readonly graded?: boolean | undefined;
  /** The plugin's application comes from the tests' author. */
  readonly hasTrustedApplication?: boolean;
  /** Returns how many calls into the code have run for too long so far. */
  readonly countOverruns?: () => number;
  /** Selects the tests to run by their titles. */
  readonly isChosen?: (title: string) => boolean;
  /** Called often while the tests run. `done` counts the finished runs of the current test. */
  readonly onProgress?: ((done: number) => void) | undefined;
}

/** The coverage of a test, which each of its runs adds to. */
interface Totals {
  hasRun: boolean;
  sent: number;
  succeeded: number;
  readonly exercised: Set<string>;
  readonly searched: { -readonly [count in keyof SearchCoverage]: number };
}

const emptyTotals = (): Totals => ({
  hasRun: false,
  sent: 0,
  succeeded: 0,
  exercised: new Set(),
  searched: { ...NOT_SEARCHED },
});

/** The runs of one test, counting from 1. */
interface Series {
  readonly count: number;
  readonly shrinks: boolean;
  play(run: number, onSlice: () => void): TestFailure | null;
}

/** The file's scenarios, random runs, and the searches that apply to it. */
export function defaultTests({ description: { scenarios, faults, maxDown }, scenarios: [first] }: OwnPlugin): Tests {
  const applies = {
    crashes: faults.includes('crash') || maxDown > 0,
    races: first!.scenario.clients.length > 0,
    model: true,
  };
  const unused = (title: string): string => (Object.hasOwn(scenarios, title) ? `${title} (2)` : title);
  const searches = SEARCHES.filter((search) => applies[search]);
  return {
    ...scenarios,
    [unused(strings.randomRuns(RANDOM_RUNS))]: { random: RANDOM_RUNS },
    ...Object.fromEntries(searches.map((search) => [unused(strings.searches[search]), { search }])),
  };
}

export function* verify(plugin: OwnPlugin, tests: Tests, options: VerifyOptions = {}): Generator<TestResult> {
  const { runs = ownRuns(), graded = false, hasTrustedApplication, isChosen } = options;
  const given = Object.values(tests);
  const rehearsal = { graded, seeds: SEEDS, events: MAX_EVENTS, onEvent: () => options.onProgress?.(SEEDS - 1) };
  for (const [index, [title, test]] of Object.entries(tests).entries()) {
    if (isChosen?.(title) === false) continue;
    const totals = emptyTotals();
    const own = { claim: () => runs.claim(index), cancel: () => runs.cancel(index) };
    const problem = testProblem(test, plugin, graded && !hasTrustedApplication && needsKeyValue(test, given));
    const failure =
      problem === null
        ? runSeries(plugin, testSeries(plugin, test, given, options, totals), own, options)
        : failed('unsuitable', { why: problemText(problem, FIXED_LANGUAGE) }, null);
    if (test.track?.isAdvisory && failure !== null) {
      yield { title, hint: test.hint ?? null, failure: null, isWarning: true };
      continue;
    }
    const eventual = 'plan' in test && test.violates === undefined ? plugin.description.eventually : [];
    const result = resultOf(
      title,
      test.hint ?? null,
      failure && explainFailure(plugin, test, failure),
      totals,
      eventual,
    );
    // The track's plans cover several ways in which a run can go, so some of their lines do nothing on purpose.
    // A thread that got none of the runs does not know whether the code terminates.
    yield 'plan' in test && !test.track && totals.hasRun ? withDoubts(plugin, test, result, rehearsal) : result;
  }
}

function resultOf(
  title: string,
  hint: string | null,
  failure: TestFailure | null,
  { hasRun: _, ...totals }: Totals,
  eventual: readonly string[],
): TestResult {
  if (failure !== null) return { title, hint, failure };
  const neverDue = eventual.filter((name) => !totals.exercised.has(name));
  return { title, hint, failure, coverage: { ...totals, exercised: [...totals.exercised].toSorted(), neverDue } };
}

function ownRuns(): Runs {
  const claimed: number[] = [];
  return { claim: (test) => (claimed[test] = (claimed[test] ?? 0) + 1), cancel() {} };
}

/** `twin` is the same protocol with its file evaluated only once. */
export function verifyState(plugin: OwnPlugin, twin: OwnPlugin): TestResult {
  return { ...strings.hiddenState, failure: findHiddenState(plugin, twin) };
}

function failed(kind: TestFailure['kind'], params: Params, trace: Trace | null): TestFailure {
  return { kind, property: null, params, trace };
}

function runSeries(
  plugin: OwnPlugin,
  series: Series,
  runs: { claim(): number; cancel(): void },
  { onProgress, countOverruns }: VerifyOptions,
): TestFailure | null {
  for (let run = runs.claim(); run <= series.count; run = runs.claim()) {
    const report = (): void => onProgress?.(run - 1);
    const overruns = countOverruns?.();
    const failure = playRun(series, run, report);
    if (failure === null) continue;
    runs.cancel();
    if (countOverruns?.() !== overruns) return { ...failure, run, isEndless: true };
    return { ...(series.shrinks && failure.kind === 'violation' ? shrink(plugin, failure, report) : failure), run };
  }
  return null;
}

/** Adds the number of the run, which is a random test's seed, to an error in the lab's own code. */
function playRun(series: Series, run: number, onSlice: () => void): TestFailure | null {
  try {
    return series.play(run, onSlice);
  } catch (error) {
    if (error instanceof CodeError) throw error;
    throw new Error(`run ${run} could not be tested: ${String(error)}`, { cause: error });
  }
}

function testSeries(
  plugin: OwnPlugin,
  given: Test,
  suite: readonly Test[],
  { graded = false, onProgress }: VerifyOptions,
  totals: Totals,
): Series {
  const test = chooseAlternative(plugin, given, () => onProgress?.(0));
  if ('search' in test) return searchSeries(withAssumptions(plugin, test, suite, graded), test, graded, totals);
  if ('plan' in test)
    return {
      count: SEEDS,
      shrinks: false,
      play: (seed, onSlice) => runScenario(plugin, test, graded, seed, totals, onSlice),
    };
  const runs = plugin.randomRuns(test, graded);
  return {
    count: test.random,
    shrinks: true,
    play: (seed, onSlice) => runRandom(plugin, runs(seed, []), totals, onSlice),
  };
}

function searchSeries(plugin: OwnPlugin, { search }: SearchTest, graded: boolean, totals: Totals): Series {
  const { searched } = totals;
  const { faults } = plugin.description;
  switch (search) {
    case 'crashes': {
      const { chosen, total } = findCrashPoints(plugin);
      if (graded && total === 0)
        return {
          count: 1,
          shrinks: false,
          play: () => failed('unsuitable', { why: strings.problems.noCrashPoints }, null),
        };
      return {
        count: chosen.length,
        shrinks: true,
        play(run, onSlice) {
          const point = chosen[run - 1]!;
          searched.crashPoints += 1;
          // Only one thread gets the first run.
          if (run === 1) searched.crashPointsLeft = total - chosen.length;
          let failure: TestFailure | null = null;
          for (const test of runsFor(plugin, point)) failure ??= runRandom(plugin, test, totals, onSlice, [point.tear]);
          return failure;
        },
      };
    }
    case 'races':
      return {
        count: RACES,
        shrinks: true,
        play(seed, onSlice) {
          searched.races += 1;
          return runRandom(plugin, plugin.races(faults, graded)(seed, []), totals, onSlice);
        },
      };
    case 'model': {
      const setups = plugin.modelChecks(faults, graded);
      return {
        count: setups.length,
        shrinks: false,
        play(run, onSlice) {
          const { states, isComplete, found } = checkModel(plugin, setups[run - 1]!, onSlice);
          searched.states += states;
          searched.modelChecks += 1;
          if (isComplete) searched.completeModelChecks += 1;
          return found && violationFailure(found.violation, found.trace);
        },
      };
    }
  }
}

/** All tests of the track have the same probes, so they are run once per protocol. */
const needsAlternative = new WeakMap<OwnPlugin, boolean>();

function chooseAlternative(plugin: OwnPlugin, test: Test, onSlice: () => void): Test {
  const alternative = test.track?.alternative;
  if (alternative === undefined) return test;
  const passes = (probe: ScenarioTest): boolean => runScenario(plugin, probe, true, 1, emptyTotals(), onSlice) === null;
  const [first, second] = alternative.probes;
  if (!needsAlternative.has(plugin)) needsAlternative.set(plugin, !passes(first) && passes(second));
  return needsAlternative.get(plugin) === true ? alternative.test : test;
}

function playOut(
  plugin: OwnPlugin,
  test: Pick<RandomTest, 'scenario' | 'until' | 'waitsUntil'>,
  scheduler: Scheduler,
  totals: Totals,
  onSlice: () => void,
): Outcome {
  const run = new Run(plugin, test, scheduler, totals.exercised, { most: MAX_EVENTS });
  for (;;) {
    onSlice();
    const outcome = run.advance(SLICE_EVENTS);
    if (outcome === null) continue;
    totals.hasRun = true;
    totals.sent += run.requests.sent;
    totals.succeeded += run.requests.succeeded;
    if (run.hasCheckedReplies) totals.exercised.add(PROMISES.linearizable);
    return outcome;
  }
}

function runScenario(
  plugin: OwnPlugin,
  test: ScenarioTest,
  graded: boolean,
  seed: number,
  totals: Totals,
  onSlice: () => void,
): TestFailure | null {
  const { scenario: first, until } = setUpTest(plugin, test, graded);
  const scenario = { ...first, seed };
  const failure = checkScenario(plugin, test, scenario, until, totals, onSlice);
  if (failure === null || test.track !== undefined) return failure;
  const passes = (other: Scenario, end: Millis, given = test): boolean =>
    checkScenario(plugin, given, other, end, totals, onSlice) === null;
  const isMissed = isMiss(failure);
  // The scenario may have failed only because a client moved on before a slow reply arrived.
  if (isMissed && passes(withPatientClients(scenario), until)) return null;
  // It may also have been written for clients that give up after 300 ms, and thus need no extra time for a timeout.
  const plain = { ...test, expect: undefined, violates: undefined };
  const endsEarly = failure.property === 'Progress' && mayLeaveRequestPending(plugin, test, scenario);
  const end = endsEarly ? DEFAULT_UNTIL_MS : setUpTest(plugin, plain, graded).until;
  // What happens in the extra time does not count against a scenario that shows a failure on purpose.
  const showsFailure = end < until || scenario.off.length > 0;
  const mayBeOlder = isMissed || (showsFailure && passes(scenario, end, { ...plain, until: end }));
  return mayBeOlder && passes(withHastyClients(scenario), end, { ...test, until: end }) ? null : failure;
}

function checkScenario(
  plugin: OwnPlugin,
  test: ScenarioTest,
  scenario: Scenario,
  until: Millis,
  totals: Totals,
  onSlice: () => void,
): TestFailure | null {
  const { expect, violates } = test;
  const requests = scenario.plan.filter(([, { type }]) => type === 'request').length;
  const waitsUntil = until + (test.until === undefined ? requests * REPLY_WAIT_MS : 0);
  const { violation, events, now } = playOut(
    plugin,
    { scenario, until, waitsUntil },
    clockScheduler(scenario),
    totals,
    onSlice,
  );
  const trace = traceUntil(scenario, [], events);
  if (violation !== null && violation.property !== violates) return violationFailure(violation, trace);
  // A busy protocol may use up its events in the time that a test adds to the scenario.
  if (violation === null && events === MAX_EVENTS && now <= Math.min(until, plugin.setUp(test, false).until))
    return failed('too-long', { events }, trace);
  if (violation === null && violates !== undefined) return failed('not-violated', { property: violates }, trace);
  const forbidden = test.track?.forbids;
  if (expect === undefined && forbidden === undefined) return null;
  const moments = play(plugin.protocol, scenario, clockScheduler(scenario), events);
  const run = checkedRun(plugin, scenario, moments, onSlice);
  if (expect !== undefined && reachedAt(expect, run) === null)
    return failed('goal', { goal: test.expectInWords ?? expect }, trace);
  const diagnosis = forbidden && diagnose(plugin, scenario, run.moments, (kind) => forbidden.includes(kind));
  if (diagnosis?.deviation == null) return null;
  return { ...failed('goal', {}, traceUntil(scenario, [], diagnosis.deviation.event)), diagnosis };
}

function runRandom(
  plugin: OwnPlugin,
  randomTest: RandomTest,
  totals: Totals,
  onSlice: () => void,
  script: Scripted[] = [],
): TestFailure | null {
  const scheduler = scriptScheduler(script, withTornSteps(randomTest, script));
  const { violation, events } = playOut(plugin, randomTest, scheduler, totals, onSlice);
  const trace = traceUntil(randomTest.scenario, script, events);
  if (violation !== null) return violationFailure(violation, trace);
  return events === MAX_EVENTS ? failed('too-long', { events }, trace) : null;
}

function shrink(plugin: OwnPlugin, failure: TestFailure, onAttempt: () => void): TestFailure {
  const shrinking = new Shrink(plugin, failure.trace!, failure.property!, { budget: SHRINK_EVENTS });
  const attempts = failure.property === NODE_THREW ? SHRINK_ATTEMPTS_AFTER_ERROR : Infinity;
  while (shrinking.progress.tried < attempts && !shrinking.advance(1)) onAttempt();
  return { ...failure, params: shrinking.progress.params ?? failure.params, trace: shrinking.trace };
}

function violationFailure({ property, params }: Verdict, trace: Trace): TestFailure {
  return { kind: 'violation', property, params, trace };
}
