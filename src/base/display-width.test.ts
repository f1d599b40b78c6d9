import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { alignRight, cutToColumns, displayWidth } from './display-width.ts';

test('a Chinese character or a full-width mark takes two columns', () => {
  expect(['', 'x ← 1…', '任期 3', '提交。', '𠮷'].map(displayWidth)).toEqual([0, 6, 6, 6, 2]);
});

test('cutToColumns keeps the longest start that fits with its ellipsis, and never splits a character', async () => {
  const text = fc.string({ unit: fc.constantFrom('a', ' ', '选', '，', '😀') });
  await fc.assert(
    fc.property(text, fc.integer({ min: 1, max: 20 }), (whole, columns) => {
      const letters = Array.from(whole);
      const cuts = letters.map((_, index) => `${letters.slice(0, index).join('')}…`);
      expect(cutToColumns(whole, columns)).toBe([...cuts, whole].findLast((cut) => displayWidth(cut) <= columns));
    }),
  );
});

test('alignRight pads to a number of columns', () => {
  expect(['2 s', '2 秒', '1,200 毫秒'].map((text) => alignRight(text, 5))).toEqual(['  2 s', ' 2 秒', '1,200 毫秒']);
});
