/** Where the time of a measured run's requests went. */
import type { Millis, NodeId, OpId } from '#model/protocol.ts';
import type { Tally } from './traffic.ts';
import type { Moment, World } from '#model/world.ts';

// oxfmt-ignore
export const LATENCY_PARTS = ['network', 'queue', 'service', 'groupCommit', 'fsync', 'replication', 'lock', 'retry'] as const;

export type LatencyPart = (typeof LATENCY_PARTS)[number];
export type LatencyParts = { readonly [part in LatencyPart]: Millis };

/** The nodes at which requests were held up. */
export interface HoldUps {
  /** The successful requests that a router had to send again after a timeout, by the first node that did not respond. */
  readonly timeouts: Tally<NodeId>;
  /** The fsync time of the successful requests, by the node whose disk each waited for longest. */
  readonly fsyncMs: Tally<NodeId>;
  /** The requests that did not succeed, by the last router that they were sent to. */
  readonly failures: Tally<NodeId>;
  /** Those of them that their client's timeout ended, by client. */
  readonly expired: Tally<NodeId>;
}

/** What a bucket records about the requests that ended in it. */
export interface TracedRequests {
  /** The sums over the successful requests. They add up to the sum of their latencies. */
  readonly partTotals: LatencyParts;
  readonly holdUps: HoldUps;
}

/** Sees every event of a measured run. What `save` returns must survive `structuredClone`, and must not change later. */
export interface LatencyTracer {
  add(moment: Moment, was: World): void;
  begin(id: OpId, now: Millis): void;
  end(request: { readonly id: OpId; readonly outcome: string; readonly latency: Millis }, moment: Moment): void;
  /** The node has stopped, so any requests of its own will never end. */
  abandon(client: NodeId): void;
  /** Returns the figures since the previous call. */
  close(): TracedRequests;
  /** The requests that are open now, by the last router that they were sent to. */
  openByRouter(): Tally<NodeId>;
  save(): unknown;
}

type Traced = { readonly ok: number; readonly partTotals?: LatencyParts | undefined };

export function partsFrom(valueOf: (part: LatencyPart, index: number) => Millis): LatencyParts {
  return Object.fromEntries(LATENCY_PARTS.map((part, index) => [part, valueOf(part, index)])) as LatencyParts;
}

export function largestPart(parts: LatencyParts): LatencyPart {
  return LATENCY_PARTS.reduce((a, b) => (parts[b] > parts[a] ? b : a));
}

/**
 * The means per successful request, or null if there was none or the run has no parts. They are rounded to hundredths so
 * that they still add up to the rounded mean latency.
 */
export function meanParts(buckets: readonly Traced[]): LatencyParts | null {
  const count = buckets.reduce((sum, { ok, partTotals }) => sum + (partTotals === undefined ? 0 : ok), 0);
  if (count === 0) return null;
  const totals = partsFrom((part) => buckets.reduce((sum, { partTotals }) => sum + (partTotals?.[part] ?? 0), 0));
  const hundredths = (total: Millis) => Math.round((total / count) * 100);
  const mean = hundredths(Math.round(LATENCY_PARTS.reduce((sum, part) => sum + totals[part], 0)));
  const error = LATENCY_PARTS.reduce((left, part) => left - hundredths(totals[part]), mean);
  const largest = largestPart(totals);
  return partsFrom((part) => (hundredths(totals[part]) + (part === largest ? error : 0)) / 100);
}

export const NO_HOLD_UPS: HoldUps = { timeouts: {}, fsyncMs: {}, failures: {}, expired: {} };

export function mergeHoldUps(all: readonly (HoldUps | undefined)[]): HoldUps {
  const merge = (kind: keyof HoldUps) => {
    const sums: { [node: NodeId]: number } = {};
    for (const one of all) for (const node in one?.[kind]) sums[node] = (sums[node] ?? 0) + one[kind][node]!;
    return sums;
  };
  return {
    timeouts: merge('timeouts'),
    fsyncMs: merge('fsyncMs'),
    failures: merge('failures'),
    expired: merge('expired'),
  };
}
