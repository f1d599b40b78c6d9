/** Tests the quorum counters on the stage against runs of built-in scenarios. */
import { expect, test } from 'vitest';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { NodeId } from '#model/protocol.ts';
import { presetOf, replayScenario } from '#testing/runs/scenario-run.ts';
import { checkMoment, initialCheckState } from '#checks/properties.ts';
import primaryBackup from '#protocols/primary-backup/index.ts';
import redlock from '#protocols/redlock/index.ts';
import zab from '#protocols/zab/index.ts';

/** What a node's counter shows during a scenario, without repeats. */
async function countsOf(plugin: ProtocolPlugin, id: string, node: NodeId): Promise<readonly string[]> {
  const { scenario } = presetOf(plugin, id);
  const stageView = (await plugin.stageView!()).en;
  const { moments } = replayScenario(plugin, id);
  let checkState = initialCheckState(plugin, scenario);
  const counts = moments.slice(1).map((moment, before) => {
    checkState = checkMoment(plugin, checkState, moment, moments[before]!.world);
    const view = scenario.servers.includes(node) ? 'server' : 'client';
    const { counter } = stageView[view]!(moment.world.nodes[node]!, node, checkState.observed);
    return counter === undefined ? '' : `${counter.unit} ${counter.nodes.length}/${counter.need} of ${counter.of}`;
  });
  return counts.filter((count, i) => count !== '' && count !== counts[i - 1]);
}

test('a ZAB server counts its votes only while it votes for itself', async () => {
  const winner = await countsOf(zab, 'epoch-and-write', 'n3');
  expect(winner.slice(0, 3)).toEqual(['vote 1/2 of 3', 'vote 2/2 of 3', 'vote 3/2 of 3']);
  expect(await countsOf(zab, 'epoch-and-write', 'n1')).toEqual(['vote 1/2 of 3']);
});

test('a Redlock client counts the servers that granted its lock', { tags: 'slow' }, async () => {
  const counts = await countsOf(redlock, 'two-clients', 'c1');
  expect([...counts.slice(0, 3), counts.at(-1)]).toEqual([0, 1, 2, 5].map((count) => `lock ${count}/3 of 5`));
});

test('a primary counts acknowledgements only if its writes wait for replicas', async () => {
  expect(await countsOf(primaryBackup, 'synchronous-commit', 'n1')).toContain('ack 0/1 of 2');
  expect(await countsOf(primaryBackup, 'streaming-replication', 'n1')).toEqual([]);
});
