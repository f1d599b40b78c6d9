/** Adds a server to a running cluster. Nothing about it exists earlier, so the past and its checksums stay as they are. */
import { renameLink } from '#model/choice-nodes.ts';
import { zoneIn, type ChoiceOf } from '#model/choice.ts';
import type { NodeId, Protocol } from '#model/protocol.ts';
import { serversIn } from '#model/servers.ts';
import type { Scenario } from '#model/trace.ts';
import { linkId, type Link, type Network, type World } from '#model/world.ts';
import { changedNode, changedWorld, withRecord } from './copies.ts';
import { envIn, newRecord } from './initial-world.ts';
import { withLinks } from './network.ts';

/** The nodes that a name such as `zone:Dublin` stands for. */
export function nodesInZone({ zones }: Network, name: NodeId): readonly NodeId[] {
  return Object.keys(zones?.of ?? {}).filter((id) => zones!.of[id] === zoneIn(name));
}

/** Returns the world with the new server, which is still down. Every running node learns its address. */
export function withServer<S, M, D>(
  protocol: Protocol<S, M, D>,
  scenario: Scenario,
  world: World<S, M, D>,
  choice: ChoiceOf<'server'>,
): World<S, M, D> {
  const { node, to } = choice;
  const { network } = world;
  const { zones } = network;
  const site = zoneIn(to) ?? zones?.of[to];
  let next = changedWorld(world, {
    servers: [...serversIn(world, scenario), node],
    nodes: withRecord<S, M, D>(world.nodes, node, newRecord<S, D>(null)),
    links: linksWithServer(world, choice, site),
    network: zones === undefined ? network : { ...network, zones: { ...zones, of: { ...zones.of, [node]: site! } } },
  });
  for (const [id, { state }] of Object.entries(world.nodes)) {
    if (state === null) continue;
    const env = envIn(protocol as Protocol, scenario, next, id);
    next = changedNode(next, id, { state: protocol.withEnv!(state as never, env) });
  }
  return next;
}

/**
 * The new server has the faults that all links between its site and a node have in common. If it is placed at a server, it
 * also has that server's cuts.
 */
function linksWithServer(world: World, { node, to }: ChoiceOf<'server'>, site: string | undefined): World['links'] {
  const neighbours = site === undefined ? [] : nodesInZone(world.network, `zone:${site}`);
  let { links } = world;
  for (const id of Object.keys(world.nodes).flatMap((other) => [linkId(node, other), linkId(other, node)])) {
    const linkOf = (model: NodeId): Link | undefined =>
      world.links[renameLink(id, (end) => (end === node ? model : end))];
    const shared = sharedFaults(neighbours.map(linkOf));
    links = withLinks(links, [id], linkOf(to)?.cut ? { ...shared, cut: true } : shared);
  }
  return links;
}

function sharedFaults([first, ...others]: readonly (Link | undefined)[]): Partial<Link> {
  const isShared = ([field, value]: [string, unknown]): boolean =>
    others.every((link) => String(link?.[field as keyof Link]) === String(value));
  return Object.fromEntries(Object.entries(first ?? {}).filter(isShared));
}
