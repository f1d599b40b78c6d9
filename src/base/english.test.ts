import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { capitalise, formatNumber, groupedQuantity, joinList, percent, plural, quantity } from './english.ts';

test('only a count of 1 takes the singular', () => {
  expect([0, 1, 2].map((count) => plural(count, 'is', 'are'))).toEqual(['are', 'is', 'are']);
  expect([quantity(1, 'key'), quantity(3000, 'entry', 'entries')]).toEqual(['1 key', '3000 entries']);
  expect([groupedQuantity(1, 'key'), groupedQuantity(3000, 'key')]).toEqual(['1 key', '3,000 keys']);
});

test.each([0, -0, 999, 1_000, -1_234_567, 1.0005, 999.9996, 1e-7, -0.0001, 2 ** 64, Infinity, -Infinity, NaN])(
  'formatNumber agrees with Intl for %d',
  (value) => {
    expect(formatNumber(value)).toBe(value.toLocaleString('en'));
  },
);

test('formatNumber agrees with Intl for random numbers', async () => {
  const decimals = fc.integer().map((value) => value / 10_000);
  await fc.assert(
    fc.property(fc.oneof(fc.maxSafeInteger(), decimals, fc.double({ min: -1e9, max: 1e9 })), (value) => {
      expect(formatNumber(value)).toBe(value.toLocaleString('en'));
    }),
    { numRuns: 1_000 },
  );
});

test.each([[[]], [['a']], [['a', 'b']], [['a', 'b', 'c']]])('joinList agrees with Intl for %j', (items: string[]) => {
  expect(joinList(items)).toBe(new Intl.ListFormat('en-GB').format(items));
  expect(joinList(items, 'or')).toBe(new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(items));
});

test('capitalise changes only the first letter', () => {
  expect([capitalise('the ZAB leader'), capitalise('')]).toEqual(['The ZAB leader', '']);
});

test('percent has one decimal below 10%, and never rounds a positive share to zero', () => {
  expect([0, 0.0004, 0.025, 0.05, 0.174, 1].map((share) => percent(share))).toEqual([
    '0%',
    '<0.1%',
    '2.5%',
    '5%',
    '17%',
    '100%',
  ]);
  expect([percent(1 / 3, 2), percent(0.0001, 2), percent(0.004, 0)]).toEqual(['33.33%', '0.01%', '<1%']);
});
