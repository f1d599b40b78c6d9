import { expect, test } from 'vitest';
import type { Statement } from '#model/story/conclusion.ts';
import { rankStatements } from './ranking.ts';

test('rankStatements drops a statement for its topics, and never for being part of another sentence', () => {
  const first: Statement = { rank: 'loss', text: 'max = 1 is lost.', about: ['c1.1'] };
  const otherWrite: Statement = { rank: 'loss', text: 'x = 1 is lost.', about: ['c2.1'] };
  const sameWrite: Statement = { rank: 'state', text: 'c1’s write failed.', about: ['c1.1'] };
  expect(rankStatements([sameWrite, first, otherWrite])).toEqual([first, otherWrite]);
});

test.each([
  ['harm', 'old'],
  ['blocked', 'old'],
  ['loss', 'new'],
  ['result', 'new'],
] as const)(
  'if the previous conclusion told a statement of rank %s, rankStatements puts the %s one first',
  (rank, first) => {
    const statements: Statement[] = [
      { rank, text: 'old' },
      { rank: 'state', text: 'new' },
    ];
    expect(rankStatements(statements, undefined, new Set(['old']))[0]!.text).toBe(first);
  },
);
