/** The options and the results of `measure`, `sweep` and `checklist`. All times are virtual milliseconds. */
import type { PropertyStates, RunOptions } from './types.ts';

export interface MeasureOptions extends Omit<RunOptions, 'until' | 'events'> {
  /** A ready-made design of the store. It replaces the scenario's settings, except for its load. */
  readonly design?: string | undefined;
  /**
   * Requests per second in an open loop. If nothing gives a load, the balancer gets 70% of its servers' capacity, and the
   * store gets a closed loop of 1,000 users.
   */
  readonly rate?: number | undefined;
  /** Without `rate`, this many users form a closed loop. With it, the requests come from this many users. */
  readonly users?: number | undefined;
  /** The mean time that a user of a closed loop waits between a response and the next request. The default is 1,000. */
  readonly think?: number | undefined;
  /** The default is 20,000 or the length of the scenario, or 5,000 after the plan if that ends later. */
  readonly duration?: number | undefined;
  /** The time that the throughput and the latencies leave out. The default is a tenth of the run, and at most 5,000. For the store it also covers the first elections, up to half the run. */
  readonly warmUp?: number | undefined;
  /** Adds `buckets` to the result. */
  readonly buckets?: boolean | undefined;
}

/** Percentiles are exact below 2,048 ms, and within 0.1% above that. */
export type Latency = { readonly [figure in 'mean' | 'p50' | 'p90' | 'p95' | 'p99' | 'max']: number };

export interface RequestCounts {
  /** The offered load. */
  readonly begun: number;
  /** Attempts, including the clients' retries. */
  readonly sent: number;
  /** The number of successful requests. */
  readonly ok: number;
  /** Rejected without being executed. */
  readonly refused: number;
  /** Ended with an error response. */
  readonly failed: number;
  /** Timed out, or lost when their client crashed. */
  readonly unknown: number;
  /** Not ended yet. */
  readonly open: number;
  /** The latency of the successful requests, or null if there were none. */
  readonly latency: Latency | null;
  /** The same from the time at which each request should have been sent. */
  readonly intendedLatency: Latency | null;
}

/** For each node, numbers such as `queue`, `served`, `wasted`, `rejected` and `busyMs`. */
export type NodeGauges = { readonly [node: string]: { readonly [gauge: string]: number } };

type Tally = { readonly [kind: string]: number | undefined };

/** What the clients and the balancers saw in the whole run. A kind that did not occur has no entry. */
interface Traffic {
  /** By HTTP status. `closed` is a connection that ended without one. */
  readonly responses: Tally;
  readonly clientTimeouts: number;
  /** The clients' timeouts that came before the balancer's `connect`, `response` or `queue` timeout. */
  readonly cutShort: Tally;
  readonly retries: number;
  readonly hedges: number;
  /** By reason, the requests that a balancer rejected itself, and the failures that it passed on instead of retrying. */
  readonly rejections: Tally;
  readonly notRetried: Tally;
  /** The POST requests that servers executed more than once. */
  readonly repeatedWrites: number;
  readonly servers: {
    readonly [node: string]: {
      readonly tries: number;
      /** By `connect-error`, `connect-timeout`, `reset`, `timeout` or HTTP status. */
      readonly errors: Tally;
      /** The tries that were still open when their client stopped waiting. */
      readonly abandoned: number;
      /** The tries that timed out or were abandoned while it had a backlog, and the longest queue that one of them met. */
      readonly backlogTimeouts: number;
      readonly longestBacklog: number;
      readonly ejections: number;
      readonly markedDown: number;
      /** Its state whenever a request was rejected because no server was available. */
      readonly unavailable: Tally;
    };
  };
  /** The changes of servers' health that `marks` has no room for. */
  readonly unmarked: number;
}

/** A period in which a shard, or every node of another part, could not serve. */
interface Outage {
  readonly part: 'shard' | 'balancers' | 'routers' | 'servers' | 'clients';
  /** The shard, or the only node of another part. */
  readonly name: string | null;
  readonly nodes: readonly string[];
  /** How many of the nodes were running. */
  readonly running: number;
  /** Such as `no-majority` or `leader-crashed`. */
  readonly cause: string;
  /** True if the shard's copies could still answer reads. */
  readonly isWritesOnly: boolean;
  readonly from: number;
  /** The end of the run if the outage is ongoing. */
  readonly to: number;
  readonly isOngoing: boolean;
}

/** The counts cover the whole run, and `begun` is the sum of `ok`, `refused`, `failed`, `unknown` and `open`. */
export interface MeasureResult extends RequestCounts, PropertyStates {
  readonly protocol: string;
  readonly seed: number;
  /** What the page leads with, and the sentences below it. */
  readonly headline: {
    readonly kind: 'wrong' | 'outage' | 'overload' | 'failures' | 'degraded' | 'healthy';
    readonly text: string;
    readonly lines: readonly string[];
  };
  /** The longest comes first. At most 100 that have ended are listed. */
  readonly outages: readonly Outage[];
  /** If `varies` is true, the other fields describe the highest load. */
  readonly load: {
    readonly loop: 'open' | 'closed' | 'paced';
    readonly rate: number;
    readonly users: number;
    readonly think: number;
    readonly varies: boolean;
  };
  readonly duration: number;
  /** The time at the start that `throughput`, the latencies, `histogram` and `nodes` leave out. */
  readonly warmUp: number;
  /** The limit that ended the run early, or null. */
  readonly stopped: 'cancelled' | 'backlog' | 'eventsPerSecond' | 'requests' | null;
  /** Successful requests per second. */
  readonly throughput: number;
  readonly histogram: readonly (readonly [latency: number, requests: number])[];
  /** The mean of each level, such as `queue`, and the total of each counter, such as `served`. */
  readonly nodes: NodeGauges;
  /** The requests in all queues at the end, and whether that number was still growing. */
  readonly backlog: { readonly queued: number; readonly growing: boolean };
  /** Messages that were lost because too many were in flight to one node. */
  readonly overflowed: number;
  /** The plan's lines, new leaders, servers that leave a pool or return, exceptions in nodes, and the first failure of each property. */
  readonly marks: readonly { readonly at: number; readonly kind: string; readonly text: string }[];
  /** Only the balancer has these two. `causes` explains errors from the counts, and is empty if they show no cause. */
  readonly traffic?: Traffic;
  readonly causes?: readonly { readonly kind: string; readonly text: string }[];
  /** Sentences about anything that limits what the numbers mean. */
  readonly warnings: readonly string[];
  readonly events: number;
  /** The same options give the same checksum on every machine. */
  readonly checksum: string;
  /** One entry for every 100 ms. It is present only if the options ask for it. */
  readonly buckets?: readonly (RequestCounts & { readonly at: number; readonly gauges: NodeGauges })[];
}

/** The store has no `failed`. A write that ended with an error may have been applied, so it counts as `unknown`. */
export interface StoreCounts extends Omit<RequestCounts, 'failed' | 'unknown'> {
  /** May or may not have taken effect: timed out, ended with an error, or lost when their client crashed. */
  readonly unknown: number;
  /** The part of `unknown` that ended with an error response. */
  readonly errorResponses: number;
}

/** Mean milliseconds per successful request. They add up to the mean latency. */
type LatencyParts = {
  readonly [
    part in 'network' | 'queue' | 'service' | 'groupCommit' | 'fsync' | 'replication' | 'lock' | 'retry'
  ]: number;
};

export interface WrongAnswer {
  readonly at: number;
  readonly event: number;
  /** The kind of wrong answer, such as `NoStaleReads` or `AcknowledgedWritesSurvive`. */
  readonly property: string;
  /** What was wrong, with the requests involved. */
  readonly text: string;
}

/** The counts cover the whole run, and `begun` is the sum of `ok`, `refused`, `unknown` and `open`. */
export interface StoreResult extends StoreCounts, Omit<MeasureResult, keyof RequestCounts | 'buckets'> {
  /** Where the time went after the warm-up. It is null if `latency` is. */
  readonly latencyParts: LatencyParts | null;
  /** Whether the number of open requests was still growing at the end, wherever they were waiting. */
  readonly openGrowing: boolean;
  /** Every response is checked. Wrong answers are counted even if the settings permit them. */
  readonly wrongAnswers: number;
  /** A property without wrong answers has no entry. */
  readonly wrongAnswersByProperty: { readonly [property: string]: number };
  /** The lost writes that no restore has brought back by the end of the run. */
  readonly missingWrites: number;
  /** The first 100. */
  readonly firstWrongAnswers: readonly WrongAnswer[];
  /** The verdict of the general checker, in runs of up to 2,000 requests. `op` is the first request that no order explains. */
  readonly linearizability?: {
    readonly verdict: boolean | 'unknown';
    readonly operations: number;
    readonly op: string | null;
    readonly at: number | null;
  };
  /** What limited the run. `saturated` is false if no part of the store was found to be at its limit. */
  readonly bottleneck: { readonly text: string; readonly node: string | null; readonly saturated: boolean } | null;
  /** The risks of the settings, each with the name of a scenario that shows it. */
  readonly risks: readonly { readonly id: string; readonly text: string; readonly scenario: string }[];
  readonly buckets?: readonly (StoreCounts & {
    readonly at: number;
    readonly gauges: NodeGauges;
    readonly latencyParts?: LatencyParts | null;
  })[];
}

export type SweepValue = string | number | boolean;

/** One value for each thing that a sweep varies. */
export type SweepValues = { readonly [key: string]: SweepValue };

export interface SweepOptions extends Omit<MeasureOptions, 'buckets'> {
  /** The values to try for any settings, or for `design`. Every combination is measured. */
  readonly vary?: { readonly [key: string]: readonly SweepValue[] } | undefined;
  /** Measures each combination with this many consecutive seeds, starting at `seed`. The default is 1. */
  readonly seeds?: number | undefined;
}

/** One combination of values, over all its seeds. */
export interface SweepPoint {
  readonly values: SweepValues;
  /** The mean of the runs. */
  readonly throughput: number;
  /** The latency of the successful requests of all runs together. */
  readonly latency: Latency | null;
  /** The share of the ended requests that did not succeed, from 0 to 1. It is null if none ended. */
  readonly errors: number | null;
  /** The total of the runs. Only the store has it. */
  readonly wrongAnswers?: number;
}

export interface SweepResult<Result = StoreResult> {
  /** The last key of `vary` changes fastest. */
  readonly points: readonly SweepPoint[];
  /** One per point and seed, in the same order. */
  readonly runs: readonly (Result & { readonly values: SweepValues })[];
}

export type ChecklistOptions = Omit<MeasureOptions, 'buckets'>;

export interface ChecklistItem<Result = StoreResult> {
  readonly id: string;
  readonly kind: 'functional' | 'performance' | 'stability' | 'recovery';
  readonly title: string;
  /** What the test does, and when it passes. */
  readonly criterion: string;
  readonly state: 'passed' | 'failed' | 'not-applicable';
  /** What was measured, or why the test does not apply. */
  readonly text: string;
  readonly runs: readonly Result[];
}

export interface ChecklistResult<Result = StoreResult> {
  /** True if no item failed, no run violated a property, and `run` did not stop at a limit. */
  readonly passed: boolean;
  readonly items: readonly ChecklistItem<Result>[];
  /** The run that `measure` would make with the same options. The items have their own faults and durations. */
  readonly run: Result;
}
