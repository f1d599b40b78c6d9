/** Tells that the lab has dropped messages because a buffer or its whole network is full, and what fills it. */
import type { Filler, NetworkStrings } from '#app/narration/rounds/strings/en-network.ts';
import { isBlockedByDisk } from '#model/slow-disk.ts';
import { isBufferOverflow, isOverLimit, LIMITS, type Moment, type Packet, type World } from '#model/world.ts';

/** The messages for paused nodes count together, and all others by their link. */
function findFiller({ nodes }: World, packets: readonly Packet[]): Filler {
  const isForPaused = ({ to }: Packet): boolean => nodes[to]?.status === 'paused';
  const groups = Map.groupBy(packets, (one) => (isForPaused(one) ? '' : String([one.from, one.to].toSorted())));
  const most = [...groups.values()].reduce((a, b) => (b.length > a.length ? b : a));
  const { from, to } = most[0]!;
  return isForPaused(most[0]!)
    ? { kind: 'paused', count: most.length, nodes: [...new Set(most.map((one) => one.to))] }
    : { kind: 'link', count: most.length, nodes: [from, to] };
}

/** `moment` must have lost a message to the limit. */
export function tellLimit(strings: NetworkStrings, { world, losses }: Moment): string {
  const { inbox } = world.network;
  if (inbox !== undefined) return strings.fullInbox(inbox, losses.find(isOverLimit)!.packet.to);
  // Losing a message breaks its connection, which may have emptied the network again.
  const flushed = losses.filter(({ packet }) => packet.seq < world.seq).map(({ packet }) => packet);
  const packets = [...world.packets.filter(({ reset }) => reset !== true), ...flushed];
  return strings.full(LIMITS.packets, findFiller(world, packets));
}

/** `moment` must have lost a message to a full buffer. */
export function tellFullBuffer(strings: NetworkStrings, { world, losses }: Moment): string {
  const { from, to, channel } = losses.find(isBufferOverflow)!.packet;
  const isPaused = world.nodes[to]?.status === 'paused';
  const cause = isPaused ? 'paused' : isBlockedByDisk(world.nodes[to]) ? 'disk' : 'link';
  return strings.fullBuffer(from, to, cause, channel === 'connection');
}
