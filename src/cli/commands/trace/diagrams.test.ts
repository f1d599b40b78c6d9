/** @module-tag slow */
import { expect, test } from 'vitest';
import { encodeLink } from '#app/share/codec.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import type { Trace } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import paxos from '#protocols/paxos/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

const STORY = 'paxos/choosing-a-value';
const CONCLUSION = 'The value tea is chosen, and 5 servers know it.';

const call = (line: string) => commandLine(line, { plugins, files: { 'talk.log': 'sends\na {"a":1}\n' } });
const linkOf = async (run: string): Promise<string> => JSON.parse((await call(`run ${run} --json`)).out).link;
const draw = (input: string) => call(`trace ${input} --format svg`);

test('a story’s figure has its title and its conclusion, also in JSON', async () => {
  const { code, out, err } = await draw(STORY);
  expect([code, err]).toEqual([0, '']);
  expect(out).toMatch(/^<svg .*<title>Paxos · Choosing a value<\/title>.*<\/svg>\n$/s);
  expect(out).toContain(CONCLUSION);
  const document = JSON.parse((await draw(`${await linkOf('paxos choosing-a-value')} --json`)).out);
  expect(document).toMatchObject({ protocol: 'paxos', format: 'svg', text: out.trimEnd() });
});

test('there is no conclusion if the range or the run stops before it', async () => {
  expect((await draw(`${STORY} --rounds 2-`)).out).toContain(CONCLUSION);
  expect((await draw(`${STORY} --rounds 1-2`)).out).not.toContain('chosen');
  const { out } = await draw(await linkOf('paxos choosing-a-value --events 12'));
  expect(out).toContain('Prepare');
  expect(out).not.toContain('chosen');
});

test.each(['--plan "5ms crash n1"', '--loss 50%', '--seed 77'])('a story with %s loses its title', async (change) => {
  expect((await draw(await linkOf(`paxos choosing-a-value ${change}`))).out).toContain('<title>Paxos</title>');
});

test('a story with a manual fault loses its title', async () => {
  const { scenario } = openingScenario(paxos);
  const trace: Trace = { version: 1, scenario, script: [[6, 0, { type: 'pause', node: 'n1' }]], length: 7 };
  const { fragment } = await encodeLink(paxos, { trace, position: 0, checksum: null });
  expect((await draw(fragment)).out).toContain('<title>Paxos</title>');
});

test.each([
  ['svg', '2-3', 'Rounds 2–3 of'],
  ['svg', '2', 'Round 2 of'],
  ['mermaid', '2..3', 'Rounds 2–3 of'],
  ['mermaid', '2–3', 'Rounds 2–3 of'],
])('%s draws only the rounds %s', async (format, range, footnote) => {
  const { out } = await call(`trace ${STORY} --format ${format} --rounds ${range}`);
  expect(out).toContain(footnote);
  expect(out).toContain('Promise (1b)');
  expect(out).not.toContain('Prepare (1a)');
});

test.each([
  ...['0-2', '3-2', '1-99', '99-', '-3', '1.5', '1,3', 'last'].map((range) => [
    `${STORY} --format svg --rounds ${range}`,
    `--rounds: '${range}' is not a range of this run’s rounds; use FIRST-LAST within 1-`,
  ]),
  [`${STORY} --format mermaid --rounds 99`, 'is not a range'],
  [`${STORY} --rounds 1-2`, '--rounds needs --format svg or --format mermaid'],
  [`${STORY} --format edn --rounds 1-2`, '--rounds needs --format svg or --format mermaid'],
  ['talk.log --format mermaid --rounds 1', 'a trace from another tool has no rounds'],
  ['talk.log --format svg', "a trace from another tool cannot be printed as 'svg'"],
])('trace %s is refused', async (line, message) => {
  expect(await call(`trace ${line}`)).toEqual({ code: 2, out: '', err: expect.stringContaining(message) });
});

test('a long run gets its last rounds, and only a figure refuses a long range', async () => {
  const link = await linkOf('raft --servers 3 --until 3s --plan "1ms request c1 traffic 50ms"');
  expect(await draw(link)).toMatchObject({
    code: 0,
    err: expect.stringMatching(/shows rounds \d+-(\d+) of \1; choose/),
  });
  expect(await draw(`${link} --rounds 2-62`)).toMatchObject({
    code: 2,
    err: expect.stringContaining('try --rounds 2-61'),
  });
  expect((await call(`trace ${link} --format mermaid --rounds 2-62`)).out).toContain('Rounds 2–62 of');
});

test('a run without rounds has no figure, but still has a Mermaid diagram', async () => {
  const link = await linkOf('raft --events 4');
  expect(await draw(link)).toEqual({ code: 2, out: '', err: expect.stringContaining('this run has no rounds') });
  expect((await call(`trace ${link} --format mermaid`)).out).toMatch(/^sequenceDiagram\n/);
});

test('a user’s protocol gives its name, and no subtitle that only says that the run is at rest', async () => {
  const surroundings = { plugins, files: {} };
  await commandLine('new own.ts', surroundings);
  const told = await commandLine('run own.ts --plan "10ms request c1 hello" --rounds --save run.json', surroundings);
  const { out } = await commandLine('trace run.json --format svg', surroundings);
  expect(told.out).toContain('Nothing more happens');
  expect(out).toContain('<title>Reliable broadcast</title>');
  expect(out).not.toContain('Nothing more happens');
});

test('a violation is drawn, and sets the exit code', async () => {
  expect(await draw('raft/duplicate-request-broken')).toMatchObject({
    code: 1,
    out: expect.stringContaining('executed twice'),
  });
});
