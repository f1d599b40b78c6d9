import { expect, test } from 'vitest';
import { assemble } from '#app/share/scenario.ts';
import type { DiskFields } from '#model/start.ts';
import { parsePlan } from '#model/text.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import zab from '#protocols/zab/index.ts';
import { readRows, rowOf, rowsOf, withField, type Row } from './draft.ts';
import { readTable } from './table/read-table.ts';
import { startWarning } from './warning.ts';

const plugins = { raft, paxos, zab };

async function paste(name: keyof typeof plugins, text: string) {
  const plugin = plugins[name];
  const context = { plugin, model: await plugin.startModel!(), scenario: assemble(plugin, {}).scenario };
  return {
    ...context,
    ...readRows(
      context,
      text.includes('\n') || text.includes('[') ? readTable(context.model.kind, text).rows : [rowOf(text)],
    ),
  };
}

test.each([
  '1 2\n\n1\n',
  'S1: [1, 2]\r\nS2: []\r\n\r\nS3: [1]',
  'index\t1\t2\nn3\t1\nn1\t1\t2\nn2',
  'Ｓ１：１，２\nＳ２：\nＳ３：１',
  '(a) 1 2\n(b) –\n(c) 1',
  '[[1,2],[],[1]]',
])('the pasted text %j gives three logs in term 2', async (text) => {
  const { scenario, problem } = await paste('raft', text);
  expect(problem).toBeNull();
  expect(scenario.servers.map((id) => scenario.disks[id])).toEqual(
    [[1, 2], [], [1]].map((log) => ({ currentTerm: 2, log })),
  );
});

test.each([
  ['raft', '1 1 3\n1 2 3', 'n2', 2, 'entry 3 of term 3'],
  ['raft', '1 2\n1 1 2', 'n2', 2, 'Term 2 begins'],
  ['raft', '1:add\n1 x = 3', 'n2', 0, 'different commands'],
  ['raft', '2 1 3', 'n1', 1, 'term 1'],
  ['raft', '1,,2', 'n1', 1, 'not a term'],
  ['raft', '1 -2', 'n1', 1, 'not a term'],
  ['raft', '1 '.repeat(1001), 'n1', -1, 'at most 1000'],
  ['paxos', 'tea 1:n1\n(1.1, cake)', 'n2', 0, 'only one value'],
  ['paxos', 'tea 1:n1\ntea 1:n1\ncake 2:n1', 'n3', 0, 'A quorum accepted tea'],
  ['raft', '(1,1) (2,2)', 'n1', 0, 'not a term'],
  ['raft', 'S1: 1 - 2\nS2: 1', 'n1', 1, 'not a term'],
  ['raft', '|S1| |2|\n|S2|1|2|', 'n1', 0, 'not a term'],
  ['raft', 'S1: 1\nS2: crashed', 'n2', 0, 'not a term'],
  ['raft', 'S1: 10@3\nS2: 12@5', 'n2', 0, 'what n2 has before entry 12'],
  ['zab', '5.10\n6.3', 'n2', 0, 'what n2 has before entry 6.1'],
  ['paxos', '(4, 7)', 'n1', 0, 'a number in quotes'],
  ['paxos', 'tea', 'n1', 0, 'not a vote'],
  ['zab', '1.1 0x100000008', 'n1', 1, '1.8 without 1.7'],
  ['zab', '1.1 2.1\n2.1', 'n2', 0, 'both have 2.1'],
  ['zab', '1.1 2.1\n1.1 1.2\n1.1 1.2', 'n1', 1, 'currentEpoch is lower'],
  ['zab', '1.1 2.1\n1.1 1.2 3.1\n1.1 1.2', 'n2', 2, 'history before 2.1'],
] as const)('%s: problem %# is explained at its cell', async (name, text, node, at, words) => {
  const { problem } = await paste(name, text);
  expect(problem?.cells[0]).toEqual([node, at]);
  expect(problem?.text.en).toContain(words);
});

test.each([
  ['paxos', { n1: { vBal: '2.1', vVal: 'a' } }, '“promised” is lower on n2 and n3'],
  ['paxos', { n1: { vBal: '2.3', vVal: 'a' }, n2: { promised: '2.3' } }, 'n3 has used ballot 2:n3'],
  ['zab', { n1: { log: ['1.1'] } }, 'acceptedEpoch is lower on n2 and n3'],
] as const)('%s: the warning about %j names the omitted field', async (name, disks, words) => {
  const { scenario } = assemble(plugins[name], { servers: 3, disks }, 5);
  expect((await startWarning(plugins[name], scenario))?.en).toContain(words);
});

test.each([
  ['raft', '1(put y (a\\)) 2(7) 2 no-op\n1\n-', '5'],
  ['paxos', '"f(x)" 1:n2\n-\n-', '3:n1'],
  ['raft', 'index 10 11\n3 4\n3\n-', '5'],
  ['paxos', 'tea 4\n-\n-', '5'],
  ['zab', '5.10 5.11\n5.11\n5.10', '5'],
  ['zab', '1.1(x = 1) 2.1\n1.1\n1.1', '3'],
] as const)('%s: the rows of a start give the same start again', async (name, text, epoch) => {
  const context = await paste(name, text);
  const rows = rowsOf(context);
  expect(rows.map(({ fields }) => fields)).toEqual([{}, {}, {}]);
  const { scenario, problem } = readRows(context, rows.with(1, withField(rows[1]!, context.model.fields[0]!, epoch)));
  expect([context.problem, problem]).toEqual([null, null]);
  expect(readRows(context, rowsOf({ ...context, scenario })).scenario).toEqual(scenario);
});

test.each([
  [' １２ ', { promised: 12 }],
  ['2:n1', { promised: '2:n1' }],
  ['–', { promised: null }],
  [' ', {}],
])('typing %j into a field gives %j, and keeps the other fields', (typed, fields) => {
  const row = { ...rowOf(''), fields: { promised: 1, round: 1 } };
  expect(withField(row, 'promised', typed).fields).toEqual({ round: 1, ...fields });
});

test('the longest row is accepted, and its term still follows later edits', async () => {
  const context = await paste('raft', '1 '.repeat(1000));
  expect([context.problem, rowsOf(context)[0]!.fields]).toEqual([null, {}]);
});

test.each(['2:n1', '(2:n1, null)'])('the typed row %s is a promise', async (row) => {
  const { problem, scenario } = await paste('paxos', row);
  expect([problem, scenario.disks]).toEqual([null, { n1: { promised: '2:n1', round: 2 } }]);
});

test('a value without a ballot is invalid, which is not a contradiction', async () => {
  const { problem } = await paste('paxos', 'tea');
  expect(problem).toMatchObject({
    isContradiction: false,
    text: { en: expect.stringContaining('“tea” is not a vote') },
  });
});

test('over several edits, typed values stay and filled-in ones follow', async () => {
  const context = await paste('raft', '1 2\n1\n1');
  let scenario = { ...context.scenario, plan: parsePlan('1s crash n1') };
  const edit = (change: (rows: readonly Row[]) => readonly Row[]) => {
    ({ scenario } = readRows({ ...context, scenario }, change(rowsOf({ ...context, scenario }))));
    return [scenario.servers.map((id) => (scenario.disks[id] as DiskFields)['currentTerm']), scenario.stopped];
  };
  expect(edit((rows) => rows.with(1, withField(rows[1]!, 'currentTerm', '1')))).toEqual([[2, 1, 2], undefined]);
  expect(scenario.plan).toEqual([]);
  expect(edit((rows) => rows.with(2, { ...rows[2]!, isStopped: true }))).toEqual([[2, 1, 2], ['n3']]);
  expect(edit((rows) => [...rows, rowOf('1 3')])).toEqual([[3, 1, 3, 3], ['n3']]);
  expect(edit((rows) => rows.toSpliced(1, 1))).toEqual([[3, 3, 3], ['n2']]);
  expect(edit((rows) => rows.slice(0, 1))).toEqual([[2], undefined]);
});

test.each([
  [{ n1: { log: [1] }, n2: { log: [1] } }, /^none$/],
  [{ n1: { log: [1] } }, /^Raft cannot produce .* The cause is an omitted value\./],
  [
    { n1: { log: [2] }, n2: { currentTerm: 1 }, n3: { currentTerm: 1 } },
    /is lower on n2 and n3\. This assumes a cluster of only 3 servers\. With 5, [^.]*\.$/,
  ],
])('the warning about %j matches %s', async (disks, warning) => {
  const { scenario } = assemble(raft, { servers: 3, disks }, 5);
  expect((await startWarning(raft, scenario))?.en ?? 'none').toMatch(warning);
});

test('logs that need a later term get it, and it follows later edits', async () => {
  const context = await paste('raft', '1 2 2\n1 2 2\n1 3');
  expect(context.scenario.disks['n1']).toMatchObject({ currentTerm: 4 });
  expect(context.assumed[0]!.en).toContain('start in term 4');
  expect(rowsOf(context).map(({ fields }) => fields)).toEqual([{}, {}, {}]);
});

test.each([
  ['S1: 1123\nS2: 112\nS3: 1', ['1123 is read as one entry of term 1123. For several entries, add spaces: 1 1 2 3.']],
  ['S1: 11 12\nS2: 11\nS3: 11', []],
  ['S1: 10\nS2: 10\nS3: 1', []],
])('the rows %j get a hint only if their terms may lack spaces', async (text, hints) => {
  const { assumed } = await paste('raft', text);
  expect(assumed.map(({ en }) => en).filter((note) => note.includes('spaces'))).toEqual(hints);
});
