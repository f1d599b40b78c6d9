/**
 * The ways in which a change of the ring can hide a write, because gossip is not consensus. An ordinary join or departure
 * is none of them: it must keep every write on W replicas.
 */
import type { NodeId } from '#model/protocol.ts';
import { foundingRing, mergedRing, statusOf, type Membership } from '#protocols/ring/node/membership.ts';
import { positionOf, routesOf, type Cluster, type Replicas } from '#protocols/ring/node/routes.ts';
import { quorumOf } from '#protocols/ring/node/settings.ts';
import type { KnownVersion } from './causal-history.ts';
import { disksIn, type Changed, type RingWorld } from './records.ts';

export type RingPair = readonly [Membership, Membership];

export function replicasOn(cluster: Cluster, ring: Membership, key: string): Replicas {
  return routesOf(cluster, ring).at(positionOf(key));
}

/** The ring with every change that some server knows of. */
export function completeRing(cluster: Cluster, world: RingWorld): Membership {
  const [first = foundingRing(cluster), ...others] = [...disksIn(world)].map(([, { ring }]) => ring);
  return others.reduce(mergedRing, first);
}

/** Whether a server has begun or ceased to be a replica by its own decision. */
export function completesMove({ id, before, after }: Changed): boolean {
  if (before === null || after === null || before.ring === after.ring) return false;
  const change = `${statusOf(before.ring, id)} ${statusOf(after.ring, id)}`;
  return ['joining normal', 'gone normal', 'leaving gone'].includes(change);
}

/** Whether two rings give a key different replicas in any of these lists. */
export function disagreeOn(
  cluster: Cluster,
  key: string,
  rings: RingPair,
  lists: readonly (keyof Replicas)[] = ['natural', 'future'],
): boolean {
  const [one, other] = [replicasOn(cluster, rings[0], key), replicasOn(cluster, rings[1], key)];
  return lists.some((list) => one[list].toSorted().join() !== other[list].toSorted().join());
}

interface Read {
  /** The ring of its coordinator. */
  readonly ring: Membership;
  /** The replicas whose replies it counted. */
  readonly replicas: readonly NodeId[];
  /** The servers that are known to have had the version when it began. */
  readonly holders: readonly NodeId[];
}

/** The change that explains why a read has missed this version, if there is one. */
export function changeBehind(
  cluster: Cluster,
  { key, ring = {}, endangeredBy }: KnownVersion,
  read: Read,
): NonNullable<KnownVersion['endangeredBy']> | null {
  const copies = replicasOn(cluster, read.ring, key).natural.filter((node) => read.holders.includes(node));
  if (endangeredBy !== undefined && copies.length < quorumOf(cluster, 'put')) return endangeredBy;
  // The write followed a change that the read's coordinator has not heard of, so it has counted a former replica.
  const { natural } = replicasOn(cluster, mergedRing(read.ring, ring), key);
  return read.replicas.every((node) => natural.includes(node)) ? null : 'ring-change';
}
