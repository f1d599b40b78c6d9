/** The settings under which the ring's properties do not apply, and the failures that it allows. */
import { exemptionOf, type Exemption, type Property } from '#model/property.ts';
import { booleanSetting, conflicts, numberSetting, overlaps } from '#protocols/ring/node/settings.ts';
import type { Durable, Message, State } from '#protocols/ring/node/state.ts';
import type { RingObserved } from './observer.ts';

type Cluster = Pick<RingObserved, 'config'>;

const when = (isTrue: boolean, kind: string) => (isTrue ? exemptionOf(kind) : null);

const sloppy = (cluster: Cluster) => when(booleanSetting(cluster, 'sloppy'), 'sloppy-quorums');

/** Why a read quorum may miss a write quorum. */
function weakQuorums(cluster: Cluster): Exemption | null {
  return when(!overlaps(cluster), 'small-quorums') ?? sloppy(cluster);
}

export const EXEMPTIONS: { readonly [property: string]: Partial<Property<State, Message, Durable, RingObserved>> } = {
  Fresh: { notApplicable: weakQuorums, severity: 1 },
  Resurrection: {
    notApplicable: weakQuorums,
    exemption: ({ isDuplicate }) => when(isDuplicate === true, 'repeated-write'),
    severity: 1,
  },
  Durable: {
    severity: 2,
    lostWriteExemption: (observed) =>
      exemptionOf(conflicts(observed) === 'last-writer-wins' ? 'last-writer-wins' : 'server-removed'),
  },
  ExactSiblings: { notApplicable: (cluster) => when(conflicts(cluster) !== 'siblings', 'last-writer-wins') },
  GreatestStamp: { notApplicable: (cluster) => when(conflicts(cluster) !== 'last-writer-wins', 'siblings') },
  QuorumMoved: { notApplicable: sloppy },
  HintsHome: { appliesTo: (_moment, _was, { waiting }) => waiting.some(({ what }) => what === 'hint') },
  ReadRepaired: { appliesTo: (_moment, _was, { waiting }) => waiting.some(({ what }) => what === 'repair') },
  TreesEqual: { notApplicable: (cluster) => when(numberSetting(cluster, 'syncEvery') === 0, 'no-anti-entropy') },
  Stale: {
    failureOf({ value }, observed) {
      const { era, missed } = observed.delivered!;
      const exemption = weakQuorums(observed) ?? when(era === null || missed[0]!.era !== era, 'ring-change');
      return exemption && { property: value === null ? 'Resurrection' : 'Fresh', exemption };
    },
  },
  AcknowledgedLost: { failureOf: () => ({ property: 'Durable', exemption: exemptionOf('last-writer-wins') }) },
};
