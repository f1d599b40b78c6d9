/** Tests `trace` on files from other tools. */
import { expect, test } from 'vitest';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

const FILES = {
  'talk.log': 'sends\na {"a":1}\nhears\nb {"a":1,"b":1}\n',
  'servers.log': 'alice begins\nbob hears\n',
  'two.log': '=== one ===\nx\na {"a":1}\n=== two ===\ny\na {"a":1}\n',
  'diary.txt': 'Dear diary',
};
const call = (line: string) => commandLine(line, { plugins, files: { ...FILES } });

test('the output of Jepsen is a log as well as a history', async () => {
  const line = (event: string): string => `INFO [2024-03-01 09:00:01,100] jepsen worker 0 - jepsen.util 0 ${event}\n`;
  const files = { 'out.log': line(':invoke :read nil') + line(':ok :read nil') };
  expect(await commandLine('trace out.log', { files })).toMatchObject({
    code: 0,
    out: expect.stringContaining(':ok :read'),
  });
  expect(await commandLine('check out.log', { files })).toMatchObject({
    code: 0,
    out: expect.stringContaining('jepsen-text'),
  });
});

test('a log with vector clocks is printed as text, NDJSON, JSON or a diagram', async () => {
  expect(await call('trace talk.log')).toMatchObject({
    code: 0,
    err: '',
    out: '#1 a sends\n  clock {"a":1}\n#2 b hears\n  clock {"a":1,"b":1}\n  after #1 a sends\n',
  });
  const events = [
    { seq: 1, at: 0, node: 'a', event: 'sends', line: 1, fields: { host: 'a', clock: '{"a":1}' }, after: [] },
    { seq: 2, at: 1, node: 'b', event: 'hears', line: 3, fields: { host: 'b', clock: '{"a":1,"b":1}' }, after: [1] },
  ];
  const lines = (await call('trace talk.log --format ndjson')).out.trimEnd().split('\n');
  expect(lines.map((line) => JSON.parse(line))).toEqual(events);
  expect(JSON.parse((await call('trace talk.log --json')).out)).toEqual({
    source: 'shiviz',
    executions: [{ name: '', nodes: ['a', 'b'], events }],
  });
  expect((await call('trace talk.log --format mermaid')).out).toBe(
    'sequenceDiagram\n  participant node1 as a\n  participant node2 as b\n  Note over node1: sends\n  node1->>node2: hears\n',
  );
});

test('a diagram shows one execution and mentions the others', async () => {
  expect((await call('trace two.log')).out).toMatch(/^=== one ===\n[^]*=== two ===\n/);
  expect((await call('trace two.log --format mermaid')).out).toContain('The file has 1 more execution.');
});

test('--expression parses a server log in any format', async () => {
  const expression = String.raw`--expression "^(?<host>\w+) (?<event>.*)$"`;
  expect((await call(`trace servers.log ${expression}`)).out).toBe('#1 alice begins\n#2 bob hears\n');
  expect(await call('trace servers.log')).toMatchObject({
    code: 2,
    err: "consensus-lab trace: servers.log: None of the built-in regular expressions matches an event in this file; describe its line format, for example: --expression '(?<host>\\S+) (?<event>.*)'",
  });
});

test.each([
  [
    'trace talk.log --format shiviz',
    "a trace from another tool cannot be printed as 'shiviz'; use one of: text, ndjson, mermaid",
  ],
  [
    "trace servers.log --expression '(?<event>.*)'",
    'servers.log: The expression has no group (?<host>…); the groups event and host are required',
  ],
  ['trace diary.txt', /^consensus-lab trace: diary\.txt: .*not JSON/],
])('%s is refused', async (line, why) => {
  const { code, out, err } = await call(line);
  expect([code, out]).toEqual([2, '']);
  if (typeof why === 'string') expect(err).toContain(why);
  else expect(err).toMatch(why);
});

test('one log per server is read from a folder or from several files, and the assumptions are printed', async () => {
  const files = {
    'store/n1/etcd.log': '2024/05/01 12:00:02 fails\n\tat line 9\n',
    'store/n2/etcd.log': '{"ts":"2024-05-01T12:00:01Z","msg":"starts","name":"b"}\n',
    'store/n2/000003.log': '\0\u0001\u0002\n\u0003',
    'store/history.edn': '{:process 0 :type :invoke :f :read :value nil}\n',
  };
  const { code, out, err } = await commandLine('trace store', { files });
  expect(code).toBe(0);
  expect(`${out}${err}`.split('\n')).toEqual([
    '#1 n2 starts',
    '  time 2024-05-01T12:00:01Z, name b, file store/n2/etcd.log',
    '#2 n1 fails',
    '  time 2024/05/01 12:00:02, file store/n1/etcd.log',
    '  continuation',
    '    \tat line 9',
    'consensus-lab trace: Server names were taken from the paths: n1 (store/n1/etcd.log), n2 (store/n2/etcd.log).',
    'consensus-lab trace: Lines were merged by timestamp, which assumes that the servers’ clocks agree.',
    'consensus-lab trace: Timestamps without a time zone are assumed to be in UTC.',
    'consensus-lab trace: 1 continuation line was attached to the event before it.',
    'consensus-lab trace: Files that are empty or do not look like logs were left out: store/history.edn, store/n2/000003.log.',
  ]);
  expect((await commandLine('trace store/n1/etcd.log store/n2/etcd.log', { files })).out).toBe(out);
  expect(JSON.parse((await commandLine('trace store --json', { files })).out)).toMatchObject({
    notes: expect.arrayContaining([expect.stringContaining('merged by timestamp')]),
  });
  expect(await commandLine('trace store/n1/etcd.log n3.log', { files })).toMatchObject({
    code: 2,
    err: 'consensus-lab trace: n3.log: no such file',
  });
});

test('trace warns about the parts of a run that a format cannot represent', async () => {
  const files: { [path: string]: string } = { 'plan.txt': '200ms request c1 put x 1\n' };
  const on = (line: string) => commandLine(line, { plugins, files });
  await on('run ring --plan plan.txt --until 500ms --save run.json');
  expect(await on('trace run.json --format edn')).toMatchObject({
    code: 0,
    err: 'consensus-lab trace: This protocol does not guarantee linearizability, so a checker may report results that the protocol allows.',
  });
  expect((await on('trace run.json --format mermaid')).err).toBe('');
  const { out } = await on('trace run.json --json');
  expect(out).toBe(`${JSON.stringify(JSON.parse(out), null, 2)}\n`);
});

test('the leaders of a log are printed after its lines, on their own, or as JSON', async () => {
  const files = {
    'n1.log': '12:00:00.000 a1 became leader at term 2\n12:00:05.000 a1 became follower at term 2\n',
    'n2.log': '12:00:06.500 b2 became leader at term 3\n',
  };
  const trace = async (flags: string) => (await commandLine(`trace n1.log n2.log ${flags}`, { files })).out;
  const leaders = await trace('--format leaders');
  expect(leaders).toContain('Roles that n2 logged\n  12:00:06.500  leader, term 3 (n2.log:1)\n');
  expect(leaders).toContain(
    '12:00:05.000  No leader is known for 1.5 s or more: n1 stopped leading. (n1.log:2, n2.log:1)',
  );
  expect((await trace('')).slice(-leaders.length)).toBe(leaders);
  expect(JSON.parse(await trace('--json')).executions[0].leadership.statements).toMatchObject([
    { kind: 'elected', leader: 'n1', term: 2, events: [1] },
    { kind: 'gap', ms: 1_500, maxMs: null, cause: 'stepped-down', events: [2, 3] },
    { kind: 'elected', leader: 'n2', term: 3, events: [3] },
  ]);
  expect(await call('trace talk.log --format leaders')).toMatchObject({
    code: 2,
    err: expect.stringContaining('no line reports a role'),
  });
});

test('JSON gives the range of a gap, and names the server if a period is only that server’s', async () => {
  const files = {
    'n1.log': '12:00:00.000 a1 became leader at term 2\n',
    'n2.log': '12:00:05.000 b2 lost leader a1 at term 2\n12:00:06.000 b2 became leader at term 3\n',
    'n3.log': '12:00:01.000 c3 lost leader a1 at term 2\n12:00:03.000 c3 elected leader a1 at term 2\n',
  };
  const period = async (paths: string): Promise<unknown> =>
    JSON.parse((await commandLine(`trace ${paths} --json`, { files })).out).executions[0].leadership.statements[1];
  expect(await period('n1.log n2.log')).toMatchObject({ kind: 'gap', ms: 1_000, maxMs: 6_000 });
  expect(await period('n2.log')).toMatchObject({ kind: 'gap', server: 'n2', ms: 1_000 });
  expect(await period('n3.log')).toMatchObject({ kind: 'server-gap', server: 'n3', ms: 2_000 });
});
