/** The properties of a load generator, the rules that they depend on, and the sources of the notes. */
import { firstValue } from '#base/sorted-map.ts';
import { findCause } from '#model/cause.ts';
import type { LoadClaims } from '#model/load/load.ts';
import { exemptionOf, type Exemption } from '#model/property.ts';
import type { Millis, NodeId, OpId, RuleId } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import { claims, type PropertyEntry } from '#protocols/shared/kit/verify/properties.ts';
import { guarded, type RuleTable } from '#protocols/shared/kit/verify/rules.ts';
import type {
  GeneratorNoteParams,
  GeneratorRule,
  GeneratorState,
} from '#protocols/shared/load/node/generator-state.ts';
import type { WorkNoteParams } from '#protocols/shared/load/node/work-state.ts';
import { overdueAfter, type Ledger, type LoadObserved } from './observer.ts';

const TIMEOUTS = 'Brooker, Timeouts, retries, and backoff with jitter';
const OVERLOAD = 'Site Reliability Engineering, ch. 21';
const WORKLOADS = 'Open Versus Closed';
const BREAKER = 'Nygard, Release It!';
const QUEUES = 'Fail at Scale';
const LITTLE = 'A Proof for the Queuing Formula';

export interface LoadPropertyParams {
  /** Either request `id` is overdue, or it is null and the client's count of open requests is wrong. */
  RequestsAccountedFor: { node: NodeId; id: OpId | null; limit: Millis; expected: number; actual: number };
  AtMostOneResponse: { node: NodeId; id: OpId };
  ClientRetryBudgetKept: { node: NodeId; id: OpId; budget: number };
  LittlesLaw: { node: NodeId; area: number; latencies: number };
}

export type LoadCondition = 'client-clock' | 'no-client-retry-budget';

const hasEnded = (moment: Moment) => claims(moment, 'request-ended').length > 0;

function ledgerOf({ node }: Moment, { ledgers }: LoadObserved): Ledger | undefined {
  return node === null ? undefined : ledgers[node];
}

/** Only a client's own clock can make its requests look late. */
function skew({ skewed }: LoadObserved, client: unknown): Exemption | null {
  const faults = skewed.map((one) => ({ kind: 'client-clock' satisfies LoadCondition, ...one }));
  return findCause(faults, ({ node }) => node === client);
}

function unaccounted(moment: Moment, observed: LoadObserved): LoadPropertyParams['RequestsAccountedFor'] | null {
  const { node, world } = moment;
  const { lifetime: limit, ledgers } = observed;
  if (observed.overdueAfter !== null && world.now > observed.overdueAfter) {
    const late = Object.keys(ledgers).find((id) => overdueAfter(ledgers[id]!, limit) === observed.overdueAfter)!;
    const { open } = ledgers[late]!;
    return { node: late, id: firstValue(open)!.id, limit, expected: open.size, actual: open.size };
  }
  const expected = ledgerOf(moment, observed)?.open.size;
  if (expected === undefined) return null;
  const actual = (world.nodes[node!]!.state as GeneratorState | null)?.open.size ?? 0;
  return actual === expected ? null : { node: node!, id: null, limit, expected, actual };
}

/** The entries for a protocol's table of properties. `select` finds the `LoadObserved` in what its observer keeps. */
export function loadProperties<S, M, D, G>(
  select: (observed: G) => LoadObserved,
): { readonly [name in keyof LoadPropertyParams]: PropertyEntry<S, M, D, G, LoadPropertyParams[name]> } {
  const onClaims = { kind: 'always', of: 'facts', appliesTo: hasEnded } as const;
  return {
    RequestsAccountedFor: {
      ...onClaims,
      source: TIMEOUTS,
      of: 'moments',
      timed: true,
      meetsDeadline: hasEnded,
      exemption: ({ id, node }, observed) => (id === null ? null : skew(select(observed), node)),
      check: (moment, _was, observed) => unaccounted(moment, select(observed)),
    },
    AtMostOneResponse: {
      ...onClaims,
      source: TIMEOUTS,
      check(moment, _was, observed) {
        const id = ledgerOf(moment, select(observed))?.endedTwice ?? null;
        return id === null ? null : { node: moment.node!, id };
      },
    },
    ClientRetryBudgetKept: {
      ...onClaims,
      source: OVERLOAD,
      waits: (observed) => select(observed).budget > 0,
      appliesTo: (moment) =>
        claims<LoadClaims['request-sent']>(moment, 'request-sent').some(({ attempt }) => attempt > 1),
      notApplicable: (_cluster, observed) =>
        select(observed).budget > 0 ? null : exemptionOf('no-client-retry-budget' satisfies LoadCondition),
      check(moment, _was, observed) {
        const id = ledgerOf(moment, select(observed))?.overspent ?? null;
        return id === null ? null : { node: moment.node!, id, budget: select(observed).budget };
      },
    },
    LittlesLaw: {
      ...onClaims,
      source: LITTLE,
      timed: true,
      exemption: ({ node }, observed) => skew(select(observed), node),
      check(moment, _was, observed) {
        const ledger = ledgerOf(moment, select(observed));
        if (ledger === undefined) return null;
        // Each open request counts with its age.
        const latencies = ledger.latencies + ledger.open.size * ledger.at;
        return latencies === ledger.area ? null : { node: moment.node!, area: ledger.area, latencies };
      },
    },
  };
}

export type FailedRequest = Pick<LoadClaims['request-ended'], 'id' | 'outcome'>;

/** No system guarantees this, so a protocol adds its own `exemption`. */
export const REQUESTS_SUCCEED = {
  kind: 'always',
  source: 'Site Reliability Engineering, ch. 22',
  of: 'facts',
  appliesTo: hasEnded,
  check(moment: Moment): FailedRequest | null {
    const failed = claims<FailedRequest>(moment, 'request-ended').find(({ outcome }) => outcome !== 'ok');
    return failed === undefined ? null : { id: failed.id, outcome: failed.outcome };
  },
} as const;

export const LOAD_RULES: RuleTable<GeneratorRule, keyof LoadPropertyParams> = {
  'request-timeout': guarded(TIMEOUTS, 'RequestsAccountedFor'),
  'discard-late-responses': guarded(TIMEOUTS, 'AtMostOneResponse', 'LittlesLaw'),
  'client-retry-budget': guarded(OVERLOAD, 'ClientRetryBudgetKept'),
};

type NoteOrigin = { readonly source: string; readonly rule: RuleId | null; readonly notable?: true };

const from = (source: string, rule: GeneratorRule | null = null): NoteOrigin => ({ source, rule });
const keyEvent = (origin: NoteOrigin): NoteOrigin => ({ ...origin, notable: true });

/** The entries for `ProtocolPlugin.notes`. */
export const LOAD_NOTES: { readonly [note in keyof (GeneratorNoteParams & WorkNoteParams)]: NoteOrigin } = {
  'load-not-understood': from(WORKLOADS),
  'load-changes': from(WORKLOADS),
  'load-bursts': from(WORKLOADS),
  'load-sends': from(WORKLOADS),
  'load-ends': keyEvent(from(WORKLOADS)),
  'load-times-out': keyEvent(from(TIMEOUTS, 'request-timeout')),
  'load-backs-off': from(TIMEOUTS),
  'load-budget-spent': from(OVERLOAD, 'client-retry-budget'),
  'load-ignores': from(TIMEOUTS, 'discard-late-responses'),
  'load-breaker-opens': keyEvent(from(BREAKER)),
  'load-breaker-rejects': from(BREAKER),
  'load-breaker-tries': from(BREAKER),
  'load-breaker-closes': keyEvent(from(BREAKER)),
  'work-starts': from(QUEUES),
  'work-queued': from(QUEUES),
  'work-wasted': from(QUEUES),
  'work-queue-full': keyEvent(from(QUEUES)),
  'work-expired': from(QUEUES),
  'work-waited-too-long': from(QUEUES),
  'work-cancelled': from(QUEUES),
  'work-slowdown': from(QUEUES),
  'work-not-understood': from(QUEUES),
};
