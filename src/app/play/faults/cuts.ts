/** The choices behind Isolate, Reconnect and the partition dialog. Each leaves the other faults in place. */
import { isolate, linksBetween, linksWithin } from '#kernel/partitions.ts';
import type { Choice, ChoiceOf } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';
import { endsOf, linkId, type World } from '#model/world.ts';

/**
 * A `partition` restores the links within each group. This returns a choice that only makes its cuts, or null if they
 * all exist already.
 */
export function addCuts({ links }: World, choice: ChoiceOf<'partition' | 'cut'>): Choice | null {
  const isCut = (link: string): boolean => links[link]?.cut === true;
  const missing = (choice.type === 'partition' ? linksBetween(choice.groups) : choice.links).filter(
    (link) => !isCut(link),
  );
  if (missing.length === 0) return null;
  if (choice.type !== 'partition') return choice;
  const affected = new Set(missing.flatMap(endsOf));
  const groups = choice.groups
    .map((group) => group.filter((id) => affected.has(id)))
    .filter(({ length }) => length > 0);
  return linksWithin(groups).some(isCut) ? { type: 'cut', links: missing } : { type: 'partition', groups };
}

export function isolateNode(world: World, node: NodeId): Choice | null {
  return addCuts(world, isolate(Object.keys(world.nodes), node));
}

/** The nodes to which `node` still has a link in at least one direction. */
export function neighboursOf({ nodes, links }: World, node: NodeId): readonly NodeId[] {
  return Object.keys(nodes).filter(
    (id) => id !== node && !(links[linkId(node, id)]?.cut && links[linkId(id, node)]?.cut),
  );
}

/**
 * Restores a node's links to the best-connected other node and its neighbours, so that an isolated third node stays
 * isolated. Returns null if none of them is cut.
 */
export function reconnectNode(world: World, node: NodeId): Choice | null {
  const [largest = []] = Object.keys(world.nodes)
    .filter((id) => id !== node)
    .map((id) => [id, ...neighboursOf(world, id)])
    .toSorted((a, b) => b.length - a.length);
  const links = Object.keys(world.nodes)
    .filter((id) => largest.includes(id))
    .flatMap((id) => [linkId(node, id), linkId(id, node)])
    .filter((link) => world.links[link]?.cut === true);
  return links.length === 0 ? null : { type: 'mend', links };
}
