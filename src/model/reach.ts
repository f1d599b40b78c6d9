/** Which nodes can talk to each other in a world. */
import type { NodeId } from './protocol.ts';
import { linkId, type World } from './world.ts';

export function runningAmong(world: World, nodes: readonly NodeId[]): readonly NodeId[] {
  return nodes.filter((node) => world.nodes[node]?.status === 'up');
}

export function runningStates(world: World, nodes: readonly NodeId[]): readonly unknown[] {
  return runningAmong(world, nodes).map((node) => world.nodes[node]!.state);
}

export function isCut({ links }: World, from: NodeId, to: NodeId): boolean {
  return links[linkId(from, to)]?.cut === true;
}

/** False if the link is cut or held, or loses every message. */
export function isLinkOpen({ links, network }: World, from: NodeId, to: NodeId): boolean {
  const link = links[linkId(from, to)];
  return link?.cut !== true && link?.held !== true && (link?.loss ?? network.loss) < 1;
}

/** Whether a message that is sent now would be handled. */
export function reaches(world: World, from: NodeId, to: NodeId): boolean {
  return world.nodes[to]?.status === 'up' && isLinkOpen(world, from, to);
}

/** The nodes among `others` with which `node` can exchange messages in both directions, including itself. */
export function contactsOf(world: World, node: NodeId, others: readonly NodeId[]): readonly NodeId[] {
  return others.filter((other) => other === node || (reaches(world, node, other) && reaches(world, other, node)));
}

export function isInMinority(world: World, server: NodeId, servers: readonly NodeId[]): boolean {
  return contactsOf(world, server, servers).length * 2 <= servers.length;
}
