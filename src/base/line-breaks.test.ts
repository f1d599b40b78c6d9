import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { displayWidth } from './display-width.ts';
import { wrap } from './wrap.ts';

test.each([
  [' \n', []],
  ['n1 is\nthe leader', ['n1 is', 'the', 'leade', 'r']],
  ['😀😀😀', ['😀😀', '😀']],
])('wraps %j into lines of five characters', (text, lines) => {
  expect(wrap(text, (line) => line.length <= 5)).toEqual(lines);
});

test.each([
  ['选举超时之后重新投票', ['选举超时之', '后重新投票']],
  ['节点已崩溃。重启', ['节点已崩', '溃。重启']],
  ['写入被拒（超时）', ['写入被拒', '（超时）']],
  ['成为新的Leader了', ['成为新的', 'Leader了']],
  ['它写入了“x”，随后崩溃', ['它写入了', '“x”，随后', '崩溃']],
])('wraps %j into lines of ten columns', (text, lines) => {
  expect(wrap(text, (line) => displayWidth(line) <= 10)).toEqual(lines);
});

test('wrapped Chinese loses nothing, fits, and has no line that starts with a closing mark or ends with an opening one', async () => {
  const part = fc.constantFrom('选', '任期，', '提交。', ' n1 ', ' Leader、日志', '（已暂停）', '“投票”', '是吗？');
  await fc.assert(
    fc.property(fc.array(part, { maxLength: 30 }), fc.integer({ min: 10, max: 40 }), (parts, columns) => {
      const text = parts.join('');
      const lines = wrap(text, (line) => displayWidth(line) <= columns);
      expect(lines.join('').replaceAll(' ', '')).toBe(text.replaceAll(' ', ''));
      expect(lines.filter((line) => displayWidth(line) > columns || /^[，。、？）” ]|[（“ ]$/.test(line))).toEqual([]);
    }),
  );
});
