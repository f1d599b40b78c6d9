/** A sweep or a checklist: sets up its runs, and prints their results wherever they were measured. */
import { CHECKED_COUNTS, csv, FIGURE_COLUMNS, figuresOf } from '#checks/measure/export.ts';
import { settingsIn, wholeNumber } from '#cli/arguments.ts';
import { BadInput, EXIT, writeJson, type Context } from '#cli/command.ts';
import { exitCodeOf, writeCsv } from '#cli/measure/run.ts';
import { setupOf } from '#cli/measure/setup.ts';
import { measureEnglish } from '#cli/strings/en-measure.ts';
import { storeEnglish as strings } from '#cli/strings/en-store.ts';
import { checklistResult, checklistSetups } from '#library/checklist.ts';
import type { ChecklistResult, SweepResult, SweepValues } from '#library/measure-types.ts';
import type { MeasuredRun, MeasuredSetup, Start } from '#library/measure.ts';
import { combinationsOf, MAX_SWEEP_RUNS, OPTION_KEYS, sweepResult, sweepSetups, valuesText } from '#library/sweep.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { axesOf, possiblePoints } from './axes.ts';
import { checkExpectations, type CheckedExpectation, type Expectation, type NamedResult } from './expect.ts';
import type { StoreFlags } from './flags.ts';
import { linkedResult, type LinkedResult } from './links.ts';
import { checklistText, expectationLines, sweepText } from './text.ts';

/** Plain data. Together with the measured runs, it determines the output. */
export interface Batch {
  /** The points of a sweep, or null for the checklist. */
  readonly points: readonly SweepValues[] | null;
  readonly seeds: number;
  readonly expectations: readonly Expectation[];
}

export interface PlannedBatch {
  readonly batch: Batch;
  readonly setups: readonly MeasuredSetup[];
}

/** Throws BadInput if any of the runs is impossible. */
export function batchOf(
  context: Context,
  plugin: ProtocolPlugin,
  flags: StoreFlags,
  start: Start | undefined,
  expectations: readonly Expectation[],
): PlannedBatch {
  if (flags.checklist === true) {
    const setups = checklistSetups(plugin, setupOf(context, plugin, flags, start, {}));
    return { batch: { points: null, seeds: 1, expectations }, setups };
  }
  const seeds = wholeNumber('--seeds', flags.seeds, 1, MAX_SWEEP_RUNS) ?? 1;
  const variants = flags.variants === true ? variantsOf(plugin, start) : null;
  const axes = { ...(variants && { variant: [...variants.keys()] }), ...axesOf(plugin, flags.sweep) };
  const given = [
    ...Object.keys(settingsIn(plugin.protocol.settings, flags.set)),
    ...OPTION_KEYS.filter((key) => key in flags),
  ];
  const setupAt = ({ variant, ...values }: SweepValues) => {
    const entries = Object.entries(values).map(
      ([key, value]) => [key, `${value}${key === 'think' ? 'ms' : ''}`] as const,
    );
    const options = Object.fromEntries(entries.filter(([key]) => OPTION_KEYS.includes(key)));
    const set = entries.filter(([key]) => !(key in options)).map((entry) => entry.join('='));
    const own = { ...flags, ...options, set: [...(flags.set ?? []), ...set] };
    return setupOf(context, plugin, own, variants?.get(String(variant)) ?? start, {});
  };
  const settingsAt = (values: SweepValues) => sweepSetups([values], 1, setupAt)[0]!.scenario.config;
  const points = possiblePoints(plugin, flags.sweep ?? [], combinationsOf(axes, seeds, given), settingsAt);
  const setups = sweepSetups(points, seeds, setupAt);
  return { batch: { points, seeds, expectations }, setups };
}

function variantsOf({ measurable }: ProtocolPlugin, start: Start | undefined): ReadonlyMap<string, Start> {
  if (start?.variants === undefined || start.variants.length === 0) {
    const offered = measurable!.experiments.filter(({ variants = [] }) => variants.length > 0);
    throw new BadInput(measureEnglish.noVariants(offered.map(({ id }) => id)));
  }
  const variants = start.variants.map(({ id, scenario }) => [id, { ...start, scenario }] as const);
  return new Map([[measureEnglish.original, start], ...variants]);
}

interface Output {
  readonly document: object;
  readonly expectations: readonly CheckedExpectation[];
  readonly hasFailed: boolean;
  readonly text: () => string;
  readonly csv: () => string;
}

/** Returns the exit code. */
export async function printBatch(
  context: Context,
  plugin: ProtocolPlugin,
  batch: Batch,
  runs: readonly MeasuredRun[],
  flags: Pick<StoreFlags, 'json' | 'csv'>,
): Promise<number> {
  const results = new Map<MeasuredRun, LinkedResult>();
  for (const run of runs) results.set(run, await linkedResult(plugin, run));
  const resultOf = (run: MeasuredRun) => results.get(run)!;
  const { document, expectations, hasFailed, ...formats } =
    batch.points === null
      ? checklistOutput(plugin, batch, runs[0]!.setup, checklistResult(plugin, runs, resultOf))
      : sweepOutput(plugin, batch, sweepResult(batch.points, runs, resultOf));
  const all = [...results.values()];
  const missed = expectations.filter(({ met }) => !met);
  if (flags.csv === true) {
    const remarks = [...all.flatMap(({ risks }) => risks.map(strings.risk)), ...expectationLines(missed)];
    // Some tests of the checklist overload the store on purpose, so their warnings would mislead.
    const noted = batch.points === null ? all.slice(0, 1) : all;
    writeCsv({ context, remarks: remarks.map((line) => line.trimEnd()) }, formats.csv(), noted);
  } else if (flags.json === true) writeJson(context, { ...document, expectations });
  else context.write(formats.text());
  if (hasFailed || missed.length > 0) return EXIT.broken;
  return exitCodeOf(batch.points === null ? all.slice(0, 1) : all);
}

function sweepOutput(plugin: ProtocolPlugin, batch: Batch, sweep: SweepResult<LinkedResult>): Output {
  const { runs } = sweep;
  const named = runs.map((result) => ({
    name: valuesText({ ...result.values, ...((batch.seeds > 1 || runs.length === 1) && { seed: result.seed }) }),
    result,
  }));
  const expectations = checkExpectations(batch.expectations, named);
  const keys = Object.keys(runs[0]!.values);
  const rowOf = (run: (typeof runs)[number]) => [
    ...keys.map((key) => run.values[key]),
    run.seed,
    ...CHECKED_COUNTS.map((count) => run[count]),
    run.throughput,
    ...figuresOf(run.latency),
    run.wrongAnswers,
    run.backlog.growing,
    run.stopped,
    run.outcome.state,
  ];
  const heads = [...keys, 'seed', ...CHECKED_COUNTS, 'throughput', ...FIGURE_COLUMNS];
  return {
    document: sweep,
    expectations,
    hasFailed: false,
    text: () => sweepText(plugin, sweep.points, named, expectations),
    csv: () => csv([[...heads, 'wrongAnswers', 'overloaded', 'stopped', 'outcome'], ...runs.map(rowOf)]),
  };
}

/** The tests cause faults and overload on purpose, so only an expectation about wrong answers applies to them too. */
function checklistOutput(
  plugin: ProtocolPlugin,
  batch: Batch,
  { scenario }: MeasuredSetup,
  checklist: ChecklistResult<LinkedResult>,
): Output {
  const { items, run } = checklist;
  const main: NamedResult = { name: strings.checklist.mainRun, result: run };
  const all = [main, ...items.flatMap(({ id, runs }) => runs.map((result) => ({ name: id, result })))];
  const expectations = batch.expectations.flatMap((one) =>
    checkExpectations([one], one.figure === 'wrongAnswers' ? all : [main]),
  );
  const heads = ['id', 'kind', 'title', 'state', 'text'] as const;
  return {
    document: checklist,
    expectations,
    hasFailed:
      items.some(({ state }) => state === 'failed') || all.some(({ result }) => result.outcome.state === 'violated'),
    text: () => checklistText(plugin, scenario, checklist, expectations),
    csv: () => csv([heads, ...items.map((item) => heads.map((head) => item[head]))]),
  };
}
