/** Describes the Redis lock to the lock observer: when a grant ends, and what is guaranteed. */
import type { Millis, NodeId } from '#model/protocol.ts';
import type { NodeRecord } from '#model/world.ts';
import { latestOf } from '#protocols/shared/kit/verify/records.ts';
import type { Damage } from '#protocols/shared/locks/verify/damage.ts';
import { MOST_DRIFT, type DisturbanceKind } from '#protocols/shared/locks/verify/disturbances.ts';
import { isInForce, type GrantRecord } from '#protocols/shared/locks/verify/ledger.ts';
import type { LockFailure, LockObserved, ServiceChecker } from '#protocols/shared/locks/verify/observed.ts';
import { serverOf, type Cluster, type LockWorld } from '#protocols/shared/locks/verify/records.ts';
import type { LockChange } from '#protocols/shared/locks/node/claims.ts';
import { lockServers } from '#protocols/shared/locks/node/cluster.ts';
import {
  isMaster,
  usesWallClock,
  waitReplicas,
  type RedisLockTypes,
  type ServerDisk,
  type ServerState,
} from '#protocols/redis-lock/node/state.ts';
import {
  endOfKey,
  handOver,
  keyLosses,
  willAskAgain,
  withKeySpans,
  type KeySpans,
} from '#protocols/shared/redis/verify/keys.ts';
import { numberSetting } from '#protocols/shared/redis/node/settings.ts';

type World = LockWorld<RedisLockTypes>;

/** After these disturbances, a master may lack a key or an extension that was acknowledged to a client. */
const forgetful = (cluster: Cluster): readonly DisturbanceKind[] => ['promotion', ...keyLosses(cluster)];

const ofServerClock = (cluster: Cluster): readonly DisturbanceKind[] => (usesWallClock(cluster) ? ['clock-jump'] : []);

/** A client measures the duration of its request on its wall clock. */
const ofBelief = (cluster: Cluster): readonly DisturbanceKind[] => [
  ...forgetful(cluster),
  'client-clock-back',
  ...ofServerClock(cluster),
];

/** Returns the master that has the grant's key in memory. */
function keeperOf(world: World, { lock, id }: GrantRecord, cluster: Cluster) {
  return lockServers(cluster)
    .map((node) => serverOf(world.nodes[node]))
    .find((state) => state !== null && isMaster(state) && state.keys[lock]?.grant === id);
}

type Observed = LockObserved<KeySpans>;

/** When the TTL of the grant's key last started. With WAIT the key is set some time before the grant begins. */
function ttlStart({ id, from, renewed }: GrantRecord, { cluster, own }: Observed): Millis {
  if (renewed > from || waitReplicas(cluster) === 0) return renewed;
  return Math.min(
    from,
    ...Object.values(own)
      .flat()
      .filter(({ key }) => key.grant === id)
      .map((span) => span.from),
  );
}

const promisedEnd = (grant: GrantRecord, observed: Observed): Millis =>
  ttlStart(grant, observed) + numberSetting(observed.cluster, 'ttl');

/** The servers that had the grant's key, starting with the master that set it. */
function spansOf({ id }: GrantRecord, { own }: Observed) {
  return Object.entries(own)
    .flatMap(([node, spans]) => spans.filter(({ key }) => key.grant === id).map((span) => ({ node, ...span })))
    .toSorted((a, b) => a.from - b.from);
}

/** A master that still had the first holder's key when it set the second one's had forgotten nothing. */
function wasOverwritten(grant: GrantRecord, observed: Observed): boolean {
  const later = observed.ledger.grants.findLast(({ lock, serial }) => lock === grant.lock && serial > grant.serial);
  const [set] = later === undefined ? [] : spansOf(later, observed);
  return spansOf(grant, observed).some(({ node, to }) => node === set?.node && to === set.from);
}

/** Whether a server is a master, or will be one when it restarts. */
function actsAsMaster({ nodes }: World, node: NodeId): boolean {
  return latestOf(nodes[node] as NodeRecord<ServerState, ServerDisk>)?.master === node;
}

/** What happens to a replica matters only once it is promoted, and the promotion is then the cause. */
function harms({ kind, node, nodes, at }: Damage, grant: GrantRecord, failure: LockFailure<RedisLockTypes, KeySpans>) {
  const { observed, world, property } = failure;
  if (property === 'OneHolder' && wasOverwritten(grant, observed)) return false;
  const spans = spansOf(grant, observed);
  const isKeeper = (id: NodeId) => id === spans[0]?.node || actsAsMaster(world, id);
  if (kind === 'server-crash' || kind === 'lost-write')
    // A master that crashes in the step that sets a key leaves no span.
    return spans.length === 0 || (isKeeper(node!) && spans.some((span) => span.node === node && span.to === at));
  return nodes.every((id) => !lockServers(observed.cluster).includes(id) || isKeeper(id));
}

export const redisLockChecker: ServiceChecker<RedisLockTypes, KeySpans> = {
  without: ['NoStaleWrite', 'TokensRise', 'OneEntry', 'OneWake', 'InLine'],
  assumes: {
    OneHolder: forgetful,
    EndsRightly: (cluster) => [...forgetful(cluster), 'clock-rate', ...ofServerClock(cluster)],
    BeliefInside: ofBelief,
    LeaseInside: ofBelief,
    // A key's expiry is a clock reading, so it is delayed if the clock is set back or if the previous master's clock
    // was ahead. A monotonic timer cannot move to another server, so each new master starts the TTL again.
    HandedOn: (cluster) => (usesWallClock(cluster) ? ['clock-jump', 'clock-rate'] : ['promotion']),
  },
  harms,
  lasts: ({ kind }, grant, { observed, world }) =>
    kind === 'promotion' &&
    lockServers(observed.cluster).some((id) => id !== spansOf(grant, observed)[0]?.node && actsAsMaster(world, id)),
  handOver,
  deadline(world, grant, observed) {
    const { cluster } = observed;
    const keeper = keeperOf(world, grant, cluster);
    if (keeper == null) return promisedEnd(grant, observed);
    return endOfKey(world, keeper.env.self, grant.lock, keeper.keys[grant.lock]!, usesWallClock(cluster));
  },
  willWake: willAskAgain,
  expiredEarly: (grant, { world }, observed) =>
    world.now - ttlStart(grant, observed) < numberSetting(observed.cluster, 'ttl') * (1 - 2 * MOST_DRIFT),
  /**
   * If no running master has a grant's key, the grant still lasts as long as guaranteed. Any client that gets the key
   * before then is a second holder.
   */
  changes: ({ world }, was, observed) =>
    observed.ledger.grants
      .filter(
        (grant) =>
          isInForce(grant) &&
          world.now >= promisedEnd(grant, observed) &&
          keeperOf(world, grant, observed.cluster) == null,
      )
      .map((grant): LockChange => ({
        type: 'ended',
        lock: grant.lock,
        id: grant.id,
        why: 'expired',
        at: Math.max(was.now, promisedEnd(grant, observed)),
      })),
  observer: {
    initial: () => ({}),
    observe({ own }, { node, world }, was) {
      if (node === null) return own;
      const keys = serverOf(world.nodes[node])?.keys;
      return keys === serverOf(was.nodes[node])?.keys ? own : withKeySpans(own, node, keys, world.now);
    },
  },
};
