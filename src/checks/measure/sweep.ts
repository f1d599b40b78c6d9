/** Measures one system at several request rates, for the curve of latency against throughput. */
import { LOAD_LIMITS, type Report, type SweepPoint } from '#model/load/load.ts';
import { pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import { TextError } from '#model/sentence.ts';
import type { Scenario } from '#model/trace.ts';
import { measureProblem } from './limits.ts';
import { measuring, type MeasuringOptions } from './measure.ts';
import { capacityOf } from './theory.ts';

const CAPACITY_PERCENTAGES = [10, 30, 50, 60, 70, 80, 85, 90, 95, 100, 110];
const FALLBACK_RATE = 100;

/** Rates from idle to just past the servers' capacity. If that is unknown, twice the scenario's rate takes its place. */
export function sweepRates(plugin: ProtocolPlugin, scenario: Scenario): readonly number[] {
  const { measurable } = pluginFor(plugin, scenario);
  const model = measurable?.queueModel(scenario) ?? null;
  const capacity =
    model === null ? 2 * (measurable?.load(scenario).rate || FALLBACK_RATE) : (model.capacity ?? capacityOf(model));
  const top = Math.min(capacity, LOAD_LIMITS.rate / 1.1);
  return CAPACITY_PERCENTAGES.map((percentage) => Number(((top * percentage) / 100).toPrecision(3)));
}

/** A rate that keeps the servers busy without overloading them. */
export function usualRate(plugin: ProtocolPlugin, scenario: Scenario): number {
  return sweepRates(plugin, scenario)[CAPACITY_PERCENTAGES.indexOf(70)]!;
}

/**
 * Yields each point when it is done, and null after each slice of work.
 * The first `next()` throws a TextError if any rate is beyond the limits.
 */
export function* sweeping(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  rates: readonly number[],
  { until, warmUp }: Pick<MeasuringOptions, 'until' | 'warmUp'>,
): Generator<SweepPoint | null, readonly SweepPoint[]> {
  const atRate = (rate: number) => pluginFor(plugin, scenario).measurable?.atRate(scenario, rate) ?? scenario;
  for (const rate of rates) {
    const problem = measureProblem(plugin, atRate(rate), until, warmUp);
    if (problem !== null) throw new TextError(problem);
  }
  const points: SweepPoint[] = [];
  for (const rate of rates) {
    const run = measuring(plugin, atRate(rate), { until, warmUp });
    let next = run.next();
    for (; next.done !== true; next = run.next()) yield null;
    points.push(pointOf(rate, next.value));
    yield points.at(-1)!;
  }
  return points;
}

export function pointOf(rate: number, report: Report): SweepPoint {
  const { throughput, latency, stopped, backlog } = report;
  const errors = Math.round((errorShare(report) ?? 0) * 10_000) / 10_000;
  return { rate, throughput, latency, errors, overloaded: backlog.growing || stopped === 'backlog', stopped };
}

/** The share of the ended requests that did not succeed, or null if none ended. */
export function errorShare({ begun, ok, open }: Pick<Report, 'begun' | 'ok' | 'open'>): number | null {
  return begun === open ? null : (begun - open - ok) / (begun - open);
}
