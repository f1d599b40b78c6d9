/**
 * Latency histograms in the style of HdrHistogram. Latencies below 2,048 ms are exact, and longer ones are rounded down
 * by less than 0.1%. The mean and the maximum are always exact. Percentiles cannot be averaged, so merge histograms first.
 */
import type { Histogram, LatencySummary } from './load.ts';
import type { Millis } from '#model/protocol.ts';

const EXACT_BITS = 11;

export const EMPTY_HISTOGRAM: Histogram = { count: 0, sum: 0, max: 0, values: [], counts: [] };

function binOf(latency: Millis): Millis {
  const shift = Math.max(0, 32 - Math.clz32(latency) - EXACT_BITS);
  return (latency >>> shift) << shift;
}

export function histogramOf(latencies: readonly Millis[]): Histogram {
  if (latencies.length === 0) return EMPTY_HISTOGRAM;
  const sorted = Int32Array.from(latencies).sort();
  const values: Millis[] = [];
  const counts: number[] = [];
  let sum = 0;
  for (const latency of sorted) {
    const bin = binOf(latency);
    sum += latency;
    if (values.at(-1) === bin) counts[counts.length - 1]! += 1;
    else {
      values.push(bin);
      counts.push(1);
    }
  }
  return { count: sorted.length, sum, max: sorted.at(-1)!, values: values.slice(), counts: counts.slice() };
}

export function mergeHistograms(histograms: readonly Histogram[]): Histogram {
  const bins = new Map<Millis, number>();
  let [count, sum, max] = [0, 0, 0];
  for (const one of histograms) {
    one.values.forEach((value, index) => bins.set(value, (bins.get(value) ?? 0) + one.counts[index]!));
    count += one.count;
    sum += one.sum;
    max = Math.max(max, one.max);
  }
  const values = [...bins.keys()].sort((a, b) => a - b);
  return { count, sum, max, values, counts: values.map((value) => bins.get(value)!) };
}

/** The nearest-rank percentile: the smallest latency that `percent` % of the requests do not exceed. Null if there are none. */
export function percentile({ count, values, counts }: Histogram, percent: number): Millis | null {
  let left = Math.max(1, Math.ceil((percent * count) / 100));
  for (const [index, value] of values.entries()) {
    left -= counts[index]!;
    if (left <= 0) return value;
  }
  return null;
}

export function summarise(histogram: Histogram): LatencySummary | null {
  const { count, sum, max } = histogram;
  if (count === 0) return null;
  const at = (percent: number) => percentile(histogram, percent)!;
  return { mean: Math.round((sum / count) * 100) / 100, p50: at(50), p90: at(90), p95: at(95), p99: at(99), max };
}
