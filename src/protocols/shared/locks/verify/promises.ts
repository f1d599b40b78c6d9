/**
 * Decides whether a service still guarantees a property after the disturbances in a run. A disturbance excuses a failure
 * only if it did damage, such as stopping a message, to a lock server or to one of the clients involved. Its effect ends
 * once every lease of that time has been renewed or has expired. If none can be traced, the latest one is presumed to be
 * the cause, but not a pause, cut or delay that was over more than twice the handover time before the lease ended.
 */
import { findCause, findPossibleCause, namesNode, presumeCause } from '#model/cause.ts';
import type { Exemption } from '#model/property.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { lockServers } from '#protocols/shared/locks/node/cluster.ts';
import type { Damage } from './damage.ts';
import { DISTURBANCES, type Disturbance, type DisturbanceKind } from './disturbances.ts';
import { inForceAmong, isInForce, type GrantRecord } from './ledger.ts';
import type { LockFailure, LockProperty, ServiceChecker } from './observed.ts';
import { REMEMBERED, type Cluster } from './records.ts';

/** The disturbances under which no service can guarantee each property. */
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

/** Returns the properties that are guaranteed only in the absence of some disturbance. */
export function conditionalProperties({ assumes, without }: ServiceChecker): readonly LockProperty[] {
  return (Object.keys({ ...ASSUMED_BY_ALL, ...assumes }) as LockProperty[]).filter(
    (property) => !without.includes(property),
  );
}

/** Returns the disturbance that excuses the failure of a shared property, or null if it is a violation. */
export function excuseFor(
  checker: ServiceChecker,
  failure: LockFailure & { readonly property: LockProperty },
): Exemption | null {
  const { property, params, observed } = failure;
  // Nothing entitles a client to end another one's grant.
  if (property === 'EndsRightly' && params['why'] === 'removed') return null;
  const kinds = assumptionsOf(checker, property, observed.cluster);
  const isRelevant = (kind: DisturbanceKind) => kind !== 'clock-jump' || usesWallClock(checker, observed.cluster);
  return causeAmong(kinds.filter(isRelevant), checker, failure);
}

function usesWallClock(checker: ServiceChecker, cluster: Cluster): boolean {
  return Object.values(checker.assumes).some((own) =>
    (typeof own === 'function' ? own(cluster) : own).includes('clock-jump'),
  );
}

/** Returns the disturbance of one of these kinds that the failure depends on, or null if there is none. */
export function causeAmong(
  kinds: readonly DisturbanceKind[],
  checker: ServiceChecker,
  failure: LockFailure,
): Exemption | null {
  const { property, params, observed } = failure;
  const ofOneClient = property === 'BeliefInside' || property === 'LeaseInside';
  const applies = (one: Disturbance) =>
    kinds.includes(one.kind) &&
    (one.kind !== 'client-pause' || !ofOneClient || one.node === params['client']) &&
    (checker.canExplain?.(one, failure) ?? isWithinReach(one, checker, failure));
  if (observed.damage === null) return observed.disturbances.findLast(applies) ?? null;
  const suspects = observed.damage.damage.filter(applies);
  if (suspects.length === 0) return null;
  const { clients, off } = observed.cluster;
  const victims = victimsOf(failure);
  const since = dependsOnTimeSince(checker, failure);
  const takers = checker.expiresAtClient?.(observed.cluster) === true ? takersOf(victims, failure) : [];
  const parties = clients.filter((client) => namesNode(params, client) || takers.includes(client));
  const isRecent = (damage: Damage) =>
    damage.last >= since ||
    // An operator's command can wait in a client's queue for any time.
    victims.some((grant) =>
      damage.kind === 'operator' ? grant.end?.why === 'operator' : checker.lasts?.(damage, grant, failure),
    );
  const isTraced = (damage: Damage) =>
    isRecent(damage) &&
    damage.nodes.every((node) => isInvolved(node, parties, failure)) &&
    (victims.length === 0 || victims.some((grant) => checker.harms?.(damage, grant, failure) !== false));
  const hasMisledTaker = ({ kind, node }: Damage) => kind === 'clock-rate' && takers.includes(node!);
  const isCertain = (damage: Damage) =>
    (hasMisledTaker(damage) || hasHitVictim(damage, victims, checker, failure)) && isTraced(damage);
  // The effect of a jump is inferred, whereas a delayed timer or a lost message has been observed.
  const isObserved = (damage: Damage) => damage.kind !== 'clock-jump' && isCertain(damage);
  // What happens to a client after its grant has ended is not what cost it the lock.
  const isInTime = (damage: Damage) =>
    isObserved(damage) &&
    !damage.nodes.some((node) => (victims.find(({ client }) => client === node)?.end?.at ?? Infinity) < damage.at);
  return (
    findCause(suspects, isInTime, isObserved, isCertain) ??
    findPossibleCause(suspects, isTraced) ??
    presumeCause(suspects, off)
  );
}

/** The properties that concern one client's lease, whatever happens to the other clients. */
const OF_ONE_LEASE: readonly string[] = ['BeliefInside', 'LeaseInside', 'EndsRightly', 'HolderTold', 'CacheTrue'];

/** Unlike a wrong clock or a lost write, these leave nothing behind once the leases have been renewed. */
const TRANSIENT: readonly DisturbanceKind[] = ['client-pause', 'server-pause', 'client-cut', 'server-cut', 'delay'];

/** Rules out, even as a presumed cause, what hit only another client or ended long before the lease did. */
export function isWithinReach(one: Disturbance | Damage, checker: ServiceChecker, failure: LockFailure): boolean {
  const { property, params, observed, world } = failure;
  // A full list may have dropped the real cause.
  if (!('last' in one) || !OF_ONE_LEASE.includes(property) || observed.damage!.damage.length >= REMEMBERED) return true;
  const hitsParty = one.nodes.every((node) => isInvolved(node, [params['client'] as NodeId], failure));
  // A timer that is fired manually counts as a fast clock, but only for that instant.
  const isFiredTimer = one.kind === 'clock-rate' && one.last === one.at;
  if (!isFiredTimer && !TRANSIENT.includes(one.kind)) return one.kind !== 'operator' || hitsParty;
  const margin = 2 * checker.handOver(observed.cluster, observed);
  const ends = victimsOf(failure).map(({ end }) => end?.at ?? world.now);
  // The client may still rely on an older grant than its latest.
  if ('ended' in params) ends.push(Number(params['ended']));
  return (hitsParty || isFiredTimer) && (ends.length === 0 || one.last >= Math.min(...ends) - margin);
}

/** The clients that took the lock at the moment when one of these grants expired. */
function takersOf(victims: readonly GrantRecord[], { observed }: LockFailure): readonly NodeId[] {
  const replaces = ({ lock, from }: GrantRecord) =>
    victims.some((one) => one.lock === lock && one.end?.why === 'expired' && one.end.at === from);
  return observed.ledger.grants.filter(replaces).map(({ client }) => client);
}

/** Damage to a lock server may have done nothing to the grant, unless the service can tell. */
function hasHitVictim(damage: Damage, victims: readonly GrantRecord[], checker: ServiceChecker, failure: LockFailure) {
  if (damage.kind === 'operator') return victims.some(({ end }) => end?.why === 'operator');
  // A client measures most intervals on a clock that does not jump.
  if (damage.kind === 'clock-jump' && failure.observed.cluster.clients.includes(damage.node!)) return false;
  // A client that resumes while its grant is in force can still renew it, or stop in time.
  if (damage.kind === 'client-pause')
    return victims.some(({ client, end }) => client === damage.node && damage.last >= (end?.at ?? failure.world.now));
  if (damage.nodes.some((node) => victims.some(({ client }) => client === node))) return true;
  return victims.length > 0 && checker.harms !== undefined && failure.property !== 'ResourceExclusive';
}

/** The properties that concern the protected resource. No other depends on what happens to it. */
const OF_RESOURCE: readonly string[] = ['NoLostUpdate', 'NoStaleWrite', 'ResourceExclusive'];

/** A failure that names no client may involve any of them. */
function isInvolved(node: NodeId, parties: readonly NodeId[], { property, observed: { cluster } }: LockFailure) {
  if (cluster.clients.includes(node)) return parties.length === 0 || parties.includes(node);
  return lockServers(cluster).includes(node) || OF_RESOURCE.includes(property);
}

/** The failures that are about a client's wait, or about an earlier attempt, rather than a grant. */
const OF_WAITING: readonly string[] = ['HandedOn', 'OneWake', 'NoKeyLeft'];

/** The grants that may not have been honoured. Of two holders, that is the earlier one. */
function victimsOf({ property, params, observed }: LockFailure): readonly GrantRecord[] {
  if (OF_WAITING.includes(property)) return [];
  const grantsOf = (role: string) =>
    observed.ledger.grants.filter(({ client, lock }) => client === params[role] && lock === params['lock']);
  if (property === 'OneHolder') return grantsOf('other').filter(isInForce).slice(0, 1);
  if (property === 'TokensRise')
    return grantsOf('other')
      .filter(({ token }) => token === params['earlier'])
      .slice(0, 1);
  // A client may also have a forgotten grant that is still in force.
  return [...grantsOf('client').slice(-1), ...grantsOf('other').slice(-1), ...grantsOf('client').filter(isInForce)];
}

/**
 * The earliest time at which damage can have led to this failure. Every lease is renewed or ends within the handover
 * time, which repairs older damage. A service without sessions also starts afresh with each request for a lock.
 */
function dependsOnTimeSince(checker: ServiceChecker, failure: LockFailure): Millis {
  const {
    property,
    params,
    observed,
    world: { now },
  } = failure;
  const { ledger, periods, cluster, log } = observed;
  const term = checker.handOver(cluster, observed);
  const askedAt = (client: NodeId, by: Millis) =>
    periods.findLast(({ node, kind, from }) => node === client && kind === 'waiting' && from <= by)?.from ?? -Infinity;
  const starts = victimsOf(failure).map(({ client, from, end }) =>
    Math.max((end?.at ?? now) - term, log === null ? askedAt(client, from) : -Infinity),
  );
  if (starts.length > 0) return Math.min(...starts);
  const lasted = Number(params['waited'] ?? params['ago'] ?? 0);
  const parties = OF_WAITING.includes(property) ? cluster.clients.filter((client) => namesNode(params, client)) : [];
  const blockers = property === 'HandedOn' ? inForceAmong(ledger.grants).map(({ renewed }) => renewed) : [];
  return Math.min(now - lasted, ...parties.map((client) => askedAt(client, now)), ...blockers) - term;
}

/** These depend on counters that last for the whole run. */
const OF_TOKENS: readonly string[] = [...OF_RESOURCE, 'TokensRise'];

/**
 * The resource's disk matters only to the resource. A lock server that has no log keeps little but leases on its disk, so
 * their loss is repaired when they end.
 */
export function dependsOnDisk(checker: ServiceChecker, { node, at }: Exemption, failure: LockFailure): boolean {
  const { property, observed } = failure;
  if (!lockServers(observed.cluster).includes(node!)) return OF_RESOURCE.includes(property);
  if (observed.log !== null) return true;
  if (OF_TOKENS.includes(property) && !checker.without.includes('TokensRise')) return true;
  // The service never ends a grant that it has forgotten.
  const isForgotten = victimsOf(failure).some(({ from, end }) => from <= at! && (end?.at ?? Infinity) >= at!);
  return isForgotten || at! >= dependsOnTimeSince(checker, failure);
}
