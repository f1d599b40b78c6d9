/** Which messages the Network drawer lists, and in which order. */
import { rosterOf } from '#app/plugins/plugin-view.ts';
import type { NodeId } from '#model/protocol.ts';
import type { View } from '#model/view.ts';
import type { Packet } from '#model/world.ts';
import { lookOfMessage } from '#ui/run/looks.ts';
import type { Now } from '#ui/run/now.ts';
import { flightsAt, type Flight } from '#ui/run/stage/messages/flight.ts';
import type { Caption } from '#ui/run/stage/messages/pills.ts';

/** The messages on the stage, and those that a node has sent to itself, oldest first. */
export function listFlights({ branch, cursor, world }: Now): readonly Flight[] {
  const { offstage } = rosterOf(branch, world);
  const toSelf = world.packets
    .filter(({ from, to }) => from === to)
    .map((packet): Flight => ({ packet, stop: 1, held: packet.held, lost: null }));
  return [...flightsAt(branch, cursor), ...toSelf]
    .filter(({ packet }) => !offstage.includes(packet.from) && !offstage.includes(packet.to))
    .toSorted(({ packet: a }, { packet: b }) => a.seq - b.seq || numberOf(a) - numberOf(b));
}

const numberOf = ({ id }: Packet): number => Number(id.slice(id.indexOf('#') + 1));

/** A heartbeat is folded, unless it is held, the user has sent it, or another message waits for it on a connection. */
export function foldHeartbeats(
  flights: readonly Flight[],
  view: View,
  isManual: (packet: Packet) => boolean,
): Record<'listed' | 'folded', readonly Flight[]> {
  const listed: Flight[] = [];
  const folded: Flight[] = [];
  const busyChannels = new Set<string>();
  for (const flight of flights.toReversed()) {
    const { packet, held, lost } = flight;
    const channel = packet.channel !== undefined && lost === null && `${packet.channel} ${packet.from} ${packet.to}`;
    const isInTheWay = channel !== false && busyChannels.has(channel);
    const isListed =
      held || isInTheWay || isManual(packet) || !lookOfMessage(view, packet).kind.startsWith('heartbeat');
    (isListed ? listed : folded).push(flight);
    if (isListed && channel !== false) busyChannels.add(channel);
  }
  return { listed: listed.toReversed(), folded: folded.toReversed() };
}

/** The receivers share the `limit` of rows, so that one long queue does not hide the other inboxes. */
export function groupByReceiver(flights: readonly Flight[], limit: number): ReadonlyMap<NodeId, readonly Flight[]> {
  const shortestFirst = [...Map.groupBy(flights, ({ packet }) => packet.to)].toSorted(
    (a, b) => a[1].length - b[1].length,
  );
  const inboxes = new Map<NodeId, readonly Flight[]>();
  let left = limit;
  for (const [node, inbox] of shortestFirst) {
    const shown = inbox.slice(0, Math.ceil(left / (shortestFirst.length - inboxes.size)));
    inboxes.set(node, shown);
    left -= shown.length;
  }
  return inboxes;
}

export type Captioned = Caption & { readonly flight: Flight };

/** Whether its sender has sent the same words in another term or ballot, so that the row must name its own. */
export function differsOnlyInEpoch({ flight, look, content }: Captioned, inbox: readonly Captioned[]): boolean {
  return inbox
    .filter((other) => other.flight.packet.from === flight.packet.from && other.content === content)
    .some((other) => other.look.type === look.type && other.look.epoch !== look.epoch);
}
