/**
 * What a newcomer types either does the same as the documented form, or is refused with the word to use.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { NEWEST_FORMAT } from '#app/share/format.ts';
import { plugins as all } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { sample } from '#testing/vitest/sample.ts';
import { readList } from './commands/grade/list.ts';
import { allCommands } from './lab.ts';
import { cli } from './strings/strings.ts';

const plugins = all.filter(({ name }) => ['raft', 'two-phase', 'ring'].includes(name));
const disks = { n1: { log: [1, 2] }, n2: { log: [1, 2] }, n3: { log: [1] } };
const FILES = {
  's.json': JSON.stringify({ consensusLab: NEWEST_FORMAT, protocol: 'raft', servers: 3, disks }),
  'p.txt': '400ms crash n1,n2\n600ms restart n1',
  '1s heal': '400ms crash n1,n2\n600ms restart n1',
};
const call = (line: string, files: Record<string, string> = { ...FILES }) => commandLine(line, { plugins, files });
const STORY = 'run raft --scenario election-and-write';
const SHORT = 'run raft --until 700ms';

test.each([
  ['run 2PC', 'run two-phase'],
  ['rules two_phase_commit', 'rules two-phase'],
  ['run dynamo --events 9', 'run ring --events 9'],
  ['run s.json --events 9', 'run --scenario s.json --events 9'],
  ['run raft s.json --events 9', 'run --scenario s.json --events 9'],
  ['run raft election-and-write', STORY],
  ['run election-and-write', STORY],
  ['run raft/election-and-write', STORY],
  ['run http://127.0.0.1:4173/#/raft/election-and-write?view=lab', STORY],
  [`${SHORT} --plan "400ms crash n1,n2; 600ms restart n1;"`, `${SHORT} --plan p.txt`],
  [`${SHORT} --plan "400ms crash n1,n2, 600ms restart n1"`, `${SHORT} --plan p.txt`],
  [`${SHORT} --plan "400ms crash n1,n2" --plan "600ms restart n1"`, `${SHORT} --plan p.txt`],
  [`${SHORT} --plan "1s heal"`, `${SHORT} --plan p.txt`],
  ['trace raft/election-and-write', 'trace #/raft/election-and-write'],
  ['ask s.json --servers 3 "lost 2@2"', 'ask s.json "lost 2@2"'],
  ['ask #/raft/figure-7 "lost 1@1"', 'ask --scenario figure-7 --events 0 "lost 1@1"'],
])('%s does the same as %s', async (guess, documented) => {
  const { code, out, err } = await call(guess);
  expect([code, out], err).toEqual([0, (await call(documented)).out]);
});

test.each([
  ['etcd', 'raft.md#compared-with-etcd'],
  ['zk', 'zab.md#compared-with-zookeeper'],
  ['Cassandra', 'ring.md#compared-with-cassandra'],
  ['postgresql', 'two-phase.md#compared-with-postgresql'],
])('run %s points to the differences from that product', async (product, section) => {
  expect((await commandLine(`run ${product} --events 1`, { plugins: all })).err).toContain(`docs/reference/${section}`);
});

test('replay plays the scenario of an address to its end', async () => {
  const replayed = JSON.parse((await call('replay #/raft/election-and-write --json')).out);
  expect(replayed).toEqual({ ...JSON.parse((await call(`${STORY} --json`)).out), link: expect.any(String) });
});

test('ask answers about the run that the same options give, and says about which moment', async () => {
  const files = {};
  await call('run raft --scenario figure-8-panels --until 1s --save c.json', files);
  const { out, err } = await call('ask raft --scenario figure-8-panels --until 1s "lost 1@1"');
  expect(out).toBe((await call('ask c.json "lost 1@1"', files)).out);
  expect(err).toMatch(/the answers are about the state at \d+ ms/);
});

test.each([
  ['run raft --duration 5s', 'did you mean --until?'],
  ['run raft --nodes 3', 'did you mean --servers?'],
  ['run cassandra', 'the lab covers that topic in: ring'],
  ['raft', 'try: run raft election-and-write --rounds'],
  ['replay raft', 'run raft election-and-write --save'],
  ['run raft --plan "1s crash leader; restart crashed"', "'restart' is not a time"],
  ['trace', '- for stdin'],
  ['logs', 'did you mean trace?'],
  ['replay #/raft/figure7', 'did you mean figure-7?'],
  ['replay #/tools/trace', 'neither a run nor a built-in scenario'],
  ['run ring #/raft/figure-7', 'is a scenario for raft, not for ring'],
  ['run raft --plan "crash leader"', "'crash' is not a time"],
  ['run raft --plan "1s heal; 2s crash n9"', "'2s crash n9': there is no node n9"],
  ['run raft --plan p.txt --plan "2s heal"', 'either a file or lines'],
  ['run raft --plan 1s crash leader', 'put quotes around'],
  ['run two-phase --servers a,b,follower', 'try follower-1'],
])('%s is refused with advice', async (line, advice) => {
  expect(await call(line)).toEqual({ code: 2, out: '', err: expect.stringContaining(advice) });
});

test.each([
  ['3', '1s crash follower', ['up', 'down', 'up'], []],
  ['3', '1s crash leader; 2s restart crashed', ['up', 'up', 'up'], []],
  ['3', '1s pause follower; 1s pause follower; 2s resume paused', ['up', 'up', 'paused'], []],
  ['2', '1s crash follower; 2s crash follower', ['up', 'down'], ['there is no follower node']],
  ['2', '1s restart crashed', ['up', 'up'], ['there is no crashed node']],
])('with the servers %s, aliases are resolved in %s', async (servers, plan, statuses, reasons) => {
  const { out } = await call(`run two-phase --servers ${servers} --plan "${plan}" --json`);
  const { nodes, withoutEffect } = JSON.parse(out);
  expect(Object.values(nodes)).toMatchObject(statuses.map((status) => ({ status })));
  expect(withoutEffect).toMatchObject(reasons.map((why) => ({ why })));
});

test('a run mentions --rounds unless it was given', async () => {
  expect((await call(STORY)).out).toContain('add --rounds');
  expect((await call(`${STORY} --rounds`)).out).not.toContain('add --rounds');
});

test('the help begins with three commands and puts every command in one group', async () => {
  const { out } = await call('help');
  const [story, crash, search] = out
    .split('\n')
    .slice(1, 4)
    .map((line) => line.replace('npx consensus-lab', ''));
  for (const line of [story!, crash!]) expect(await call(line)).toMatchObject({ code: 0, err: '' });
  // The test of the manual’s examples runs this one.
  expect(search!.trim()).toBe('explore raft --off vote-once');
  const commands = (await allCommands()).map(({ name }) => name);
  expect(cli.help.groups.flatMap(({ names }) => names).toSorted()).toEqual(commands.toSorted());
  expect(out).toMatch(/\nFind bugs\n {2}explore .*\n {2}fuzz /);
});

test.each(['```', '```csv', '  ~~~~ text'])('grade ignores the Markdown fence %s', (fence) => {
  expect(readList(`${fence}\r\nA,#s=1.abc\r\nB,\r\n${fence.replace(/\w/g, '')}\r\n`)).toEqual([
    { line: 2, name: 'A', link: 's=1.abc' },
    { line: 3, name: 'B', link: null },
  ]);
});

const NEED_REQUESTS = ['paxos', 'two-phase', 'ring'];
/** `store` is also a command. */
const OTHERS = all.map(({ name }) => name).filter((name) => name !== 'store' && !NEED_REQUESTS.includes(name));

test.each([...NEED_REQUESTS, ...sample('suggested commands', OTHERS, { oneIn: 6 })])(
  'every command that is suggested for %s shows something',
  async (name) => {
    const callAny = (line: string) => commandLine(line, { plugins: all });
    const [run, ...listings] = (await callAny(name)).err.split('try: ')[1]!.split(/, | or /);
    const { code, out } = await callAny(`${run} --json`);
    expect([code, JSON.parse(out).rounds.length > 1]).toEqual([0, true]);
    for (const line of listings)
      expect(await callAny(line)).toMatchObject({ code: 0, out: expect.stringMatching(/\w/) });
    if (!NEED_REQUESTS.includes(name)) return;
    expect((await callAny(`run ${name} --until 1s`)).out.match(/^hint.*/gm)).toEqual([expect.stringContaining(run!)]);
  },
);

test.each([
  ['1s isolate leader', 1],
  ['1s kill the leader', 1],
  ['1s isolate follower', 0],
])('the plan %s causes %i further elections', async (plan, elections) => {
  const { leaders, withoutEffect } = JSON.parse((await call(`run raft --until 2s --plan "${plan}" --json`)).out);
  expect([Object.keys(leaders).length - 1, withoutEffect]).toEqual([elections, []]);
});
