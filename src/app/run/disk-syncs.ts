/** Manual deliveries take no time, so a disk sync stays pending until the user finishes it or lets time pass. */
import { isBuiltIn } from '#app/plugins/notation.ts';
import type { ChoiceOf } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { kindOfTimer, type NodeId } from '#model/protocol.ts';
import type { World } from '#model/world.ts';
import { previewTimer } from './timers.ts';

/** One choice per pending sync of a running node. Making the choice finishes that sync. */
export function pendingSyncsIn(plugin: ProtocolPlugin, world: World): readonly ChoiceOf<'fire'>[] {
  if (!isBuiltIn(plugin)) return [];
  return Object.entries(world.nodes).flatMap(([node, { status, timers }]) =>
    Object.keys(timers)
      .filter((timer) => status === 'up' && finishesSync(plugin, world, node, timer))
      .map((timer): ChoiceOf<'fire'> => ({ type: 'fire', node, timer })),
  );
}

function finishesSync(plugin: ProtocolPlugin, world: World, node: NodeId, timer: string): boolean {
  const kind = kindOfTimer(timer);
  if (kind !== 'sync') return kind === 'fsync' || kind === 'disk-sync';
  // Anti-entropy timers have this name too, and Raft's timer keeps running if another write has synced the log.
  return previewTimer(plugin, world, node, timer).some(({ type }) => type === 'persist');
}
