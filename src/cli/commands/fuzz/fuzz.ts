/** `fuzz`: runs by the seed, in the background threads, until one violates a property. */
import { availableParallelism } from 'node:os';
import { fuzzerInPlace } from '#hosts/fuzz/in-place.ts';
import { FAULT_KINDS } from '#checks/fuzz/shape.ts';
import type { FuzzProgress, FuzzRange } from '#hosts/fuzz/pool.ts';
import { runFuzzer, shrinkViolation } from '#library/fuzz.ts';
import { knownRules } from '#library/input.ts';
import { linkOf } from '#library/run.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { choicesOf, type Trace } from '#model/trace.ts';
import { parseFlags, rulesIn, wholeNumber, type Parsed } from '#cli/arguments.ts';
import { BadInput, pluginOf, EXIT, writeJson, type Command, type Context } from '#cli/command.ts';
import type { FuzzDocument, Shard } from './fuzz-document.ts';
import { SHAPE_OPTIONS, shapeOf, shapeText } from './fuzz-shape.ts';
import { merged, shardOf, versionOf } from './shards.ts';
import { workerThread } from '#cli/thread.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

const { fuzz: strings } = cli;

const OPTIONS = {
  seeds: { type: 'string' },
  from: { type: 'string' },
  minutes: { type: 'string' },
  off: { type: 'string', multiple: true },
  ...SHAPE_OPTIONS,
  workers: { type: 'string' },
  shard: { type: 'string' },
  merge: { type: 'boolean' },
  'no-shrink': { type: 'boolean' },
  json: { type: 'boolean' },
} as const;

export const fuzz: Command = {
  usage:
    'fuzz <protocol> [--seeds N] [--from 1] [--minutes M] [--off RULE]… [--faults KIND,…] [--every TIME] [--set key=value]… [--plan FILE] [--workers N] [--shard I/N] [--no-shrink] | fuzz --merge <file>…',
  about: strings.fuzz.about,
  options: [
    ['--seeds N', strings.fuzz.options.seeds],
    ['--from N', strings.fuzz.options.from],
    ['--minutes M', strings.fuzz.options.minutes],
    ['--off RULE', strings.fuzz.options.off],
    ['--faults KIND,…', strings.fuzz.options.faults(FAULT_KINDS)],
    ['--every TIME', strings.fuzz.options.every],
    ['--set key=value', strings.fuzz.options.set],
    ['--plan FILE', strings.fuzz.options.plan],
    ['--workers N', strings.fuzz.options.workers],
    ['--shard I/N', strings.fuzz.options.shard],
    ['--merge', strings.fuzz.options.merge],
    ['--no-shrink', strings.fuzz.options.noShrink],
    ['--json', strings.fuzz.options.json],
  ],
  async run(given, context) {
    const { values: flags, positionals } = parseFlags(given, OPTIONS);
    if (flags.merge === true) return merge(context, flags, positionals);
    const [protocol, extra] = positionals;
    if (protocol === undefined) throw new BadInput(cli.wrong.noProtocol(context.plugins.map(({ name }) => name)));
    if (extra !== undefined) throw new BadInput(cli.wrong.tooMuchFor(extra, 'fuzz'));
    const plugin = await pluginOf(context, protocol);
    const { range: seeds, minutes, shard } = rangeOf(flags, plugin);
    const shape = await shapeOf(context, plugin, flags);
    const range = shape === null ? seeds : { ...seeds, shape };
    const workers = wholeNumber('--workers', flags.workers, 1, MOST) ?? availableParallelism();
    // One needs no thread, and then may be of any plugin that the caller has.
    const spawn =
      workers === 1 ? () => fuzzerInPlace(async () => plugin) : () => workerThread('hosts/fuzz/fuzz.worker.ts');
    const progress = await runFuzzer(range, workers, minutes, spawn);
    const { found, failures } = progress;
    for (const failure of failures) context.warn(failure);
    if (progress.state === 'failed') return EXIT.failure;
    const small =
      found === null ? null : flags['no-shrink'] === true ? found.trace : await shrinkViolation(found, plugin, spawn);
    const document = await documentOf(plugin, range, shard, progress, small);
    if (flags.json === true) writeJson(context, document);
    else context.write(summary(plugin, document));
    return found === null ? EXIT.ok : EXIT.broken;
  },
};

type Flags = Parsed<typeof OPTIONS>['values'];

/** Joins what shards found. What is missing may have broken a property: then all is not well. */
async function merge(
  context: Context,
  { merge: _, json, ...others }: Flags,
  files: readonly string[],
): Promise<number> {
  const [other] = Object.keys(others);
  if (other !== undefined) throw new BadInput(strings.shards.onlyFiles(`--${other}`));
  if (files.length === 0) throw new BadInput(strings.shards.noFile);
  const document = merged(context, files);
  const plugin = await pluginOf(context, document.protocol);
  const { missing, doubled, refused } = document.shards;
  for (const { file, why } of refused) context.warn(`${file}: ${why}`);
  if (doubled.length > 0) context.warn(strings.shards.doubled(doubled));
  if (missing.length > 0) context.warn(strings.shards.missing(missing, document.shards.count));
  if (json === true) writeJson(context, document);
  else context.write(summary(plugin, document));
  if (document.violation !== null) return EXIT.broken;
  return missing.length + refused.length > 0 ? EXIT.badInput : EXIT.ok;
}

interface Wanted {
  readonly range: FuzzRange;
  readonly minutes: number;
  readonly shard: Shard | null;
}

function rangeOf(flags: Flags, plugin: ProtocolPlugin): Wanted {
  const off = rulesIn(plugin, flags.off);
  knownRules(plugin, off);
  const from = wholeNumber('--from', flags.from, 1, MOST) ?? 1;
  const seeds = wholeNumber('--seeds', flags.seeds, 1, MOST);
  if (flags.minutes !== undefined && !(Number(flags.minutes) > 0))
    throw new BadInput(strings.wrong.positive('--minutes', flags.minutes));
  const minutes = flags.minutes === undefined ? (seeds === undefined ? 1 : Infinity) : Number(flags.minutes);
  const last = seeds === undefined ? null : from + seeds - 1;
  const part = flags.shard === undefined ? null : shardOf(flags.shard, { from, last: last ?? MOST });
  return {
    range: { protocol: plugin.protocol.name, off, ...(part?.seeds ?? { from, last }) },
    minutes,
    shard: part?.shard ?? null,
  };
}

/** Seeds, and threads. */
const MOST = 999_999_999;

async function documentOf(
  plugin: ProtocolPlugin,
  { off, from, last, shape }: FuzzRange,
  shard: Shard | null,
  { tally, worked, fired, found, failures }: FuzzProgress,
  small: Trace | null,
): Promise<FuzzDocument> {
  const notes = Object.keys(plugin.notes);
  return {
    protocol: plugin.protocol.name,
    off,
    shape: shape === undefined ? null : shapeText(shape),
    version: await versionOf(plugin),
    seeds: { from, last },
    shard,
    runs: tally.runs,
    events: tally.events,
    virtualHours: tally.millis / 3_600_000,
    seconds: worked / 1_000,
    violation:
      found === null || small === null
        ? null
        : {
            law: found.verdict.property,
            seed: found.seed,
            events: small.length,
            choices: choicesOf(small),
            link: await linkOf(plugin, small),
            found: { events: found.trace.length, choices: choicesOf(found.trace) },
          },
    coverage: { fired: notes.filter((note) => fired.has(note)), never: notes.filter((note) => !fired.has(note)) },
    failures,
  };
}

function summary(plugin: ProtocolPlugin, document: FuzzDocument): string {
  const { off, seeds, shard, runs, events, virtualHours, seconds, violation } = document;
  const { fired, never } = document.coverage;
  const { name } = plugin.strings[LANGUAGE];
  const lines = [strings.title(name, off, runs, events, virtualHours, seconds)];
  if (shard !== null) lines.push(strings.shards.part(shard, seeds.from, seeds.last!));
  if (violation === null) lines.push(strings.holds, strings.coverage(fired.length, fired.length + never.length, never));
  else {
    lines.push(strings.broken(violation.law, violation.seed, violation.found.events));
    if (violation.events < violation.found.events)
      lines.push(strings.small(violation.events, violation.choices, violation.found.events, violation.found.choices));
    lines.push(violation.link);
  }
  return `${lines.join('\n')}\n`;
}
