/** Measures one run, an experiment with its variants, or a sweep, and prints the result. */
import { encodeLoadTest } from '#app/tool-pages/load/load-link.ts';
import { bucketsCsv, sweepCsv } from '#checks/measure/export.ts';
import { measureProblem } from '#checks/measure/limits.ts';
import { pointOf } from '#checks/measure/sweep.ts';
import { settingsIn } from '#cli/arguments.ts';
import { BadInput, exitCodeFor, pluginOf, writeJson, type Context } from '#cli/command.ts';
import { warnOfIgnoredFlags } from '#cli/ignored-flags.ts';
import { measureEnglish as strings } from '#cli/strings/en-measure.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';
import type { MeasureResult } from '#library/measure-types.ts';
import { measureResult, withEarlyEnd, type MeasuredSetup } from '#library/measure.ts';
import type { Bucket } from '#model/load/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { printPlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { MeasureFlags } from './flags.ts';
import { measureAll, measureOne, threadsOf } from './pool.ts';
import { isOpenEnded, ratesOf, setupOf, startOf, withoutRepeats } from './setup.ts';
import { runText, sweepText, variantsText } from './text.ts';

export interface Subject {
  readonly protocol: string;
  /** Settings from elsewhere, such as a configuration file. */
  readonly settings?: Scenario['config'] | undefined;
  /** Lines about those settings. They are printed with the warnings. */
  readonly remarks?: readonly string[];
  /** The names that the nodes have there. */
  readonly names?: { readonly [node: string]: string };
}

interface Job {
  readonly context: Context;
  readonly plugin: ProtocolPlugin;
  readonly flags: MeasureFlags;
  readonly remarks: readonly string[];
  readonly threads: number;
}

/** Returns the exit code. Throws BadInput. */
export async function runMeasurement(subject: Subject, flags: MeasureFlags, given: Context): Promise<number> {
  const { protocol, settings = {}, remarks = [] } = subject;
  for (const [a, b] of CONFLICTS) if (a in flags && b in flags) throw new BadInput(strings.conflict(a, b));
  const context = withoutRepeats(given);
  const plugin = await pluginOf(context, protocol);
  const start = await startOf(context, plugin, flags.scenario);
  const setup = setupOf(context, plugin, flags, start, settings);
  const job: Job = { context, plugin, flags, remarks, threads: threadsOf(context, flags.workers) };
  if (flags.sweep !== undefined) return printSweep(job, setup, ratesOf(plugin, setup.scenario, flags.sweep));
  warnOfIgnoredFlags(context, flags, [[['workers'], flags.variants !== true && job.threads > 1, cli.ignored.oneRun]]);
  if (flags.variants !== true) return printRun(job, setup, subject.names, isOpenEnded(flags, start));
  if (start?.variants === undefined || start.variants.length === 0) {
    const offered = plugin.measurable!.experiments.filter(({ variants = [] }) => variants.length > 0);
    throw new BadInput(strings.noVariants(offered.map(({ id }) => id)));
  }
  const variants = start.variants.map(
    ({ id, scenario }) => [id, setupOf(context, plugin, flags, { ...start, scenario }, settings)] as const,
  );
  return printVariants(job, [[strings.original, setup], ...variants]);
}

const CONFLICTS = [
  ['json', 'csv'],
  ['variants', 'csv'],
  ['variants', 'sweep'],
  ['sweep', 'rate'],
  ['sweep', 'think'],
] as const;

export function exitCodeOf(results: readonly Pick<MeasureResult, 'outcome' | 'stopped'>[]): number {
  return exitCodeFor(
    results.map(({ outcome, stopped }) => ({ hasFailed: outcome.state === 'violated', isUndecided: stopped !== null })),
  );
}

async function linkOf(plugin: ProtocolPlugin, { scenario, until, warmUp }: MeasuredSetup): Promise<string> {
  return `#/load?${await encodeLoadTest(plugin, { scenario, duration: until, warmUp })}`;
}

/** CSV has no place for warnings and violations, so they go to stderr. */
export function writeCsv(
  { context, remarks }: Pick<Job, 'context' | 'remarks'>,
  csv: string,
  results: readonly Pick<MeasureResult, 'outcome' | 'warnings'>[],
): void {
  context.write(csv.replaceAll('\r\n', '\n'));
  const failures = results.flatMap(({ outcome }) => (outcome.property === null ? [] : [outcome.text]));
  for (const line of new Set([...remarks, ...results.flatMap(({ warnings }) => warnings), ...failures]))
    context.warn(line);
}

async function printRun(job: Job, setup: MeasuredSetup, names: Subject['names'], looksAhead: boolean): Promise<number> {
  const { context, plugin, flags, remarks } = job;
  const buckets: Bucket[] | undefined = flags.csv === true ? [] : undefined;
  const run = measureOne(context, plugin, setup, buckets);
  const measured = measureResult(plugin, setup.scenario, run.report);
  const result = looksAhead ? withEarlyEnd(measured, plugin, run, '--for') : measured;
  const document = { ...result, warnings: [...result.warnings, ...remarks], names, link: await linkOf(plugin, setup) };
  if (buckets !== undefined) writeCsv(job, bucketsCsv(buckets), [result]);
  else if (flags.json === true) writeJson(context, document);
  else context.write(runText(plugin, document));
  return exitCodeOf([result]);
}

async function printVariants(
  job: Job,
  setups: readonly (readonly [name: string, setup: MeasuredSetup])[],
): Promise<number> {
  const { context, plugin, flags, remarks } = job;
  const measured = await measureAll(
    context,
    plugin,
    setups.map(([, setup]) => setup),
    job.threads,
  );
  const runs = [];
  for (const [index, { setup, report }] of measured.entries())
    runs.push({
      variant: setups[index]![0],
      ...measureResult(plugin, setup.scenario, report),
      link: await linkOf(plugin, setup),
    });
  if (flags.json === true) writeJson(context, { runs, warnings: remarks });
  else context.write(variantsText(plugin, runs, remarks));
  return exitCodeOf(runs);
}

async function printSweep(job: Job, setup: MeasuredSetup, rates: readonly number[]): Promise<number> {
  const { context, plugin, flags, remarks } = job;
  const { scenario } = setup;
  const measurable = plugin.measurable!;
  const steady = measurable.atRate(scenario, 0);
  const loadLines = scenario.plan.filter((line) => !steady.plan.includes(line)).map((line) => printPlan([line]));
  if (loadLines.length > 0 && flags.plan !== undefined) throw new BadInput(strings.sweepAndLoad(loadLines[0]!));
  const typed = Object.keys(settingsIn(plugin.protocol.settings, flags.set));
  const replaced = typed.find((key) => scenario.config[key] !== steady.config[key]);
  if (replaced !== undefined) throw new BadInput(strings.sweepAndSetting(replaced));
  const setups = rates.map((rate) => ({ ...setup, scenario: measurable.atRate(scenario, rate) }));
  for (const one of setups) {
    const problem = measureProblem(plugin, one.scenario, one.until, one.warmUp);
    if (problem !== null) throw new BadInput(problem[LANGUAGE]);
  }
  const measured = await measureAll(context, plugin, setups, job.threads);
  const results = measured.map((run) => measureResult(plugin, run.setup.scenario, run.report));
  const points = measured.map(({ report }, index) => pointOf(rates[index]!, report));
  const warnings = loadLines.length === 0 ? remarks : [...remarks, strings.sweepReplaces(loadLines)];
  if (flags.csv === true) writeCsv({ ...job, remarks: warnings }, sweepCsv(points), results);
  else if (flags.json === true) writeJson(context, { points, runs: results, warnings });
  else context.write(sweepText(plugin, results, measurable.queueModel(scenario), warnings));
  return exitCodeOf(results);
}
