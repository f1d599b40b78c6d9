/** Adds up buckets, without keeping them. */
import { mergeHistograms, summarise } from '#model/load/histogram.ts';
import { LATENCY_PARTS, mergeHoldUps, NO_HOLD_UPS, partsFrom, type LatencyParts } from '#model/load/latency-parts.ts';
import { BUCKET_MS, type Bucket, type Counts, type Gauges, type Histogram, type Report } from '#model/load/load.ts';
import type { Draft, NodeId } from '#model/protocol.ts';
import { noCounts } from './meter.ts';

const COUNTS = Object.keys(noCounts()) as readonly (keyof Counts)[];
/** Merging takes time in proportion to the bins, so it is done for many buckets at once. */
const MERGED_AT_ONCE = 500;

const hundredths = (value: number) => Math.round(value * 100) / 100;

export class Totals {
  readonly counts = noCounts();
  buckets = 0;
  readonly partTotals: Draft<LatencyParts> = partsFrom(() => 0);
  holdUps = NO_HOLD_UPS;
  private latencies: Histogram[] = [];
  private intended: Histogram[] = [];
  private readonly sums: { [node: NodeId]: { [name: string]: number } } = {};

  add(bucket: Bucket): void {
    this.buckets += 1;
    for (const count of COUNTS) this.counts[count] += bucket[count];
    const { partTotals, holdUps } = bucket;
    if (partTotals !== undefined) for (const part of LATENCY_PARTS) this.partTotals[part] += partTotals[part];
    if (holdUps !== undefined) this.holdUps = mergeHoldUps([this.holdUps, holdUps]);
    this.latencies.push(bucket.latency);
    this.intended.push(bucket.intendedLatency);
    if (this.latencies.length > MERGED_AT_ONCE) {
      this.latencies = [mergeHistograms(this.latencies)];
      this.intended = [mergeHistograms(this.intended)];
    }
    for (const node in bucket.gauges) {
      const [sums, gauges] = [(this.sums[node] ??= {}), bucket.gauges[node]!];
      for (const name in gauges) sums[name] = (sums[name] ?? 0) + gauges[name]!;
    }
  }

  /** `counters` names the gauges that are totalled. The others are averaged. */
  figures(
    counters: readonly string[],
  ): Pick<Report, 'throughput' | 'latency' | 'intendedLatency' | 'histogram' | 'nodes'> {
    const histogram = mergeHistograms(this.latencies);
    const summary = (sums: Gauges): Gauges =>
      Object.fromEntries(
        Object.entries(sums).map(([name, sum]) => [
          name,
          hundredths(counters.includes(name) ? sum : sum / this.buckets),
        ]),
      );
    return {
      throughput: hundredths((this.counts.ok * 1_000) / (this.buckets * BUCKET_MS)),
      latency: summarise(histogram),
      intendedLatency: summarise(mergeHistograms(this.intended)),
      histogram,
      nodes: Object.fromEntries(Object.entries(this.sums).map(([node, sums]) => [node, summary(sums)])),
    };
  }
}

/** The requests that were waiting in all queues at the end of the bucket. */
export function queuedIn({ gauges }: Bucket): number {
  let queued = 0;
  for (const node in gauges) queued += (gauges[node]!['queue'] ?? 0) + (gauges[node]!['waiting'] ?? 0);
  return queued;
}

/** Estimates the requests in memory at the end of the bucket. A queued request is usually open somewhere too. */
export function heldIn(bucket: Bucket): number {
  let proxied = 0;
  for (const node in bucket.gauges) proxied += bucket.gauges[node]!['open'] ?? 0;
  return Math.max(bucket.open, proxied, queuedIn(bucket));
}

/** A stable queue near its capacity also grows by this much now and then. */
const NOISE_REQUESTS = 20;

/**
 * Whether the queues grew throughout the second half of a run, by more than chance explains. `queued` has one entry per
 * bucket. A random walk moves by about the square root of its number of steps.
 */
export function isGrowing(queued: readonly number[], sent: number): boolean {
  const [half, twoThirds, fiveSixths, end] = [3, 4, 5, 6].map(
    (sixths) => queued[Math.ceil((queued.length * sixths) / 6) - 1]!,
  ) as [number, number, number, number];
  const isMonotonic = half <= twoThirds && twoThirds <= fiveSixths && fiveSixths < end;
  return isMonotonic && end - half > Math.max(NOISE_REQUESTS, Math.sqrt(sent));
}
