/** A ring has spare servers that the other run of a comparison lacks, although network faults name them. */
import { rosterOf } from '#app/plugins/plugin-view.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { nodesOf, renameLink } from '#model/choice-nodes.ts';
import type { Choice } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';
import { endsOf } from '#model/world.ts';
import type { Setup } from './counterpart.ts';

type Nodes = readonly NodeId[];

export function firstMembersOf(setup: Setup): Nodes {
  return rosterOf(setup, initialWorld(setup.plugin.protocol, setup.scenario)).members;
}

/** The spares of one run that the other does not have. */
export function ownSpares(setup: Setup, other: Setup): Nodes {
  return setup.scenario.servers.filter(
    (id) => !other.scenario.servers.includes(id) && !firstMembersOf(setup).includes(id),
  );
}

/** A fault that concerns only spares is returned unchanged. */
export function removeSpares(choice: Choice, spares: Nodes): Choice {
  const isKept = (id: NodeId): boolean => !spares.includes(id);
  if ('groups' in choice) {
    const groups = choice.groups.map((group) => group.filter(isKept)).filter(({ length }) => length > 0);
    return groups.length < 2 ? choice : { ...choice, groups };
  }
  if (!('links' in choice)) return choice;
  const links = choice.links.filter((link) => endsOf(link).every(isKept));
  return links.length === 0 ? choice : { ...choice, links };
}

/** Puts the spares on the largest side, because they would otherwise connect the sides. */
export function addSpares(choice: Choice, spares: Nodes, members: Nodes): Choice {
  if ('groups' in choice) {
    const sizeOf = (group: Nodes): number => group.filter((id) => members.includes(id)).length;
    const [largest] = choice.groups.toSorted((a, b) => sizeOf(b) - sizeOf(a));
    return { ...choice, groups: choice.groups.map((group) => (group === largest ? [...group, ...spares] : group)) };
  }
  if (!('links' in choice) || spares.length === 0) return choice;
  const mentionsOf = (node: NodeId): number => nodesOf(choice).filter((id) => id === node).length;
  const [leastAffected] = members.toSorted((a, b) => mentionsOf(a) - mentionsOf(b));
  const copies = spares.flatMap((spare) =>
    choice.links.map((link) => renameLink(link, (id) => (id === leastAffected ? spare : id))),
  );
  return { ...choice, links: [...new Set([...choice.links, ...copies])] };
}
