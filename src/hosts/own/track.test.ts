/**
 * The track's tests accept correct Rafts and reject mistaken ones. Each check stops at the first failure.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { describeDiagnosis, diagnose, mayBeUnsafe, mayStall } from '#checks/verify/raft/diagnose.ts';
import { verify } from '#checks/verify/verify.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { OwnPlugin, ScenarioTest, Test, TestResult, Tests } from '#model/own-tests.ts';
import { TRACK_STEPS, type TrackStep } from '#model/track.ts';
import solution from '#protocols/own/track/files/solution.ts?raw';
import otherRaft from '#protocols/own/track/testdata/other-raft.ts?raw';
import { nativePlugin } from '#testing/own-protocols/native-plugin.ts';
import { PLAIN_RAFTS } from '#testing/own-protocols/plain-rafts.ts';
import { KNOWN_MISTAKES, TRAPS, UNFORESEEN_MISTAKES } from '#testing/own-protocols/raft-mistakes.ts';
import { CORRECT_VARIATIONS, editSolution } from '#testing/own-protocols/raft-variations.ts';
import { runsAllCases, sample } from '#testing/vitest/sample.ts';
import { loadOwnPlugin } from './load.ts';
import { STARTING_CODE, trackTests } from './track.ts';

const SLOW = { timeout: 120_000 };

function select(tests: Tests, isWanted: (test: Test, title: string) => boolean): Tests {
  return Object.fromEntries(Object.entries(tests).filter(([title, one]) => isWanted(one, title)));
}

function testsBefore(step: TrackStep): Tests {
  const previous = TRACK_STEPS[TRACK_STEPS.indexOf(step) - 1];
  return previous === undefined ? {} : trackTests(previous, 'en');
}

const testsAddedBy = (step: TrackStep): Tests =>
  select(trackTests(step, 'en'), (_, title) => !(title in testsBefore(step)));
const directed = (tests: Tests): Tests => select(tests, (one) => !('random' in one));

/** The first test that fails with a run to show, or null if all pass. */
function firstFailure(plugin: OwnPlugin, tests: Tests): TestResult | null {
  for (const result of verify(plugin, tests, { graded: true })) {
    if (result.failure === null) continue;
    expect(result.failure.trace, JSON.stringify(result.failure.params)).not.toBeNull();
    return result;
  }
  return null;
}

const causeOf = (result: TestResult | null) => result?.failure?.diagnosis?.deviation?.text[0];

/** The whole track, with a tenth of the runs of its longest tests. */
const SHORT_TRACK: Tests = Object.fromEntries(
  Object.entries(trackTests('raft-4', 'en')).map(([title, one]) => {
    if (!('random' in one) || one.elections !== true) return [title, one];
    const [random, alternative] = [one.random / 10, one.track!.alternative!];
    return [
      title,
      {
        ...one,
        random,
        track: { ...one.track, alternative: { ...alternative, test: { ...alternative.test, random } } },
      },
    ];
  }),
);

test('each step runs the earlier tests first, and no test is lost to a repeated title', () => {
  const titles = TRACK_STEPS.map((step) => Object.keys(trackTests(step, 'en')));
  expect(titles.map(({ length }) => length)).toEqual([19, 38, 51, 64]);
  for (const each of titles) expect(titles.at(-1)!.slice(0, each.length)).toEqual(each);
});

test('the last step adds at least 200 random runs', () => {
  const runs = Object.values(testsAddedBy('raft-4')).map((one) => ('random' in one ? one.random : 0));
  expect(runs.reduce((a, b) => a + b)).toBeGreaterThanOrEqual(200);
});

test('the starter code runs in the sandbox and fails the first test, whose goal is given in words', async () => {
  const plugin = await loadOwnPlugin(STARTING_CODE['raft-1']);
  const [first] = verify(plugin, trackTests('raft-1', 'en'));
  expect(first!.failure).toMatchObject({
    kind: 'goal',
    params: { goal: expect.stringContaining('the only leader') },
  });
});

test('the starter code passes only the tests of step 1 that forbid something', () => {
  const results = [...verify(nativePlugin(STARTING_CODE['raft-1']), trackTests('raft-1', 'en'))];
  const hints = results.flatMap(({ failure }) => (failure === null ? [] : describeDiagnosis(failure.diagnosis!, 'en')));
  expect(hints).toEqual(Array(12).fill('In this run, no server sent a message to another one.'));
});

test.each(TRACK_STEPS)('the code that %s starts from has TODOs for that step, and none for earlier ones', (step) => {
  const numbers = [...STARTING_CODE[step].matchAll(/TODO step (\d)/g)].map(([, number]) => Number(number));
  expect(Math.min(...numbers)).toBe(TRACK_STEPS.indexOf(step) + 1);
});

test.each(TRACK_STEPS.slice(1))(
  'the code that %s starts from passes the earlier steps, but not that one',
  SLOW,
  (step) => {
    const plugin = nativePlugin(STARTING_CODE[step]);
    expect(firstFailure(plugin, testsBefore(step))).toBeNull();
    expect(firstFailure(plugin, directed(testsAddedBy(step)))).not.toBeNull();
  },
);

const RAFTS = [
  ['the solution', solution],
  ['a Raft that is written differently', otherRaft],
] as const;

test.each(runsAllCases() ? RAFTS : RAFTS.slice(0, 1))('%s passes the whole track', SLOW, (_, source) => {
  expect(firstFailure(nativePlugin(source), trackTests('raft-4', 'en'))).toBeNull();
});

test.each(sample('correct Rafts', CORRECT_VARIATIONS, { oneIn: 50 }))(
  'a Raft that $name passes',
  SLOW,
  ({ source }) => {
    expect(firstFailure(nativePlugin(source), SHORT_TRACK)).toBeNull();
  },
);

test.each([
  { name: 'is the solution', source: solution },
  ...sample('blameless Rafts', CORRECT_VARIATIONS, { oneIn: 12 }),
])('no step of a Raft that $name is blamed', ({ source }) => {
  const plugin = nativePlugin(source);
  for (const [title, one] of Object.entries(trackTests('raft-4', 'en'))) {
    const { scenario, until } =
      'random' in one ? plugin.randomRuns(one, true)(1, []) : plugin.setUp(one as ScenarioTest, true);
    const moments = [...play(plugin.protocol, scenario, clockSchedulerUntil(scenario, until), 1_000)];
    expect(diagnose(plugin, scenario, moments, mayStall).deviation, title).toBeNull();
  }
});

const MISTAKES = sample('known mistakes', KNOWN_MISTAKES, { oneIn: 3, groups: ({ step }) => [step] });

test.each(MISTAKES)('a directed test of $step finds that $name', ({ step, source, cause }) => {
  const result = firstFailure(nativePlugin(source), directed(testsAddedBy(step)));
  expect(result).not.toBeNull();
  expect(causeOf(result) ?? null).toBe(cause);
});

const sourceOf = (name: string): string => KNOWN_MISTAKES.find((mistake) => mistake.name === name)!.source;

test.each(TRAPS)('the track finds that %s', SLOW, (_, title, edits) => {
  const tests = select(trackTests('raft-4', 'en'), (__, other) => other === title);
  expect(firstFailure(nativePlugin(editSolution(edits)), tests)?.title).toBe(title);
});

test('a Raft that cannot run on one server gets only warnings, and the solutions get none', () => {
  const outcomes = (source: string, step: TrackStep) =>
    Array.from(
      verify(
        nativePlugin(source),
        select(trackTests(step, 'en'), (one) => one.track?.isAdvisory === true),
      ),
      ({ failure, isWarning }) => failure ?? isWarning ?? false,
    );
  expect(outcomes(solution.replaceAll('node.majority === 1', 'false'), 'raft-2')).toEqual([true, true]);
  expect(outcomes(solution, 'raft-2')).toEqual([false, false]);
  expect(outcomes(STARTING_CODE['raft-2'], 'raft-1')).toEqual([false]);
});

test('a hint describes the run, and says which name it misses, if a vote has no flag', () => {
  const source = sourceOf('a server votes twice in a term')
    .replace('state.currentTerm, granted }', 'state.currentTerm, votes: Number(granted) }')
    .replace('{ term, granted }', '{ term, votes: granted }');
  const { diagnosis } = firstFailure(nativePlugin(source), trackTests('raft-1', 'en'))!.failure!;
  expect(describeDiagnosis(diagnosis!, 'en')).toMatch(
    /^In this run, a leader was elected 2 times.*cannot tell the cause.*these names: Vote\.granted\.$/,
  );
});

test('a mistake with timers is not offered as the cause of a safety violation', () => {
  expect(['noTimer', 'votedTwice'].filter(mayBeUnsafe)).toEqual(['votedTwice']);
});

test('a wrong read is named with its value', () => {
  const { failure } = firstFailure(nativePlugin(sourceOf('the leader serves reads locally')), testsAddedBy('raft-2'))!;
  expect(failure!.params).toMatchObject({ client: 'c2', command: 'get x', result: '"1"' });
});

test('a renamed election timer is reported as such', () => {
  const [first] = verify(nativePlugin(solution.replaceAll(/\belection\b/g, 'timeout')), trackTests('raft-1', 'en'));
  expect(first!.failure!.params['why']).toMatch(/no timer named `election`.*timeout, heartbeat/);
});

test.each([
  ['even', solution.replaceAll('node.majority', 'node.servers.length / 2')],
  ['long', solution.replace('lastLogIndex >= state.log.length', '$& || state.log.length > 20')],
])('the random runs of the kind “%s” find a mistake that needs them', SLOW, (runs, source) => {
  const tests = select(trackTests('raft-4', 'en'), (one) => one.track?.runs === runs);
  expect(firstFailure(nativePlugin(source), tests)).not.toBeNull();
});

test.each(PLAIN_RAFTS)('a Raft that $name gets the diagnosis $cause', SLOW, ({ source, cause }) => {
  const result = firstFailure(nativePlugin(source), SHORT_TRACK);
  expect(result && causeOf(result)).toBe(cause);
});

const RARE_MISTAKES = sample('unforeseen mistakes', UNFORESEEN_MISTAKES, { oneIn: 5 });

test.each(RARE_MISTAKES)('only random runs find that $name', SLOW, ({ step, source, cause }) => {
  const tests = select(trackTests(step, 'en'), (one) => !('random' in one) || one.elections === true);
  const result = firstFailure(nativePlugin(source), tests);
  expect([result?.title, causeOf(result)]).toEqual(['Random changes of leader', cause]);
});

test.each([
  [solution.replaceAll(/\belection\b/g, 'timeout'), {}, 'need a timer named `election`'],
  [solution.replace('application:', 'servers: 3, $&'), {}, 'no fixed `servers`'],
  [solution, { faults: ['crash'] }, 'cannot have `faults`'],
] as const)('random elections are refused if they cannot be played as asked (%#)', (source, fields, why) => {
  const [result] = verify(nativePlugin(source), { elections: { random: 1, elections: true, ...fields } });
  expect(result!.failure).toMatchObject({ kind: 'unsuitable', params: { why: expect.stringContaining(why) } });
});
