/**
 * `run`, `verify`, `fuzz` and `explore` agree about a user's file, and a pass says what was checked.
 * @module-tag slow
 */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { explorerInPlace } from '#hosts/explore/in-place.ts';
import { openSubject } from '#hosts/explore/subject.ts';
import { verifierInPlace } from '#hosts/own/in-place.ts';
import { ownSource } from '#hosts/own/source.ts';
import * as threads from '#library/thread.ts';
import { plugins } from '#protocols/index.ts';
import starter from '#protocols/own/track/files/starter.ts?raw';
import { commandLine } from '#testing/command-line/command-line.ts';
import { ownFile } from '#testing/own-protocols/own-files.ts';
import { samplePairs } from '#testing/vitest/sample.ts';

beforeEach(() => {
  vi.spyOn(threads, 'workerThread').mockImplementation(verifierInPlace);
  vi.spyOn(threads, 'explorerThread').mockImplementation(() =>
    explorerInPlace((subject) => openSubject(subject, (name) => ownSource.load(name))),
  );
});
afterEach(() => void vi.restoreAllMocks());

const lab = (line: string, source: string) => commandLine(line, { plugins, files: { 'a.ts': source } });

/** n1 numbers tickets, and forgets them in a crash. `code` is line 5, and `fields` is line 7. */
function tickets(code: string, fields = 'faults: [],'): string {
  return ownFile(`messages: { Unused() {}, Take(node, { request }) { node.state.n++;
${code}
node.reply(request, node.state.n); } },
${fields}
servers: 2, rules: { spare: 'Nothing depends on it.' },
application: { commands: ['take'], initial: 0, execute: (n) => [n + 1, n + 1] },
request(node, request) { node.send('n1', { type: 'Take', request }); },
scenarios: { Two: { plan: '100ms request c1 take\\n300ms request c2 take' } },`);
}

const COMMANDS = [
  'run a.ts --scenario two',
  'verify a.ts --workers 1 --bail',
  'fuzz a.ts --seeds 20 --workers 1',
  'explore a.ts',
];
const MISTAKES = [
  ['an exception in the second request', tickets("if (node.state.n > 1) throw new Error('boom');"), 1, /boom \(line 5/],
  ['an exception at the start', tickets('', "faults: [], start() { throw new Error('boom'); },"), 1, /boom \(line 7/],
  [
    'an exception in a timer',
    tickets("node.setTimer('t', 5);", "faults: [], timers: { t() { throw new Error('boom'); } },"),
    1,
    /boom \(line 7/,
  ],
  ['an endless recursion', tickets('const f = () => f() + 1; f();'), 1, /endless recursion\? \(line 5/],
  ['a state that is not JSON', tickets('node.state.data = new Set();'), 1, /state\.data is a Set/],
  ['a missing comma', tickets("node.send('n2', { type: 'Unused' n: 1 });"), 2, /a\.ts:5:34: Syntax error.*","/],
  ['a plain await', tickets('await 1;'), 2, /a\.ts:5:1: Handlers cannot be async/],
  ['a promise', tickets('Promise.resolve().then(() => {});'), 0, /a\.ts:5:1: warning: Handlers cannot be async/],
  ['a misspelt field', tickets('node.state.N = 1;'), 0, /a\.ts:5:1: warning: initialState has no field N/],
  ['a misspelt method', tickets('node.presist();'), 1, /node\.presist is not a function \(line 5, column 1\)/],
  ['an endless loop', tickets('for (;;);'), 1, /endless loop/],
  ['a wrong result', tickets('node.state.n = 1;'), 1, /lineariz/i],
  ['a violated property', tickets('', 'faults: [], properties: { Small: ({ n1 }) => !n1 || n1.n < 2 },'), 1, /Small/],
] as const;
const names = MISTAKES.map(([name]) => name);
const isSampled = samplePairs('reported mistakes', COMMANDS, names, 8);

describe.each(COMMANDS)('%s', (command) => {
  test.each(MISTAKES.filter(([name]) => isSampled(command, name)))('reports %s', async (_, source, code, message) => {
    const result = await lab(command, source);
    expect(result.out + result.err).toMatch(message);
    expect(result.code).toBe(code);
  });
});

test.each(['verify a.ts --workers 1', 'fuzz a.ts --seeds 40 --workers 1', 'explore a.ts'])(
  '%s injects crashes only if the file allows them',
  async (command) => {
    expect((await lab(command, tickets(''))).code).toBe(0);
    expect((await lab(command, tickets('', "faults: ['crash'],"))).code).toBe(1);
  },
);

test('fuzz keeps to the file’s faults while a rule is off', async () => {
  const source = (faults: string) =>
    tickets("if (node.enabled('spare')) node.persist();", `persistent: ['n'], faults: [${faults}],`);
  const command = 'fuzz a.ts --off spare --seeds 200 --workers 1';
  expect((await lab(command, source(''))).code).toBe(0);
  expect((await lab(command, source("'crash'"))).code).toBe(1);
});

describe('explore', () => {
  test('splits a list of the file’s own commands', async () => {
    const { out } = await lab('explore a.ts --requests take;take;take --json', tickets(''));
    expect(JSON.parse(out).within.commands).toEqual(['take', 'take', 'take']);
  });

  test('refuses --liveness without a goal', async () => {
    expect(await lab('explore a.ts --liveness', tickets(''))).toMatchObject({
      code: 2,
      err: expect.stringContaining('needs a goal'),
    });
  });

  test('says that it has no clock if a file without slow messages fails after a timeout', async () => {
    const source = tickets("node.setTimer('t', 1e6);", 'faults: [], timers: { t(node) { node.state.n = 0; } },');
    expect((await lab('explore a.ts --timeouts 1', source)).err).toContain('model checking has no clock');
  });
});

describe('verify', () => {
  test.each([
    ['the starter', starter],
    ['a server that never replies', tickets('return;', 'recoversWithin: 100,')],
    ['a server that ignores retries', tickets('return;', 'recoversWithin: 100, clientRetries: true,')],
  ])('fails %s for making no progress', async (_, source) => {
    expect(JSON.parse((await lab('verify a.ts --workers 1 --bail --json', source)).out).violated).toEqual(['Progress']);
  });

  test.each([
    [1, tickets('for (;;);')],
    [2, tickets('', 'start() { for (;;); },')],
    [1, tickets('', 'properties: { Spins() { for (;;); } },')],
  ])('stops at the first endless loop, with %i threads (%#)', async (workers, source) => {
    const { code, out } = await lab(`verify a.ts --workers ${workers} --json`, source);
    const [first, ...later] = JSON.parse(out).tests;
    expect([code, first.message]).toEqual([1, expect.stringContaining('endless loop')]);
    expect(later.length).toBeGreaterThan(3);
    for (const { message } of later) expect(message).toContain('was not run');
  });

  test('prints the failure with the shortest run', async () => {
    const source = ownFile(`faults: [], properties: { AllUp: (up) => 'n1' in up || Object.keys(up).join() },
scenarios: { Long: { plan: '1ms crash n3\\n2ms crash n1' }, Short: { plan: '1ms crash n1' } },`);
    expect((await lab('verify a.ts --workers 1', source)).out).toMatch(
      /^FAIL +Short\n +AllUp: n2,n3\n.*\nFAIL +Long\n\n/,
    );
  });

  test('says what a protocol that does nothing has left unchecked', async () => {
    const { code, out } = await lab('verify a.ts --workers 1 --only random', tickets('return;'));
    expect(code).toBe(0);
    expect(out.split('\n').slice(-6, -1)).toEqual([
      expect.stringMatching(/^0 of [\d,]+ requests succeeded\.$/),
      'Checked: NoFlood.',
      'Never exercised: linearizability, Agreement.',
      'Not checked: ElectionSafety (needs leads), Progress (needs recoversWithin).',
      'Handlers that never ran: messages.Unused.',
    ]);
  });

  test('counts the same requests with any number of threads', async () => {
    const coverageWith = async (workers: number) =>
      JSON.parse(
        (await lab(`verify a.ts --workers ${workers} --json`, tickets('', 'faults: [], recoversWithin: 100,'))).out,
      ).coverage;
    const coverage = await coverageWith(1);
    expect(coverage).toMatchObject({
      requests: { succeeded: coverage.requests.sent },
      checked: ['linearizability', 'Progress', 'NoFlood'],
    });
    expect(await coverageWith(2)).toEqual(coverage);
  });
});
