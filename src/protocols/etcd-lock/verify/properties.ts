/** etcd's properties, in addition to those shared by all lock services. */
import { API, LESSOR, MUTEX } from '#protocols/etcd-lock/node/notes.ts';
import { ttlOf } from '#protocols/etcd-lock/node/settings.ts';
import { nameOf, type EtcdTypes } from '#protocols/etcd-lock/node/state.ts';
import { etcdLog } from '#protocols/etcd-lock/node/store.ts';
import { firstViolation, propertiesFromTable, type PropertyParamsOf } from '#protocols/shared/kit/verify/properties.ts';
import { guaranteedUnless, servicePropertyMakers } from '#protocols/shared/locks/verify/properties.ts';
import { allCopies, changedCopy, copyAt, expiredWithin } from '#protocols/shared/locks/verify/sessions.ts';
import { clientOf } from '#protocols/shared/locks/verify/records.ts';
import { sessionOfPlace } from '#protocols/shared/locks/node/raft-leader.ts';
import type { EtcdObserved } from './checker.ts';

const { always, timed } = servicePropertyMakers<EtcdTypes, EtcdObserved>();

const PROPERTIES = {
  LeaseKeys: always(API, (moment, was) => {
    const copy = changedCopy(etcdLog, moment, was);
    const orphan = copy?.store.keys.find(({ lease }) => !(lease in copy.store.leases));
    return orphan === undefined ? null : { node: copy!.node, key: nameOf(orphan), lease: orphan.lease };
  }),

  RevisionRises: always(API, (moment, was) => {
    const copy = changedCopy(etcdLog, moment, was);
    if (copy === null) return null;
    const { node, store, status } = copy;
    const wrong = (other: typeof copy) => ({
      node,
      index: status.applied,
      revision: store.revision,
      other: other.node,
      otherIndex: other.status.applied,
      otherRevision: other.store.revision,
    });
    const before = copyAt(etcdLog, was, node);
    if (before !== null) {
      const [rise, entries] = [store.revision - before.store.revision, status.applied - before.status.applied];
      const sameKeys = JSON.stringify(store.keys) === JSON.stringify(before.store.keys);
      if (rise > entries || rise < Number(!sameKeys)) return wrong(before);
    }
    return firstViolation(allCopies(etcdLog, moment.world), (other) =>
      other.status.applied === status.applied && other.store.revision !== store.revision ? wrong(other) : null,
    );
  }),

  KeptAliveLives: guaranteedUnless(
    ['clock-rate'],
    timed(LESSOR, ({ world: { now } }, _was, observed) => {
      const ttl = ttlOf(observed.cluster);
      const early = observed.own.sessions.find((span) => span.end?.at === now && expiredWithin(span, ttl));
      if (early === undefined) return null;
      return { lease: early.session, client: early.client, after: now - early.renewed, ttl };
    }),
  ),

  /** The grant may have ended while the response was in flight. */
  TakenWithKey: always(MUTEX, ({ node, world }, was, { own }) => {
    const [state, before] = [world, was].map(({ nodes }) => (node === null ? null : clientOf(nodes[node])));
    if (state == null || state.beliefs === before?.beliefs) return null;
    return firstViolation(Object.entries(state.beliefs), ([lock, { grant }]) => {
      const isNew = before?.beliefs[lock] === undefined;
      return isNew && own.passedOver.includes(grant.id)
        ? { client: node!, lock, lease: sessionOfPlace(grant.id) }
        : null;
    });
  }),
};

export const ETCD_PROPERTIES = propertiesFromTable(PROPERTIES, {
  LeaseKeys: (moment, was) => (changedCopy(etcdLog, moment, was)?.store.keys.length ?? 0) > 0,
  RevisionRises: (moment, was) => (changedCopy(etcdLog, moment, was)?.store.keys.length ?? 0) > 0,
  KeptAliveLives: (_moment, _was, { own }) => own.sessions.some(({ end }) => end?.why === 'expired'),
  TakenWithKey: ({ node, world }) => Object.keys(clientOf(world.nodes[node ?? ''])?.beliefs ?? {}).length > 0,
});
export type PropertyParams = PropertyParamsOf<typeof PROPERTIES>;
