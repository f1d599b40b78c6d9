/** Keeps its own account of each client's requests, from the claims and the true time, for the properties to compare. */
import { withField } from '#base/copies.ts';
import { EMPTY_SORTED, firstValue, valueAt, withoutValue, withValue, type SortedMap } from '#base/sorted-map.ts';
import type { LoadClaims } from '#model/load/load.ts';
import type { Draft, Fact, Millis, NodeId, OpId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { longestBackoff, RETRY_COST, RETRY_RESERVE } from '#protocols/shared/load/node/requests.ts';
import { completeConfig, type GeneratorConfig } from '#protocols/shared/load/node/settings.ts';

export interface Ledger {
  readonly open: SortedMap<{ readonly id: OpId; readonly begun: Millis }>;
  /** When the client last resumed, or null while it is paused. */
  readonly runningSince: Millis | null;
  /** The number of open requests, integrated over time until `at`. */
  readonly area: number;
  readonly at: Millis;
  /** The sum of the latencies that the client reported, minus the sum of the open requests' start times. */
  readonly latencies: number;
  readonly tokens: number;
  /** The latest request that ended although it was not open, and the latest retry that exceeded the budget. */
  readonly endedTwice: OpId | null;
  readonly overspent: OpId | null;
}

export interface LoadObserved {
  /** The longest time that the timeouts and retries allow a request to stay open. */
  readonly lifetime: Millis;
  readonly budget: number;
  readonly ledgers: { readonly [client: NodeId]: Ledger };
  /** After this time the oldest open request is overdue. */
  readonly overdueAfter: Millis | null;
  /** The clients whose clocks were changed. Their timeouts and latencies no longer match the true time. */
  readonly skewed: readonly { readonly node: NodeId; readonly at: Millis }[];
}

const NEW_LEDGER: Ledger = {
  open: EMPTY_SORTED,
  runningSince: 0,
  area: 0,
  at: 0,
  latencies: 0,
  tokens: RETRY_RESERVE * RETRY_COST,
  endedTwice: null,
  overspent: null,
};

function lifetimeOf(config: GeneratorConfig): Millis {
  let total = config.clientTimeout;
  for (let attempt = 1; attempt <= config.clientRetries; attempt++)
    total += longestBackoff(config, attempt) + config.clientTimeout;
  return config.clientDeadline > 0 ? Math.min(total, config.clientDeadline) : total;
}

export function initialLoadObserved(scenario: Pick<Scenario, 'config' | 'clients'>): LoadObserved {
  const config = completeConfig(scenario);
  const ledgers = Object.fromEntries(scenario.clients.map((client) => [client, NEW_LEDGER]));
  return { lifetime: lifetimeOf(config), budget: config.clientRetryBudget, ledgers, overdueAfter: null, skewed: [] };
}

/** Returns the same object if no client was involved. */
export function observeLoad(observed: LoadObserved, { node, choice, refused, effects, world }: Moment): LoadObserved {
  const client = node ?? (refused === null && choice !== null && 'node' in choice ? choice.node : null);
  const was = client === null ? undefined : observed.ledgers[client];
  if (client === null || was === undefined) return observed;
  const { now } = world;
  if (world.nodes[client]!.status === 'down') return withLedger(observed, client, NEW_LEDGER);
  if (choice?.type === 'clock')
    return {
      ...observed,
      skewed: [...observed.skewed.filter((one) => one.node !== client), { node: client, at: now }],
    };
  if (choice?.type === 'pause') return withLedger(observed, client, { ...was, runningSince: null });
  if (choice?.type === 'resume') return withLedger(observed, client, { ...was, runningSince: now });
  const { open, runningSince, latencies, tokens, endedTwice, overspent } = was;
  const area = was.area + open.size * (now - was.at);
  const ledger: Draft<Ledger> = { open, runningSince, area, at: now, latencies, tokens, endedTwice, overspent };
  for (const effect of effects) if (effect.type === 'fact') record(ledger, effect.fact, observed.budget);
  return withLedger(observed, client, ledger);
}

function record(ledger: Draft<Ledger>, fact: Fact, budget: number): void {
  if (fact.type !== 'claims') return;
  if (fact.claim === 'request-begun') {
    const { id, number } = fact.with as LoadClaims['request-begun'];
    ledger.open = withValue(ledger.open, number, { id, begun: ledger.at });
    ledger.latencies -= ledger.at;
    ledger.tokens = Math.min(RETRY_RESERVE * RETRY_COST, ledger.tokens + budget);
  } else if (fact.claim === 'request-sent') {
    const { id, attempt } = fact.with as LoadClaims['request-sent'];
    if (attempt > 1 && budget > 0 && (ledger.tokens -= RETRY_COST) < 0) ledger.overspent = id;
  } else if (fact.claim === 'request-ended') {
    const { id, number, latency } = fact.with as LoadClaims['request-ended'];
    const begun = valueAt(ledger.open, number)?.begun;
    if (begun === undefined) ledger.endedTwice = id;
    ledger.open = withoutValue(ledger.open, number);
    ledger.latencies += latency + (begun ?? 0);
  }
}

/** The time after which the client's oldest open request is overdue. Timers do not fire while a client is paused. */
export function overdueAfter({ open, runningSince }: Ledger, lifetime: Millis): Millis | null {
  const oldest = firstValue(open);
  return oldest === undefined || runningSince === null ? null : Math.max(oldest.begun, runningSince) + lifetime;
}

function withLedger(observed: LoadObserved, client: NodeId, ledger: Ledger): LoadObserved {
  const { lifetime, budget, skewed } = observed;
  const ledgers = withField(observed.ledgers, client, ledger);
  let soonest: Millis | null = null;
  for (const other in ledgers) {
    const time = overdueAfter(ledgers[other]!, lifetime);
    if (time !== null && (soonest === null || time < soonest)) soonest = time;
  }
  return { lifetime, budget, ledgers, overdueAfter: soonest, skewed };
}
