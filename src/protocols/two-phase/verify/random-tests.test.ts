/** All properties hold under random faults, and the runs make progress. */
import { toObject } from '#base/key-table.ts';
import {
  checkRandomTest,
  consecutiveSeeds,
  expectCompleteNotes,
  expectDeterministic,
  expectReached,
  expectSafe,
  sampleSeeds,
} from '#testing/checkers/random-checks.ts';
import { errorsIn } from '#testing/runs/run-and-check.ts';
import { expect, test } from 'vitest';
import type { World } from '#model/world.ts';
import type { Store } from '#protocols/shared/transactions/node/operations.ts';
import type { TwoPhaseObserved } from './observer.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import type { ServerState, State } from '#protocols/two-phase/node/state.ts';
import { randomTwoPhase } from './random-tests.ts';

/** Lists the nodes that still have unfinished work long after the faults have ended. */
function restless({ nodes }: World): readonly string[] {
  return Object.entries(nodes).flatMap(([id, { state }]) => {
    const node = state as State;
    const open =
      node.kind === 'client'
        ? [node.current, ...node.queue].filter((operation) => operation !== null)
        : [...Object.keys(node.participating), ...Object.keys(node.coordinating), ...Object.keys(node.locks)];
    return open.map((what) => `${id} ${JSON.stringify(what)}`);
  });
}

function storesIn({ nodes }: World): Store {
  return Object.assign(
    {},
    ...Object.values(nodes).map(({ state }) =>
      (state as State).kind === 'server' ? toObject((state as ServerState).store) : {},
    ),
  ) as Store;
}

test(
  'no property is violated, nothing throws, most runs make progress, and all stores end up with the committed data',
  { tags: 'slow' },
  async () => {
    const results = (await sampleSeeds(30)).map((seed) => {
      const result = expectSafe(twoPhase, randomTwoPhase(seed), seed);
      expect(restless(result.world), `seed ${seed}`).toEqual([]);
      expect(storesIn(result.world), `seed ${seed}`).toEqual(toObject((result.observed as TwoPhaseObserved).model));
      return result;
    });
    expectReached(results, { Committed: 0.95, Aborted: 0.9, Blocked: 0.3 });
  },
);

test('heuristic decisions violate only HeuristicDamage', { tags: 'slow' }, () => {
  const violated = new Set<string>();
  for (let seed = 1; seed <= 12; seed++) {
    const randomTest = randomTwoPhase(seed, [], {}, true);
    const { violated: found, world } = checkRandomTest(twoPhase, randomTest, () => false);
    for (const { property } of found) violated.add(property);
    expect([...errorsIn(world), ...restless(world)], `seed ${seed}`).toEqual([]);
  }
  expect([...violated]).toEqual(['HeuristicDamage']);
});

test('the same scenario leads to the same world', { tags: 'slow' }, async () => {
  expectDeterministic(
    twoPhase,
    (await sampleSeeds(6)).map((seed) => randomTwoPhase(seed)),
    400,
  );
});

test('every note in a random test has a complete text', { tags: 'slow' }, () => {
  const tests = consecutiveSeeds(12).map((seed) => randomTwoPhase(seed));
  const { names } = expectCompleteNotes(twoPhase, tests, 900);
  expect(names.size).toBeGreaterThan(50);
});
