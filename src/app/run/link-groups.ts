/** Groups links by the server or the sites that they have in common, so that one row or phrase can name them. */
import { addTo } from '#base/maps.ts';
import type { LinkId } from '#model/ids.ts';
import type { NodeId } from '#model/protocol.ts';
import { mentionedAmong, type Roster } from '#model/roster.ts';
import { linksBetweenSites, membersOfSites, pairsOfSites, type Sites } from '#model/sites.ts';
import { endsOf, linkId } from '#model/world.ts';

type Direction = 'both' | 'out' | 'in';

export type LinkGroup = { readonly links: readonly LinkId[] } &
  /** All links between servers. */
  (
    | { readonly kind: 'servers' }
    /** All links between one server and the others. Two such groups share the links between their servers. */
    | { readonly kind: 'server'; readonly node: NodeId }
    /** For all links between two sites, `node` and the one peer are the names of the sites. */
    | {
        readonly kind: 'peers';
        readonly node: NodeId;
        readonly peers: readonly NodeId[];
        readonly direction: Direction;
      }
  );

/** Every link is in at least one group. Sites are named unless naming nodes takes fewer groups. */
export function groupLinks(roster: Roster, links: readonly LinkId[]): readonly LinkGroup[] {
  const ofNodes = groupByNode(roster, links);
  if (roster.sites === undefined) return ofNodes;
  const ofSites = groupBySite(roster.sites, links);
  const rest = links.filter((link) => !ofSites.some((group) => group.links.includes(link)));
  const mixed = [...ofSites, ...groupByNode(roster, rest)];
  return mixed.length <= ofNodes.length ? mixed : ofNodes;
}

/** One group for each pair of sites of which all links in one or both directions are given. */
export function groupBySite(sites: Sites, links: readonly LinkId[]): readonly LinkGroup[] {
  return pairsOfSites([...membersOfSites(sites).keys()]).flatMap(([node, peer]) => {
    const directions = [linksBetweenSites(sites, node, peer), linksBetweenSites(sites, peer, node)];
    const given = directions.filter((ids) => ids.every((id) => links.includes(id)));
    const direction = given.length === 2 ? 'both' : given[0] === directions[0] ? 'out' : 'in';
    return given.length === 0 ? [] : { kind: 'peers', node, peers: [peer], direction, links: given.flat() };
  });
}

function groupByNode(roster: Roster, links: readonly LinkId[]): readonly LinkGroup[] {
  const groups = groupByServer(roster, links);
  const grouped = new Set(groups.flatMap((group) => group.links));
  const rest = new Set(links.filter((link) => !grouped.has(link)));
  while (rest.size > 0) {
    const group = findLargestGroup(roster, rest);
    groups.push(group);
    for (const link of group.links) rest.delete(link);
  }
  return groups;
}

function groupByServer({ members, spares }: Roster, links: readonly LinkId[]): LinkGroup[] {
  if (members.length <= 2) return [];
  const inner = links.filter((link) => endsOf(link).every((end) => members.includes(end) || spares.includes(end)));
  const given = new Set(inner);
  const covered = members.filter((node) =>
    members.every((peer) => peer === node || (given.has(linkId(node, peer)) && given.has(linkId(peer, node)))),
  );
  if (covered.length === members.length) return [{ kind: 'servers', links: inner }];
  return covered.map((node) => ({ kind: 'server', node, links: inner.filter((link) => endsOf(link).includes(node)) }));
}

function findLargestGroup(roster: Roster, all: ReadonlySet<LinkId>): LinkGroup {
  const byNode: Record<Direction, Map<NodeId, LinkId[]>> = { both: new Map(), out: new Map(), in: new Map() };
  for (const link of all) {
    const [from, to] = endsOf(link);
    const isTwoWay = from !== to && all.has(linkId(to, from));
    addTo(isTwoWay ? byNode.both : byNode.out, from, link);
    addTo(isTwoWay ? byNode.both : byNode.in, to, link);
  }
  const largest = (['both', 'out', 'in'] as const)
    .flatMap((direction) => Array.from(byNode[direction], ([node, links]) => ({ direction, node, links })))
    .reduce((best, group) => (group.links.length > best.links.length ? group : best));
  const peers = new Set(largest.links.map(endsOf).map(([from, to]) => (from === largest.node ? to : from)));
  const mentioned = mentionedAmong(roster, [...peers]);
  return { kind: 'peers', ...largest, peers: mentioned.length > 0 ? mentioned : [...peers] };
}
