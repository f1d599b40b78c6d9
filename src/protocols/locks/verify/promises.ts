/** Whether a service still promises a law, after what a run has gone through. */
import type { Terms } from '#model/protocol.ts';
import { DISTURBANCES, type Disturbance, type DisturbanceKind } from './disturbances.ts';
import type { LockLaw, LockObserved, ServiceJudge } from './observed.ts';
import type { Cluster } from './records.ts';

/** What no service can promise under. */
const ASSUMED_BY_ALL: { readonly [law in LockLaw]?: readonly DisturbanceKind[] } = {
  ResourceExclusive: DISTURBANCES,
  BeliefInside: ['client-pause', 'clock-rate', 'operator'],
  LeaseInside: ['client-pause', 'clock-rate'],
};

export function assumptionsOf({ assumes }: ServiceJudge, law: LockLaw, cluster: Cluster): readonly DisturbanceKind[] {
  const own = assumes[law] ?? [];
  return [...new Set([...(ASSUMED_BY_ALL[law] ?? []), ...(typeof own === 'function' ? own(cluster) : own)])];
}

/** The laws that are promised only without some disturbance. */
export function conditionalLaws({ assumes, without }: ServiceJudge): readonly LockLaw[] {
  return (Object.keys({ ...ASSUMED_BY_ALL, ...assumes }) as LockLaw[]).filter((law) => !without.includes(law));
}

/** The disturbance because of which this breach breaks no promise; null: it does. */
export function excuseFor(judge: ServiceJudge, law: LockLaw, terms: Terms, observed: LockObserved): Disturbance | null {
  // Nothing entitles a client to end another one's grant.
  if (law === 'EndsRightly' && terms['why'] === 'removed') return null;
  const assumed = assumptionsOf(judge, law, observed.cluster);
  const ofOneClient = law === 'BeliefInside' || law === 'LeaseInside';
  const applies = ({ kind, node }: Disturbance) =>
    assumed.includes(kind) && (kind !== 'client-pause' || !ofOneClient || node === terms['client']);
  return observed.disturbances.findLast(applies) ?? null;
}
