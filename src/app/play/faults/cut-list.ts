/** The cut links as rows of the Network drawer: one for a partition, and one for each group of other links. */
import { groupLinks, type LinkGroup } from '#app/run/link-groups.ts';
import { groupsOf, isCut } from '#app/run/sides.ts';
import type { LinkId } from '#model/ids.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Roster } from '#model/roster.ts';
import { endsOf, type World } from '#model/world.ts';

interface Partition {
  readonly kind: 'partition';
  readonly sides: readonly (readonly NodeId[])[];
  readonly links: readonly LinkId[];
}

export function listCuts(roster: Roster, { nodes, links }: World): readonly (Partition | LinkGroup)[] {
  const cut = Object.keys(links).filter((link) => links[link]!.cut);
  const groups = groupsOf(roster.members, (a, b) => isCut(links, a, b));
  if (groups.length < 2) return groupLinks(roster, cut);
  // A client or a spare server belongs to a side if it reaches no other.
  const sideOf = (node: NodeId): readonly NodeId[] | null => {
    const reached = groups.filter((group) => group.some((member) => !isCut(links, node, member)));
    return reached.length === 1 ? reached[0]! : null;
  };
  const crosses = (link: LinkId): boolean => {
    const [from, to] = endsOf(link).map(sideOf);
    return from !== null && to !== null && from !== to;
  };
  const shown = Object.keys(nodes).filter((node) => !roster.offstage.includes(node));
  const sides = groups.map((group) => shown.filter((node) => sideOf(node) === group));
  const others = cut.filter((link) => !crosses(link));
  return [{ kind: 'partition', sides, links: cut.filter(crosses) }, ...groupLinks(roster, others)];
}
