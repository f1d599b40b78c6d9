import { expect, test } from 'vitest';
import { assemble } from '#app/share/scenario.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import zab from '#protocols/zab/index.ts';
import { readRows, rowOf, rowsOf, withField } from './draft.ts';
import { splitRows } from './row-text.ts';
import { startWarning } from './warning.ts';

const plugins = { raft, paxos, zab };

async function paste(name: keyof typeof plugins, text: string) {
  const plugin = plugins[name];
  const context = { plugin, model: await plugin.startModel!(), scenario: assemble(plugin, {}).scenario };
  return { ...context, ...readRows(context, splitRows(context.model.kind, text).map(rowOf)) };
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
  ['zab', '1.1(x = 1) 2.1\n1.1\n1.1', '3'],
] as const)('%s: the rows of a start give the same start again', async (name, text, epoch) => {
  const context = await paste(name, text);
  const rows = rowsOf(context);
  expect(rows.map(({ fields }) => fields)).toEqual([{}, {}, {}]);
  const { scenario, problem } = readRows(context, rows.with(1, withField(rows[1]!, context.model.fields[0]!, epoch)));
  expect([context.problem, problem]).toEqual([null, null]);
  expect(readRows(context, rowsOf({ ...context, scenario })).scenario).toEqual(scenario);
});
