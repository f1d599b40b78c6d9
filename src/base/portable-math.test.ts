import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { exp, log } from './portable-math.ts';

const relativeError = (actual: number, expected: number) => Math.abs(actual - expected) / (Math.abs(expected) || 1);

test('log and exp agree with the built-in functions to 15 digits', async () => {
  const positive = fc.oneof(
    fc.double({ min: Number.MIN_VALUE, max: Number.MAX_VALUE, noNaN: true }),
    fc.nat().map((n) => (n + 1) / 2 ** 30),
  );
  const exponent = fc.integer({ min: -700e6, max: 700e6 }).map((n) => n / 1e6);
  await fc.assert(
    fc.property(
      positive,
      exponent,
      (x, y) => relativeError(log(x), Math.log(x)) < 1e-15 && relativeError(exp(y), Math.exp(y)) < 1e-15,
    ),
    { numRuns: 2_000 },
  );
});

test('log and exp handle the ends of their ranges', () => {
  expect([0, 1, -1, Infinity, NaN].map(log)).toEqual([-Infinity, 0, NaN, Infinity, NaN]);
  expect([0, -Infinity, Infinity, 709.9, -745, NaN].map(exp)).toEqual([1, 0, Infinity, Infinity, 5e-324, NaN]);
});
