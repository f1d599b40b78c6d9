import { expect, test } from 'vitest';
import raft from '#protocols/raft/index.ts';
import { symmetricNodes, budgetsFit } from './fits.ts';

test('bounds are accepted as long as all combinations of remaining budgets can be counted', () => {
  const setup = raft.search!.setup(3, 1, []);
  const { bounds } = setup;
  expect(budgetsFit(setup)).toBe(true);
  expect(budgetsFit({ ...setup, bounds: { ...bounds, timeouts: 99, crashes: 99 } })).toBe(true);
  expect(
    budgetsFit({ ...setup, bounds: { ...bounds, timeouts: 99, crashes: 99, tears: 99, drops: 99, duplicates: 99 } }),
  ).toBe(false);
});

test('symmetry reduction applies only if all permutations of the servers can be tried', () => {
  const found = [3, 6, 7, 9].map((servers) => {
    const { sets, tooMany } = symmetricNodes(raft, raft.search.setup(servers, 1, []));
    return [sets.map(({ length }) => length), tooMany];
  });
  expect(found).toEqual([
    [[3], 0],
    [[6], 0],
    [[], 7],
    [[], 9],
  ]);
});
