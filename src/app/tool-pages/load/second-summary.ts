/** What happened in one second of a measured run, and which second was the worst. */
import { mergeHistograms, percentile } from '#model/load/histogram.ts';
import { BUCKET_MS, CHECKPOINT_MS, type Bucket } from '#model/load/load.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { areHeldUp } from '#model/load/stuck-requests.ts';
import { errorsIn } from './columns.ts';

/** A second is a spike if its p99 is more than this many times the usual one. */
const SPIKE_FACTOR = 2;
const PER_SECOND = CHECKPOINT_MS / BUCKET_MS;

export interface SecondSummary {
  readonly from: Millis;
  /** Null if no request succeeded. */
  readonly p99: Millis | null;
  /** The median p99 of the run's buckets, if this second is a spike. */
  readonly usual: Millis | null;
  readonly ok: number;
  readonly errors: number;
  /** The requests that were open at its end. */
  readonly open: number;
  /** True if they are far more than the usual latency explains. */
  readonly isWaiting: boolean;
  readonly wrongAnswers: number;
  readonly longestQueue: { readonly node: NodeId; readonly length: number } | null;
}

/** The wrong answers before the bucket with this index, of one property or of all. */
export function wrongAnswersBefore(buckets: readonly Bucket[], index: number, property?: string): number {
  const counts = buckets[Math.min(index, buckets.length) - 1]?.frame?.wrongAnswers ?? {};
  return property === undefined
    ? Object.values(counts).reduce((sum, count) => sum + count, 0)
    : (counts[property] ?? 0);
}

const SAMPLES = 200;

function usualP99(buckets: readonly Bucket[]): Millis {
  const sampled = buckets.filter((_, index) => index % Math.ceil(buckets.length / SAMPLES) === 0);
  const values = sampled.flatMap(({ latency }) => percentile(latency, 99) ?? []).sort((a, b) => a - b);
  return values[Math.floor(values.length / 2)] ?? 0;
}

/** Describes the second that ends at `time` or contains it. The first second is no spike if it is part of the warm-up. */
export function summariseSecond(buckets: readonly Bucket[], time: Millis, warmUp: Millis = 0): SecondSummary {
  const first = Math.max(0, Math.ceil(time / CHECKPOINT_MS) - 1) * PER_SECOND;
  const own = buckets.slice(first, first + PER_SECOND);
  const [p99, usual] = [percentile(mergeHistograms(own.map(({ latency }) => latency)), 99), usualP99(buckets)];
  const queues = own.flatMap(({ gauges }) =>
    Object.entries(gauges).map(([node, { queue = 0 }]) => ({ node, length: queue })),
  );
  const open = own.at(-1)?.open ?? 0;
  const begun = own.reduce((sum, bucket) => sum + bucket.begun, 0);
  return {
    open,
    isWaiting: areHeldUp(open, begun / (own.length * BUCKET_MS), usual),
    from: first * BUCKET_MS,
    p99,
    usual: (first > 0 || warmUp === 0) && p99 !== null && p99 > SPIKE_FACTOR * usual ? usual : null,
    ok: own.reduce((sum, { ok }) => sum + ok, 0),
    errors: own.reduce((sum, bucket) => sum + errorsIn(bucket), 0),
    wrongAnswers: wrongAnswersBefore(buckets, first + PER_SECOND) - wrongAnswersBefore(buckets, first),
    longestQueue: queues.toSorted((a, b) => b.length - a.length)[0] ?? null,
  };
}

/** The end of the bucket with the slowest response after the warm-up, or null if there was no response. */
export function slowestTime(buckets: readonly Bucket[], warmUp: Millis): Millis | null {
  const candidates = buckets.filter(({ at, latency }) => at >= warmUp && latency.count > 0);
  if (candidates.length === 0) return null;
  return candidates.reduce((worst, one) => (one.latency.max > worst.latency.max ? one : worst)).at + BUCKET_MS;
}
