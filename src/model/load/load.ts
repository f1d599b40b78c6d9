/**
 * Measured runs. A load generator reports its requests as claims, `checks/measure` summarises them while the ordinary
 * kernel runs, and the page and the command line show the summaries. Everything here except `Measurable` is plain data.
 */
import type { Bottleneck, ChecklistItemOf, Design, DesignWarning } from './design-review.ts';
import type { Localized } from '#model/language.ts';
import type { HoldUps, LatencyParts, LatencyTracer, TracedRequests } from './latency-parts.ts';
import type { Course, HeadlineWriter, Overload, PlanMark, Unserved } from './load-headline.ts';
import type { Outage, OutageLog, OutageWatch } from './outage.ts';
import type { Exemption, PropertyState } from '#model/property.ts';
import type { Millis, NodeId, OpId, Params } from '#model/protocol.ts';
import type { Choice } from '#model/choice.ts';
import type { Sentence } from '#model/sentence.ts';
import type { Scenario } from '#model/trace.ts';
import type { Finding, HealthMark, Tally, Traffic } from './traffic.ts';
import type { Moment, World } from '#model/world.ts';

export const BUCKET_MS = 100;
export const CHECKPOINT_MS = 1_000;

export const LOAD_LIMITS = {
  /** Requests per second, from all clients together. */
  rate: 10_000,
  users: 10_000,
  durationMs: 3_600_000,
  /** Requests per run. */
  requests: 5_000_000,
  /** Open and queued requests. A run stops when it has more. */
  backlog: 100_000,
  /** A run stops when one second has more than either of these, as when users who never think are refused instantly. */
  eventsPerSecond: 500_000,
  requestsPerSecond: 50_000,
  /** Messages in flight to one node. Further ones are lost. */
  inbox: 1_024,
  /** A run with at most this many requests is also given to the linearizability checker. */
  historyRequests: 2_000,
  /** Marks for servers that leave a pool or return to it. Later changes are only counted. */
  healthMarks: 100,
} as const;

/**
 * `refused`: it was rejected without being executed, by a server or by the client's circuit breaker. `failed`: the
 * response was an error. `unknown`: it timed out, or its client crashed.
 */
export type RequestOutcome = 'ok' | 'refused' | 'failed' | 'unknown';

/** The claims that a load generator makes. A request begins once, is sent any number of times, and ends once. */
export interface LoadClaims {
  'request-begun': { id: OpId; number: number };
  'request-sent': { id: OpId; attempt: number };
  /** `latency` counts from the start of the first attempt, and `intendedLatency` from when that should have been. */
  'request-ended': { id: OpId; number: number; outcome: RequestOutcome; latency: Millis; intendedLatency: Millis };
}

/** `begun` is the offered load. `sent` counts attempts, so it includes the clients' retries. */
export type Counts = { readonly [count in 'begun' | 'sent' | RequestOutcome]: number };

/** Latencies in whole milliseconds. See `histogram.ts` for its precision, merging and percentiles. */
export interface Histogram {
  readonly count: number;
  readonly sum: Millis;
  readonly max: Millis;
  /** The lowest latency of each non-empty bin, in ascending order. */
  readonly values: readonly Millis[];
  readonly counts: readonly number[];
}

/**
 * Numbers that describe one node. A node that does work has the levels `queue` (requests waiting) and `active` (requests
 * being served), and the counters `served`, `wasted` (served too late or after a cancellation), `rejected` and `busyMs`
 * (time spent working, divided by the number of workers). A proxy has the levels `open` (requests that it has not
 * responded to) and `waiting` (those without a connection). A plugin may add others.
 */
export type Gauges = { readonly [name: string]: number };

/** What happened from `at` until just before `at + BUCKET_MS`. A request's outcome counts when the request ends. */
export interface Bucket extends Counts, Partial<TracedRequests> {
  readonly at: Millis;
  /** The requests that were open at the end. */
  readonly open: number;
  /** The latencies of the successful requests. */
  readonly latency: Histogram;
  /** The same from the intended start. It is the same object as `latency` if no request started late. */
  readonly intendedLatency: Histogram;
  /** Levels at the end, and the increase of each counter. A node that is down has no entry. */
  readonly gauges: { readonly [node: NodeId]: Gauges };
  readonly marks: readonly Mark[];
  /** Present if some requests ended without success. */
  readonly unserved?: readonly Unserved[];
  /** Present if the run was measured for a plugin's live picture. */
  readonly frame?: Frame;
  /** The outages since the start of the run. Present if they changed in this bucket. */
  readonly outageLog?: OutageLog;
}

/** The state at the end of a bucket that gauges do not show. A plugin adds its own fields; see `live-picture.ts`. */
export interface Frame {
  /** The wrong answers since the start of the run, by property. */
  readonly wrongAnswers: WrongAnswers['byProperty'];
}

/** A node makes the claim `command-ignored` if it cannot carry out an operator's command. The note explains why. */
export type IgnoredCommand = { readonly note: string; readonly params: Params };

/** Something to mark on the time axis. */
export type Mark = { readonly at: Millis } &
  /** A line that names a zone or several nodes is in `line`, and can have one mark per node. */
  (
    | (PlanMark & { readonly line?: Choice })
    | { readonly kind: 'leader'; readonly node: NodeId }
    | HealthMark
    /** The node's own code threw. */
    | { readonly kind: 'error'; readonly node: NodeId; readonly error: string }
    | ({ readonly kind: 'ignored'; readonly node: NodeId } & IgnoredCommand)
    /** The first failure of a property. */
    | { readonly kind: 'property'; readonly property: string; readonly guaranteed: boolean }
  );

/** In milliseconds. */
export type LatencySummary = { readonly [figure in 'mean' | 'p50' | 'p90' | 'p95' | 'p99' | 'max']: number };

/**
 * `open`: requests arrive at a rate, whatever happens to earlier ones. `closed`: each user waits for the response and then
 * thinks. `paced`: requests are due at a rate, but wait until one of the users is free, as in many benchmark tools.
 */
export type Loop = 'open' | 'closed' | 'paced';

/** The load of all clients together. */
export interface LoadSummary {
  readonly loop: Loop;
  /** Requests per second. It is 0 for a closed loop. */
  readonly rate: number;
  readonly users: number;
  readonly think: Millis;
  /** True if ramps, bursts or the plan change the load. The other fields then describe the highest load. */
  readonly varies: boolean;
}

/** A property's state after a measured run. It is a `PropertyResult` with the time of the failure. */
export interface MeasuredProperty {
  readonly name: string;
  readonly state: PropertyState;
  readonly failure: { readonly property: string; readonly seq: number | null; readonly params: Params } | null;
  readonly exemption: Exemption | null;
  readonly unchecked: 'no-case' | 'undecided' | 'timed' | 'no-history' | null;
  readonly at: Millis | null;
}

/** A response that a check found to be wrong. The violation text of `property` explains `params`. */
export interface WrongAnswer {
  readonly at: Millis;
  readonly seq: number;
  readonly property: string;
  readonly params: Params;
}

/** They are counted whether or not the settings guarantee the property. */
export interface WrongAnswers {
  readonly total: number;
  readonly byProperty: { readonly [property: string]: number };
  /** In the order of their events. A plugin may list only the first 100,000 of each property. */
  readonly listed: readonly WrongAnswer[];
  /** The lost writes that no restore has brought back by the end of the run. */
  readonly missingWrites: number;
}

/** The verdict of the general linearizability checker. It is 'unknown' if the search reached its limit. */
export interface Linearizability {
  readonly verdict: boolean | 'unknown';
  readonly operations: number;
  /** The first request that no order explains, and the time of its response, if the search has found it. */
  readonly op: OpId | null;
  readonly at: Millis | null;
}

/** The counts cover the whole run, so that begun = ok + refused + failed + unknown + open. */
export interface Report extends Counts {
  readonly open: number;
  readonly load: LoadSummary;
  /** The virtual time that was measured. */
  readonly duration: Millis;
  /** Why the run ended early: the caller asked for it, or it reached one of `LOAD_LIMITS`. */
  readonly stopped: 'cancelled' | 'backlog' | 'eventsPerSecond' | 'requests' | null;
  /** The time at the start that `throughput`, the latencies and `nodes` leave out. */
  readonly warmUp: Millis;
  /** Successful requests per second. */
  readonly throughput: number;
  /** Null if no request succeeded after the warm-up. */
  readonly latency: LatencySummary | null;
  readonly intendedLatency: LatencySummary | null;
  readonly histogram: Histogram;
  /** The mean of each level and the total of each counter. */
  readonly nodes: { readonly [node: NodeId]: Gauges };
  /** The requests in the nodes' queues at the end, and whether that number was still growing. */
  readonly backlog: { readonly queued: number; readonly growing: boolean };
  /** Messages that were lost because too many were in flight to one node. */
  readonly overflowed: number;
  readonly properties: readonly MeasuredProperty[];
  /** These three are present if the plugin traces its requests. The parts are means, and add up to `latency.mean`. */
  readonly latencyParts?: LatencyParts | null;
  /** For the whole run. `open` counts the requests that were open at the end, by their last router. */
  readonly holdUps?: HoldUps & { readonly open: Tally<NodeId> };
  /** Whether the number of open requests was still growing at the end, wherever they were waiting. */
  readonly openGrowing?: boolean;
  /** Present if the plugin counts it. */
  readonly traffic?: Traffic;
  /** Present if the plugin checks every response. */
  readonly wrongAnswers?: WrongAnswers;
  /** Present if the plugin exports its history and the run had at most `LOAD_LIMITS.historyRequests` requests. */
  readonly linearizability?: Linearizability;
  readonly marks: readonly Mark[];
  /** The longest comes first. */
  readonly outages: readonly Outage[];
  readonly course: Course;
  readonly events: number;
  /** Eight hex digits that depend on the time, outcome and latency of every request. */
  readonly checksum: string;
}

/** The state of a run before any event at time `at` or later. It survives `structuredClone`. */
export interface Checkpoint {
  readonly at: Millis;
  readonly world: World;
  /** The state of the property checks. `checks/measure/checkpoints.ts` restores it. */
  readonly checks: unknown;
  /** The state of the measurement, if it can be resumed from here. */
  readonly meter?: unknown;
}

/** One point of the latency-throughput curve. */
export interface SweepPoint extends Pick<Report, 'throughput' | 'latency' | 'stopped'> {
  readonly rate: number;
  /** The share of the ended requests that did not succeed, from 0 to 1. */
  readonly errors: number;
  /** The queues were still growing, so the latency depends on the length of the run. */
  readonly overloaded: boolean;
}

/** A way in which a system differs from what the queueing formulas assume. */
export type TheoryCaveat =
  | 'arrivals'
  | 'routing'
  | 'unequal-servers'
  | 'queue-policy'
  | 'retries'
  | 'approximation'
  | 'short-service';

/** Poisson arrivals that are split at random between equal first-in, first-out queues. */
export interface QueueModel {
  readonly queues: number;
  /** Workers per queue. */
  readonly workers: number;
  readonly serviceMs: number;
  /** The squared coefficient of variation of the service time: 0 if it is constant, 1 if it is exponential. */
  readonly variation: number;
  /** The mean time that a request and its response spend on the network. */
  readonly networkMs: number;
  /** The requests per second at which the first queue is full, if the formulas' even split does not give that. */
  readonly capacity?: number;
  /** Empty if the formulas describe the system exactly. */
  readonly caveats: readonly TheoryCaveat[];
}

/** A ready-made measured run. Its variants put the same load and faults on other settings, for comparison. */
export interface Experiment {
  readonly id: string;
  readonly scenario: Scenario;
  readonly until: Millis;
  readonly warmUp?: Millis;
  readonly variants?: readonly { readonly id: string; readonly scenario: Scenario }[];
}

export type ChecklistItem = ChecklistItemOf<Report>;

/** Sees every event of a measured run. What `save` returns must survive `structuredClone`, and must not change later. */
export interface TrafficCounter {
  add(moment: Moment, was: World): void;
  save(): unknown;
  totals(): Traffic;
}

/** What a plugin provides so that its runs can be measured. `measurableWith` in `protocols/shared/load` builds one. */
export interface Measurable<S = unknown> {
  /** Returns null for a node with nothing to show. `clock` is the node's own clock. */
  gauges(state: S, clock: Millis): Gauges | null;
  /** The gauges that only grow while a node is up. The others are levels. */
  readonly counters: readonly string[];
  /** The requests that a client has begun and not ended. */
  openRequests(state: S): number;
  /** Reads the wrong answers so far from the state of the plugin's observer. */
  wrongAnswers?(observed: unknown): WrongAnswers;
  /** `saved` comes from the counter of a run that is resumed. */
  countTraffic?(scenario: Scenario, mark: (mark: Mark) => void, saved: unknown): TrafficCounter;
  /** `saved` comes from the tracer of a run that is resumed. */
  traceLatency?(scenario: Scenario, saved: unknown): LatencyTracer;
  /** The time that a healthy system needs to start, which the default warm-up covers. */
  startUp?(scenario: Scenario): Millis;
  /** What the counts show about the run's errors. */
  explain?(scenario: Scenario, report: Report): readonly Finding[];
  watchOutages?(scenario: Scenario): OutageWatch;
  /** Returns null if nothing was overloaded, and undefined to let the queues decide. */
  overload?(scenario: Scenario, report: Report): Overload | null | undefined;
  readonly writer: Localized<HeadlineWriter>;
  load(scenario: Scenario): LoadSummary;
  /** The same system under a steady open load, without the plan's lines that set the load. */
  atRate(scenario: Scenario, rate: number): Scenario;
  /** Returns null if no queueing formula comes close. */
  queueModel(scenario: Scenario): QueueModel | null;
  /** The first one is the default. */
  readonly experiments: readonly Experiment[];
  /** The texts of the experiments and their variants, by id. `ID/main` can name the run that variants are compared with. */
  readonly titles: Localized<{ readonly [id: string]: { readonly title: string; readonly watch: string } }>;
  /** The first one is the default. */
  readonly designs?: readonly Design[];
  /** The risks of the scenario's settings, the most serious first. */
  warnings?(scenario: Scenario): readonly DesignWarning[];
  /** Tests of the scenario's settings, in the order of their kinds. They replace its faults with their own. */
  checklist?(scenario: Scenario): readonly ChecklistItem[];
  bottleneck?(scenario: Scenario, report: Report): Bottleneck;
  /** Why the requests that ended between two times were slow or failed. `buckets` are those of the whole run so far. */
  explainSpike?(scenario: Scenario, buckets: readonly Bucket[], from: Millis, to: Millis): readonly Sentence[];
}
