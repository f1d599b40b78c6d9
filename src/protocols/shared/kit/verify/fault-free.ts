/** The premise that no server and no link between servers has a fault, and the latency on those links. */
import { cachedPerObject } from '#base/maps.ts';
import type { Exemption } from '#model/property.ts';
import type { Env, Millis, NodeId } from '#model/protocol.ts';
import { longestDelay } from '#model/sites.ts';
import { hasSlowDisk } from '#model/slow-disk.ts';
import { linkId, type Link, type Moment, type World } from '#model/world.ts';
import { isInterference } from '#protocols/shared/kit/interference.ts';
import { LASTING_FAULT, SLOW_NETWORK, envOf, isAmong, type ClusterWorld, type Tolerance } from './premises.ts';

/** Deadlines ask for the links many times per event, but only a fault changes them. */
const cachedLinks = cachedPerObject((links: World['links']) =>
  cachedPerObject((servers: readonly NodeId[]) =>
    servers.flatMap((from) => servers.flatMap((to) => links[linkId(from, to)] ?? [])),
  ),
);

/** The links between servers that differ from the rest of the network. */
export function linksAmong({ links }: ClusterWorld, servers: readonly NodeId[]): readonly Link[] {
  return cachedLinks(links)(servers);
}

/** The longest time that a message between two servers takes now. Deadlines grow with it. */
export function latencyIn(world: ClusterWorld): Millis {
  let longest = longestDelay(world.network);
  for (const { latency } of linksAmong(world, envOf(world)?.servers ?? []))
    if (latency !== null) longest = Math.max(longest, latency[1]);
  return longest;
}

/** The premise of a protocol that needs all its servers to be free of faults. */
export function faultFreePremise(world: ClusterWorld, { maxLatency, drift }: Tolerance): Exemption | null {
  const env = envOf(world);
  if (env === null) return LASTING_FAULT;
  const { nodes, network, packets } = world;
  const { servers } = env;
  const isFaultFree =
    network.loss === 0 &&
    servers.every(
      (id) =>
        nodes[id]!.status === 'up' &&
        !hasSlowDisk(world, id) &&
        Math.max(nodes[id]!.clock.rate, 1 / nodes[id]!.clock.rate) < drift,
    ) &&
    linksAmong(world, servers).every(({ cut, held, loss }) => !cut && !held && (loss ?? 0) === 0) &&
    !packets.some((packet) => packet.held && isAmong(packet, servers));
  if (!isFaultFree) return LASTING_FAULT;
  return latencyIn(world) > (maxLatency?.(env) ?? Infinity) ? SLOW_NETWORK : null;
}

/** A stricter premise: the clients too are free of faults, and no message takes longer than `prompt`. */
export function isFaultFree({ nodes, links, network, packets }: World, prompt: Millis, drift: number): boolean {
  return (
    network.loss === 0 &&
    longestDelay(network) <= prompt &&
    Object.values(nodes).every(
      ({ status, disk, clock: { rate } }) => status === 'up' && disk === undefined && rate < drift && rate * drift > 1,
    ) &&
    Object.values(links).every(
      ({ cut, held, loss, latency }) => !cut && !held && (loss ?? 0) === 0 && (latency?.[1] ?? 0) <= prompt,
    ) &&
    packets.every(({ held, due, sent }) => !held && due - sent <= prompt)
  );
}

/**
 * The time since which the servers have been free of faults, or null if there is a fault now. While a delayed message is
 * in flight, it is the time at which that will arrive.
 */
export type FaultFreeSince = Millis | null;

export function observeFaultFree(
  known: FaultFreeSince,
  { choice, node, packet, losses, world }: Moment<{ readonly env: Env }>,
  tolerance: Tolerance,
): FaultFreeSince {
  const hasDied = node !== null && world.nodes[node]!.error !== null;
  const isDisturbed = hasDied || packet?.held === true || isInterference(choice);
  if (!isDisturbed && losses.length === 0) return known;
  const servers = envOf(world)?.servers ?? [];
  if (!isDisturbed && !losses.some((loss) => isAmong(loss.packet, servers))) return known;
  if (faultFreePremise(world, tolerance) !== null) return null;
  const latency = latencyIn(world);
  const delayed = world.packets.filter((one) => one.due - one.sent > latency && isAmong(one, servers));
  return Math.max(world.now, ...delayed.map(({ due }) => due));
}
