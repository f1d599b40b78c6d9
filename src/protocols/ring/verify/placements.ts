/** Which servers store each key. A change of the ring excuses stale reads only of the keys that it moves. */
import { getOwn } from '#base/own.ts';
import { withKey, type Table } from '#base/table.ts';
import type { NodeId } from '#model/protocol.ts';
import { lacks } from '#protocols/ring/node/corrections.ts';
import { membersWith, type Membership } from '#protocols/ring/node/membership.ts';
import { CIRCLE, positionOf, routesOf, tokensOf, type Cluster, type Replicas } from '#protocols/ring/node/routes.ts';
import { numberSetting, racksIn } from '#protocols/ring/node/settings.ts';
import { disksIn, memoryOf, type RingWorld } from './records.ts';

export interface Placement {
  /** Null while the key is moving, or while the running servers disagree about its replicas. */
  readonly replicas: readonly NodeId[] | null;
  /** Increases whenever `replicas` changes. */
  readonly era: number;
}

/** Brings the placements of these keys up to date. Returns the same table if none has changed. */
export function withPlacements(
  known: Table<Placement>,
  keys: readonly string[],
  cluster: Cluster,
  world: RingWorld,
): Table<Placement> {
  const rings = [...disksIn(world, (record) => memoryOf(record)?.disk ?? null)].map(([, { ring }]) => ring);
  return keys.reduce((placements, key) => {
    const lists = rings.flatMap((ring) => {
      const { natural, future } = routesOf(cluster, ring).at(positionOf(key));
      return [natural.toSorted(), future.toSorted()];
    });
    const replicas = new Set(lists.map(String)).size === 1 ? lists[0]! : null;
    const before = getOwn(placements, key);
    if (before !== undefined && (rings.length === 0 || before.replicas?.join() === replicas?.join())) return placements;
    return withKey(placements, key, { replicas, era: (before?.era ?? 0) + 1 });
  }, known);
}

/** The number of the period in which a key has stayed on the same replicas, or null while it is moving. */
export function eraOf(placements: Table<Placement>, key: string): number | null {
  const placement = getOwn(placements, key);
  return placement?.replicas == null ? null : placement.era;
}

/** Computes the preference list independently, by sorting all tokens by their clockwise distance from the key. */
export function expectedPreferenceList(
  env: Cluster,
  ring: Membership,
  key: string,
  when: keyof Replicas,
): readonly NodeId[] {
  const moving = [...membersWith(ring, 'joining'), ...membersWith(ring, 'leaving')];
  const moved = when === 'natural' ? [] : lacks(env, 'moves-take-turns') ? moving : moving.slice(0, 1);
  const racks = racksIn(env);
  const from = positionOf(key);
  const tokens = Object.keys(ring)
    .filter((node) => ['normal', moved.includes(node) ? 'joining' : 'leaving'].includes(ring[node]!.status))
    .flatMap((node) => tokensOf(env, node).map((token) => ({ node, distance: (token - from + CIRCLE) % CIRCLE })));
  const order = [...new Set(tokens.toSorted((a, b) => a.distance - b.distance).map(({ node }) => node))];
  const sharesRack = (node: NodeId, i: number) =>
    racks.has(node) && order.slice(0, i).some((before) => racks.get(before) === racks.get(node));
  const other = order.filter((node, i) => !sharesRack(node, i));
  return [...other, ...order.filter((node) => !other.includes(node))].slice(0, numberSetting(env, 'copies'));
}
