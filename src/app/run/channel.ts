/** How a protocol's ordinary messages travel, which decides what loss, duplication and reordering do to them. */
import type { Protocol } from '#model/protocol.ts';
import type { World } from '#model/world.ts';

/** A protocol that only sends its handshakes on connections treats a message of no particular type as a datagram. */
export function mainChannelOf({ connections }: Protocol, { nodes }: World): 'connection' | 'queue' | 'datagram' {
  if (connections === undefined) return 'datagram';
  if (connections.hasOnlyQueues) return 'queue';
  const isConnected = Object.values(nodes).some(
    ({ state }) => state !== null && connections.channel({ type: '' }, state) === 'connection',
  );
  return isConnected ? 'connection' : 'datagram';
}
