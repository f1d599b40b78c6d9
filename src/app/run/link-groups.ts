/** Groups links by the server that they have in common, so that one row or phrase can name them. */
import { addTo } from '#base/maps.ts';
import type { LinkId } from '#model/ids.ts';
import type { NodeId } from '#model/protocol.ts';
import { mentionedAmong, type Roster } from '#model/roster.ts';
import { endsOf, linkId } from '#model/world.ts';

type Direction = 'both' | 'out' | 'in';

export type LinkGroup = { readonly links: readonly LinkId[] } &
  /** All links between servers. */
  (
    | { readonly kind: 'servers' }
    /** All links between one server and the others. Two such groups share the links between their servers. */
    | { readonly kind: 'server'; readonly node: NodeId }
    | {
        readonly kind: 'peers';
        readonly node: NodeId;
        readonly peers: readonly NodeId[];
        readonly direction: Direction;
      }
  );

/** Every link is in at least one group. */
export function groupLinks(roster: Roster, links: readonly LinkId[]): readonly LinkGroup[] {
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
