/** Whether a service still promises a property, after what a run has gone through. */
import type { Params } from '#model/protocol.ts';
import { DISTURBANCES, type Disturbance, type DisturbanceKind } from './disturbances.ts';
import type { LockProperty, LockObserved, ServiceChecker } from './observed.ts';
import type { Cluster } from './records.ts';

/** What no service can promise under. */
const ASSUMED_BY_ALL: { readonly [property in LockProperty]?: readonly DisturbanceKind[] } = {
  ResourceExclusive: DISTURBANCES,
  BeliefInside: ['client-pause', 'clock-rate', 'operator'],
  LeaseInside: ['client-pause', 'clock-rate'],
};

export function assumptionsOf(
  { assumes }: ServiceChecker,
  property: LockProperty,
  cluster: Cluster,
): readonly DisturbanceKind[] {
  const own = assumes[property] ?? [];
  return [...new Set([...(ASSUMED_BY_ALL[property] ?? []), ...(typeof own === 'function' ? own(cluster) : own)])];
}

/** The properties that are promised only without some disturbance. */
export function conditionalProperties({ assumes, without }: ServiceChecker): readonly LockProperty[] {
  return (Object.keys({ ...ASSUMED_BY_ALL, ...assumes }) as LockProperty[]).filter(
    (property) => !without.includes(property),
  );
}

/** The disturbance because of which this breach breaks no promise; null: it does. */
export function excuseFor(
  checker: ServiceChecker,
  property: LockProperty,
  params: Params,
  observed: LockObserved,
): Disturbance | null {
  // Nothing entitles a client to end another one's grant.
  if (property === 'EndsRightly' && params['why'] === 'removed') return null;
  const assumed = assumptionsOf(checker, property, observed.cluster);
  const ofOneClient = property === 'BeliefInside' || property === 'LeaseInside';
  const applies = ({ kind, node }: Disturbance) =>
    assumed.includes(kind) && (kind !== 'client-pause' || !ofOneClient || node === params['client']);
  return observed.disturbances.findLast(applies) ?? null;
}
