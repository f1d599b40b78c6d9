/** Merges the buckets of a measured run into the columns of its charts. */
import { mergeHistograms } from '#model/load/histogram.ts';
import { meanParts, type LatencyParts } from '#model/load/latency-parts.ts';
import { BUCKET_MS, CHECKPOINT_MS, type Bucket, type Histogram } from '#model/load/load.ts';
import type { Millis, NodeId } from '#model/protocol.ts';

const MAX_COLUMNS = 60;
const STEPS_MS = [100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 60_000];

export function columnWidth(duration: Millis): Millis {
  return STEPS_MS.find((step) => duration / step <= MAX_COLUMNS) ?? STEPS_MS.at(-1)!;
}

export interface Column {
  /** Requests per second. */
  readonly offered: number;
  readonly sent: number;
  readonly ok: number;
  readonly errors: number;
  readonly latency: Histogram;
  readonly intendedLatency: Histogram;
  /** Null if no request succeeded, or if the subject does not split its latency. */
  readonly parts: LatencyParts | null;
  /** For each node that does work and was running: the share of the time that it was busy, and its longest queue. */
  readonly nodes: ReadonlyMap<NodeId, { readonly busy: number; readonly queue: number }>;
}

export const errorsIn = ({ refused, failed, unknown }: Pick<Bucket, 'refused' | 'failed' | 'unknown'>): number =>
  refused + failed + unknown;

function mergeBuckets(buckets: readonly Bucket[]): Column {
  const span = buckets.length * BUCKET_MS;
  const rate = (count: (bucket: Bucket) => number) => (buckets.reduce((sum, one) => sum + count(one), 0) * 1000) / span;
  const nodes = new Map<NodeId, { busy: number; queue: number }>();
  for (const { gauges } of buckets)
    for (const [node, { busyMs, queue = 0 }] of Object.entries(gauges)) {
      if (busyMs === undefined) continue;
      const known = nodes.get(node) ?? { busy: 0, queue: 0 };
      nodes.set(node, { busy: Math.min(1, known.busy + busyMs / span), queue: Math.max(known.queue, queue) });
    }
  return {
    offered: rate(({ begun }) => begun),
    sent: rate(({ sent }) => sent),
    ok: rate(({ ok }) => ok),
    errors: rate(errorsIn),
    latency: mergeHistograms(buckets.map(({ latency }) => latency)),
    intendedLatency: mergeHistograms(buckets.map(({ intendedLatency }) => intendedLatency)),
    parts: meanParts(buckets),
    nodes,
  };
}

/** Columns by their last bucket. Runs of different lengths can share buckets, so the number of buckets is kept too. */
const merged = new WeakMap<Bucket, { readonly size: number; readonly column: Column }>();

/** An incomplete last column is included only if the run `hasEnded`, so that lines do not jitter while they grow. */
export function columnsOf(buckets: readonly Bucket[], width: Millis, hasEnded: boolean): readonly Column[] {
  const size = width / BUCKET_MS;
  const length = hasEnded ? Math.ceil(buckets.length / size) : Math.floor(buckets.length / size);
  return Array.from({ length }, (_, index) => {
    const parts = buckets.slice(index * size, (index + 1) * size);
    const known = merged.get(parts.at(-1)!);
    if (known?.size === parts.length) return known.column;
    const column = mergeBuckets(parts);
    merged.set(parts.at(-1)!, { size: parts.length, column });
    return column;
  });
}

/** The time to open for a column. In a column of several seconds, it is where the most errors or the slowest response were. */
export function timeToOpen(buckets: readonly Bucket[], at: Millis, width: Millis): Millis {
  if (width <= CHECKPOINT_MS) return at;
  const parts = buckets.slice(at / BUCKET_MS, (at + width) / BUCKET_MS);
  return parts.toSorted((a, b) => errorsIn(b) - errorsIn(a) || b.latency.max - a.latency.max)[0]?.at ?? at;
}
