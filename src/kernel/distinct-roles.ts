/** Resolves the roles in a plan line to different nodes, so that `crash follower,follower` crashes two servers. */
import type { Choice, ChoiceOf } from '#model/choice.ts';
import { isOpenRole, repeatedNames } from '#model/plan-roles.ts';
import type { NodeId } from '#model/protocol.ts';
import { endsOf, linkId, type World } from '#model/world.ts';
import { neighboursOf } from './cuts.ts';

/** Returns the nodes that have a role. */
type Holders = (id: NodeId) => readonly NodeId[];

/** Replaces each role by a node that is not `taken` yet. A role for which no node is left stays. */
export function takeNodes(list: readonly NodeId[], holdersOf: Holders, taken = new Set(list)): readonly NodeId[] {
  return list.map((id) => {
    const node = isOpenRole(id) ? holdersOf(id).find((one) => !taken.has(one)) : undefined;
    if (node !== undefined) taken.add(node);
    return node ?? id;
  });
}

/** A role takes its node out of another group, unless the node is alone there. `isolate` prefers a connected node. */
export function withDistinctGroups(world: World, line: ChoiceOf<'partition'>, holdersOf: Holders): typeof line {
  const isAway = (id: NodeId): number => Number(line.keepsCuts === true && neighboursOf(world, id).length === 0);
  const candidatesOf: Holders = (id) => holdersOf(id).toSorted((a, b) => isAway(a) - isAway(b));
  const taken = new Set(line.groups.filter((group) => group.length === 1 || group.some(isOpenRole)).flat());
  const named = line.groups.map((group) => takeNodes(group, candidatesOf, taken));
  const groups = named.map((group, at) => {
    const keepsAll = group.length === 1 || line.groups[at]!.some(isOpenRole);
    return keepsAll ? group : group.filter((id) => !taken.has(id));
  });
  return { ...line, groups: groups.filter((group) => group.length > 0) };
}

/** Each repetition of a link takes the role's next node. `follower-follower` is two equal links, there and back. */
export function withDistinctLinks<Line extends Extract<Choice, { readonly links: unknown }>>(
  line: Line,
  holdersOf: Holders,
): Line {
  const repeated = repeatedNames(line).filter(isOpenRole);
  const links = line.links.map((link, at) => {
    const turn = line.links.slice(0, at).filter((other) => other === link).length;
    const [from, to] = endsOf(link);
    const name = (id: NodeId, place: number): NodeId => (repeated.includes(id) ? (holdersOf(id)[place] ?? id) : id);
    return linkId(name(from, turn), name(to, from === to ? turn ^ 1 : turn));
  });
  return { ...line, links };
}
