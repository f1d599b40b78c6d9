import { expect, test } from 'vitest';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { kindOfTimer } from '#model/protocol.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import multiPrimary from '#protocols/multi-primary/index.ts';
import primaryBackup from '#protocols/primary-backup/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import zab from '#protocols/zab/index.ts';
import { scenarioBranch } from '#testing/runs/scenario-branch.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { pendingSyncsIn } from './disk-syncs.ts';

const withDisks: [string, ProtocolPlugin][] = Object.entries({ raft, zab, primaryBackup });

sweep(withDisks)('in %s, each disk sync is listed until it finishes', (_, plugin) => {
  const { moments } = scenarioBranch(plugin, openingScenario(plugin).id, 150);
  const syncs = moments.filter(({ choice }) => choice?.type === 'fire' && kindOfTimer(choice.timer).endsWith('sync'));
  expect(syncs).not.toEqual([]);
  for (const { choice, world } of syncs)
    expect(pendingSyncsIn(plugin, moments[world.seq - 1]!.world)).toContainEqual(choice);
  expect(pendingSyncsIn(plugin, syncs[0]!.world)).not.toContainEqual(syncs[0]!.choice);
});

test.each(Object.entries({ ring, multiPrimary }))('in %s, anti-entropy is not a disk sync', (_, plugin) => {
  const { id } =
    plugin.scenarios.find(({ scenario }) => Number(scenario.config['syncEvery']) > 0) ?? plugin.scenarios[0]!;
  const { moments } = scenarioBranch(plugin, id, 40);
  expect(moments.some(({ world }) => 'sync' in world.nodes['n1']!.timers)).toBe(true);
  expect(moments.flatMap(({ world }) => pendingSyncsIn(plugin, world))).toEqual([]);
});
