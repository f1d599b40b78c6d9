/** The checker's own calculation of the servers that store a key. */
import type { NodeId } from '#model/protocol.ts';
import { lacks } from '#protocols/ring/node/corrections.ts';
import { membersWith, type Membership } from '#protocols/ring/node/membership.ts';
import { CIRCLE, positionOf, tokensOf, type Cluster, type Replicas } from '#protocols/ring/node/routes.ts';
import { numberSetting, racksIn } from '#protocols/ring/node/settings.ts';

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
