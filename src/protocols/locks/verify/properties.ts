/** The laws of locks. A law that a service promises only without some disturbance is not broken after one. */
import type { Law } from '#model/plugin.ts';
import type { NodeId, Terms } from '#model/protocol.ts';
import { firstViolation, lawMakers } from '#protocols/kit/verify/properties.ts';
import { KLEPPMANN } from '#protocols/locks/node/notes.ts';
import type { DiskOf, MessageOf, ServiceTypes, StateOf } from '#protocols/locks/node/service.ts';
import { sureAmong } from './beliefs.ts';
import { accessOf, begunGrants, BREACHES, endedGrants, knowsOrder, type BreachTerms } from './breaches.ts';
import type { DisturbanceKind } from './disturbances.ts';
import type { LockLaw, LockObserved, ServiceJudge } from './observed.ts';
import { excuseFor } from './promises.ts';

export type ServiceLaw<T extends ServiceTypes = ServiceTypes, O = unknown> = Law<
  StateOf<T>,
  MessageOf<T>,
  DiskOf<T>,
  LockObserved<O>
>;

/** For the laws that a service has of its own. */
export function serviceLawMakers<T extends ServiceTypes, O = unknown>() {
  return lawMakers<StateOf<T>, MessageOf<T>, DiskOf<T>, LockObserved<O>>();
}

const RECIPES = 'ZooKeeper recipes';
const LEASES = 'Gray and Cheriton 1989';

const writes = (observed: LockObserved) => accessOf(observed)?.kind === 'write';
const grants = (observed: LockObserved) => begunGrants(observed).length > 0;
const believes = ({ beliefs }: LockObserved) => sureAmong(beliefs).length > 0;
const waits = ({ asking }: LockObserved) => Object.keys(asking).length > 0;

/** Where each comes from, when it has something to judge, and whether it speaks of time. */
const LAWS: {
  readonly [law in LockLaw]: readonly [source: string, judges: (observed: LockObserved) => boolean, timed?: true];
} = {
  NoLostUpdate: [KLEPPMANN, writes],
  NoStaleWrite: ['Chubby paper §2.4', (observed) => writes(observed) && knowsOrder(observed)],
  ResourceExclusive: [KLEPPMANN, writes, true],
  OneHolder: [RECIPES, grants],
  BeliefInside: [LEASES, believes, true],
  LeaseInside: [LEASES, believes, true],
  TokensRise: [KLEPPMANN, grants],
  EndsRightly: ['Redis distributed locks', (observed) => endedGrants(observed).length > 0],
  OneEntry: [RECIPES, ({ ledger, before }) => before !== null && ledger.queue.length > 0],
  Watched: [RECIPES, waits, true],
  OneWake: [RECIPES, ({ ledger, before }) => before !== null && before.wakeups !== ledger.wakeups],
  InLine: [RECIPES, grants],
  HandedOn: [LEASES, waits, true],
};

type Excused<L extends LockLaw> = BreachTerms[L] & { readonly because: DisturbanceKind; readonly node: NodeId | null };

export interface LockLawTerms extends BreachTerms {
  readonly Granted: { readonly client: NodeId; readonly lock: string };
  readonly HandedOver: { readonly client: NodeId; readonly lock: string; readonly other: NodeId };
  readonly Refused: { readonly client: NodeId; readonly lock: string };
  readonly StaleBelief: Excused<'BeliefInside'>;
  readonly TwoHolders: Excused<'OneHolder'>;
}

function unpromised(law: LockLaw) {
  return (observed: LockObserved): Terms | null => {
    const found = observed.unpromised.find((one) => one.law === law);
    return found === undefined ? null : { ...found.terms, because: found.because.kind, node: found.because.node };
  };
}

const SIGHTINGS: { readonly [law in Exclude<keyof LockLawTerms, LockLaw>]: (observed: LockObserved) => Terms | null } =
  {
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

/** Those that this service promises, then what may be seen of it. */
export function lockLaws(judge: ServiceJudge): readonly ServiceLaw[] {
  const promised = (Object.keys(LAWS) as LockLaw[]).filter((name) => !judge.without.includes(name));
  const seen = Object.entries(SIGHTINGS).filter(([name]) => name !== 'TwoHolders' || 'OneHolder' in judge.assumes);
  return [
    ...promised.map((name) => lawNamed(name, judge)),
    ...seen.map(([name, sees]): ServiceLaw => ({
      name,
      kind: 'sometimes',
      source: KLEPPMANN,
      check: (_moment, _was, observed) => sees(observed),
    })),
  ];
}

function lawNamed(name: LockLaw, judge: ServiceJudge): ServiceLaw {
  const [source, judges, timed] = LAWS[name];
  const breach = BREACHES[name];
  return {
    name,
    kind: 'always',
    source,
    ...(timed && { timed }),
    judges: (_moment, _was, observed) => judges(observed),
    excused: (observed) => observed.unpromised.some(({ law }) => law === name),
    check(moment, _was, observed) {
      const terms = breach(observed, moment, judge);
      return terms === null || excuseFor(judge, name, terms, observed) !== null ? null : terms;
    },
  };
}
