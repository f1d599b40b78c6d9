import { expect, test } from 'vitest';
import { foldRows, type Range } from './fold-rows.ts';

function fold(length: number, faults: readonly number[], opened: readonly Range[] = []): string {
  const rows = Array.from({ length }, (_, index) => ({ kind: faults.includes(index) ? 'fault' : 'protocol' }) as const);
  return foldRows(rows, opened)
    .map(([first, last]) => (first < last ? `${first}-${last}` : first))
    .join(' ');
}

test('a short schedule is shown whole, and a long one keeps its last faults and rounds', () => {
  expect(fold(12, [])).toBe('0 1 2 3 4 5 6 7 8 9 10 11');
  expect(fold(30, [2, 10, 14])).toBe('0-9 10 11-13 14 15-24 25 26 27 28 29');
});

test('a fold opens on its own, and holds at most 200 rounds', () => {
  expect(fold(30, [10, 14], [[11, 13]])).toBe('0-9 10 11 12 13 14 15-24 25 26 27 28 29');
  expect(fold(300, [])).toBe('0-199 200-294 295 296 297 298 299');
});
