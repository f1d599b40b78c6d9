import { expect, test } from 'vitest';
import { readRow, splitRows, writeRow } from './row-text.ts';

test.each([
  ['logs', '[1, 2; 3]', '1 2 3'],
  ['logs', '【１、２】', '1 2'],
  ['logs', '1:add 2 x←3 2 no-op', '1(add) 2(x←3) 2(no-op)'],
  ['logs', '1(f(a\\)) 2（Ａ）', '1(f(a\\)) 2(Ａ)'],
  ['logs', '(Empty)', ''],
  ['logs', '∅', ''],
  ['histories', '１。２ 0x100000003', '1.2 0x100000003'],
  ['votes', 'none', ''],
  ['votes', '(2.1, tea)', 'tea 2.1'],
  ['votes', 'tea@2:n1', 'tea 2:n1'],
  ['votes', '2:n1 3.5', '"3.5" 2:n1'],
  ['votes', '3.5 2.1', '"3.5" 2.1'],
  ['votes', '"(a b)" 2:n1', '"(a b)" 2:n1'],
] as const)('in %s, the row %j is read as %j', (kind, typed, written) => {
  expect(writeRow(kind, readRow(kind, typed))).toBe(written);
});

test('each cell has its place in the text', () => {
  expect(readRow('logs', ' 10, 2(a)')).toEqual([
    { id: '10', from: 1, to: 3 },
    { id: '2', value: 'a', from: 5, to: 9 },
  ]);
  expect(readRow('votes', 'a 1.1')).toEqual([{ id: '1.1', value: 'a', from: 0, to: 5 }]);
});

test.each([
  ['logs', 'server 2: 5\rnode 1 = 4', ['4', '5']],
  ['logs', 'n3: 5\nn1: 4', ['5', '4']],
  ['logs', 'leader 1 2\n,,\nb 1\n3', ['1 2', '1', '3']],
  ['logs', '```\n# logs\nLog index 1 2\n|---|\n4 4\n```', ['4 4']],
  ['votes', 'a 1:n1\nn2: b 2:n1', ['a 1:n1', 'b 2:n1']],
] as const)('in %s, the pasted text %j has the rows %j', (kind, pasted, rows) => {
  expect(splitRows(kind, pasted)).toEqual(rows);
});
