/** All properties hold under random faults, and the runs make progress. */
import { toObject } from '#base/key-table.ts';
import {
  consecutiveSeeds,
  expectCompleteNotes,
  expectDeterministic,
  expectReached,
  expectSafe,
  sampleSeeds,
} from '#testing/checkers/random-checks.ts';
import type { CheckResult } from '#testing/runs/run-and-check.ts';
import { expect, test } from 'vitest';
import type { RandomTest } from '#model/random-test.ts';
import type { World } from '#model/world.ts';
import type { RingObserved } from './observer.ts';
import ring from '#protocols/ring/index.ts';
import type { ServerState, State } from '#protocols/ring/node/state.ts';
import { usualTest, randomRing } from './random-tests.ts';

/** Lists nodes with unfinished work long after the faults have stopped. */
function restless({ nodes }: World): readonly string[] {
  return Object.entries(nodes).flatMap(([id, { state }]) => {
    const node = state as State;
    if (node.kind === 'client')
      return [node.current, ...node.queue].flatMap((operation) =>
        operation === null ? [] : [`${id} ${JSON.stringify(operation.command)}`],
      );
    return [
      ...Object.keys((node as ServerState).requests),
      ...Object.keys((node as ServerState).forwarded ?? {}),
      ...Object.keys(toObject((node as ServerState).handed)),
      ...Object.keys((node as ServerState).disk.hints),
    ].map((what) => `${id} ${what}`);
  });
}

function expectSettled(randomTest: RandomTest, seed: number): CheckResult {
  const result = expectSafe(ring, randomTest, seed);
  expect([restless(result.world), (result.observed as RingObserved).isSettled], `seed ${seed}`).toEqual([[], true]);
  return result;
}

test(
  'no property is violated, and at the end no work or hints are pending and every key is on its replicas',
  { tags: 'slow' },
  async () => {
    const results = (await sampleSeeds(10)).map((seed) => expectSettled(randomRing(seed), seed));
    expectReached(results, { Written: 1, HintDelivered: 0.6, Siblings: 0.3 });
  },
);

test('properties also hold when a server is removed and may rejoin', { tags: 'slow' }, () => {
  const removed: unknown[] = [];
  for (let seed = 1; seed <= 36; seed += 5) {
    const randomTest = usualTest(seed);
    expectSettled(randomTest, seed);
    removed.push(
      ...randomTest.scenario.plan.filter(([, line]) => line.type === 'request' && line.command.startsWith('remove')),
    );
  }
  expect(removed.length).toBeGreaterThan(3);
});

test('the same scenario leads to the same world', () => {
  expectDeterministic(ring, [randomRing(33)], 400);
});

test('every note in a random test has a complete text', { tags: 'slow' }, () => {
  const tests = consecutiveSeeds(8).map((seed) => randomRing(seed));
  const { names } = expectCompleteNotes(ring, tests, 900);
  expect(names.size).toBeGreaterThan(40);
});
