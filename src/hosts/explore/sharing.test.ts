import { expect, test } from 'vitest';
import { isWorthSharing } from './sharing.ts';

test.each([
  ['two-phase commit with 9 servers is shared early', 'model', 4_700_000, 400, 1_200_000, 1_400_000, true],
  ['a model that ends within a second is not shared', 'model', 900_000, 400, 1_200_000, 1_400_000, false],
  ['a plugin needs more remaining work than a model', 'plugin', 1_000_000, 400, 250_000, 300_000, false],
  ['a slow start does not count', 'plugin', 1_000_000, 400, 100_000, 300_000, false],
  ['a search that has slowed down is shared', 'plugin', 1_000_000, 4_000, 100_000, 300_000, true],
  ['a search with nothing left to find is not shared', 'plugin', 0, 4_000, 0, 300_000, false],
] as const)('%s', (_, subject, ahead, milliseconds, speed, topSpeed, expected) => {
  expect(isWorthSharing(subject, ahead, { milliseconds, speed, topSpeed })).toBe(expected);
});
