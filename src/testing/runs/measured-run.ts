/** Runs a measurement to its end and keeps the buckets. */
import { measuring, type MeasuringOptions } from '#checks/measure/measure.ts';
import type { Bucket, Report } from '#model/load/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';

export interface MeasuredRun extends Report {
  readonly buckets: readonly Bucket[];
}

/** There is no warm-up unless the options ask for one. */
export function measuredRun(plugin: ProtocolPlugin, scenario: Scenario, options: MeasuringOptions): MeasuredRun {
  const run = measuring(plugin, scenario, { warmUp: 0, ...options });
  const buckets: Bucket[] = [];
  let next = run.next();
  for (; next.done !== true; next = run.next()) buckets.push(next.value);
  return { ...next.value, buckets };
}

/** The total of one count over the buckets from `from` until just before `to`. */
export function countBetween(
  { buckets }: MeasuredRun,
  count: 'begun' | 'sent' | 'ok' | 'refused' | 'failed' | 'unknown',
  from: number,
  to: number,
): number {
  return buckets.reduce((sum, bucket) => sum + (bucket.at >= from && bucket.at < to ? bucket[count] : 0), 0);
}
