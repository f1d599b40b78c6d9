/** Under random faults, all properties hold, clients see a single store, and all work finishes once the faults stop. */
import {
  consecutiveSeeds,
  expectCompleteNotes,
  expectDeterministic,
  expectReached,
  expectSafe,
  sampleSeeds,
} from '#testing/checkers/random-checks.ts';
import { canonical } from '#base/fingerprint.ts';
import { withTornSteps } from '#checks/fuzz/torn.ts';
import { Run } from '#checks/fuzz/run.ts';
import type { World } from '#model/world.ts';
import { expect, test } from 'vitest';
import sharded from '#protocols/sharded/index.ts';
import { groupMachines, type ShardedObserved } from './observer.ts';
import { statusOf } from '#protocols/sharded/node/group-log.ts';
import { inTransit } from '#protocols/sharded/node/shards.ts';
import type { State } from '#protocols/sharded/node/state.ts';
import { randomSharded } from './random-tests.ts';

/** Lists the unfinished work of groups and clients. */
function restless({ nodes }: World, observed: ShardedObserved): readonly string[] {
  const waiting = Object.entries(nodes).flatMap(([id, { state }]) =>
    (state as State | null)?.kind === 'client' && (state as Extract<State, { kind: 'client' }>).current !== null
      ? [id]
      : [],
  );
  const open = [...groupMachines(observed)].filter(
    ([, machine]) =>
      machine.pending !== null ||
      inTransit(machine) ||
      Object.keys({ ...machine.locks, ...machine.prepared, ...machine.coordinating }).length > 0,
  );
  return [...waiting, ...open.map(([group]) => group)];
}

/** Replicas that have applied the same entries must have the same state. */
function differing({ nodes }: World): readonly string[] {
  const machines = new Map<string, Set<string>>();
  for (const { state } of Object.values(nodes)) {
    const node = state as State | null;
    if (node?.kind !== 'server') continue;
    for (const [group, replica] of Object.entries(node.groups)) {
      const place = `${group} ${statusOf(replica).applied}`;
      machines.set(place, (machines.get(place) ?? new Set()).add(canonical(replica.machine)));
    }
  }
  return [...machines].filter(([, different]) => different.size > 1).map(([place]) => place);
}

test(
  'no property is violated, replicas agree, most runs make progress, and all work finishes',
  { tags: 'slow' },
  async () => {
    const results = (await sampleSeeds(6)).map((seed) => {
      const result = expectSafe(sharded, randomSharded(seed), seed);
      expect(differing(result.world), `seed ${seed}`).toEqual([]);
      expect(restless(result.world, result.observed as ShardedObserved), `seed ${seed}`).toEqual([]);
      return result;
    });
    expectReached(results, { Answered: 1, Moved: 0.4, Committed: 0.3 });
  },
);

test.each([17, 76])('the history is linearizable, seed %i', { tags: 'slow' }, (seed) => {
  const randomTest = randomSharded(seed);
  expect(new Run(sharded, randomTest, withTornSteps(randomTest)).advance(Infinity)).toMatchObject({ violation: null });
});

test('groups with their own servers are safe and finish their work', { tags: 'slow' }, () => {
  const tests = consecutiveSeeds(12).map((seed) => [seed, randomSharded(seed)] as const);
  for (const [seed, { scenario, ...rest }] of tests.filter(([, one]) => one.scenario.servers.length > 4).slice(0, 2)) {
    const own = { ...scenario, config: { ...scenario.config, ownServers: true } };
    const result = expectSafe(sharded, { ...rest, scenario: own }, seed);
    expect(restless(result.world, result.observed as ShardedObserved), `seed ${seed}`).toEqual([]);
  }
  expect.hasAssertions();
});

test('the same scenario leads to the same world', () => {
  expectDeterministic(sharded, [randomSharded(33)], 600);
});

test('every note in a random test has a complete text', { tags: 'slow' }, () => {
  const tests = consecutiveSeeds(8).map((seed) => randomSharded(seed));
  const { names } = expectCompleteNotes(sharded, tests, 1_500);
  expect(names.size).toBeGreaterThan(40);
});
