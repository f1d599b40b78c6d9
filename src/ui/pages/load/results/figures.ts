/** The headline figures of a measurement. While it runs, they cover what has been measured so far. */
import { sum } from 'd3';
import { columnWidth, errorsIn } from '#app/tool-pages/load/columns.ts';
import type { Measurement } from '#app/tool-pages/load/measurements.ts';
import { mergeHistograms, summarise } from '#model/load/histogram.ts';
import { BUCKET_MS, type LatencySummary } from '#model/load/load.ts';
import { columnsIn } from './time-charts.ts';

export interface Figures {
  /** Requests per second after the warm-up. */
  readonly offered: number | null;
  readonly throughput: number | null;
  readonly errors: number;
  /** The errors as a percentage of all requests, as in the headline. */
  readonly errorPercent: number | null;
  readonly latency: LatencySummary | null;
}

export function figuresOf(measurement: Measurement): Figures {
  const { items, result, spec } = measurement;
  const warm = items.filter(({ at }) => at >= (result?.warmUp ?? spec.warmUp));
  const rate = (count: number) => (warm.length === 0 ? null : (count * 1000) / (warm.length * BUCKET_MS));
  const errors = sum(items, errorsIn);
  const requests = sum(items, ({ begun }) => begun);
  const skipped = warm.length === 0 ? 0 : Math.floor(spec.warmUp / columnWidth(spec.duration));
  const soFar = () =>
    summarise(
      mergeHistograms(
        columnsIn(measurement)
          .slice(skipped)
          .map(({ latency }) => latency),
      ),
    );
  return {
    offered: rate(sum(warm, ({ begun }) => begun)),
    throughput: result?.throughput ?? rate(sum(warm, ({ ok }) => ok)),
    errors,
    errorPercent: requests === 0 ? null : (errors * 100) / requests,
    latency: result === null ? soFar() : result.latency,
  };
}
