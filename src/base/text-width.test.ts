import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { cutToWidth, textWidth } from './text-width.ts';

test('cutToWidth keeps the longest start of a text that fits, and at least one letter', async () => {
  const text = fc.string({ unit: fc.constantFrom('i', 'a', 'W', ' ', '选', '😀'), minLength: 1 });
  await fc.assert(
    fc.property(text, fc.integer({ min: 0, max: 100 }), (whole, width) => {
      const letters = Array.from(whole);
      const cuts = letters.slice(1).map((_, index) => `${letters.slice(0, index + 1).join('')}…`);
      const expected = [...cuts, whole].findLast((cut) => textWidth(cut, 10) <= width) ?? cuts[0] ?? whole;
      expect(cutToWidth(whole, 10, width)).toBe(expected);
    }),
  );
});

test('Chinese characters, their punctuation and the quotation marks around them are one em wide', () => {
  expect(textWidth('“已提交”，——', 10)).toBe(80);
  expect(textWidth('“a”', 10)).toBeLessThan(20);
});
