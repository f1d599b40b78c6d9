/** A test's plan is carried out as `run` would carry it out, or the result says what was left out. */
import { expect, test } from 'vitest';
import { failureText, warningText } from '#app/plugins/test-failure.ts';
import { loadOwnPlugin } from '#hosts/own/load.ts';
import type { OwnPlugin, ScenarioTest, Tests } from '#model/own-tests.ts';
import { nativePlugin } from '#testing/own-protocols/native-plugin.ts';
import { ownFile, storeFile } from '#testing/own-protocols/own-files.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { verify } from './verify.ts';

const durable = nativePlugin(storeFile());
const forgetful = nativePlugin(storeFile('start(node) { node.state.data = {}; },'));

function resultsOf(plugin: OwnPlugin, tests: Tests, graded = true) {
  return [...verify(plugin, tests, { graded })].map((result) => ({
    failure: result.failure && failureText(plugin, 'en', result.failure),
    warning: warningText(result, 'en'),
  }));
}

const resultOf = (plugin: OwnPlugin, one: ScenarioTest, graded = true) => resultsOf(plugin, { one }, graded)[0]!;
const crashPointsOf = (plugin: OwnPlugin, plan: string) =>
  resultsOf(plugin, { one: { plan }, points: { search: 'crashes' } })[1]!;

const PASS = { failure: null, warning: null };
const WORDINGS = [
  (key: string) => [`request c1>n1 put ${key} 1`, 'crash n1', 'restart n1', `request c1>n1 get ${key}`],
  (key: string) => [`write ${key} = 1 on n1`, 'kill n1', 'restart n1 from disk', `read ${key} from n1`],
];

sweep([4_000, 100, 2_399, 2_400, 2_401, 60_000])(
  'keys, wording and separators change no verdict of a plan that starts at %i ms',
  (start) => {
    for (const actions of ['x', 'balance'].flatMap((key) => WORDINGS.map((wording) => wording(key))))
      for (const separator of ['\n', '; ', ';\n', ', ', ' # and then; 1s heal\r\n']) {
        const plan = actions.map((action, i) => `${start + i * 200}ms ${action}`).join(separator);
        expect(resultOf(durable, { plan, expect: 'c1.2 = ok 1' }), plan).toEqual(PASS);
        expect(resultOf(forgetful, { plan }).failure, plan).toMatch(/^linearizability/);
      }
  },
);

/** Writes the value "late" to its disk this long after it has answered a request. */
const lateWriter = (delay: number, fields = '') =>
  loadOwnPlugin(
    ownFile(`application: keyValue, persistent: ['data'], rules: { spare: 'It changes nothing.' },
request(node, request) { node.reply(request, keyValue.execute({}, request.command)[1]); node.setTimer('flush', ${delay}); },
timers: { flush(node) { node.state.data = { x: 'late' }; node.persist(); } }, ${fields}`),
  );

test.each([1_500, 4_500, 5_500])(
  'what happens %i ms after the plan counts the same whenever it starts',
  { tags: 'slow' },
  async (delay) => {
    const plain = await lateWriter(delay);
    const strict = await lateWriter(delay, "properties: { Empty: ({ n1 }) => !n1?.data.x || 'written' },");
    const isSeen = delay < 5_000;
    for (const start of [100, 1_900, 2_001, 60_000]) {
      const plan = `${start}ms write x = 1 on n1`;
      const passes = (plugin: OwnPlugin, fields: Omit<ScenarioTest, 'plan'>) =>
        resultOf(plugin, { plan, ...fields }).failure === null;
      expect(passes(plain, { expect: 'stored late on 1' }), plan).toBe(isSeen);
      expect(passes(strict, { violates: 'Empty' }), plan).toBe(isSeen);
      expect(passes(strict, {}), plan).toBe(!isSeen);
      expect(passes(strict, { off: ['spare'] }), plan).toBe(!isSeen);
      expect(passes(plain, { expect: 'stored late on 1', until: start + 1_000 }), plan).toBe(false);
    }
  },
);

test('a busy protocol is not failed for the events in the time that a test adds', { tags: 'slow' }, () => {
  const busy = (servers: number) =>
    nativePlugin(
      ownFile(`servers: ${servers}, start(node) { node.setTimer('tick', 1); },
timers: { tick(node) { node.setTimer('tick', 1); } },`),
    );
  expect(resultOf(busy(5), { plan: '' })).toEqual(PASS);
  expect(resultOf(busy(7), { plan: '' }).failure).toContain('events');
});

sweep(['50ms write balance = 3', '50ms write x = 3', '9s request c1 append log a'])(
  'crash points read back the key of “%s”',
  (plan) => {
    expect(crashPointsOf(durable, plan)).toEqual(PASS);
    expect(crashPointsOf(forgetful, plan).failure).toMatch(/^linearizability/);
  },
);

test.each([0, 11])('crash points find a store that forgets only key %i of twelve', { tags: 'slow' }, (lost) => {
  const store = nativePlugin(storeFile(`start(node) { delete node.state.data.k${lost}; },`));
  const plan = Array.from({ length: 12 }, (_, i) => `${100 + i * 100}ms write k${i} = 1`).join('\n');
  expect(crashPointsOf(store, plan).failure).toContain(`get k${lost}`);
});

test.each<[ScenarioTest, string]>([
  [
    { plan: '1s write x = 1; 4s read x', until: 2_000 },
    'ended at 2000 ms, before it reached “4000ms route request c1 get x”',
  ],
  [{ plan: '1s restart n1' }, '“1000ms restart n1” had no effect: n1 is'],
  [{ plan: '1s crash leader' }, 'had no effect: there is no leader'],
  [{ plan: '1s write x = 1 on the leader' }, 'request c1>leader put x 1'],
  [{ plan: '1s write x = 1', expect: 'never c1.1 = ok' }, 'already true at the start'],
  [{ plan: '1s write x = 1', expect: 'c1.1 = ok and never down n7' }, '“down n7” can never be true'],
])('the scenario %j passes with a warning', (scenario, warning) => {
  expect(resultOf(durable, scenario, false)).toEqual({ failure: null, warning: expect.stringContaining(warning) });
});

test.each([
  ['1s crash n1 for 1s', '“2000ms restart n1”'],
  ['1s write x=1, y=2', '“1s write y=2”'],
  ['1s crash n1 n9', 'n9'],
])('the line “%s” fails only its own test, and its scenario does not run', { tags: 'slow' }, async (plan, advice) => {
  const scenarios = { good: { plan: '1s crash n1 n2', expect: 'down n2' }, bad: { plan } };
  const plugin = await loadOwnPlugin(storeFile(`scenarios: ${JSON.stringify(scenarios)},`));
  expect(resultsOf(plugin, scenarios, false)).toEqual([
    PASS,
    { failure: expect.stringContaining(advice), warning: null },
  ]);
  expect(plugin.scenarios.map(({ problem }) => problem?.en)).toEqual([undefined, expect.stringContaining(advice)]);
});

test('a missed goal comes with the line that was not reached', () => {
  const { failure, warning } = resultOf(durable, { plan: '4s read x', until: 2_000, expect: 'c1.1 = ok' });
  expect([failure, warning]).toEqual([expect.stringContaining('goal'), expect.stringContaining('4000ms')]);
});

test.each([
  'crash leader',
  'kill the primary',
  'pause n2,leader',
  'isolate leader',
  'cut leader-n2',
  'read x from leader',
])('a graded test with “%s” passes only if there can be a leader', (action) => {
  const failureWith = (fields: string) => resultOf(nativePlugin(storeFile(fields)), { plan: `1s ${action}` }).failure;
  expect(failureWith('')).toContain('has no `leads`');
  expect(failureWith('leads: () => null,')).toContain('never reports one');
  expect(failureWith("leads: ({ id }) => (id === 'n1' ? 1 : null),")).toBeNull();
});

test('`stored` sees the disk and not the memory', () => {
  const inMemory = nativePlugin(storeFile().replace('node.persist()', ''));
  const holds = (plugin: OwnPlugin, count: number) =>
    resultOf(plugin, { plan: '1s write k = tea', expect: `c1.1 = ok and stored tea on ${count}` }).failure === null;
  expect([holds(durable, 1), holds(durable, 0), holds(inMemory, 1), holds(inMemory, 0)]).toEqual([
    true,
    false,
    false,
    true,
  ]);
});

const ticketsFile = (fields = '') =>
  ownFile(`application: { commands: ['take'], initial: 0, execute: (last) => [last + 1, last + 1] },
request: (node, request) => node.reply(request, ++node.state.n), ${fields}`);

test(
  'a user’s application gets the lines between semicolons, and cannot stand in for a store',
  { tags: 'slow' },
  async () => {
    const tickets = await loadOwnPlugin(ticketsFile());
    const plan = '100ms request c1 take; 200ms crash n1; 250ms restart n1; 300ms request c2>n1 take';
    expect(resultOf(tickets, { plan }).failure).toMatch(/^linearizability/);
    expect(resultOf(tickets, { plan: '1s write x = 1' }).failure).toContain('need `application: keyValue`');
  },
);

test.each([
  ['2s crash n9', 'failure', 'n9'],
  ['2s later', 'failure', "'later' is not an action"],
  ['drop it', 'warning', 'because “drop it” is not a valid line'],
] as const)('a file whose request ends with “; %s” still loads', { tags: 'slow' }, async (rest, kind, text) => {
  const plan = `1s request c1 take; ${rest}`;
  const plugin = await loadOwnPlugin(ticketsFile(`scenarios: { one: { plan: '${plan}', expect: 'never down n7' } },`));
  expect(resultOf(plugin, { plan })[kind]).toContain(text);
});

test('a request to a server that its client is cut off from gets a warning, whose advice works', () => {
  const lines = ['1s isolate n1', '2s isolate n2', '3s write x = 1 on n1'];
  expect(resultOf(durable, { plan: lines.join('\n') }, false).warning).toBe(
    'In “3000ms request c1>n1 put x 1”, c1 is cut off from n1, so another server may answer. To reach n1, add “mend c1-n1” before that line.',
  );
  const plan = lines.toSpliced(2, 0, '3s mend c1-n1').join('\n');
  expect(resultOf(durable, { plan, expect: 'c1.1 = ok' }, false)).toEqual(PASS);
});
