/** The sides of a partition, with the clients and the shared resource that belong to each. */
import type { NodeId } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';
import { groupsOf, isCut, type Groups } from '#ui/run/stage/links/groups.ts';

/** The nodes of a run. */
export interface Cast {
  /** Without the resource. */
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /** The server that only keeps the clients' data. */
  readonly resource: NodeId | null;
}

/**
 * No message can pass between two sides. A client or resource that reaches several sides belongs to none, and one that
 * reaches no other node has a side of its own. Without a partition there is one side.
 */
export function sidesOf({ servers, clients, resource }: Cast, links: World['links']): Groups {
  const apart = (a: NodeId, b: NodeId): boolean => isCut(links, a, b);
  const reached = (groups: Groups, id: NodeId) => groups.filter((group) => group.some((other) => !apart(id, other)));
  const join = (groups: Groups, guests: readonly NodeId[]): Groups => [
    ...groups.map((group) => [
      ...group,
      ...guests.filter((id) => reached(groups, id).length === 1 && reached(groups, id)[0] === group),
    ]),
    ...groupsOf(
      guests.filter((id) => reached(groups, id).length === 0),
      apart,
    ),
  ];
  return join(join(groupsOf(servers, apart), clients), resource === null ? [] : [resource]);
}

/** The sides of the last partition up to event `seq`, even if it has healed. Null if there has been none. */
export function latestSidesOf(cast: Cast, moments: readonly Pick<Moment, 'world'>[], seq: number): Groups | null {
  for (let at = seq; at >= 0; at--) {
    const { links } = moments[at]!.world;
    if (at < seq && links === moments[at + 1]!.world.links) continue;
    const sides = sidesOf(cast, links);
    if (sides.length > 1) return sides;
  }
  return null;
}

/** Whether two nodes are on different sides. */
export function areSeparated(sides: Groups, a: NodeId, b: NodeId): boolean {
  const [first, second] = [a, b].map((id) => sides.findIndex((side) => side.includes(id)));
  return first !== second && first !== -1 && second !== -1;
}
