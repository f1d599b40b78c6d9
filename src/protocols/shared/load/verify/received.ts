/** Counts the requests that have reached a node with a queue. */
import type { Millis, NodeId } from '#model/protocol.ts';
import type { World } from '#model/world.ts';
import type { LoadRequest } from '#protocols/shared/load/node/wire.ts';
import type { Working } from '#protocols/shared/load/node/work-state.ts';

/** The requests that have reached a paused node wait in the network, like connections in a listen queue. */
export function unreadRequests(
  { nodes, packets, now }: World,
  node: NodeId,
): readonly { arrived: Millis; task: LoadRequest }[] {
  if (nodes[node]!.status !== 'paused') return [];
  return packets.flatMap(({ to, due, message }) =>
    to === node && due < now && (message as LoadRequest).type === 'Request'
      ? [{ arrived: due, task: message as LoadRequest }]
      : [],
  );
}

export function receivedSinceStart(world: World, node: NodeId): number {
  const state = world.nodes[node]!.state as Working<unknown> | null;
  return (state?.received ?? 0) + unreadRequests(world, node).length;
}
