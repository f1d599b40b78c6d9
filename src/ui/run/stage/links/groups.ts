/**
 * Finds the groups of nodes that can still reach each other. Two nodes are directly connected unless their link is cut
 * in both directions.
 */
import type { NodeId } from '#model/protocol.ts';
import type { LinkId } from '#model/ids.ts';
import type { Cluster } from '#model/view.ts';
import { linkId, LIMITS, type World } from '#model/world.ts';

export type Groups = readonly (readonly NodeId[])[];

/** The two ends of a link that is drawn. */
export type Pair = readonly [NodeId, NodeId];

export { groupsOf, isCut } from '#app/run/sides.ts';

/** Separates some nodes from the rest. Existing groups stay separate. */
export function separate(groups: Groups, some: readonly NodeId[]): Groups {
  const rest = groups.map((group) => group.filter((id) => !some.includes(id)));
  return [some, ...rest].filter((group) => group.length > 0);
}

/** Formats the group sizes, for example `2 | 3`. */
export function sizesText(groups: Groups): string {
  return groups.map((group) => group.length).join(' | ');
}

export function pairsOf(nodes: readonly NodeId[]): readonly (readonly [NodeId, NodeId])[] {
  return nodes.flatMap((a, i) => nodes.slice(i + 1).map((b) => [a, b] as const));
}

export function bothDirections(a: NodeId, b: NodeId): readonly LinkId[] {
  return [linkId(a, b), linkId(b, a)];
}

/** The links that the stage has: those that the cluster uses, and any others with a fault. */
export function linkedPairs(
  { servers, columns, columnTitles, areReplicaGroups, drawsLink }: Cluster,
  clients: readonly NodeId[],
  links: World['links'],
): readonly Pair[] {
  const hasFault = ([a, b]: Pair): boolean => linkId(a, b) in links || linkId(b, a) in links;
  const isSmall = clients.length <= LIMITS.clients && servers.length <= LIMITS.servers;
  const firstLayer = columnTitles === undefined ? columns?.[0] : areReplicaGroups ? undefined : [];
  const contacted = firstLayer ?? (isSmall ? servers : []);
  return [
    ...pairsOf(servers).filter((pair) => hasFault(pair) || (drawsLink?.(...pair, links) ?? true)),
    ...clients
      .flatMap((client) => servers.map((server): Pair => [client, server]))
      .filter((pair) => hasFault(pair) || contacted.includes(pair[1])),
  ];
}
