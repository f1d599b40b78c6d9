/**
 * The lock properties. A property that assumes the absence of some disturbance is not violated if it fails after one.
 */
import { exemptionOf, type Exemption, type Property, type Rule } from '#model/property.ts';
import type { NodeId, Params } from '#model/protocol.ts';
import { LASTING_FAULT, SLOW_NETWORK } from '#protocols/shared/kit/verify/premises.ts';
import { firstViolation, propertyMakers } from '#protocols/shared/kit/verify/properties.ts';
import { clientOf, wantedBy, type LockMoment, type LockWorld } from './records.ts';
import { lockServers } from '#protocols/shared/locks/node/cluster.ts';
import { KLEPPMANN } from '#protocols/shared/locks/node/notes.ts';
import type { DiskOf, MessageOf, ServiceTypes, StateOf } from '#protocols/shared/locks/node/service.ts';
import { sureAmong } from './beliefs.ts';
import {
  accessOf,
  begunGrants,
  BREACHES,
  endedGrants,
  HAND_OVER_ALLOWANCE,
  knowsOrder,
  type BreachParams,
} from './breaches.ts';
import { MOST_LATENCY, type Disturbance, type DisturbanceKind } from './disturbances.ts';
import { inForceAmong } from './ledger.ts';
import type { Assumed, LockProperty, LockObserved, ServiceChecker } from './observed.ts';
import { causeAmong, excuseFor } from './promises.ts';
import { isCalm } from './waiting.ts';

export type ServiceProperty<T extends ServiceTypes = ServiceTypes, O = unknown> = Property<
  StateOf<T>,
  MessageOf<T>,
  DiskOf<T>,
  LockObserved<O>
>;

/** Returns the helpers for defining a service's own properties. */
export function servicePropertyMakers<T extends ServiceTypes, O = unknown>() {
  return propertyMakers<StateOf<T>, MessageOf<T>, DiskOf<T>, LockObserved<O>>();
}

const RECIPES = 'ZooKeeper recipes';
const LEASES = 'Gray and Cheriton 1989';

const writes = (observed: LockObserved) => accessOf(observed)?.kind === 'write';
const grants = (observed: LockObserved) => begunGrants(observed).length > 0;
const believes = ({ beliefs }: LockObserved) => sureAmong(beliefs).length > 0;
const waits = ({ asking }: LockObserved) => Object.keys(asking).length > 0;

/** Each property's source, when it applies, and whether it depends on time. */
const PROPERTIES: {
  readonly [property in LockProperty]: readonly [
    source: string,
    checkers: (observed: LockObserved) => boolean,
    timed?: true,
  ];
} = {
  NoLostUpdate: [KLEPPMANN, writes],
  NoStaleWrite: ['Chubby paper §2.4', (observed) => writes(observed) && knowsOrder(observed)],
  ResourceExclusive: [KLEPPMANN, writes, true],
  OneHolder: [RECIPES, grants],
  BeliefInside: [LEASES, believes, true],
  LeaseInside: [LEASES, ({ beliefs }) => sureAmong(beliefs).some(({ timer }) => timer !== null), true],
  StopsWhenLost: [KLEPPMANN, believes],
  TokensRise: [KLEPPMANN, grants],
  EndsRightly: ['Redis distributed locks', (observed) => endedGrants(observed).length > 0],
  OneEntry: [RECIPES, ({ ledger, before }) => before !== null && ledger.queue.length > 0],
  Watched: [RECIPES, waits, true],
  OneWake: [RECIPES, ({ ledger, before }) => before !== null && before.wakeups !== ledger.wakeups],
  InLine: [RECIPES, grants],
  HandedOn: [LEASES, waits, true],
};

const DEADLINES: { readonly [property in LockProperty]?: Pick<ServiceProperty, 'meetsDeadline' | 'unmetPremise'> } = {
  Watched: {
    meetsDeadline: ({ world }, _was, { asking, unwatched }) =>
      Object.keys(asking).some(
        (client) => unwatched[client] === undefined && clientOf(world.nodes[client])?.current?.phase === 'waiting',
      ),
  },
  HandedOn: {
    meetsDeadline: (_moment, _was, observed, { stalled }) =>
      begunGrants(observed).some(({ client }) => stalled[client] !== undefined),
    unmetPremise: (world, { cluster }) =>
      isCalm(world, cluster) ? null : world.network.latency[1] > MOST_LATENCY ? SLOW_NETWORK : LASTING_FAULT,
  },
};

/** Lost data matters most to a user, followed by two holders, and then by their causes. */
const SEVERITY: { readonly [property in LockProperty]?: number } = {
  NoLostUpdate: 6,
  OneHolder: 5,
  NoStaleWrite: 4,
  BeliefInside: 3,
  ResourceExclusive: 2,
  EndsRightly: 1,
};

type Excused<L extends LockProperty> = BreachParams[L] & {
  readonly because: DisturbanceKind;
  readonly node: NodeId | null;
};

export interface LockPropertyParams extends BreachParams {
  readonly Granted: { readonly client: NodeId; readonly lock: string };
  readonly HandedOver: { readonly client: NodeId; readonly lock: string; readonly other: NodeId };
  readonly Refused: { readonly client: NodeId; readonly lock: string };
  readonly StaleBelief: Excused<'BeliefInside'>;
  readonly TwoHolders: Excused<'OneHolder'>;
}

function unpromised(property: LockProperty) {
  return (observed: LockObserved): Params | null => {
    const found = observed.unpromised.find((one) => one.property === property);
    return found === undefined ? null : { ...found.params, because: found.because.kind, node: found.because.node };
  };
}

const SIGHTINGS: {
  readonly [property in Exclude<keyof LockPropertyParams, LockProperty>]: (observed: LockObserved) => Params | null;
} = {
  Granted: (observed) => firstViolation(begunGrants(observed), ({ client, lock }) => ({ client, lock })),
  HandedOver: (observed) =>
    firstViolation(begunGrants(observed), ({ client, lock, serial }) => {
      const last = observed.ledger.grants.findLast((one) => one.lock === lock && one.serial < serial);
      return last?.end == null || last.client === client ? null : { client, lock, other: last.client };
    }),
  Refused(observed) {
    const access = accessOf(observed);
    return access?.kind === 'write' && !access.accepted ? { client: access.client, lock: access.lock } : null;
  },
  StaleBelief: unpromised('BeliefInside'),
  TwoHolders: unpromised('OneHolder'),
};

/** Returns the properties that this service guarantees, followed by the situations that may be observed. */
export function lockProperties(checker: ServiceChecker): readonly ServiceProperty[] {
  const promised = (Object.keys(PROPERTIES) as LockProperty[]).filter((name) => !checker.without.includes(name));
  const seen = Object.entries(SIGHTINGS).filter(([name]) => name !== 'TwoHolders' || 'OneHolder' in checker.assumes);
  return [
    ...promised.map((name) => propertyNamed(name, checker)),
    ...seen.map(([name, sees]): ServiceProperty => ({
      name,
      kind: 'sometimes',
      source: KLEPPMANN,
      check: (_moment, _was, observed) => sees(observed),
    })),
  ];
}

function propertyNamed(name: LockProperty, checker: ServiceChecker): ServiceProperty {
  const [source, appliesTo, timed] = PROPERTIES[name];
  const breach = BREACHES[name];
  const property: ServiceProperty = {
    name,
    kind: 'always',
    source,
    ...(timed && { timed }),
    appliesTo: (_moment, _was, observed) => appliesTo(observed),
    ...DEADLINES[name],
    severity: SEVERITY[name] ?? 0,
    exemption: (params, observed, { world }) => excuseFor(checker, { property: name, params, observed, world }),
    check: (moment, _was, observed) => breach(observed, moment, checker),
  };
  return name === 'HandedOn' ? withoutLease(property, checker) : property;
}

/** A grant takes several synced writes, for which `HAND_OVER_ALLOWANCE` has room only up to this latency. */
const MOST_DISK_LATENCY_MS = 100;

/** The setting with which a service cannot grant a lock in time, even if nothing fails. */
function obstacleIn({ cluster }: LockObserved): Exemption | null {
  const { diskLatency = 0, waitReplicas = 0 } = cluster.config;
  if (Number(waitReplicas) >= lockServers(cluster).length) return exemptionOf('too-few-replicas');
  return Number(diskLatency) > MOST_DISK_LATENCY_MS ? exemptionOf('slow-disks') : null;
}

/** Without a lease no handover time is guaranteed, so waiting for a crashed holder is a failure but not a violation. */
function withoutLease(property: ServiceProperty, checker: ServiceChecker): ServiceProperty {
  const noLease = (observed: LockObserved) =>
    checker.handOver(observed.cluster, observed) === Infinity ? exemptionOf('no-lease') : null;
  const abandoned = (observed: LockObserved, { now, nodes }: LockWorld) =>
    firstViolation(Object.entries(observed.stalled), ([client, since]) => {
      if (now - since <= HAND_OVER_ALLOWANCE || noLease(observed) === null) return null;
      const lock = wantedBy(clientOf(nodes[client])!);
      const holders = inForceAmong(observed.ledger.grants).filter((grant) => grant.lock === lock);
      return holders.some((grant) => nodes[grant.client]!.status === 'down') ? { client, waited: now - since } : null;
    });
  return {
    ...property,
    notApplicable: (_cluster, observed) => noLease(observed),
    exemption: (params, observed, moment) =>
      noLease(observed) ?? obstacleIn(observed) ?? property.exemption!(params, observed, moment),
    check: (moment, was, observed) => property.check(moment, was, observed) ?? abandoned(observed, moment.world),
  };
}

/** The latest disturbance of one of these kinds; null if there was none. */
export function latestDisturbance(observed: LockObserved, kinds: readonly DisturbanceKind[]): Disturbance | null {
  return observed.disturbances.findLast(({ kind }) => kinds.includes(kind)) ?? null;
}

/** What a service's own property assumes. `withAssumptions` turns it into an exemption. */
interface Conditional {
  readonly assumes?: Assumed;
  /** Whether a failure that depends on one of the disturbances is left out, instead of being reported as not guaranteed. */
  readonly isPremise?: true;
}

/** A property whose failure is not a violation if it depends on one of these disturbances. */
export function guaranteedUnless<P extends object>(kinds: Assumed, property: P): P {
  return { ...property, assumes: kinds } satisfies Conditional;
}

/** A property whose premise is that none of these disturbances gets in the way. It ignores failures that depend on one. */
export function applicableUnless<P extends object>(kinds: readonly DisturbanceKind[], property: P): P {
  const notApplicable = (_cluster: unknown, observed: LockObserved) => latestDisturbance(observed, kinds);
  return { ...property, notApplicable, ...({ assumes: kinds, isPremise: true } satisfies Conditional) };
}

/** Completes a property that was made with `guaranteedUnless` or `applicableUnless`. Its own exemption comes first. */
export function withAssumptions(
  checker: ServiceChecker,
  rules: readonly Rule[],
  declared: ServiceProperty & Conditional,
): ServiceProperty {
  const { assumes, isPremise, ...property } = declared;
  if (assumes === undefined) return declared;
  const causeOf = (params: Params, observed: LockObserved, { world }: LockMoment) => {
    const kinds = typeof assumes === 'function' ? assumes(observed.cluster) : assumes;
    return causeAmong(kinds, checker, { property: property.name, params, observed, world });
  };
  if (isPremise !== true)
    return { ...property, exemption: (...found) => property.exemption?.(...found) ?? causeOf(...found) };
  const guards = rules.filter((rule) => rule.guards.includes(property.name));
  return {
    ...property,
    check(moment, was, observed) {
      const params = property.check(moment, was, observed);
      const cause = params === null ? null : causeOf(params, observed, moment);
      if (cause?.uncertain !== true) return cause === null ? params : null;
      return guards.some(({ id }) => observed.cluster.off.includes(id)) ? params : null;
    },
  };
}
