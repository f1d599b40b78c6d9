/** Determines since when the store has been able to work undisturbed. Servers that stay down do not disturb it. */
import type { Millis } from '#model/protocol.ts';
import type { Layout } from '#protocols/file-store/node/settings.ts';
import { changesTiming, isInterference } from '#protocols/shared/kit/interference.ts';
import { isFastEnough, isMajority } from '#protocols/shared/kit/verify/connectivity.ts';
import type { FileMoment, FileWorld } from './health.ts';

/** The limits allow for clocks that are this many times too fast or too slow. */
const MAX_DRIFT = 1.05;

/** The time that the leader needs to notice that a server has failed or returned. */
export function detectionLimit({ missedHeartbeats, chunkHeartbeat }: Layout): Millis {
  return (missedHeartbeats + 3) * chunkHeartbeat;
}

/** The time to notice damage, drop surplus copies, place and rebuild new ones, and even out the racks. */
export function repairLimit(layout: Layout): Millis {
  return layout.scrubInterval + detectionLimit(layout) + 6 * layout.chunkHeartbeat;
}

function isServing({ nodes }: FileWorld, id: string): boolean {
  const state = nodes[id]?.state;
  return state?.kind === 'server' && state.role === 'metadata' && state.leading !== null;
}

export function isDisturbance(moment: FileMoment, was: FileWorld): boolean {
  const { choice, node, losses, world } = moment;
  if (isInterference(choice) || changesTiming(moment, was) || losses.some(({ why }) => why !== 'down')) return true;
  if (node === null) return false;
  return world.nodes[node]!.status !== was.nodes[node]!.status || isServing(world, node) !== isServing(was, node);
}

/** Returns when the messages in flight will have arrived, or null if there is no leader or the network is not healthy. */
export function calmFrom(world: FileWorld, layout: Layout): Millis | null {
  const { nodes, links, network, packets, now } = world;
  const { metadataNodes, heartbeat, electionTimeout, diskLatency, chunkHeartbeat, retryAfter } = layout;
  const isCalm =
    isFastEnough(world, heartbeat, electionTimeout) &&
    4 * network.latency[1] + diskLatency <= Math.min(chunkHeartbeat, retryAfter) &&
    Object.values(links).every(({ cut, held, loss, latency }) => !cut && !held && !loss && latency === null) &&
    packets.every(({ held }) => !held) &&
    Object.values(nodes).every(
      ({ status, disk, clock: { rate } }) =>
        status !== 'paused' && disk === undefined && rate < MAX_DRIFT && rate * MAX_DRIFT > 1,
    ) &&
    isMajority(metadataNodes, (id) => nodes[id]?.status === 'up') &&
    metadataNodes.some((id) => isServing(world, id));
  return isCalm ? Math.max(now, ...packets.map(({ due }) => due)) : null;
}
