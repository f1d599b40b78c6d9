import { expect, test } from 'vitest';
import { joinList, quoteChinese, zh } from './zh-text.ts';

test.each([
  ['n1', '由 n1 提交。'],
  ['自己', '由自己提交。'],
  ['任期 3', '由任期 3 提交。'],
  ['“cas x 1 2”', '由“cas x 1 2”提交。'],
  ['', '由提交。'],
  ['put 键 值', '由 put 键 值提交。'],
])('the spaces around the parameter “%s” follow its value', (value, expected) => {
  expect([zh`由 ${value} 提交。`, zh`由${value}提交。`]).toEqual([expected, expected]);
});

test('line breaks and the spacing between Latin text are kept', () => {
  expect(zh`${'n1'} = ${2}${'%'}\n  ${'条目'}`).toBe('n1 = 2%\n  条目');
});

test('a list has its conjunction before the last item', () => {
  expect([joinList([]), joinList(['崩溃']), joinList(['崩溃', '丢包', 'GC'], '或')]).toEqual([
    '',
    '崩溃',
    '崩溃、丢包或 GC',
  ]);
});

test('only a Chinese value is quoted', () => {
  const sentences = ['创建文件', 'tea'].map((value) => zh`提案 ${quoteChinese(value)} 已选定`);
  expect(sentences).toEqual(['提案“创建文件”已选定', '提案 tea 已选定']);
});
