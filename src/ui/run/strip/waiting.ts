/**
 * Explains why an operation is pending, from the fate of the client's last message and the servers that its receiver
 * can reach. It looks only at messages, so it works for every protocol.
 */
import type { NodeId } from '#model/protocol.ts';
import { isBlockedByDisk } from '#model/slow-disk.ts';
import { linkId, type Moment, type Packet, type World } from '#model/world.ts';
import type { WaitingStrings } from './strings/en.ts';

/** The number of moments to search backwards for the client's last message. */
const LOOK_BACK = 20_000;

/** `since` is the seq of the call, and `cursor` is the current moment. */
export function waitingReason(
  moments: readonly Moment[],
  cursor: number,
  servers: readonly NodeId[],
  client: NodeId,
  since: number,
  strings: WaitingStrings,
): string {
  const { world } = moments[cursor]!;
  if (world.nodes[client]?.status === 'paused') return strings.paused(client);
  if (world.nodes[client]?.status !== 'up') return strings.clientDown;
  const flying = world.packets.findLast((packet) => packet.from === client && packet.seq >= since);
  if (flying !== undefined) {
    if (flying.held || world.links[linkId(client, flying.to)]?.held === true) return strings.held(flying.to);
    const isQueued = flying.due <= world.now && isBlockedByDisk(world.nodes[flying.to]);
    return isQueued ? strings.waitsForDisk(flying.to) : strings.onItsWay(flying.to);
  }
  const server = lastAsked(moments, cursor, client, Math.max(since, cursor - LOOK_BACK));
  if (server === null) return strings.unsent;
  const { to, lost, answered } = server;
  const status = world.nodes[to]?.status;
  if (status === 'down') return strings.down(to);
  if (status === 'paused') return strings.paused(to);
  if (lost) return strings.lost(to);
  const isAnswer = ({ from, to: receiver }: Packet) => from === to && receiver === client;
  if (world.packets.some(isAnswer)) return strings.answering(to);
  if (answered) return strings.answered(to);
  if (isBlockedByDisk(world.nodes[to])) return strings.waitsForDisk(to);
  const reached = reachedBy(world, to, servers);
  return reached <= servers.length / 2 ? strings.alone(to, reached, servers.length) : strings.asked(to);
}

/**
 * Returns the receiver of the client's last message, whether the message was lost, and whether the server has replied
 * since.
 */
function lastAsked(
  moments: readonly Moment[],
  cursor: number,
  client: NodeId,
  since: number,
): { readonly to: NodeId; readonly lost: boolean; readonly answered: boolean } | null {
  const heard = new Set<NodeId>();
  for (let seq = cursor; seq >= since; seq--) {
    const { losses, packet, node, effects } = moments[seq]!;
    const lost = losses.find((loss) => loss.packet.from === client);
    if (lost !== undefined) return { to: lost.packet.to, lost: true, answered: false };
    if (packet?.from === client) return { to: packet.to, lost: false, answered: heard.has(packet.to) };
    if (node !== client) continue;
    const sent = effects.findLast((effect) => effect.type === 'send');
    if (sent !== undefined) return { to: sent.to, lost: false, answered: heard.has(sent.to) };
    if (packet !== null) heard.add(packet.from);
  }
  return null;
}

/** Counts the servers that this server can currently communicate with, including itself. */
export function reachedBy(world: World, server: NodeId, servers: readonly NodeId[]): number {
  const open = (from: NodeId, to: NodeId) => {
    const link = world.links[linkId(from, to)];
    return link === undefined || !(link.cut || link.held);
  };
  return servers.filter(
    (other) => other === server || (world.nodes[other]?.status === 'up' && open(server, other) && open(other, server)),
  ).length;
}
