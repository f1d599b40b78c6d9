/**
 * The model checking setup for a lock service. It uses one lock server, so that it explores the service rather than its
 * log.
 */
import type { RuleId } from '#model/protocol.ts';
import type { SearchConfig } from '#model/search-config.ts';
import { setupsOf, type SetupChange, type SetupsByRule } from '#protocols/shared/kit/verify/search.ts';
import type { ServiceLog } from '#protocols/shared/locks/log.ts';
import type { ReplicaState } from '#protocols/shared/locks/node/replicated.ts';
import type { DiskOf, MessageOf, ServiceTypes, StateOf } from '#protocols/shared/locks/node/service.ts';
import { earlyTimers } from './disturbances.ts';
import type { LockObserved, ServiceChecker } from './observed.ts';
import { observeLedger } from './observer.ts';
import { PROTECTION_OF } from './rules.ts';

/**
 * `usual` mainly lists the timers that must fire for anything to happen. `byRule` adds what is needed to expose each
 * missing rule, and under `default` the tighter bounds within which the default search finishes.
 */
export interface ServiceSearch {
  readonly usual: SetupChange;
  readonly byRule?: SetupsByRule<RuleId>;
  /** See `SearchConfig.epochs`. */
  readonly epochs?: readonly string[];
}

/** The setup for the rule `stop-when-lost`, in which the client's `timer` makes its library report a lost lock. */
export function lossBy(timer: string, config: SetupChange['config'] = {}): SetupsByRule<RuleId> {
  return { 'stop-when-lost': { clients: 1, commands: ['cycle x'], clientTimers: ['work', 'write', timer], config } };
}

const USUAL = { servers: 2, clients: 2, commands: ['cycle x', 'cycle x'], asks: ['n1'] };

const BY_RULE = Object.fromEntries(
  Object.entries(PROTECTION_OF).map(([rule, protection]) => [
    rule,
    { config: { protection }, bounds: { crashes: Number(rule === 'persist-highest') } },
  ]),
);

type Types = ServiceTypes;

export function lockSearch(
  name: string,
  checker: ServiceChecker,
  { usual, byRule, epochs = [] }: ServiceSearch,
  log: ServiceLog | undefined,
): SearchConfig<StateOf<Types>, MessageOf<Types>, DiskOf<Types>, LockObserved> {
  const isEarly = earlyTimers('search', checker.timedBy);
  const whole = {
    ...USUAL,
    ...usual,
    clientTimers: ['work', 'write', ...(usual.clientTimers ?? [])],
    bounds: { requests: 2, timeouts: 5, ...usual.bounds },
  };
  return {
    ...setupsOf(name, whole, { ...BY_RULE, ...byRule }),
    symmetric: () => [],
    sets: [],
    epochs,
    goals: ['Granted'],
    epochOf: log
      ? (state) => (state.kind === 'server' ? log.checker.epochOf((state as ReplicaState<unknown>).log) : 0)
      : () => 0,
    observe: (observed, moment, was) =>
      observeLedger(
        checker,
        log,
        isEarly,
        observed.damage === null ? observed : { ...observed, damage: null },
        moment,
        was,
      ),
    forget: (observed) => ({
      ...observed,
      before: null,
      damage: null,
      ledger: { ...observed.ledger, renewals: [] },
      own: checker.observer?.forget?.(observed.own) ?? observed.own,
    }),
  };
}
