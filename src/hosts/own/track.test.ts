/** The track's tests accept correct Rafts and reject mistaken ones. Each check stops at the first failure. */
import { expect, test } from 'vitest';
import { verify } from '#checks/verify/verify.ts';
import type { OwnPlugin, Test, Tests } from '#model/own-tests.ts';
import { TRACK_STEPS, type TrackStep } from '#model/track.ts';
import solution from '#protocols/own/track/files/solution.ts?raw';
import otherRaft from '#protocols/own/track/testdata/other-raft.ts?raw';
import { nativePlugin } from '#testing/native-plugin.ts';
import { KNOWN_MISTAKES, UNFORESEEN_MISTAKES } from '#testing/raft-mistakes.ts';
import { sweep } from '#testing/sweep.ts';
import { loadOwnPlugin } from './load.ts';
import { STARTING_CODE, trackTests } from './track.ts';

const SLOW = { tags: 'slow', timeout: 120_000 };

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

/** The title of the first test that fails with a run to show, or null if all pass. */
function firstFailure(plugin: OwnPlugin, tests: Tests): string | null {
  for (const { title, failure } of verify(plugin, tests, { graded: true })) {
    if (failure === null) continue;
    expect(failure.trace, JSON.stringify(failure.params)).not.toBeNull();
    return title;
  }
  return null;
}

test('each step runs the earlier tests first, and no test is lost to a repeated title', () => {
  const titles = TRACK_STEPS.map((step) => Object.keys(trackTests(step, 'en')));
  expect(titles.map(({ length }) => length)).toEqual([8, 18, 30, 38]);
  for (const each of titles) expect(titles.at(-1)!.slice(0, each.length)).toEqual(each);
});

test('the last step adds at least 200 random runs', () => {
  const runs = Object.values(testsAddedBy('raft-4')).map((one) => ('random' in one ? one.random : 0));
  expect(runs.reduce((a, b) => a + b)).toBeGreaterThanOrEqual(200);
});

test(
  'the starter code runs in the sandbox and fails the first test, whose goal is given in words',
  { tags: 'slow' },
  async () => {
    const plugin = await loadOwnPlugin(STARTING_CODE['raft-1']);
    const [first] = verify(plugin, trackTests('raft-1', 'en'));
    expect(first!.failure).toMatchObject({
      kind: 'goal',
      params: { goal: expect.stringContaining('the only leader') },
    });
  },
);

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

test.each([
  ['the solution', solution],
  ['a Raft that is written differently', otherRaft],
])('%s passes the whole track', SLOW, (_, source) => {
  expect(firstFailure(nativePlugin(source), trackTests('raft-4', 'en'))).toBeNull();
});

sweep(KNOWN_MISTAKES)('a directed test of $step finds that $name', ({ step, source }) => {
  expect(firstFailure(nativePlugin(source), directed(testsAddedBy(step)))).not.toBeNull();
});

test.each(UNFORESEEN_MISTAKES)('only random runs find that $name', SLOW, ({ step, source }) => {
  const tests = select(trackTests(step, 'en'), (one) => !('random' in one) || one.elections === true);
  expect(firstFailure(nativePlugin(source), tests)).toBe('Random changes of leader');
});

test.each([
  [solution.replaceAll(/\belection\b/g, 'timeout'), {}, 'need a timer named `election`'],
  [solution.replace('application:', 'servers: 3, $&'), {}, 'no fixed `servers`'],
  [solution, { faults: ['crash'] }, 'cannot have `faults`'],
] as const)('random elections are refused if they cannot be played as asked (%#)', (source, fields, why) => {
  const [result] = verify(nativePlugin(source), { elections: { random: 1, elections: true, ...fields } });
  expect(result!.failure).toMatchObject({ kind: 'unsuitable', params: { why: expect.stringContaining(why) } });
});
