/** Splits the runs of a sweep or a checklist among independent machines, and merges what they print. */
import { createHash } from 'node:crypto';
import * as v from 'valibot';
import { canonical } from '#base/fingerprint.ts';
import { BadInput, EXIT, type Context } from '#cli/command.ts';
import { parsedJson, reportIn, parseShard } from '#cli/commands/fuzz/shards.ts';
import { storeEnglish } from '#cli/strings/en-store.ts';
import { checklistSetups } from '#library/checklist.ts';
import { measureSetup, setupFor, type MeasuredRun, type MeasuredSetup } from '#library/measure.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { printPlan } from '#model/text.ts';
import type { Batch, PlannedBatch } from './batch.ts';

const strings = storeEnglish.parts;

/** It is read only by the version of the lab that wrote it, so its fields may change. */
interface Part {
  readonly shard: { readonly index: number; readonly count: number };
  readonly batch: Batch;
  /** What all parts must have in common, by the name that an error message gives it. */
  readonly options: { readonly [name: string]: string };
  /** A hash of the setups of all parts. */
  readonly setups: string;
  readonly version: string;
  readonly runs: readonly MeasuredRun[];
}

/** The hash vouches for the part's shape. */
const PartFile = v.object({ storePart: v.unknown(), hash: v.string() });

const hashOf = (value: unknown): string =>
  createHash('sha256')
    .update(canonical(JSON.parse(JSON.stringify(value))))
    .digest('hex')
    .slice(0, 12);

/** Hashes a short sample run, to detect parts that come from another version of the lab. */
function versionOf(plugin: ProtocolPlugin): string {
  const setup = setupFor(plugin, { users: 5, think: 50, duration: 600 });
  return hashOf([setup, measureSetup(plugin, setup)]);
}

function optionsOf({ batch: { points, seeds, expectations }, setups }: PlannedBatch): Part['options'] {
  const { scenario, until, warmUp } = setups[0]!;
  const axes = Object.keys(points?.[0] ?? {}).map(
    (key) => `${key}=${[...new Set(points!.map((one) => one[key]))].join()}`,
  );
  const options = {
    '--checklist': points === null,
    '--sweep': axes.join(' '),
    '--seeds': seeds,
    '--seed': scenario.seed,
    '--expect': expectations.map(({ text }) => text).join(' '),
    '--plan': printPlan(scenario.plan).replaceAll('\n', '; '),
    '--for': `${until}ms`,
    '--warm-up': `${warmUp}ms`,
    '--off': scenario.off.join(),
    '--clients': scenario.clients.join(),
    ...scenario.network,
    ...scenario.config,
  };
  return Object.fromEntries(Object.entries(options).map(([name, value]) => [name, String(value)]));
}

/** The parts take the runs in turn, so that each gets light and heavy ones. The verdict is left to the merge. */
export async function printPart(
  context: Context,
  plugin: ProtocolPlugin,
  flag: string,
  planned: PlannedBatch,
  measure: (setups: readonly MeasuredSetup[]) => Promise<readonly MeasuredRun[]>,
): Promise<number> {
  const { batch, setups } = planned;
  const shard = parseShard(flag);
  if (shard.count > setups.length) throw new BadInput(strings.tooMany(shard.count, setups.length));
  const runs = await measure(setups.filter((_, at) => at % shard.count === shard.index - 1));
  const part: Part = {
    shard,
    batch,
    options: optionsOf(planned),
    setups: hashOf(setups),
    version: versionOf(plugin),
    runs,
  };
  context.write(`${JSON.stringify({ storePart: part, hash: hashOf(part) })}\n`);
  return EXIT.ok;
}

function readPart(context: Context, file: string): Part {
  const text = reportIn(context, file);
  const { success, output } = v.safeParse(PartFile, parsedJson(text));
  if (!success) throw new BadInput(`${file}: ${text.includes('"storePart"') ? strings.damaged : strings.notAPart}`);
  if (hashOf(output.storePart ?? null) !== output.hash) throw new BadInput(`${file}: ${strings.damaged}`);
  return output.storePart as Part;
}

/** Returns null if the two parts belong together. */
function difference(its: Part, other: Part, otherFile: string): string | null {
  const name = Object.keys(other.options).find((one) => its.options[one] !== other.options[one]);
  if (name !== undefined) return strings.otherOption(name, its.options[name]!, other.options[name]!, otherFile);
  if (its.shard.count !== other.shard.count) return strings.otherCount(its.shard.count, other.shard.count, otherFile);
  return its.setups === other.setups ? null : strings.otherRuns(otherFile);
}

/** Returns the runs in their original order. Throws BadInput unless the files are exactly the parts of one batch. */
export function mergeParts(
  context: Context,
  plugin: ProtocolPlugin,
  files: readonly string[],
): { readonly batch: Batch; readonly runs: readonly MeasuredRun[] } {
  if (files.length === 0) throw new BadInput(strings.noFiles);
  const parts = files.map((file) => ({ file, part: readPart(context, file) }));
  const [first, version] = [parts[0]!, versionOf(plugin)];
  const byIndex = new Map<number, (typeof parts)[number]>();
  for (const one of parts) {
    const { file, part } = one;
    const problem = part.version === version ? difference(part, first.part, first.file) : strings.otherVersion;
    if (problem !== null) throw new BadInput(`${file}: ${problem}`);
    const same = byIndex.get(part.shard.index);
    if (same !== undefined) throw new BadInput(`${file}: ${strings.repeated(part.shard.index, same.file)}`);
    byIndex.set(part.shard.index, one);
  }
  const {
    batch,
    shard: { count },
    setups,
  } = first.part;
  const missing = Array.from({ length: count }, (_, at) => at + 1).filter((index) => !byIndex.has(index));
  if (missing.length > 0) throw new BadInput(strings.missing(missing, count));
  const length = parts.reduce((sum, { part }) => sum + part.runs.length, 0);
  const runs = Array.from({ length }, (_, at) => byIndex.get((at % count) + 1)!.part.runs[Math.floor(at / count)]!);
  if (batch.points === null && hashOf(checklistSetups(plugin, runs[0]!.setup)) !== setups)
    throw new BadInput(`${first.file}: ${strings.otherVersion}`);
  return { batch, runs };
}
