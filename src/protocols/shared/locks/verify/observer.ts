/** The observer of a lock service: the ledger, the clients' beliefs, the disturbances, and what follows from them. */
import type { Observer } from '#model/property.ts';
import type { Draft, Setting } from '#model/protocol.ts';
import { shallowEqual } from '#model/turn.ts';
import { logProjection, type ServiceLog } from '#protocols/shared/locks/log.ts';
import { lockServers } from '#protocols/shared/locks/node/cluster.ts';
import type { DiskOf, MessageOf, ServiceTypes, StateOf } from '#protocols/shared/locks/node/service.ts';
import { withBeliefs } from './beliefs.ts';
import { BREACHES, endedGrants } from './breaches.ts';
import { NO_COUNTS, withCounts } from './counts.ts';
import { initialDamage, withDamage } from './damage.ts';
import {
  disturbancesIn,
  earlyTimers,
  ofNetwork,
  withDisturbances,
  type Disturbance,
  type IsEarly,
} from './disturbances.ts';
import { EMPTY_LEDGER, withChanges, withClaims } from './ledger.ts';
import type { LockProperty, LockObserved, ServiceChecker, Unpromised } from './observed.ts';
import { withCuts, withPeriods } from './periods.ts';
import { conditionalProperties, excuseFor } from './promises.ts';
import type { LockMoment, LockWorld } from './records.ts';
import { waitingIn } from './waiting.ts';

type Types = ServiceTypes;

export function lockObserver(
  checker: ServiceChecker,
  settings: readonly Setting[],
  log: ServiceLog | undefined,
): Observer<StateOf<Types>, MessageOf<Types>, DiskOf<Types>, LockObserved> {
  const conditional = conditionalProperties(checker);
  const isEarly = earlyTimers('run', checker.timedBy);
  return {
    initial({ servers, clients, off, config: given, network, uncorrected }) {
      const config = Object.fromEntries(settings.map(({ key, value }) => [key, given[key] ?? value]));
      const cluster = { servers, clients, off, config, ...(uncorrected && { uncorrected }) };
      const disturbances = ofNetwork(network).map((kind) => ({ kind, node: null, at: 0 }));
      return {
        cluster,
        now: 0,
        ledger: EMPTY_LEDGER,
        before: null,
        beliefs: [],
        periods: [],
        cuts: [],
        expiredEarly: null,
        disturbances,
        damage: initialDamage(disturbances),
        unpromised: [],
        stalled: {},
        unwatched: {},
        asking: {},
        counts: NO_COUNTS,
        own: checker.observer?.initial(cluster) ?? null,
        log: log?.checker.initial(lockServers(cluster)) ?? null,
      };
    },
    observe(observed, moment, was) {
      const next: Draft<LockObserved> = observeLedger(checker, log, isEarly, observed, moment, was);
      next.now = moment.world.now;
      next.beliefs = withBeliefs(observed.beliefs, moment, was);
      for (const grant of endedGrants(next))
        if (grant.end!.why === 'expired' && checker.expiredEarly?.(grant, moment, next)) next.expiredEarly = grant.id;
      next.counts = withCounts(observed, next, moment);
      const { asking, stalled, unwatched } = waitingIn(moment.world, next, checker);
      next.asking = asking;
      next.stalled = stalled;
      next.unwatched = unwatched;
      next.periods = withPeriods(observed.periods, moment, was);
      if (moment.world.links !== was.links) next.cuts = withCuts(observed.cuts, observed.cluster, moment.world);
      if (next.disturbances.length > 0) next.unpromised = withUnpromised(checker, conditional, next, moment);
      return shallowEqual(observed, next) ? observed : next;
    },
  };
}

/** Tracks only what the safety properties need, which is all that model checking keeps. */
export function observeLedger(
  checker: ServiceChecker,
  log: ServiceLog | undefined,
  isEarly: IsEarly,
  observed: LockObserved,
  moment: LockMoment,
  was: LockWorld,
): LockObserved {
  const next = draftOf(observed);
  if (log !== undefined)
    next.log = log.checker.observe(observed.log, logProjection.moment(moment), logProjection.world(was));
  const begun = disturbancesIn(observed.cluster, moment, was, isEarly);
  next.disturbances = withDisturbances(observed.disturbances, begun);
  if (observed.damage !== null) {
    const isForward = moment.choice?.type === 'clock' && (moment.choice.jump ?? 0) > 0;
    const noticed = begun.filter(
      ({ kind, node }) =>
        kind !== 'clock-jump' || checker.noticesJump?.(node!, moment.world, observed.cluster, isForward) !== false,
    );
    next.damage = withDamage(observed.damage, noticed, observed.cluster, moment, was);
  }
  next.ledger = withClaims(observed.ledger, moment);
  if (checker.changes !== undefined)
    next.ledger = withChanges(next.ledger, checker.changes(moment, was, next), moment.world.now);
  next.before = next.ledger === observed.ledger ? null : observed.ledger;
  if (checker.observer !== undefined) next.own = checker.observer.observe(next, moment, was);
  return next;
}

/** Lists the fields explicitly, because this runs at every moment and a spread is several times slower. */
function draftOf(observed: LockObserved): Draft<LockObserved> {
  return {
    cluster: observed.cluster,
    now: observed.now,
    ledger: observed.ledger,
    before: observed.before,
    beliefs: observed.beliefs,
    periods: observed.periods,
    cuts: observed.cuts,
    expiredEarly: observed.expiredEarly,
    disturbances: observed.disturbances,
    damage: observed.damage,
    unpromised: observed.unpromised,
    stalled: observed.stalled,
    unwatched: observed.unwatched,
    asking: observed.asking,
    counts: observed.counts,
    own: observed.own,
    log: observed.log,
  };
}

function withUnpromised(
  checker: ServiceChecker,
  properties: readonly LockProperty[],
  observed: LockObserved,
  moment: LockMoment,
): readonly Unpromised[] {
  let { unpromised } = observed;
  for (const property of properties) {
    const params = unpromised.some((one) => one.property === property)
      ? null
      : BREACHES[property](observed, moment, checker);
    const because = params === null ? null : excuseFor(checker, { property, params, observed, world: moment.world });
    // A rule that is switched off may be the real cause.
    if (because === null || (because.uncertain === true && observed.cluster.off.length > 0)) continue;
    const { kind, node, at } = because as Disturbance;
    unpromised = [...unpromised, { property, params: params!, at: moment.world.now, because: { kind, node, at } }];
  }
  return unpromised;
}
