/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { sample } from '#testing/vitest/sample.ts';

const MAX_LINE_LENGTH = 400;

const lab = (line: string | readonly string[]) => commandLine(line, { plugins });
const linesOf = async (line: string | readonly string[]) => (await lab(line)).out.trimEnd().split('\n');

const SCENARIOS = (await Promise.all(plugins.map(({ load }) => load()))).flatMap(({ protocol, scenarios }) =>
  scenarios.map(({ id }) => `${protocol.name} ${id}`),
);

const subjectOf = (scenario: string) => [scenario.split(' ')[0]!];

test.each(sample('summaries', SCENARIOS, { oneIn: 10, groups: subjectOf }))(
  'the summary of %s leads with its result, and has short lines',
  async (scenario) => {
    const { out, err } = await lab(`run ${scenario}`);
    const lines = out.split('\n');
    expect(lines[1]).toMatch(/^result +\S/);
    expect(lines.filter((line) => line.length > MAX_LINE_LENGTH && !line.startsWith('link'))).toEqual([]);
    expect(out + err).not.toMatch(/--until|^decided +nothing/m);
    if (out.includes('no client sent a request')) expect(out).toMatch(/^operations +0 requested/m);
  },
);

describe('the headline', () => {
  test.each([
    ['etcd-lock paused-holder', 'Fencing worked: c1’s late write was refused'],
    ['store leader-crash', 'because its leader crashed'],
    ['raft --plan "1s write x = 1" --until 1010ms', 'Raise --until'],
  ])('of %s is the one of --rounds', async (line, text) => {
    const { ending } = JSON.parse((await lab(`run ${line} --rounds --json`)).out);
    expect(ending.text).toContain(text);
    expect((await linesOf(`run ${line}`))[1]).toBe(`result      ${ending.text}`);
  });

  test('gives the time of an earlier violation, because no rounds are printed', async () => {
    const { ending } = JSON.parse((await lab('run sharded needless-moves --rounds --json')).out);
    expect(ending.text).toMatch(/^At 410 ms: Configuration 1 moves/);
    expect((await linesOf('run sharded needless-moves'))[1]).toBe(`result      ${ending.text}`);
  });

  test('of a replay that is cut short names no flag, and is followed by the state so far', async () => {
    const { link } = JSON.parse((await lab('run raft --plan "1s write x = 1" --until 1010ms --json')).out);
    expect((await linesOf(['replay', link])).slice(1, 3)).toEqual([
      expect.stringMatching(/^result +The run stops here, at \d+ ms\. A longer one has further rounds\.$/),
      expect.stringMatching(/^so far +.*(leads|x = 1)/),
    ]);
  });

  test('is skipped for a very long run', async () => {
    expect((await linesOf('run raft --events 30001'))[1]).toMatch(/^result +not determined.*--rounds/);
  });
});

test('the balancer has one short row per server, and counts its requests', async () => {
  const { out } = await lab('run balancer retry-storm');
  expect(out).toMatch(/^lb1 +up, role balancer, received 504, open \d+$/m);
  expect(out).toMatch(/^s1 +up, role server, received \d+, served \d+, rejected \d+, wasted \d+, waiting \d+$/m);
  expect(out).toMatch(/^operations +199 requested, 19 ok, 132 with unknown outcome, 48 still open$/m);
  expect(out).not.toContain('no client sent');
});

test.each([
  ['ring --plan "1s write x = 1"', 'put x 1'],
  ['sharded --plan "1s write x = 1"', 'put x 1'],
  ['redlock --plan "1s request c1 cycle x"', 'cycle x'],
])('%s lists its operations', async (line, command) => {
  expect((await lab(`run ${line} --until 3s`)).out).toMatch(new RegExp(`^c1\\.1 +${command}: ok`, 'm'));
});

test('a long value keeps its first entries, and is complete in JSON', async () => {
  const plan = 'abcdefgh'
    .split('')
    .map((key, index) => `${1_000 + 100 * index}ms write ${key} = ${index}`)
    .join('; ');
  const line = `run raft --servers 1 --until 2s --plan "${plan}"`;
  expect((await lab(line)).out).toContain('stateMachine {"a":"0","b":"1","c":"2","d":"3",…}');
  expect(Object.keys(JSON.parse((await lab(`${line} --json`)).out).nodes.n1.stateMachine)).toHaveLength(8);
});

test('a lock’s row keeps its owner, although the whole row is too long', async () => {
  const { out } = await lab('run row-lock --plan "1s request c1 lock x" --until 2s');
  expect(out).toContain('rows {"x":{"owner":{"client":"c1",…},…}}');
});

test('a property has nothing to check, unless a fault keeps it from being checked', async () => {
  expect((await lab('run primary-backup replication-lag')).out).toContain(
    'nothing to check: ReadYourWrites, CopiesAgree; not checked: ReplicasCatchUp',
  );
  const { out } = await lab('compare raft --scenario figure-8 --b-off current-term-commit');
  expect(out).toMatch(/nothing to check +violated/);
  expect(out).not.toMatch(/not checked +violated/);
});

test('a comparison of locks does not count lost writes beside a lost update', async () => {
  const { out } = await lab('compare zookeeper-lock --scenario paused-holder --b-off fence-writes');
  expect(out).toMatch(/No lost update +holds +violated/);
  expect(out).not.toContain('Lost writes');
});

test('fuzz explains the violation in the run that it links to', async () => {
  const line = 'fuzz redlock --off majority --workers 1';
  const { violation } = JSON.parse((await lab(`${line} --json`)).out);
  const { propertyDetails } = JSON.parse((await lab(['replay', violation.link, '--json'])).out);
  expect(violation.text).toBe(propertyDetails.MajorityAlive.failure);
  expect((await lab(line)).out).toContain(`events. ${violation.text}\n`);
});

test.each([
  ['isolat n1', "'isolat' is not an action; did you mean isolate?"],
  ['crsh n1', 'did you mean crash?'],
  ['explode n1', 'client, isolate, reconnect'],
])('the error for the action "%s" suggests the page’s words too', async (action, text) => {
  expect((await lab(`run raft --plan "1s ${action}"`)).err).toContain(text);
});
