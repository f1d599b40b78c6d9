/** Counts what a join, a departure or a removal moves. The stage, the grid, the rounds and the conclusion all use this. */
import { toObject, valueAt } from '#base/key-table.ts';
import type { NodeId } from '#model/protocol.ts';
import { statusOf, withStatus, type Membership } from '#protocols/ring/node/membership.ts';
import { positionOf, routesOf, type Cluster } from '#protocols/ring/node/routes.ts';
import { contents, disksIn, newestRing, type RingWorld } from '#protocols/ring/verify/records.ts';

/** With fewer keys, a comparison with hash mod N shows only luck. */
const FEWEST_TO_COMPARE = 10;

/** The keys on any disk, including those in hints. */
export function keysIn(world: RingWorld): readonly string[] {
  const slots = [...disksIn(world)].flatMap(([, { store, hints }]) => [store, ...Object.values(hints)]);
  return [...new Set(slots.flatMap((table) => Object.keys(toObject(table))))];
}

/** `was` and `world` enclose the event that completes the change of `node`, so keys that are written later do not count. */
export function countMoves(cluster: Cluster, node: NodeId, was: RingWorld, world: RingWorld) {
  const ring = newestRing(world)!;
  const isJoin = ['joining', 'normal'].includes(statusOf(ring, node));
  const before = placementOn(cluster, withStatus(ring, node, isJoin ? 'gone' : 'normal'));
  const after = placementOn(cluster, withStatus(ring, node, isJoin ? 'normal' : 'gone'));
  const keys = keysIn(was).map((key) => {
    const position = positionOf(key);
    const [former, replicas] = [before.replicasAt(position), after.replicasAt(position)];
    const hadCopy = (id: NodeId): boolean => valueAt(contents(was.nodes[id])?.store, key) !== undefined;
    return {
      key,
      replicas,
      gainedBy: replicas.filter((id) => !former.includes(id)),
      takenFrom: former.filter((id) => !replicas.includes(id) && hadCopy(id)),
      moves: { ring: former[0] !== replicas[0], modulo: before.moduloAt(position) !== after.moduloAt(position) },
    };
  });
  return {
    node,
    isJoin,
    before,
    after,
    keys,
    /** The keys that change owner, which is their first replica. */
    reassigned: keys.filter(({ moves }) => moves.ring),
    modulo: keys.length < FEWEST_TO_COMPARE ? null : keys.filter(({ moves }) => moves.modulo).length,
  };
}

function placementOn(cluster: Cluster, ring: Membership) {
  const routes = routesOf(cluster, ring);
  const members = cluster.servers.filter((id) => ['normal', 'leaving'].includes(statusOf(ring, id)));
  return {
    arcs: routes.arcs,
    replicasAt: (position: number) => routes.at(position).natural,
    moduloAt: (position: number) => members[position % members.length],
  };
}
