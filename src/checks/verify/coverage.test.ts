import { expect, test } from 'vitest';
import type { TestCoverage } from '#model/own-tests.ts';
import { nativePlugin } from '#testing/own-protocols/native-plugin.ts';
import { ownFile, STALE_READ, storeFile } from '#testing/own-protocols/own-files.ts';
import { describeCoverage, NOT_SEARCHED, sumCoverage, summariseCoverage } from './coverage.ts';
import { defaultTests, verify } from './verify.ts';

const store = nativePlugin(storeFile('leads: () => null, messages: { Unused() {} },'));
const passed = (part: Omit<TestCoverage, 'searched' | 'neverDue'>) => ({
  title: '',
  hint: null,
  failure: null,
  coverage: { ...part, searched: NOT_SEARCHED, neverDue: [] },
});

test('the coverage of several tests is added up', () => {
  const parts = [
    { sent: 3, succeeded: 1, exercised: ['b'] },
    { sent: 4, succeeded: 2, exercised: ['a', 'b'] },
  ];
  expect(sumCoverage(parts.map(passed))).toMatchObject({ sent: 7, succeeded: 3, exercised: ['a', 'b'] });
});

test('only the properties that had something to check are listed as checked', () => {
  const results = [...verify(store, { one: { plan: `${STALE_READ}\n500ms crash n1\n600ms request c1>n1 get x` } })];
  expect(describeCoverage(summariseCoverage(store, results), false, 'en')).toEqual([
    '6 of 9 requests succeeded.',
    'Checked: linearizability, NoFlood.',
    'Never exercised: ElectionSafety, Agreement.',
    'Not checked: Progress (needs recoversWithin).',
    'Handlers that never ran: messages.Unused.',
  ]);
});

test('without a request, linearizability is not exercised, and without an application it is not declared', () => {
  const summaryOf = (plugin: typeof store) => summariseCoverage(plugin, [...verify(plugin, { one: { plan: '' } })]);
  expect(summaryOf(store).notExercised).toContain('linearizability');
  expect(summaryOf(nativePlugin(ownFile(''))).notDeclared).toContain('linearizability');
});

test('a failed test covers nothing, and empty lists are left out', () => {
  const summary = summariseCoverage(store, [...verify(store, { one: { plan: STALE_READ, off: ['one-copy'] } })]);
  expect(describeCoverage(summary, true, 'en')).toEqual([]);
  const complete = { ...summary, checked: ['Mine'], notExercised: [], notDeclared: [], handlersNotRun: [] };
  expect(describeCoverage(complete, true, 'en')).toEqual([
    'In the tests that passed:',
    'No client sent a request.',
    'Checked: Mine.',
  ]);
});

test('a test plays each of its random runs', () => {
  const begun = new Set<number>();
  const [result] = verify(store, { one: { random: 4, hint: 'Look.' } }, { onProgress: (done) => void begun.add(done) });
  expect([result!.hint, [...begun]]).toEqual(['Look.', [0, 1, 2, 3]]);
});

test('a thread plays the runs that it claims, and cancels the test when one fails', () => {
  const claims = [2];
  const cancelled: number[] = [];
  const runs = { claim: () => claims.pop() ?? Infinity, cancel: (index: number) => void cancelled.push(index) };
  const [result] = verify(store, { one: { plan: STALE_READ, off: ['one-copy'] } }, { runs });
  expect(result!.failure).toMatchObject({ run: 2, trace: { scenario: { seed: 2 } } });
  expect(cancelled).toEqual([0]);
});

test('the default random runs do not replace a scenario with their title', () => {
  const plugin = nativePlugin(storeFile("scenarios: { '100 random runs': { plan: '' } },"));
  expect(defaultTests(plugin)).toMatchObject({
    '100 random runs': { plan: '' },
    '100 random runs (2)': { random: 100 },
  });
});

test('ElectionSafety counts as checked once a server has led', () => {
  const plugin = nativePlugin(storeFile("leads: (node) => (node.id === 'n1' ? 1 : null),"));
  const results = [...verify(plugin, { one: { plan: STALE_READ } })];
  expect(summariseCoverage(plugin, results).checked).toContain('ElectionSafety');
});
