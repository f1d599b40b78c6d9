/**
 * `ask` about typed states: how it reads them, and what its answers say that they rest on.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { protocolOfTable } from '#app/play/start/table/protocol.ts';
import { branchToAsk, loadAsker } from '#app/play/ask/answer.ts';
import * as library from '#library/index.ts';
import { openTable } from '#library/table-start.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

const call = (line: string, text = '') => commandLine(line, { plugins, files: { 's.txt': text } });
const ask = (text: string, questions: string) => call(`ask s.txt ${questions}`, text);

function file(protocol: string, logs: readonly (readonly unknown[])[], more = {}): string {
  const disks = Object.fromEntries(logs.map((log, at) => [`n${at + 1}`, { log }]));
  return JSON.stringify({ consensusLab: 7, protocol, servers: logs.length, disks, ...more });
}

const TAILS = '  900000010 900000011 900000012\nS1: 3\nS2: 3 3 4\nS3: 3 3 5';
const ZXIDS = 'zk1: 0x500000a31 0x500000a32\nzk2: 0x500000a31\nzk3: 0x500000a31 0x600000001';

test('a table is answered as it was read, and the library agrees', async () => {
  const table = '  1 2 3\nS1: 1 2\nS2: 1 2\nS3: 1';
  const { out, err } = await ask(table, 'lost 2@2 --json');
  const { notes, ...result } = await library.ask(table, 'lost 2@2');
  expect([JSON.parse(out), result.answers[0]!.answer]).toEqual([result, 'no']);
  expect(err.replaceAll('consensus-lab ask: ', '').split('\n')).toEqual(notes);
  expect(notes!.at(-1)).toBe('  n3 (currentTerm 2): 1');
});

test.each([
  ['1 1 / 1 1 / 1', 'lost 2@1', false],
  ['1 3 / 1 / 1', 'lost 1@1', false],
  ['1 1 3 / 1 1 / 1', 'lost 2@1', true],
  ['1 1 3 / 1 1 3 / 1', 'lost 2@1', false],
  ['1 1 1 / 1 1 1 / 1 1', 'leader n3', true],
  ['tea 1:n1 / tea 2:n2 / ⊥', 'lost tea', true],
  ['tea 2 / tea 2 / cake 1', 'lost tea', false],
  ['1.1 / 1.1 / 1.1', 'lost 1.1', true],
  [ZXIDS, 'lost 5.2609', false],
  [TAILS, 'lost 900000010@3', false],
  [TAILS, 'lost 900000011@3', false],
])('in %j, the No to %s assumes a quiet start: %s', async (table, question, assumes) => {
  const { out } = await ask(table, question);
  expect(out).toContain('? No. ');
  expect(out.includes('no leader and no message in flight')).toBe(assumes);
  const { plugin, shared } = await openTable(plugins, protocolOfTable(table)!, table, '');
  const { inquiry } = (await loadAsker(branchToAsk(plugin, shared.trace)))!;
  expect(inquiry.statusOf(question.split(' ')[1]!) === 'open').toBe(assumes);
});

test.each([
  ['S1 (down): 1 1\nS2: 1 1\nS3: 1\nS4: 1\nS5 (down): 1', 'lost 2@1', 'For that, n5 must restart.'],
  ['A: tea 1\nB (down): -\nC (down): -', 'chosen tea', 'must restart.'],
  ['1 2 / 1 / 1 3', 'lost 2@2', 'commit entry 2 of term 3 in its place.'],
  [TAILS, 'lost 900000012@4', 'commit entry 900000012 of term 5 in its place.'],
  [ZXIDS, 'lost 0x500000a32', 'start broadcasting without it.'],
] as const)('in %j, the Yes to %s says %j and cites no invented value', async (table, question, words) => {
  const { out } = await ask(table, question);
  expect(out).toContain(words);
  expect(out).not.toMatch(/x (=|←)|cannot produce|no real run/);
});

test('a server that is behind can win only after it has caught up', async () => {
  const plan = '1ms fire n3 election; 300ms cut n3-n1; 301ms request c1>n3 put x 1';
  const { out } = await call(`ask raft --servers 3 --latency 10ms --plan "${plan}" --until 380ms leader n1`);
  expect(out).toMatch(/But not with its present log\. Once n3 has sent it entry \d, n1 can win term/);
});

test.each([
  ['1 2 / 1 2 / 1', 'leader N3', 'Can n3 win the next election? No.'],
  ['1 2 / 1 2 / 1', 'Leader S3?', 'Can n3 win the next election? No.'],
  ['S0: 1 2 / S1: 1 2 / S2: 1', 'leader S2', 'Can n3 win the next election? No.'],
  ['1 3 / 1 3 / 1 2', 'lost 1@1? commit ２＠２？', 'Can entry 2 of term 2 still be committed? No.'],
  ['X 1 / X 1 / -', '"lost X?"', 'other than X still be chosen? No.'],
  ['X 1 / X 1 / -', 'lost ‘X’', 'other than X still be chosen? No.'],
  ['X? 1 / X? 1 / -', 'lost X?', 'other than X? still be chosen? No.'],
  ['X 1 / X 1 / -', 'chosen x', 'Did you mean “X”?'],
])('in %j, %s is understood', async (table, question, words) => {
  expect((await ask(table, question)).out).toContain(words);
});

test('a scenario or a table can follow the protocol', async () => {
  expect(await call('ask raft figure-8 lost 1@1')).toEqual(await call('ask raft --scenario figure-8 "lost 1@1"'));
  expect((await call('ask zab s.txt lost 1.1', 'A: (1,1)\nB: (1,1)')).out).toContain('proposal 1.1 still be lost? No.');
});

test('a file without servers keeps five, with a warning', async () => {
  const { err } = await ask(file('raft', [[1], [1], [1]], { consensusLab: 6, servers: undefined }), 'lost 1@1');
  expect(err).toMatch(/cluster has 5, and n4 and n5 have no disk.*n5 \(currentTerm 1\): -/s);
});

test.each([
  ['raft', [[{ index: 10, term: 3 }, 4], [{ index: 11, term: 4 }], []], 'wrong index'],
  ['zab', [['5.10', '5.11'], ['5.12'], []], '5.10 without 5.9'],
] as const)('the ends of logs are completed only in format 7: %j', async (protocol, logs, complaint) => {
  const line = 'run s.txt --until 2s --rounds --plan "1s request c1>n1 put y 1"';
  const { code, out, err } = await call(line, file(protocol, logs));
  expect([code, err]).toEqual([0, expect.stringMatching(/assumed to have the same.*n2’s entries before/s)]);
  expect(out + err).not.toMatch(/impossible|cannot produce/);
  expect(out).toContain('y = 1 is committed');
  expect((await call(line, file(protocol, logs, { consensusLab: 6 }))).err).toContain(complaint);
});

test('snapshots can be a billion entries apart', async () => {
  const disks = { n1: { snapshot: { index: 5, term: 1 } }, n2: { snapshot: { index: 1e9, term: 1 } } };
  expect((await call('run s.txt --until 1s', file('raft', [[], []], { disks }))).out).toContain('n2 (term 2)');
});

const ones = (length: number): number[] => Array.from({ length }, () => 1);

test.each([
  ['only marks a new epoch', 'zk1: 0x500000a32 / zk2: 0x600000000', ''],
  ['No row shows', '5.10 / 5.4000000000', ''],
  ['s.txt:2: “x” is not a term', 'S1: 1 1\nS2: 1 1 x', ''],
  ['assumed to be committed', TAILS, 'lost 5@3'],
  ['it has S0, S1, S2', 'S0: 1 / S1: 1 / S2: 1', 'leader S3'],
])('ask refuses with “%s”', async (message, text, question) => {
  expect(await ask(text, question)).toMatchObject({ code: 2, err: expect.stringContaining(message) });
});

test.each([
  [
    '1 1 3 / 1 1 / 1 1 2',
    '1ms fire n3 election',
    /Entry 3 of term 3, which n1 had, is lost, but was never committed\..*up to entry 3 of term 2 survived/s,
  ],
  [
    '1 2 / 1 / 1',
    '1ms crash n2,n3',
    /Entry 1 of term 1 is not committed yet, but cannot be lost\..*Entry 2 of term 2 is not committed yet\./s,
  ],
  [ZXIDS, '1s heal', /Proposal 5.2610, which n1 had, is lost, but was never committed\..*up to proposal 6.1 survived/s],
  [
    '1 / 1 / 1',
    '1ms fire n1 election; 300ms request c1>n1 put y 1; 500ms request c1>n1 put x 1; 525ms crash n1,n2',
    /x = 1 is not committed yet, but cannot be lost/,
  ],
] as const)('from %j with the plan %j, the conclusion matches %s', async (table, plan, words) => {
  expect((await call(`run s.txt --latency 10ms --until 4s --rounds --plan "${plan}"`, table)).out).toMatch(words);
});

test.each([
  ['5.99999 5.100000 5.100001 / 5.99999 / 5.99999', '5.100001', '5.99999 (0x50001869f) appears as 5.999', '5.1001'],
  ['0x2afffffff1 / 0x2afffffff0 / 0x2afffffff0 0x2b00000001', '0x2afffffff1', 'appears as 42.280', '42.281'],
] as const)('the counters in %j are lowered, in questions too', async (table, typed, note, shown) => {
  const { out, err } = await ask(table, `lost ${typed} lost ${shown}`);
  expect(err).toContain(note);
  expect(out.split(`Can proposal ${shown} still be lost? Yes.`)).toHaveLength(3);
  expect(out + err).not.toMatch(/x (=|←)|cannot produce/);
});

test.each([
  ['1 / 1 / 1', '', 'the initial value of x'],
  ['1.1 / 1.1 / 1.1', '', 'the initial value of x'],
  ['1(x = 2.5) / 1 / 1', '', 'x = 2.5'],
  ['1 / 1 / 1', '600ms request c1>n1 put x 1.1; ', 'x = 1.1'],
] as const)('from %j with the plan %j, a client reads %s', async (table, plan, value) => {
  const { out } = await call(
    `run s.txt --latency 10ms --until 2s --rounds --plan "${plan}1s request c1>n1 get x"`,
    table,
  );
  expect(out).toMatch(new RegExp(`c1 reads ${value}.*c1 read ${value}`, 's'));
});

test('the limits on searches do not refuse questions that need none', async () => {
  const long = file('raft', [ones(30_001)]);
  expect((await ask(long, 'lost 5@1')).out).toContain('? No.');
  expect((await ask(long, 'leader n1')).err).toContain('"leader n1" needs a search');
  expect((await ask(file('raft', [ones(900)]), '--until 1s')).out).toContain('entry 900 of term 1 still be lost? No.');
});

test.each([
  ['alice 1 1\nbob 1 1\ncarol 1\nAnswer: 2', 'lost 1@1'],
  ['index 1,000,001 1,000,002\nS1: 3 4\nS2: 3\nS3: 3', 'lost 1,000,001@3'],
  ['A1: n=3, v=7\nA2: n=3, v=7\nA3: -', 'lost 7'],
])('%j has three servers, which rule out %s', async (table, question) => {
  const { out, err } = await ask(table, question);
  expect(err + out).toMatch(/Read 3 servers.*\? No\./s);
});

test('ask answers for ZAB histories of 10,000 proposals', async () => {
  const common = ones(9_999).map((_, at) => `1.${at + 1}`);
  const { out, err } = await ask(file('zab', [[...common, '2.1'], common, common]), 'lost 2.1');
  expect(out).toContain('still be lost? Yes.');
  expect(err).toContain('same committed history up to 1.9989');
});

test('ask answers for Raft logs of 10,000 entries', async () => {
  const { out } = await ask(file('raft', [ones(10_000), ones(10_000), ones(9_999)]), 'lost 10000@1 leader n1');
  expect(out).toMatch(/still be lost\? No\..*election\? Yes\./s);
});

test('with three logs of 67,000 entries, only the search is refused', async () => {
  const log = ones(67_000);
  const { answers } = await library.ask(file('raft', [log, log, log], { consensusLab: 6 }), ['lost 5@1', 'leader n1']);
  expect(answers).toMatchObject([
    { answer: 'no' },
    { answer: 'unknown', reason: expect.stringContaining('"leader n1" needs a search') },
  ]);
});

test('without a question, long logs get every answer that needs no search', async () => {
  const { code, out } = await ask(file('raft', [ones(1000)]), '');
  expect([code, out.split('still be lost? No.').length - 1]).toEqual([4, 1000]);
  expect(out).toContain('too many questions; ask it by name');
});

test('the library answers about an escaped link with an IP address', async () => {
  const { link } = JSON.parse((await call('run s.txt --until 1ms --json', '# a: 1 2\n# b: 1 2\n# c: 1')).out);
  const { answers } = await library.ask(`http://127.0.0.1:4173/${link.replace('#', '%23')}`, 'lost 2@2');
  expect(answers).toMatchObject([{ answer: 'no' }]);
});

test('a file with a local link to an exercise is read as a link', async () => {
  expect((await call('replay s.txt', 'http://127.0.0.1:4173/#exercise=1.abc')).err).toContain('it contains no run');
});
