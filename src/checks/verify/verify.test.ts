import { describe, expect, test } from 'vitest';
import { failureText } from '#app/plugins/test-failure.ts';
import { verifierInPlace } from '#hosts/own/in-place.ts';
import { loadOwnPlugin } from '#hosts/own/load.ts';
import { verifyInWorker } from '#hosts/own/verifier.ts';
import { replayRun } from '#library/run.ts';
import type { Test } from '#model/own-tests.ts';
import { copiesFile, ownFile, STALE_READ, storeFile } from '#testing/own-protocols/own-files.ts';
import { withThrowingCheck } from '#testing/checkers/planted-bug.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { verify } from './verify.ts';

/** The failure of one test as a sentence, or null. A violation must also be found when its trace is replayed. */
async function outcomeOf(source: string, one: Test, graded = false): Promise<string | null> {
  const plugin = await loadOwnPlugin(source);
  const { failure } = [...verify(plugin, { one }, { graded })][0]!;
  if (failure?.kind === 'violation') {
    const trace = failure.trace!;
    const { violation } = replayRun({ plugin, shared: { trace, position: trace.length, checksum: null } });
    expect(violation).toContain(`${failure.property}: `);
  }
  return failure && failureText(plugin, 'en', failure);
}

test(
  'a scenario fails if a property is violated, its goal is missed, or the expected violation does not happen',
  { tags: 'slow' },
  async () => {
    const outcome = (one: Partial<Test>) => outcomeOf(storeFile(), { plan: STALE_READ, ...one });
    expect(await outcome({ expect: 'c2.1 = ok 1' })).toBeNull();
    expect(await outcome({ expect: 'c2.1 = ok 2' })).toBe('The run did not reach its goal: c2.1 = ok 2');
    expect(await outcome({ off: ['one-copy'] })).toMatch(
      /^linearizability: c2’s request “get x” returned null\. No order of the operations/,
    );
    expect(await outcome({ off: ['one-copy'], violates: 'linearizability' })).toBeNull();
    expect(await outcome({ violates: 'linearizability' })).toBe('The run did not violate linearizability.');
    expect(await outcome({ off: ['other'] })).toMatch(/^This test cannot be run, because there is no rule 'other'/);
  },
);

test('random runs pass a correct store, and find and shrink a stale read', { tags: 'slow' }, async () => {
  expect(await outcomeOf(storeFile(), { random: 12 })).toBeNull();
  const { failure } = [...verify(await loadOwnPlugin(copiesFile()), { one: { random: 12 } })][0]!;
  expect([failure?.property, failure?.trace?.scenario.plan.length]).toEqual(['linearizability', 2]);
});

test('an error in the lab’s own checks ends the tests, and names the run', async () => {
  const plugin = withThrowingCheck(await loadOwnPlugin(storeFile()), (seed) => seed === 2);
  expect(() => [...verify(plugin, { one: { random: 3 } })]).toThrow('run 2 could not be tested: Error: planted');
});

const ping = (handler: string): string =>
  ownFile(
    `start(node) { node.setTimer('go', 5); }, timers: { go(node) { node.send(node.others, { type: 'Ping' }); } }, messages: { Ping(node) { ${handler} } },`,
  );

sweep([
  ['two leaders in one term', ownFile('leads: () => 1,'), /^ElectionSafety: n1 and n2 both became leader in term 1\.$/],
  [
    'different decisions',
    ownFile('start(node) { node.decide(1, node.id); },'),
    /^Agreement: n2 decided n2 for slot 1, but n1 was/,
  ],
  [
    'a property that returns false',
    ownFile('properties: { Mine: () => false },'),
    /^Mine: The check returned false\.$/,
  ],
  [
    'a property that returns nothing',
    ownFile('properties: { Mine() {} },'),
    /^Mine: The check must return true, false or/,
  ],
  [
    'a property that throws',
    ownFile('properties: { Mine: (all) => all.n9.n },'),
    /^Mine: The check threw an error: .*\(line 4, column \d+\)$/,
  ],
  [
    'its own version of a built-in property',
    ownFile("properties: { Agreement: () => 'Mine.' },"),
    /^Agreement: Mine\.$/,
  ],
  ['an exception', ping('throw new Error("oops");'), /^n\d threw an error: oops \(line 4, column \d+\)$/],
  [
    'messages that multiply',
    ping("node.send(node.others, { type: 'Ping' });"),
    /^NoFlood: The network is full, .* is Ping\./,
  ],
])('a protocol with %s fails with an explanation', async (_, source, text) => {
  expect(await outcomeOf(source, { plan: '' })).toMatch(text);
});

test('a timer without a delay is reported as a flood', { tags: 'slow' }, async () => {
  const source = ownFile("start(node) { node.setTimer('go', 0); }, timers: { go(node) { node.setTimer('go', 0); } },");
  expect(await outcomeOf(source, { plan: '' })).toMatch(/^NoFlood: There were 10001 events in 0 ms\./);
});

test('a run with too many events fails instead of passing unfinished', { tags: 'slow' }, async () => {
  const source = ownFile("start(node) { node.setTimer('go', 1); }, timers: { go(node) { node.setTimer('go', 1); } },");
  expect(await outcomeOf(source, { plan: '', until: 60_000 })).toMatch(/^The run was stopped after 20000 events\./);
});

test('Progress is violated by a protocol that never replies', async () => {
  const source = ownFile('application: keyValue, recoversWithin: 100, request() {},');
  expect(await outcomeOf(source, { plan: '200ms request c1 put x 1' })).toMatch(
    /^Progress: Request c1\.1 did not succeed/,
  );
});

test('replies are checked against the file’s own execute', { tags: 'slow' }, async () => {
  const counter = (step: number) =>
    ownFile(
      `servers: 1, application: { commands: ['add'], initial: 0, execute: (n) => [n + 1, n + 1] }, request(node, request) { node.reply(request, node.state.n += ${step}); },`,
    );
  const plan = '10ms request c1 add\n100ms request c2 add';
  expect(await outcomeOf(counter(1), { plan })).toBeNull();
  expect(await outcomeOf(counter(2), { plan })).toMatch(/^linearizability/);
});

describe('in graded tests, a file cannot escape the checks', () => {
  test('by bringing its own specification', async () => {
    const source = ownFile(
      'application: { commands: [], execute: (s) => [s, null] }, request(node, request) { node.reply(request); },',
    );
    expect(await outcomeOf(source, { plan: STALE_READ })).toBeNull();
    expect(await outcomeOf(source, { plan: STALE_READ }, true)).toMatch(/graded tests need `application: keyValue`/);
  });

  test('by declaring that it tolerates no faults', { tags: 'slow' }, async () => {
    const forgetful = storeFile('faults: [],').replace('node.persist();', '');
    expect(await outcomeOf(forgetful, { random: 10 })).toBeNull();
    expect(await outcomeOf(forgetful, { random: 10 }, true)).toMatch(/^linearizability/);
  });

  test('by declaring its servers Byzantine', { tags: 'slow' }, async () => {
    const source = storeFile('byzantine: 2, leads: () => 1,');
    expect(await outcomeOf(source, { plan: '' })).toBeNull();
    expect(await outcomeOf(source, { plan: '' }, true)).toMatch(/^ElectionSafety/);
    expect(await outcomeOf(storeFile('byzantine: 1,'), { plan: STALE_READ, expect: 'c2.1 = ok 1' }, true)).toBeNull();
  });

  test('by fixing a smaller cluster', async () => {
    expect(await outcomeOf(storeFile('servers: 1,'), { plan: '', servers: 5 }, true)).toMatch(/needs 5 servers/);
  });
});

test(
  'state in a top-level variable is reported, but a counter that is only logged is not',
  { tags: 'slow' },
  async () => {
    const kinds = async (handler: string) => {
      const source = ping(handler).replace('\n', '\nconst seen = [];');
      const results = await verifyInWorker({ source, tests: { one: { plan: '' } } }, { spawn: verifierInPlace });
      return results.map(({ failure }) => failure?.kind ?? 'pass');
    };
    expect(await kinds('node.state.n = seen.push(1);')).toEqual(['pass', 'hidden-state']);
    expect(await kinds('console.log(seen.push(1));')).toEqual(['pass']);
  },
);
