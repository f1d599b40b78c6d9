/** Checks the flags of `store`, and measures what they ask for. */
import { fileKindOf } from '#app/site/files/files.ts';
import { writeFile } from '#app/share/file.ts';
import { bucketsCsv } from '#checks/measure/export.ts';
import { time } from '#cli/arguments.ts';
import { BadInput, EXIT, pluginOf, writeJson, type Context } from '#cli/command.ts';
import { warnOfIgnoredFlags } from '#cli/ignored-flags.ts';
import { measureAll, measureOne, threadsOf } from '#cli/measure/pool.ts';
import { exitCodeOf, writeCsv } from '#cli/measure/run.ts';
import { isOpenEnded, setupOf, startOf, withoutRepeats } from '#cli/measure/setup.ts';
import { checkOutputs, saveOutput, survivesRewriting } from '#cli/outputs.ts';
import { measureEnglish } from '#cli/strings/en-measure.ts';
import { storeEnglish as strings } from '#cli/strings/en-store.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';
import { withEarlyEnd, type MeasuredSetup, type Start } from '#library/measure.ts';
import { shortReport } from '#library/store.ts';
import type { Bucket } from '#model/load/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { traceUntil } from '#model/trace.ts';
import { batchOf, printBatch } from './batch.ts';
import { checkExpectations, parseExpectations, type Expectation } from './expect.ts';
import type { StoreFlags } from './flags.ts';
import { linkedResult, linkToTime } from './links.ts';
import { mergeParts, printPart } from './parts.ts';
import { expectationLines, listText, runText } from './text.ts';

type Flag = keyof StoreFlags;

const BATCH_FLAGS: readonly Flag[] = ['sweep', 'seeds', 'variants', 'checklist'];
/** For each flag, those that cannot be used with it. */
const CONFLICTS: { readonly [flag in Flag]?: readonly Flag[] } = {
  csv: ['json', 'shard', 'link'],
  checklist: ['sweep', 'seeds', 'variants'],
  variants: ['design'],
  link: [...BATCH_FLAGS, 'shard'],
  save: ['sweep', 'variants'],
};
/** For each flag, the only ones that can be used with it. */
const COMPANIONS: { readonly [flag in Flag]?: readonly Flag[] } = { list: ['json'], merge: ['json', 'csv', 'expect'] };

function checkCombination(flags: StoreFlags): void {
  const given = Object.keys(flags) as Flag[];
  for (const flag of given)
    for (const other of given)
      if (CONFLICTS[flag]?.includes(other) === true || (other !== flag && COMPANIONS[flag]?.includes(other) === false))
        throw new BadInput(measureEnglish.conflict(flag, other));
  if ('shard' in flags && !BATCH_FLAGS.some((flag) => flag in flags)) throw new BadInput(strings.parts.nothingToSplit);
  if (flags.save === '-') throw new BadInput(strings.saveToStdout);
}

/** Returns the exit code. Throws BadInput before anything is measured. */
export async function runStore(given: Context, positionals: readonly string[], flags: StoreFlags): Promise<number> {
  checkCombination(flags);
  const context = withoutRepeats(given);
  const expectations = parseExpectations(flags.expect);
  const threads = threadsOf(context, flags.workers);
  const plugin = await pluginOf(context, 'store');
  if (flags.merge === true) {
    const { batch, runs } = mergeParts(context, plugin, positionals);
    return printBatch(
      context,
      plugin,
      { ...batch, expectations: [...batch.expectations, ...expectations] },
      runs,
      flags,
    );
  }
  if (flags.list === true) return printList(context, plugin, flags);
  const start = await startIn(context, plugin, positionals, flags);
  const isOneRun = !BATCH_FLAGS.some((flag) => flag in flags);
  warnOfIgnoredFlags(context, flags, [[['workers'], isOneRun && threads > 1, cli.ignored.oneRun]]);
  if (isOneRun) return printRun(context, plugin, start, expectations, flags);
  const { batch, setups } = batchOf(context, plugin, flags, start, expectations);
  saveSetup(context, plugin, setups[0]!, start, flags);
  const measure = (chosen: readonly MeasuredSetup[]) =>
    measureAll(context, plugin, chosen, threads, batch.points === null ? undefined : shortReport);
  if (flags.shard !== undefined) return printPart(context, plugin, flags.shard, { batch, setups }, measure);
  return printBatch(context, plugin, batch, await measure(setups), flags);
}

/** The argument is a file or a link. If no file has its name, it may name a ready-made experiment. */
async function startIn(
  context: Context,
  plugin: ProtocolPlugin,
  [word, extra]: readonly string[],
  { scenario, plan }: StoreFlags,
): Promise<Start | undefined> {
  if (extra !== undefined) throw new BadInput(strings.extraArgument(extra));
  if (word !== undefined && scenario !== undefined) throw new BadInput(strings.twoScenarios);
  const typed = word ?? scenario;
  if (typed === undefined) return undefined;
  if (typed === '-' && plan === '-') throw new BadInput(strings.twoInputs);
  const text = textIfFile(context, typed);
  if (text !== null && fileKindOf(text) === 'plan') throw new BadInput(strings.isPlan(typed));
  if (text !== null && /^\s*\{/.test(text) && !text.includes('"consensusLab"'))
    throw new BadInput(strings.otherJson(typed));
  if (text !== null) return startOf(context, plugin, typed, true);
  try {
    return await startOf(context, plugin, typed);
  } catch (error) {
    const isDesign = plugin.measurable!.designs?.some(({ id }) => id === typed.toLowerCase()) === true;
    throw isDesign ? new BadInput(strings.isDesign(typed)) : error;
  }
}

function textIfFile(context: Context, path: string): string | null {
  try {
    return context.read(path);
  } catch {
    return null;
  }
}

function saveSetup(
  context: Context,
  plugin: ProtocolPlugin,
  setup: MeasuredSetup,
  start: Start | undefined,
  flags: StoreFlags,
): void {
  if (flags.save === undefined) return;
  checkOutputs(context, flags, { keeps: { save: (text) => survivesRewriting(text, Object.keys(flags), true) } });
  const text = writeFile(plugin, {
    trace: traceUntil(setup.scenario, [], 0),
    position: 0,
    checksum: null,
    measure: { duration: setup.until, warmUp: setup.warmUp },
    ...(start?.about !== undefined && { about: start.about }),
  });
  saveOutput(context, 'save', flags.save, text);
}

function printList(context: Context, { measurable }: ProtocolPlugin, flags: StoreFlags): number {
  const { designs = [], experiments, titles } = measurable!;
  const texts = titles[LANGUAGE];
  const document = {
    designs: designs.map(({ id, settings }) => ({ id, ...texts[`design/${id}`]!, settings })),
    experiments: experiments.map(({ id, until, variants = [] }) => ({
      id,
      ...texts[id]!,
      until,
      variants: variants.map((variant) => variant.id),
    })),
  };
  if (flags.json === true) writeJson(context, document);
  else context.write(listText(document));
  return EXIT.ok;
}

async function printRun(
  context: Context,
  plugin: ProtocolPlugin,
  start: Start | undefined,
  expectations: readonly Expectation[],
  flags: StoreFlags,
): Promise<number> {
  const setup = setupOf(context, plugin, flags, start, {});
  const at = flags.link === undefined ? undefined : time(context, '--link', flags.link);
  if (at !== undefined && at >= setup.until) throw new BadInput(strings.linkAfterEnd(flags.link!, setup.until));
  saveSetup(context, plugin, setup, start, flags);
  const moment = at === undefined ? undefined : await linkToTime(context, plugin, setup, at);
  if (moment !== undefined && flags.json !== true && expectations.length === 0) {
    context.write(`${moment}\n`);
    return EXIT.ok;
  }
  const buckets: Bucket[] | undefined = flags.csv === true ? [] : undefined;
  const run = measureOne(context, plugin, setup, buckets);
  const measured = await linkedResult(plugin, run);
  const result = isOpenEnded(flags, start) ? withEarlyEnd(measured, plugin, run, '--for') : measured;
  const checked = checkExpectations(expectations, [{ name: null, result }]);
  const document = { ...result, link: moment ?? result.link, expectations: checked };
  if (buckets !== undefined) {
    const remarks = [...result.risks.map(strings.risk), ...expectationLines(checked.filter(({ met }) => !met))];
    writeCsv({ context, remarks: remarks.map((line) => line.trimEnd()) }, bucketsCsv(buckets, true), [result]);
  } else if (flags.json === true) writeJson(context, document);
  else context.write(runText(plugin, setup.scenario, document, checked));
  return checked.every(({ met }) => met) ? exitCodeOf([result]) : EXIT.broken;
}
