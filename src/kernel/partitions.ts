/** The groups of a partition, and the links between and within them. */
import type { ChoiceOf } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';
import type { LinkId } from '#model/ids.ts';
import { linkId } from '#model/world.ts';

/** Separates one node from all others. */
export function isolate(everybody: readonly NodeId[], node: NodeId): ChoiceOf<'partition'> {
  return { type: 'partition', groups: [[node], everybody.filter((id) => id !== node)] };
}

/** All directed links between different groups. */
export function linksBetween(groups: readonly (readonly NodeId[])[]): readonly LinkId[] {
  return groups.flatMap((group, i) =>
    groups.flatMap((other, j) => (i === j ? [] : group.flatMap((from) => other.map((to) => linkId(from, to))))),
  );
}

/** All directed links inside each group. */
export function linksWithin(groups: readonly (readonly NodeId[])[]): readonly LinkId[] {
  return groups.flatMap((group) =>
    group.flatMap((from) => group.flatMap((to) => (from === to ? [] : [linkId(from, to)]))),
  );
}
