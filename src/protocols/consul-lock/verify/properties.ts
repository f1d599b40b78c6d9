/** Consul's properties, in addition to those shared by all lock services. */
import { exemptionOf, type Exemption } from '#model/property.ts';
import type { Params } from '#model/protocol.ts';
import type { LockObserved } from '#protocols/shared/locks/verify/observed.ts';
import { CLIENT, SERVER, SESSIONS } from '#protocols/consul-lock/node/notes.ts';
import { numberSetting, booleanSetting } from '#protocols/consul-lock/node/settings.ts';
import type { ConsulTypes } from '#protocols/consul-lock/node/state.ts';
import { consulLog, keyOf } from '#protocols/consul-lock/node/store.ts';
import { firstViolation, propertiesFromTable, type PropertyParamsOf } from '#protocols/shared/kit/verify/properties.ts';
import { isSure } from '#protocols/shared/locks/verify/beliefs.ts';
import { begunGrants } from '#protocols/shared/locks/verify/breaches.ts';
import {
  DISTURBANCES,
  MOST_DRIFT,
  MOST_LATENCY,
  type DisturbanceKind,
} from '#protocols/shared/locks/verify/disturbances.ts';
import {
  applicableUnless,
  guaranteedUnless,
  servicePropertyMakers,
} from '#protocols/shared/locks/verify/properties.ts';
import { grantNamed } from '#protocols/shared/locks/verify/ledger.ts';
import type { Cluster, LockMoment, LockWorld } from '#protocols/shared/locks/verify/records.ts';
import { forwards } from '#protocols/shared/locks/node/forwarding.ts';
import { allCopies, changedCopy, copyAt, hasTwin } from '#protocols/shared/locks/verify/sessions.ts';
import type { RaftDisk } from '#protocols/raft/node/group.ts';
import type { ConsulObserved } from './checker.ts';

const { always, timed } = servicePropertyMakers<ConsulTypes, ConsulObserved>();

/**
 * In the worst case, the acquire's response, the holder's read and the read's response happen in sequence. Through a
 * follower each takes two messages, and a heartbeat round adds two more.
 */
const toldWithin = (cluster: Cluster) =>
  ((forwards(cluster) ? 8 : 4) + (booleanSetting(cluster, 'consistentReads') ? 2 : 0)) * MOST_LATENCY;

const wrongClocks = (cluster: Cluster): readonly DisturbanceKind[] =>
  booleanSetting(cluster, 'wallClockDelay') ? ['clock-rate', 'clock-jump'] : ['clock-rate'];

const FAULTS = DISTURBANCES.filter((kind) => kind !== 'operator');

function afterLeaderChange(
  { lock }: Params,
  { own }: LockObserved<ConsulObserved>,
  { node, world }: LockMoment<ConsulTypes>,
): Exemption | null {
  const isSameTerm = own.invalidations[String(lock)]!.epoch === copyAt(consulLog, world, node)?.status.epoch;
  return isSameTerm ? null : exemptionOf('leader-change');
}

/** Every server that applies an invalidation starts its lock-delay. Only one that loads a snapshot instead can miss it. */
function isInSnapshot(index: number, { nodes }: LockWorld<ConsulTypes>): boolean {
  return Object.values(nodes).some(
    ({ durable }) => durable?.kind === 'server' && ((durable.log as RaftDisk).snapshot?.lastIndex ?? 0) >= index,
  );
}

const PROPERTIES = {
  HolderExists: always(SESSIONS, (moment, was) => {
    const copy = changedCopy(consulLog, moment, was);
    return firstViolation(Object.entries(copy?.store.keys ?? {}), ([lock, { session }]) =>
      session === null || session in copy!.store.sessions ? null : { node: copy!.node, lock, session },
    );
  }),

  SameKeys: always(SERVER, (moment, was) => {
    const copy = changedCopy(consulLog, moment, was);
    if (copy === null) return null;
    const { node, store, status } = copy;
    return firstViolation(allCopies(consulLog, moment.world), (other) => {
      if (other.status.applied !== status.applied) return null;
      const lock = Object.keys({ ...store.keys, ...other.store.keys }).find(
        (one) => keyOf(store, one).modifyIndex !== keyOf(other.store, one).modifyIndex,
      );
      return lock === undefined ? null : { node, other: other.node, lock, index: status.applied };
    });
  }),

  DelayHeld: guaranteedUnless(wrongClocks, {
    ...timed(SESSIONS, ({ world }, _was, observed) =>
      firstViolation(begunGrants(observed), ({ lock, client }) => {
        const { own, ledger, cluster } = observed;
        const last = own.invalidations[lock];
        if (last === undefined) return null;
        const [after, delay] = [world.now - last.at, numberSetting(cluster, 'lockDelay')];
        const early = after < delay * (1 - 2 * MOST_DRIFT) && ledger.index > last.proposed;
        return early ? { client, lock, after, delay } : null;
      }),
    ),
    // It matters more than the former holder's late notice, which the lock-delay is meant to make harmless.
    severity: 4,
    exemption: (params: Params, observed: LockObserved<ConsulObserved>, moment: LockMoment<ConsulTypes>) =>
      isInSnapshot(observed.own.invalidations[String(params['lock'])]!.index, moment.world)
        ? afterLeaderChange(params, observed, moment)
        : null,
  }),

  HolderTold: applicableUnless(
    FAULTS,
    timed(CLIENT, ({ world: { now } }, _was, observed) =>
      firstViolation(observed.beliefs, (belief) => {
        const ended = isSure(belief) ? grantNamed(observed.ledger, belief.grant)?.end?.at : undefined;
        if (ended === undefined || now - ended <= toldWithin(observed.cluster)) return null;
        return { client: belief.client, lock: belief.lock, after: now - ended };
      }),
    ),
  ),
};

function holdsLock(moment: LockMoment<ConsulTypes>, was: LockWorld<ConsulTypes>): boolean {
  return Object.values(changedCopy(consulLog, moment, was)?.store.keys ?? {}).some(({ session }) => session !== null);
}

/** How many clients still think that they hold a lock that they have lost. */
function countUnaware({ beliefs, ledger }: LockObserved<ConsulObserved>): number {
  return beliefs.filter((belief) => isSure(belief) && grantNamed(ledger, belief.grant)?.end != null).length;
}

export const CONSUL_PROPERTIES = propertiesFromTable(PROPERTIES, {
  HolderExists: holdsLock,
  SameKeys: (moment, was) => holdsLock(moment, was) && hasTwin(consulLog, moment),
  DelayHeld: (_moment, _was, observed) => begunGrants(observed).some(({ lock }) => lock in observed.own.invalidations),
  HolderTold: {
    meetsDeadline: ({ choice }, _was, observed, before) =>
      choice?.type === 'deliver' && countUnaware(observed) < countUnaware(before),
  },
});
export type PropertyParams = PropertyParamsOf<typeof PROPERTIES>;
