/** Playing a run, opening its link, `run`, `replay` and the library give every property the same state. */
import { describe, expect, test } from 'vitest';
import { replayToBranch } from '#app/narration/rounds/tell-run.ts';
import { resultsAt } from '#app/narration/verdicts/outcome-at.ts';
import { firstBranch, firstViolation, restingStatus, violatedAt, violatesAt, type Branch } from '#app/run/branch.ts';
import { replayInSlices } from '#app/run/replay-in-slices.ts';
import { playOn } from '#app/run/simulate.ts';
import { hashOfText } from '#base/prng.ts';
import { needsWholeCheck } from '#checks/checked-run.ts';
import { Run } from '#checks/fuzz/run.ts';
import { CheckedRun } from '#checks/measure/checked-run.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { playRun, replayRun, savedRun, scenarioOf } from '#library/run.ts';
import type { PropertyStates } from '#library/types.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Input, Millis } from '#model/protocol.ts';
import { printPlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { withRandomFault } from '#testing/checkers/fault-replays.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { withBug, withWrongResults } from '#testing/checkers/planted-bug.ts';
import { eventually } from '#testing/vitest/eventually.ts';
import { sample } from '#testing/vitest/sample.ts';

interface Case {
  readonly scenario?: string;
  readonly plan?: string;
  readonly off?: readonly string[];
  readonly until: Millis;
}

type States = PropertyStates['properties'];

const MAX_EVENTS = 1_500;

const subjects = await Promise.all(
  plugins.filter(({ unlisted }) => !unlisted).map(async ({ name, load }) => [name, await load()] as const),
);
const pluginOf = (subject: string): ProtocolPlugin => subjects.find(([name]) => name === subject)![1];

function statesAtEnd(branch: Branch): States {
  return Object.fromEntries(resultsAt(branch, branch.moments.length - 1).map(({ name, state }) => [name, state]));
}

/** Runs the case in all five ways, checks that they agree, and returns the states and whether a node threw. */
async function agreedStates(
  plugin: ProtocolPlugin,
  options: Case,
): Promise<{ states: States; hasThrown: boolean; code: number }> {
  const { name } = plugin.protocol;
  const sources = [{ name, load: () => Promise.resolve(plugin) }];
  const library = playRun(plugin, { ...options, events: MAX_EVENTS });
  const { until, ...setup } = options;
  const flags = { ...setup, ...(library.trace.length < MAX_EVENTS ? { until: `${until}ms` } : { events: MAX_EVENTS }) };
  const words = Object.entries(flags).flatMap(([flag, value]) => [`--${flag}`, String(value)]);
  const run = await commandLine(['run', name, ...words, '--json'], { plugins: sources });
  expect(run.out, run.err).not.toBe('');
  const { link, properties } = JSON.parse(run.out) as PropertyStates & { link: string };
  const replay = await commandLine(['replay', link, '--json'], { plugins: sources });

  const saved = await savedRun(sources, link);
  const opened = await replayInSlices(plugin, saved.shared, () => {});
  const lab = await idleLab(plugin, saved.shared.trace.scenario);
  while (lab.run.trace().length < saved.shared.trace.length) await lab.run.step();
  const played = lab.run.store.getState().branch;
  // The page checks a long history once the run rests.
  if (needsWholeCheck(played) && library.properties['sequential-consistency'] === 'violated')
    await eventually(() => expect(played.promises.at(-1)).not.toBeNull());
  lab.dispose();

  const states = statesAtEnd(played);
  expect(statesAtEnd(opened.branch), 'the opened link').toEqual(states);
  expect(statesAtEnd(replayToBranch(plugin, saved.shared.trace)), 'replayToBranch').toEqual(states);
  expect(properties, 'run').toEqual(states);
  expect((JSON.parse(replay.out) as PropertyStates).properties, 'replay').toEqual(states);
  expect(library.properties, 'run()').toEqual(states);
  expect(replayRun(saved).properties, 'replay()').toEqual(states);
  const code = Object.values(states).includes('violated') ? 1 : library.reason === 'limit' ? 4 : 0;
  const trace = await commandLine(['trace', link], { plugins: sources });
  expect([run.code, replay.code, trace.code, library.ok], 'the exit codes').toEqual([code, code, code, code === 0]);
  const hasThrown = played.moments.some(({ world }) => Object.values(world.nodes).some(({ error }) => error !== null));
  return { states, hasThrown, code };
}

/** The property that a random test with this plan reports as violated. */
function violatedInRandomTest(plugin: ProtocolPlugin, options: Case): string | undefined {
  const test = scenarioOf(plugin, options);
  return new Run(plugin, test, clockScheduler(test.scenario)).advance(Infinity)!.violation?.property;
}

function throwingAt(plugin: ProtocolPlugin, isHit: (input: Input<unknown>) => boolean): ProtocolPlugin {
  const throwing = withBug(plugin, (step, _before, input) => {
    if (isHit(input)) throw new Error('planted');
    return step;
  });
  if (plugin.variant === undefined) return throwing;
  return { ...throwing, variant: (scenario) => throwingAt(plugin.variant!(scenario), isHit) };
}

describe('the right state', { tags: 'slow' }, () => {
  const put = '500ms request c1 put x 1';
  const inDoubt = printPlan(scenarioOf(pluginOf('two-phase'), { scenario: 'prepared-in-memory' }).scenario.plan);

  test.each<readonly [name: string, subject: string, options: Case, states: States]>([
    ['no operation has returned', 'raft', { plan: put, until: 500 }, { linearizability: 'not-checked' }],
    ['an operation has returned', 'raft', { plan: put, until: 1_000 }, { linearizability: 'holds' }],
    [
      'the only operation has timed out',
      'raft',
      { plan: `400ms isolate c1; ${put}`, until: 20_000 },
      { linearizability: 'not-checked' },
    ],
    [
      'no log has changed since the start',
      'raft',
      { scenario: 'pre-vote-standoff', until: 100 },
      { LogMatching: 'not-checked' },
    ],
    [
      'no event is left that could meet a deadline',
      'two-phase',
      { scenario: 'prepared-in-memory', until: 900 },
      { AC5: 'violated' },
    ],
    [
      'a deadline passes before the next event',
      'two-phase',
      { scenario: 'prepared-in-memory', plan: `${inDoubt}; 50s crash n1`, until: 900 },
      { AC5: 'violated' },
    ],
    ['no ring has changed', 'ring', { scenario: 'clockwise-write', until: 1_000 }, { RingForward: 'not-checked' }],
  ])('%s', async (_name, subject, options, states) => {
    expect((await agreedStates(pluginOf(subject), options)).states).toMatchObject(states);
  });

  test('an exception still counts after its server has restarted', async () => {
    const plugin = throwingAt(pluginOf('raft'), (input) => JSON.stringify(input).includes('"ClientRequest"'));
    const plan = '500ms request c1>n1 put x 1; 550ms crash c1; 600ms restart n1';
    expect((await agreedStates(plugin, { plan, until: 1_000 })).states).toMatchObject({ 'no-error': 'violated' });
  });

  test('an exception stops playback like any other violation', async () => {
    const plugin = throwingAt(pluginOf('raft'), (input) => JSON.stringify(input).includes('"ClientRequest"'));
    const lab = await idleLab(plugin, scenarioOf(plugin, { plan: '500ms request c1>n1 put x 1' }).scenario);
    const { branch } = lab.run.store.getState();
    while (branch.moments.at(-1)!.world.nodes['n1']!.error === null) await lab.run.step();
    lab.dispose();
    const last = branch.moments.length - 1;
    expect([violatesAt(branch, last - 1, null), violatesAt(branch, last, null)]).toEqual([false, true]);
    expect(restingStatus(branch, last)).toBe('violated');
  });

  test('a measured run misses a deadline that passes before its next event', () => {
    const plugin = pluginOf('two-phase');
    const run = new CheckedRun(plugin, scenarioOf(plugin, { scenario: 'prepared-in-memory' }).scenario);
    while (run.step(900) !== null);
    const missed = run.properties().find(({ name }) => name === 'AC5')!;
    expect(missed.state).toBe('violated');
    expect(missed.at).toBeGreaterThan(900);
  });
});

describe('an exception that a fault excuses', { tags: 'slow' }, () => {
  const plugin = throwingAt(pluginOf('raft'), (input) => /"ClientRequest".*"boom"/.test(JSON.stringify(input)));
  const excused =
    '500ms request c1 put x 1; 800ms crash n1; 801ms restart n1 empty; 801ms request c1>n1 put boom 1; 830ms crash c1';

  test('does not stop playback', async () => {
    const { states } = await agreedStates(plugin, { plan: excused, until: 900 });
    expect(states).toMatchObject({ 'no-error': 'failed-not-guaranteed' });
    const branch = playOn(firstBranch(plugin, scenarioOf(plugin, { plan: excused }).scenario), 900);
    const last = branch.moments.length - 1;
    expect([violatedAt(branch, last), firstViolation(branch, 0, last)]).toEqual([false, null]);
  });

  test('does not hide a later one', async () => {
    const plan = [
      '500ms request c1 put x 1; 800ms crash n1; 801ms restart n1 empty; 900ms request c1>n1 put boom 1; 930ms crash c1',
      // Only a new leader finds out that n1 has lost its log, and repairs it.
      '1000ms restart n1; 1100ms crash n5; 1600ms restart n5',
      '2400ms restart c1; 2500ms request c1>n2 put boom 2',
    ].join('; ');
    // While a rule is off, a repaired disk is not presumed to be the cause.
    const off = ['read-own-term'];
    const stateAt = async (until: Millis) => (await agreedStates(plugin, { plan, off, until })).states['no-error'];
    expect([await stateAt(2_500), await stateAt(2_800)]).toEqual(['failed-not-guaranteed', 'violated']);
    expect(violatedInRandomTest(plugin, { plan, off, until: 2_800 })).toBe('no-error');
  });
});

describe('sequential consistency', { tags: 'slow' }, () => {
  const zab = pluginOf('zab');
  const stale = scenarioOf(zab, { scenario: 'stale-read' });

  test('stays violated after a later write of the value that was read', async () => {
    const plugin = withWrongResults(zab, (result) => (result === '2' ? '1' : result));
    const plan = ['c1 put x 1', 'c1 put x 2', 'c1 get x', 'c2 put x 1']
      .map((request, index) => `${600 + 200 * index}ms request ${request}`)
      .join('; ');
    const { states } = await agreedStates(plugin, { scenario: 'stale-read', plan, until: 1_500 });
    expect(states).toMatchObject({ 'sequential-consistency': 'violated' });
  });

  test('holds after a stale read, but is not checked in a branch that has not searched', async () => {
    const { states } = await agreedStates(zab, { scenario: 'stale-read', until: stale.until });
    expect(states).toMatchObject({ 'sequential-consistency': 'holds', linearizability: 'failed-not-guaranteed' });
    const simulated = playOn(firstBranch(zab, stale.scenario), stale.until);
    expect(statesAtEnd(simulated)).toMatchObject({ 'sequential-consistency': 'not-checked' });
  });

  test('is not checked in a long history that is not linearizable', async () => {
    const reads = Array.from(
      { length: 200 },
      (_, index) => `${stale.until + 25 * index}ms request c${1 + (index % 2)} get y`,
    );
    const plan = [printPlan(stale.scenario.plan), ...reads].join('\n');
    const { states, code } = await agreedStates(zab, { scenario: 'stale-read', plan, until: stale.until + 5_200 });
    expect([states['sequential-consistency'], code]).toEqual(['not-checked', 4]);
  });

  test('is violated by a wrong read after more than 200 operations', async () => {
    const plugin = withWrongResults(zab, (result) => (result === '2' ? '1' : result));
    const reads = Array.from({ length: 200 }, (_, index) => `${600 + 25 * index}ms request c${1 + (index % 2)} get y`);
    const last = ['put x 1', 'put x 2', 'get x'].map(
      (request, index) => `${5_700 + 100 * index}ms request c1 ${request}`,
    );
    const plan = [...reads, ...last].join('\n');
    const { states } = await agreedStates(plugin, { scenario: 'stale-read', plan, until: 6_100 });
    expect(states).toMatchObject({ 'sequential-consistency': 'violated' });
  });
});

describe.each(subjects)('%s', { tags: 'slow' }, (subject, plugin) => {
  const presets = (list: string, oneIn: number) => sample(`${list} of ${subject}`, plugin.scenarios, { oneIn });

  /** A scenario with two further faults, and a restart of each server that is still down near the end. */
  function withFaults(id: string, seed: number): Case {
    const { scenario, until } = scenarioOf(plugin, { scenario: id });
    const faulty = withRandomFault(withRandomFault({ scenario, until }, until, seed), until, seed + 1).scenario;
    const late = Math.max(Math.floor(until * 0.9), faulty.plan.at(-1)![0]);
    const restarts = scenario.servers.map((server) => `${late}ms restart ${server}`);
    return { scenario: id, plan: [printPlan(faulty.plan), ...restarts].join('\n'), until };
  }

  test.each(presets('plain runs', 12))('$id', async ({ id, until }) => {
    expect((await agreedStates(plugin, { scenario: id, until })).states).not.toHaveProperty('no-error');
  });

  test.each(presets('runs with faults', 12))('$id with random faults', async ({ id }) => {
    const { states, hasThrown } = await agreedStates(plugin, withFaults(id, hashOfText(id)));
    expect('no-error' in states).toBe(hasThrown);
  });

  test.each(presets('runs with exceptions', 20))('$id with random faults and exceptions', async ({ id }) => {
    const throwing = throwingAt(plugin, (input) => hashOfText(id + JSON.stringify(input)) % 30 === 0);
    const { states, hasThrown } = await agreedStates(throwing, withFaults(id, hashOfText(id) + 2));
    expect('no-error' in states).toBe(hasThrown);
  });
});
