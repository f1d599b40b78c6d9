/**
 * Plain `verify` finds textbook mistakes, keeps to a file's faults, and raises no false alarm.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { failureText, warningText } from '#app/plugins/test-failure.ts';
import { loadOwnPlugin, loadOwnTests } from '#hosts/own/load.ts';
import { exploreProtocol, setupOf } from '#library/explore.ts';
import { replayRun } from '#library/run.ts';
import { SEARCHES } from '#model/own-tests.ts';
import { copiesFile, ownFile, storeFile } from '#testing/own-protocols/own-files.ts';
import { runsAllCases } from '#testing/vitest/sample.ts';
import { CORRECT_FILES, WRONG_FILES } from '#testing/own-protocols/textbook-mistakes.ts';
import { summariseCoverage } from './coverage.ts';
import { findCrashPoints } from './crash-points.ts';
import { defaultTests, verify } from './verify.ts';

const LONG = { timeout: 300_000 };

/** The first failure as a sentence. A violation must also be found when its trace is replayed. */
async function firstFailure(source: string, tests?: Parameters<typeof verify>[1]): Promise<string | null> {
  const plugin = await loadOwnPlugin(source);
  for (const { failure } of verify(plugin, tests ?? defaultTests(plugin))) {
    if (failure === null) continue;
    const shared = { trace: failure.trace!, position: 0, checksum: null };
    if (failure.kind === 'violation') expect(replayRun({ plugin, shared }).violation).toContain(failure.property);
    return failureText(plugin, 'en', failure);
  }
  return null;
}

/** A whole `verify` takes from half a second to over three minutes, so the sample is the cheapest protocol. */
const sampleOf = (files: object) => Object.keys(files).filter((name) => runsAllCases() || name.startsWith('bully'));

test.each(sampleOf(WRONG_FILES))('verify fails %s', LONG, async (name) => {
  expect(await firstFailure(WRONG_FILES[name]!)).not.toBeNull();
});

test.each(sampleOf(CORRECT_FILES))('verify passes %s', LONG, async (name) => {
  expect(await firstFailure(CORRECT_FILES[name]!)).toBeNull();
});

test.each([
  ['crashes', 'outbox: writes order and outbox separately', /^AllCharged: .* n1 crashed right after persist\(\)\.$/],
  ['crashes', 'outbox: writes charge and key separately', /^AtMostOnce: .* n2 crashed right after persist\(\)\.$/],
  ['races', 'abd: does not write back', /^linearizability/],
  ['model', 'outbox: writes order and outbox separately', /^AllCharged/],
  ['model', 'ricart-agrawala: defers on a tie', /^Progress/],
  ['model', 'ricart-agrawala: yields on a tie', /^MutualExclusion/],
] as const)('the search “%s” alone fails %s', async (search, name, text) => {
  expect(await firstFailure(WRONG_FILES[name]!, { one: { search } })).toMatch(text);
});

test.each(["op !== 'delete'", "op !== 'cas'", "key === 'x'"])(
  'random runs fail a store that writes only if %s',
  async (condition) => {
    const source = storeFile('faults: [],').replace('node.state.data = data', `if (request.command.${condition}) $&`);
    expect(await firstFailure(source, { one: { random: 100 } })).toMatch(/^linearizability/);
  },
);

test('every send and write of a scenario is a crash point, unless the file excludes crashes', async () => {
  const pointsOf = async (faults: string) =>
    findCrashPoints(await loadOwnPlugin(storeFile(`${faults} scenarios: { A: { plan: '1ms request c1 put x 1' } },`)));
  expect((await pointsOf('')).chosen.map(({ tear }) => tear[2])).toMatchObject([{ cut: 0 }, { cut: 1 }, { cut: 2 }]);
  expect((await pointsOf("faults: ['loss'],")).total).toBe(0);
});

test('a timer may overtake a message in the model check only if the file allows latency', async () => {
  const file = (faults: string) =>
    ownFile(`servers: 2, faults: [${faults}], properties: { InTime: ({ n1 }) => !n1?.n },
start(node) { node.id === 'n1' ? node.setTimer('late', 100) : node.send('n1', { type: 'Hello' }); },
timers: { late(node) { node.state.n = 1; } }, messages: { Hello(node) { node.cancelTimer('late'); } },`);
  expect(await firstFailure(file(''), { one: { search: 'model' } })).toBeNull();
  expect(await firstFailure(file("'latency'"), { one: { search: 'model' } })).toMatch(/^InTime/);
});

describe('a search in a teacher’s tests', () => {
  const WRITE = "Write: { plan: '1ms request c1 put x 1\\n200ms request c1 get x' }";
  /** It loses its data in a crash, and claims that there are no faults and nothing to do. */
  const forgetful = storeFile("faults: [], scenarios: { Idle: { plan: '' } },").replace('node.persist();', '');

  async function grade(source: string, fields: string, others = WRITE): Promise<string | null> {
    const plugin = await loadOwnPlugin(source);
    const tests = await loadOwnTests(`export default { Search: { ${fields}, hint: 'Persist.' }, ${others} };`);
    const [result] = verify(plugin, tests, { graded: true });
    expect(result!.hint).toBe('Persist.');
    return result!.failure && failureText(plugin, 'en', result!.failure);
  }

  test.each(SEARCHES)('“%s” ignores the student’s faults and scenarios', async (search) => {
    expect(await firstFailure(forgetful, { one: { search } })).toBeNull();
    expect(await grade(forgetful, `search: '${search}'`)).toMatch(/^linearizability/);
    expect(await grade(storeFile(), `search: '${search}'`)).toBeNull();
  });

  test.each(['races', 'model'])('“%s” keeps to the teacher’s faults', async (search) => {
    expect(await grade(forgetful, `search: '${search}', faults: ['partition']`)).toBeNull();
  });

  test.each(SEARCHES)('“%s” has no lying server, whatever the student declares', async (search) => {
    const plugin = await loadOwnPlugin(copiesFile('byzantine: 1, properties: { Empty: ({ n2 }) => !n2?.data.x },'));
    const [result] = verify(plugin, { one: { search }, two: { plan: '1ms request c1 put x 1' } }, { graded: true });
    expect(result!.failure!.trace!.scenario.config).toMatchObject({ byzantine: '' });
  });

  test.each(SEARCHES)('“%s” fails if it could check nothing', async (search) => {
    expect(await grade(ownFile('request() {},'), `search: '${search}'`)).toContain('application: keyValue');
    expect(await grade(ownFile('application: keyValue,'), `search: '${search}'`)).toContain('no `request` handler');
  });

  test('fails if it has no crash point', async () => {
    expect(await grade(storeFile(), "search: 'crashes'", '')).toContain('crash points need a scenario');
  });

  test.each([
    ["search: 'race'", /crashes, races, model/],
    ["serch: 'races'", /search/],
    ["search: 'crashes', faults: ['loss']", /must include 'crash'/],
  ])('is rejected with %s', async (fields, message) => {
    await expect(loadOwnTests(`export default { One: { ${fields} } };`)).rejects.toThrow(message);
  });
});

describe('a permanent crash', () => {
  const blind = (fields: string) => ownFile(`${fields} eventually: { AllUp: (up) => Object.keys(up).length === 3 },`);
  const crash = { one: { plan: '100ms crash n3' } };

  test('leaves a property unchecked without maxDown, and the result says so', async () => {
    const plugin = await loadOwnPlugin(blind(''));
    const results = [...verify(plugin, crash)];
    expect(warningText(results[0]!, 'en')).toMatch(/did not check AllUp.*maxDown/);
    expect(summariseCoverage(plugin, results).checked).toEqual(['NoFlood']);
    expect(summariseCoverage(plugin, [...verify(plugin, { one: { plan: '' } })]).onlyWithAllUp).toEqual(['AllUp']);
  });

  test('is checked in scenarios and random runs, up to maxDown', async () => {
    const source = blind('maxDown: 1, faults: [],');
    expect(await firstFailure(source, crash)).toMatch(/^AllUp/);
    expect(await firstFailure(source, { one: { random: 3 } })).toMatch(/^AllUp/);
    expect(await firstFailure(source, { one: { plan: '100ms crash n2,n3' } })).toBeNull();
  });

  test('violates Progress if the others depend on that server, but not if the client chose it', async () => {
    const source = storeFile('maxDown: 1, recoversWithin: 100,');
    const after = (down: string) =>
      firstFailure(source, { one: { plan: `1ms crash ${down}\n200ms request c1>n2 put x 1` } });
    expect(await after('n1')).toMatch(/^Progress/);
    expect(await after('n2')).toBeNull();
  });
});

describe('explore', () => {
  const explore = async (source: string, options = {}) =>
    (await exploreProtocol(await loadOwnPlugin(source), options)).violation;

  test('finds a deadlock, but none in the correct protocol', async () => {
    expect(await explore(WRONG_FILES['ricart-agrawala: defers on a tie']!, { timeouts: 2 })).toMatch(/^NoDeadlock/);
    expect(await explore(CORRECT_FILES['ricart-agrawala']!, { timeouts: 2 })).toBeNull();
  });

  test('widens its bounds only if none is given', async () => {
    const source = WRONG_FILES['outbox: writes charge and key separately']!;
    expect(await explore(source)).toMatch(/^AtMostOnce/);
    expect(await explore(source, { crashes: 0 })).toBeNull();
  });

  test('includes a crash within a step, unless the number of crashes is given', async () => {
    const plugin = await loadOwnPlugin(storeFile());
    expect([{}, { crashes: 1 }, { crashes: 0, tears: 2 }].map((one) => setupOf(plugin, one).bounds.tears)).toEqual([
      1, 0, 2,
    ]);
  });
});

describe('a shrunk run', () => {
  async function shrunk(fields: string) {
    const [result] = verify(await loadOwnPlugin(ownFile(`faults: [], ${fields}`)), { one: { random: 5 } });
    return result!.failure!.trace!.scenario;
  }

  test.each([
    'maxDown: 1, eventually: { TwoUp: (up) => Object.keys(up).length > 2 },',
    'properties: { Total: (all) => Object.keys(all).length > 3 },',
  ])('keeps the cluster for which the file was written: %s', async (fields) => {
    expect((await shrunk(fields)).servers).toEqual(['n1', 'n2', 'n3']);
  });

  test('fires no timer early', async () => {
    const { plan } = await shrunk(`start(node) { node.setTimer('tick', 50); node.setTimer('expire', 1000); },
timers: { tick: (node) => node.setTimer('tick', 50), expire(node) { node.state.n = 1; } },
properties: { Valid: ({ n1 }) => n1.n === 0 },`);
    expect(plan).toEqual([]);
  });
});
