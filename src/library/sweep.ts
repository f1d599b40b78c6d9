/** Sweeps over any settings. Setting up the runs and summarising them are separate, so the caller decides where they run. */
import { wholeNumber } from '#app/share/scenario.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';
import { errorShare } from '#checks/measure/sweep.ts';
import { mergeHistograms, summarise } from '#model/load/histogram.ts';
import type { Report } from '#model/load/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { BadInput } from './bad-input.ts';
import { strings, throwFirstLoadError } from './input.ts';
import type {
  MeasureOptions,
  MeasureResult,
  StoreResult,
  SweepOptions,
  SweepPoint,
  SweepResult,
  SweepValues,
} from './measure-types.ts';
import {
  loadIn,
  measureResult,
  measureSetup,
  setupFor,
  withIgnoredOptions,
  type MeasuredRun,
  type MeasuredSetup,
} from './measure.ts';
import { shortReport, storeResult } from './store.ts';

export const MAX_SWEEP_RUNS = 10_000;

export type Axes = NonNullable<SweepOptions['vary']>;

/** Every combination of the values. `given` lists what the user has set besides. Throws BadInput. */
export function combinationsOf(axes: Axes, seeds: number, given: readonly string[]): readonly SweepValues[] {
  const entries = Object.entries(axes);
  for (const [key, values] of entries) {
    if (key === 'seed') throw new BadInput(strings.sweep.seed);
    if (values.length === 0) throw new BadInput(strings.sweep.noValues(key));
    if (given.includes(key)) throw new BadInput(strings.sweep.alreadyGiven(key));
  }
  const runs = entries.reduce((product, [, values]) => product * values.length, seeds);
  if (runs > MAX_SWEEP_RUNS) throw new BadInput(strings.sweep.tooLarge(runs, MAX_SWEEP_RUNS));
  return entries.reduce<readonly SweepValues[]>(
    (points, [key, values]) => points.flatMap((point) => values.map((value) => ({ ...point, [key]: value }))),
    [{}],
  );
}

export function valuesText(values: SweepValues): string {
  return Object.entries(values)
    .map(([key, value]) => `${key}=${value}`)
    .join(' ');
}

/** One setup per point and seed. All designs get the load of the first, so that they can be compared. Throws BadInput if any of them is impossible. */
export function sweepSetups(
  points: readonly SweepValues[],
  seeds: number,
  setupAt: (values: SweepValues) => MeasuredSetup,
): readonly MeasuredSetup[] {
  const { design } = points[0]!;
  const build = (values: SweepValues) => namingPoint(values, () => setupAt(values));
  return points.flatMap((values) => {
    const { scenario, ...times } = build(values);
    const load = design === undefined ? {} : loadIn(build({ ...values, design }).scenario.config);
    const [seed, config] = [scenario.seed, { ...scenario.config, ...load }];
    const errors: LoadError[] = [];
    wholeNumber(errors, 'seed', seed + seeds - 1, [-0x8000_0000, 0xffff_ffff], 0);
    throwFirstLoadError(errors);
    return Array.from({ length: seeds }, (_, at) => ({ ...times, scenario: { ...scenario, config, seed: seed + at } }));
  });
}

function namingPoint<T>(values: SweepValues, create: () => T): T {
  try {
    return create();
  } catch (error) {
    if (!(error instanceof BadInput) || valuesText(values) === '') throw error;
    throw new BadInput(strings.sweep.atPoint(valuesText(values), error.message));
  }
}

/** `runs` are in the order of `sweepSetups`. */
export function sweepResult<Result>(
  points: readonly SweepValues[],
  runs: readonly MeasuredRun[],
  resultOf: (run: MeasuredRun, values: SweepValues) => Result,
): SweepResult<Result> {
  const seeds = runs.length / points.length;
  const reports = runs.map(({ report }) => report);
  return {
    points: points.map((values, at) => summaryOf(values, reports.slice(at * seeds, (at + 1) * seeds))),
    runs: runs.map((run, at) => {
      const values = points[Math.floor(at / seeds)]!;
      return { values, ...resultOf(run, values) };
    }),
  };
}

function summaryOf(values: SweepValues, reports: readonly Report[]): SweepPoint {
  const sum = (of: (report: Report) => number) => reports.reduce((total, report) => total + of(report), 0);
  return {
    values,
    throughput: Math.round((100 * sum(({ throughput }) => throughput)) / reports.length) / 100,
    latency: summarise(mergeHistograms(reports.map(({ histogram }) => histogram))),
    errors: errorShare({ begun: sum(({ begun }) => begun), ok: sum(({ ok }) => ok), open: sum(({ open }) => open) }),
    ...(reports[0]!.wrongAnswers && { wrongAnswers: sum(({ wrongAnswers }) => wrongAnswers!.total) }),
  };
}

/** These keys of a sweep stand for the options of the same name, so they also choose the loop. */
export const OPTION_KEYS: readonly string[] = ['design', 'rate', 'users', 'think'];

export function runSweep(
  plugin: ProtocolPlugin,
  { vary = {}, seeds = 1, ...options }: SweepOptions,
): SweepResult<MeasureResult | StoreResult> {
  const given = Object.entries({ ...options.settings, ...options }).filter(([, value]) => value !== undefined);
  const points = combinationsOf(
    vary,
    seeds,
    given.map(([key]) => key),
  );
  const optionsAt = ({ design, ...values }: SweepValues): MeasureOptions => ({
    ...options,
    ...Object.fromEntries(Object.entries(values).filter(([key]) => OPTION_KEYS.includes(key))),
    ...(design !== undefined && { design: String(design) }),
    settings: {
      ...options.settings,
      ...Object.fromEntries(Object.entries(values).filter(([key]) => !OPTION_KEYS.includes(key))),
    },
  });
  const setups = sweepSetups(points, seeds, (values) => setupFor(plugin, optionsAt(values)));
  const runs = setups.map((setup) => ({ setup, report: shortReport(measureSetup(plugin, setup)) }));
  return sweepResult(points, runs, (run, values) => {
    const { setup, report } = run;
    const result =
      report.wrongAnswers === undefined ? measureResult(plugin, setup.scenario, report) : storeResult(plugin, run);
    return withIgnoredOptions(result, plugin, setup, optionsAt(values));
  });
}
