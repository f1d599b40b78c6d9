/** Adapts a network fault, which names every node on its sides, to a run with fewer or more nodes. */
import { nodesOf, renameLink } from '#model/choice-nodes.ts';
import type { Choice } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';
import { endsOf } from '#model/world.ts';

type Nodes = readonly NodeId[];

/** A fault that concerns only the removed nodes is returned unchanged. */
export function removeNodes(choice: Choice, removed: Nodes): Choice {
  const isKept = (id: NodeId): boolean => !removed.includes(id);
  if (nodesOf(choice).every(isKept)) return choice;
  if ('groups' in choice) {
    const groups = choice.groups.map((group) => group.filter(isKept)).filter(({ length }) => length > 0);
    return groups.length < 2 ? choice : { ...choice, groups };
  }
  if (!('links' in choice)) return choice;
  const links = choice.links.filter((link) => endsOf(link).every(isKept));
  return links.length === 0 ? choice : { ...choice, links };
}

/** Puts the added nodes on the largest side, because they would otherwise connect the sides. */
export function addNodes(choice: Choice, added: Nodes, members: Nodes): Choice {
  if (added.length === 0) return choice;
  if ('groups' in choice) {
    const sizeOf = (group: Nodes): number => group.filter((id) => members.includes(id)).length;
    const [largest] = choice.groups.toSorted((a, b) => sizeOf(b) - sizeOf(a));
    return { ...choice, groups: choice.groups.map((group) => (group === largest ? [...group, ...added] : group)) };
  }
  if (!('links' in choice)) return choice;
  const mentionsOf = (node: NodeId): number => nodesOf(choice).filter((id) => id === node).length;
  const [leastAffected] = members.toSorted((a, b) => mentionsOf(a) - mentionsOf(b));
  const copies = added.flatMap((node) =>
    choice.links.map((link) => renameLink(link, (id) => (id === leastAffected ? node : id))),
  );
  return { ...choice, links: [...new Set([...choice.links, ...copies])] };
}
