import { expect, test } from 'vitest';
import type { Operation } from '#ui/run/now.ts';
import { foldOperations } from './operations.ts';

/** Newest first. Operation 5 is still pending. */
const history = Array.from({ length: 10 }, (_, at) => ({ op: `${at}`, returned: at === 5 ? null : {} }) as Operation);

test('a folded history keeps its recent, pending and marked operations', () => {
  expect(foldOperations(history, 3, ({ op }) => op === '8').map(({ op }) => op)).toEqual(['0', '1', '5', '8']);
});

test('nothing is folded for a single client, or if that would save no row', () => {
  expect(foldOperations(history, 1, () => false)).toHaveLength(10);
  expect(foldOperations(history.slice(0, 3), 3, () => false)).toHaveLength(3);
});
