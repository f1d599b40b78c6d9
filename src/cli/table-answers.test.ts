/** @module-tag slow */
import { expect, test } from 'vitest';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

const withTable = (line: string, table: string) => commandLine(line, { plugins, files: { 'table.txt': table } });

const NO_VALUES = ['null', '⊥', 'nil', 'None', '-', '', '""', 'ø', '$\\bot$', '_|_', 'undefined', 'no value', 'N/A'];
const PROMISES = [
  ...NO_VALUES.map((word) => `(2, ${word})`),
  ...['?', '−', '/', '.', 'NA', 'NaN', 'blank', 'undef', 'void', 'bot', 'ϕ', 'Φ', '没有'].map((word) => `(2, ${word})`),
  ...['NoVal', 'nothing yet', '*none*', '\\text{null}'].map((word) => `(2, ${word})`),
  '2/null',
  '2 → ⊥',
  '(2, none).',
  'prepare_ok(2)',
  'has promised 2',
  'promised to 2',
  'promise for 2',
  'promised #2',
  'promised 2.',
  'promised 2, no value yet',
  'ballot=2, val=null',
  'b=2, v=⊥',
  '{"ballot": 2, "value": null}',
  '(null, 2)',
  '<2, ⊥>',
  '（２，无）',
  '(2, null, null)',
  '(2, -1, null)',
  'n=2, v=null',
  'ballot 2',
  '2',
  'promise(2)',
  'Promise(2, ⊥)',
  'prepared 2',
  'prepare(n=2)',
  '2 promised',
  '2 (promise only)',
  'prepared 2, nothing accepted',
  'promised 2',
  'promised 2, accepted (2, null)',
];

test.each([
  ...PROMISES.map((row) => `A: (1, tea)\nB: ${row}\nC: ${row}`),
  'alice: (1, tea)\nbob: (2, ⊥)\ncarol: 2',
  '(1, tea)\n(2, null)\npromise(2)',
  'A: accept(1, tea)\nB: prepare(2)\nC: prepare(2)',
  'acceptor,ballot,value\nA,1,tea\nB,2,\nC,2,NULL',
  '"A","tea","1"\n"B","null","2"\n"C","null","2"',
])('a ballot without a value is a promise in %j', async (table) => {
  const { err } = await withTable('run paxos table.txt --events 0', table);
  expect(err.match(/n\d \(.*/g) ?? err).toEqual(['n1 (promised 2): tea 1', 'n2 (promised 2): -', 'n3 (promised 2): -']);
});

test.each(['(2, null)', '(2, ⊥)', '(2, -)', 'promise(2)', 'prepared 2'])('tea can be chosen after %s', async (row) => {
  const { out, err } = await withTable('ask table.txt "chosen tea"', `A: (1, tea)\nB: ${row}\nC: ${row}`);
  expect(out).toContain('? Yes.');
  expect(err).toContain('A ballot without a value is read as a promise, on n2 and n3.');
});

test.each([
  ['(2, "null")', '"null" 2'],
  ['(2, no)', 'no 2'],
  ['(2, "?")', '"?" 2'],
  ['(2, robot)', 'robot 2'],
  ['(2, val)', 'val 2'],
  ['(2, b)', 'b 2'],
  ['(2, b=x)', '"b=x" 2'],
  ['b=2, val=tea', 'tea 2'],
  ['{"ballot": 2, "value": "tea"}', 'tea 2'],
  ['(2, compromise)', 'compromise 2'],
])('%s stays a vote', async (row, vote) => {
  const { err } = await withTable('run paxos table.txt --events 0', `A: ${row}\nB: -\nC: -`);
  expect(err).toContain(`n1 (promised 2): ${vote}`);
});

test('a row with two different promises is refused', async () => {
  const { code, err } = await withTable('run table.txt', 'A: (1, tea)\nB: promised 3, accepted (2, null)');
  expect([code, err]).toEqual([2, expect.stringContaining('table.txt:2: “(2, null)” is not a vote')]);
});

test.each([
  ['myid,zxid\n5,0x100000008\n3,0x100000008\n1,0x100000007', '5'],
  ['myid,zxid\n101,0x100000008\n20,0x100000008\n3,0x100000007', '101'],
  ['dc1-zk5: 1.8\ndc1-zk3: 1.8\ndc1-zk1: 1.7', 'dc1-zk5'],
  ['rome (myid=5): 1.8\nparis (myid=3): 1.8\noslo (myid=1): 1.7', 'rome'],
  ['Server1: (myid=1, zxid=41)\nServer2: (myid=2, zxid=41)\nServer3: (myid=3, zxid=38)', 'Server2'],
  ['zk10: 1.8\nzk9: 1.8\nzk2: 1.7', 'zk10'],
  ['host,myid,zxid\nparis,5,1.8\nlondon,3,1.8\ntokyo,1,1.7', 'paris'],
])('the highest id wins the tie in %j', async (table, winner) => {
  const { out, err } = await withTable('run table.txt --until 2s --json', table);
  expect(err).toContain(` ${winner} as ${(JSON.parse(out) as { leaders: Record<string, string> }).leaders['2']}`);
});

test.each([
  'server,log\nparis,\nlondon,1 1\ntokyo,1 1 2',
  'city,log\nparis,\nlondon,1 1\ntokyo,1 1 2',
  ...['zu\u0308rich', "st john's", 'eu/west', 'paris ✅'].map(
    (name) => `server,log\n${name},\nlondon,1 1\ntokyo,1 1 2`,
  ),
  'server log\nparis\nlondon 1 1\ntokyo 1 1 2',
  '| server | 1 | 2 | 3 |\n|-|-|-|-|\n| paris | | | |\n| london | 1 | 1 | |\n| tokyo | 1 | 1 | 2 |',
  'index 1 2 3\nparis:\nlondon: 1 1\ntokyo: 1 1 2',
  'paris -\nlondon 1 1\ntokyo 1 1 2',
  'paris term 2\nlondon 1 1\ntokyo 1 1 2',
  'server,log\ndc1,\ndc2,1 1 2\nlondon,1 1',
])('the empty server can vote for london in %j', async (table) => {
  const { out, err } = await withTable('ask table.txt "leader london"', table);
  expect(err).toContain('Read 3 servers');
  expect(out).toContain('? Yes.');
});

test.each([
  'Server|lastLogTerm|lastLogIndex\nS1|2|9\nS2|3|7',
  'Acceptor|Promised|Last accepted\nA1|3|(3, tea)\nA2|2|(2, milk)',
  'Server|epoch|lastLoggedZxid\nS1|1|0x100000009\nS2|1|0x100000008',
])('%j is refused with rows that work', async (table) => {
  const { code, err } = await withTable('run table.txt', table);
  expect(code).toBe(2);
  for (const row of err.match(/(?<=“)[SA]1[^”]*/g)!)
    expect(await withTable('run table.txt --events 0', row)).toMatchObject({
      code: 0,
      err: expect.not.stringContaining('Left out'),
    });
});
