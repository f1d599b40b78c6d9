import { expect, test } from 'vitest';
import { replay } from '#kernel/replay.ts';
import { printPlan } from '#model/text.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import ring from '#protocols/ring/index.ts';
import { withClusterSize } from './cluster-size.ts';
import { foundersOf } from './founders.ts';

test('a resized ring keeps its keys, its spare server and the plan to add it', () => {
  const { scenario } = ring.scenarios.find(({ id }) => id === 'add-a-server')!;
  expect(foundersOf(ring, scenario)).toHaveLength(5);
  const smaller = withClusterSize(ring, scenario, 3);
  expect(smaller.config).toMatchObject({ members: 'n1 n2 n3', positions: 'n1:0 n2:120 n3:240 n4:180', copies: 1 });
  expect(printPlan(smaller.plan)).toContain('request c1>n4 join n4');
  expect(Object.keys(withClusterSize(ring, scenario, 8).disks)).toHaveLength(8);
  expect(printPlan(withClusterSize(ring, scenario, 9).plan)).not.toContain('join');
});

test('every scenario that can list its members starts with the chosen number', { tags: 'slow' }, () => {
  for (const plugin of [ring, multiPaxos])
    for (const preset of plugin.scenarios)
      for (const size of [1, 3, 8, 9]) {
        const scenario = withClusterSize(plugin, preset.scenario, size);
        const { nodes } = replay(plugin.protocol, { version: 1, scenario, script: [], length: 20 }).at(-1)!.world;
        const errors = Object.values(nodes).flatMap(({ error }) => error ?? []);
        expect([foundersOf(plugin, scenario).length, errors], preset.id).toEqual([size, []]);
      }
});
