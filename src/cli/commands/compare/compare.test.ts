import { expect, test } from 'vitest';
import { secondRunIn } from '#app/play/compare/pair-link.ts';
import { printPlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import type { CompareDocument } from './compare.ts';

const files: { [path: string]: string } = {
  'faults.txt': '400ms request c1 put x 1\n600ms crash leader\n610ms request c1 get x\n',
  'majority.txt': '500ms crash n1\n500ms crash n2\n500ms crash n3\n600ms request c1 put x 1\n',
  'write.txt': '100ms request c1 put x 1; put y 2; put z 3\n',
  'votes.txt': '100ms request c1 put x 1; put y 2; put z 3\n145ms crash n1\n',
  'one.json': '{"consensusLab": 2, "protocol": "raft"}',
  'wrong.txt': '1s crash n17\n',
};
const call = (line: string) => commandLine(line, { plugins, files });
const documentOf = async (line: string): Promise<CompareDocument> =>
  JSON.parse((await call(`compare ${line} --json`)).out);

test('each protocol runs as it does alone, and the link reproduces the comparison', { tags: 'slow' }, async () => {
  const document = await documentOf('raft multi-paxos --plan faults.txt --until 1500ms');
  for (const run of document.runs) {
    const { events, properties, messages, forcedWrites, operations } = JSON.parse(
      (await call(`run ${run.protocol} --plan faults.txt --until 1500ms --json`)).out,
    );
    expect(run).toMatchObject({ events, properties, messages, forcedWrites, operations });
    expect(run.withoutService).toBe(operations[1].returned - operations[1].invoked);
  }
  expect(document.link).toMatch(/&open=none$/);
  expect(await documentOf(document.link)).toEqual(document);
});

test('with a latency of 10 ms and no other delays, each round trip adds 20 ms to the response time', async () => {
  const { runs } = await documentOf('two-phase three-phase --plan write.txt --latency 10ms');
  for (const { roundTrips, responseTime } of runs) expect(roundTrips! * 20).toBe(responseTime);
  expect(runs.map(({ roundTrips }) => roundTrips)).toEqual([3, 3]);
});

test('when the coordinator crashes after the votes, only two-phase commit blocks', async () => {
  const { differences } = await documentOf('two-phase three-phase --plan votes.txt --latency 10ms --until 2s');
  expect(differences.filter(({ kind }) => kind === 'sighting').map(({ sentence }) => sentence)).toContainEqual(
    expect.stringContaining('only in A: “A participant was blocked”'),
  );
});

test.each([
  ['ring raft --scenario clockwise-write', 'The cluster’s size is 5 in A, but 8 in B.'],
  ['raft ring --scenario election-and-write', 'Only A ran “600ms request c1>leader put x 1”.'],
])('compare %s runs, and warns that the experiments differ', { tags: 'slow' }, async (line, warning) => {
  expect(await call(`compare ${line} --until 700ms`)).toMatchObject({ code: 0, err: expect.stringContaining(warning) });
});

test('the ring’s read before a write is not compared with the other run’s write', { tags: 'slow' }, async () => {
  const { out, err } = await call('compare raft ring --plan "1s write x = 1; 2s write x = 2; 3s read x" --until 4s');
  expect(out).toMatch(/c1\.2 put x 2 +ok +ok\n +c1\.3 get x +ok 2 +ok 2\n/);
  expect(out).not.toContain('“get x” returned');
  expect(err).toBe('');
});

test('a pending operation counts as time without service', { tags: 'slow' }, async () => {
  const { runs } = await documentOf('raft --b-plan majority.txt --until 1s');
  expect(runs).toMatchObject([{ withoutService: 0 }, { withoutService: 400, roundTrips: null }]);
});

test('compare prints a text report, and exits with 1 if a property is violated', { tags: 'slow' }, async () => {
  const lines = [
    'two-phase three-phase --scenario coordinator-crash',
    'zab raft --plan faults.txt --until 1500ms',
    'raft --scenario duplicate-request --b-off session-table',
    'raft --scenario lost-writes --b-on fsync-before-ack',
    'ring --scenario stale-read --b-set readQuorum=3',
    'raft raft --until 300ms',
    'raft paxos --plan faults.txt --until 300ms',
  ];
  let text = '';
  for (const line of lines) {
    const { code, out, err } = await call(`compare ${line}`);
    text += `compare ${line}\n----\n${`${err}\n${out.replace(/#s=.*/, '…')}`.trim()}\nexit ${code}\n\n`;
  }
  await expect(text).toMatchFileSnapshot('testdata/compare.txt');
});

test(
  'compare accepts two saved runs or one comparison file, of which replay checks both runs',
  { tags: 'slow' },
  async () => {
    for (const seed of [1, 2]) await call(`run raft --seed ${seed} --until 300ms --save ${seed}.json`);
    const document = await documentOf('1.json 2.json');
    expect(document.differences[0]).toMatchObject({ kind: 'event' });
    const [a, b] = [1, 2].map((seed) => JSON.parse(files[`${seed}.json`]!));
    files['pair.json'] = JSON.stringify({ ...a, comparison: { b } });
    expect(await documentOf('pair.json')).toEqual(document);
    const replayed = async (file: string) => JSON.parse((await call(`replay ${file} --json`)).out);
    const both = await replayed('pair.json');
    expect(both).toEqual({ ...(await replayed('1.json')), next: [await replayed('2.json')], link: both.link });
    expect(await documentOf(both.link)).toEqual(document);
  },
);

test.each([
  ['raft', 'nothing to compare with'],
  ['raft rfat', 'rfat'],
  ['raft zab ring', 'ring'],
  ['raft --b-off none', 'none'],
  ['raft --b-on vote-once', 'is not off in A'],
  ['raft --b-set heartbeat=soon', 'heartbeat'],
  ['raft --b-plan wrong.txt', 'wrong.txt:1:'],
  ['one.json', 'this is a single run'],
  ['one.json two.json --seed 3', '--seed cannot change a saved run'],
])('compare %s is refused', async (line, message) => {
  expect(await call(`compare ${line}`)).toEqual({ code: 2, out: '', err: expect.stringContaining(message) });
});

test('--b-servers crashes B’s leader, and restarts the same server', async () => {
  const plan = '600ms crash n2; 650ms restart n2';
  const { runs, link } = await documentOf(`raft --servers 3 --plan "${plan}" --b-servers 5 --until 700ms`);
  expect(runs).toMatchObject([
    { title: 'Raft · 3 servers', leaders: { 1: 'n2' } },
    { title: 'Raft · 5 servers', leaders: { 1: 'n5' } },
  ]);
  const { shared } = await secondRunIn(link)!.open(plugins);
  expect(printPlan(shared!.trace.scenario.plan)).toBe('600ms crash n5\n650ms restart n5');
});

test('--b-servers names the lines that change their meaning or do not fit', async () => {
  const plan = '20ms fire n1 election; 100ms crash n5; 101ms crash n4; 102ms crash n3';
  const { out, err } = await call(`compare raft --plan "${plan}" --b-servers 2 --until 200ms --json`);
  expect(err).toContain('B: "101ms crash n1": n1 is now the leader here.');
  expect(err).toContain('B: "102ms crash n3" is left out: no server here has the role that n3 had');
  expect(JSON.parse(out).leftOut).toEqual(['102ms crash n3']);
});

test.each(['0', '10', 'n1,n2'])('--b-servers %s is bad input', async (size) => {
  expect(await call(`compare raft --b-servers ${size}`)).toMatchObject({
    code: 2,
    err: expect.stringContaining('servers'),
  });
});
