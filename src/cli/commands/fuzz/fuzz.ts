/** `fuzz`: runs by the seed, in the background threads, until one breaks a law. */
import { availableParallelism } from 'node:os';
import { fuzzerInPlace } from '#hosts/fuzz/in-place.ts';
import { FAULT_KINDS } from '#checks/fuzz/shape.ts';
import type { FuzzProgress, FuzzTerms } from '#hosts/fuzz/pool.ts';
import { runFuzzer, shrinkViolation } from '#library/fuzz.ts';
import { knownRules } from '#library/input.ts';
import { linkOf } from '#library/run.ts';
import type { Exhibit } from '#model/plugin.ts';
import { choicesOf, type Trace } from '#model/trace.ts';
import { parsed, rulesIn, wholeNumber, type Parsed } from '#cli/arguments.ts';
import { BadInput, exhibitOf, EXIT, writeJson, type Command, type Context } from '#cli/command.ts';
import type { FuzzDocument, Shard } from './fuzz-document.ts';
import { SHAPE_OPTIONS, shapeOf, shapeText } from './fuzz-shape.ts';
import { merged, shardOf, versionOf } from './shards.ts';
import { workerThread } from '#cli/thread.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

const { fuzz: words } = cli;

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
  about: words.fuzz.about,
  options: [
    ['--seeds N', words.fuzz.options.seeds],
    ['--from N', words.fuzz.options.from],
    ['--minutes M', words.fuzz.options.minutes],
    ['--off RULE', words.fuzz.options.off],
    ['--faults KIND,…', words.fuzz.options.faults(FAULT_KINDS)],
    ['--every TIME', words.fuzz.options.every],
    ['--set key=value', words.fuzz.options.set],
    ['--plan FILE', words.fuzz.options.plan],
    ['--workers N', words.fuzz.options.workers],
    ['--shard I/N', words.fuzz.options.shard],
    ['--merge', words.fuzz.options.merge],
    ['--no-shrink', words.fuzz.options.noShrink],
    ['--json', words.fuzz.options.json],
  ],
  async run(given, context) {
    const { values: flags, positionals } = parsed(given, OPTIONS);
    if (flags.merge === true) return merge(context, flags, positionals);
    const [protocol, extra] = positionals;
    if (protocol === undefined) throw new BadInput(cli.wrong.noProtocol(context.exhibits.map(({ name }) => name)));
    if (extra !== undefined) throw new BadInput(cli.wrong.tooMuchFor(extra, 'fuzz'));
    const exhibit = await exhibitOf(context, protocol);
    const { terms: seeds, minutes, shard } = termsOf(flags, exhibit);
    const shape = await shapeOf(context, exhibit, flags);
    const terms = shape === null ? seeds : { ...seeds, shape };
    const workers = wholeNumber('--workers', flags.workers, 1, MOST) ?? availableParallelism();
    // One needs no thread, and then may be of any exhibit that the caller has.
    const spawn =
      workers === 1 ? () => fuzzerInPlace(async () => exhibit) : () => workerThread('hosts/fuzz/fuzz.worker.ts');
    const progress = await runFuzzer(terms, workers, minutes, spawn);
    const { found, failures } = progress;
    for (const failure of failures) context.warn(failure);
    if (progress.state === 'failed') return EXIT.failure;
    const small =
      found === null ? null : flags['no-shrink'] === true ? found.trace : await shrinkViolation(found, exhibit, spawn);
    const document = await documentOf(exhibit, terms, shard, progress, small);
    if (flags.json === true) writeJson(context, document);
    else context.write(summary(exhibit, document));
    return found === null ? EXIT.ok : EXIT.broken;
  },
};

type Flags = Parsed<typeof OPTIONS>['values'];

/** Joins what shards found. What is missing may have broken a law: then all is not well. */
async function merge(
  context: Context,
  { merge: _, json, ...others }: Flags,
  files: readonly string[],
): Promise<number> {
  const [other] = Object.keys(others);
  if (other !== undefined) throw new BadInput(words.shards.onlyFiles(`--${other}`));
  if (files.length === 0) throw new BadInput(words.shards.noFile);
  const document = merged(context, files);
  const exhibit = await exhibitOf(context, document.protocol);
  const { missing, doubled, refused } = document.shards;
  for (const { file, why } of refused) context.warn(`${file}: ${why}`);
  if (doubled.length > 0) context.warn(words.shards.doubled(doubled));
  if (missing.length > 0) context.warn(words.shards.missing(missing, document.shards.count));
  if (json === true) writeJson(context, document);
  else context.write(summary(exhibit, document));
  if (document.violation !== null) return EXIT.broken;
  return missing.length + refused.length > 0 ? EXIT.badInput : EXIT.ok;
}

interface Wanted {
  readonly terms: FuzzTerms;
  readonly minutes: number;
  readonly shard: Shard | null;
}

function termsOf(flags: Flags, exhibit: Exhibit): Wanted {
  const off = rulesIn(exhibit, flags.off);
  knownRules(exhibit, off);
  const from = wholeNumber('--from', flags.from, 1, MOST) ?? 1;
  const seeds = wholeNumber('--seeds', flags.seeds, 1, MOST);
  if (flags.minutes !== undefined && !(Number(flags.minutes) > 0))
    throw new BadInput(words.wrong.positive('--minutes', flags.minutes));
  const minutes = flags.minutes === undefined ? (seeds === undefined ? 1 : Infinity) : Number(flags.minutes);
  const last = seeds === undefined ? null : from + seeds - 1;
  const part = flags.shard === undefined ? null : shardOf(flags.shard, { from, last: last ?? MOST });
  return {
    terms: { protocol: exhibit.protocol.name, off, ...(part?.seeds ?? { from, last }) },
    minutes,
    shard: part?.shard ?? null,
  };
}

/** Seeds, and threads. */
const MOST = 999_999_999;

async function documentOf(
  exhibit: Exhibit,
  { off, from, last, shape }: FuzzTerms,
  shard: Shard | null,
  { tally, worked, fired, found, failures }: FuzzProgress,
  small: Trace | null,
): Promise<FuzzDocument> {
  const notes = Object.keys(exhibit.notes);
  return {
    protocol: exhibit.protocol.name,
    off,
    shape: shape === undefined ? null : shapeText(shape),
    version: await versionOf(exhibit),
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
            law: found.verdict.law,
            seed: found.seed,
            events: small.length,
            choices: choicesOf(small),
            link: await linkOf(exhibit, small),
            found: { events: found.trace.length, choices: choicesOf(found.trace) },
          },
    coverage: { fired: notes.filter((note) => fired.has(note)), never: notes.filter((note) => !fired.has(note)) },
    failures,
  };
}

function summary(exhibit: Exhibit, document: FuzzDocument): string {
  const { off, seeds, shard, runs, events, virtualHours, seconds, violation } = document;
  const { fired, never } = document.coverage;
  const { name } = exhibit.words[LANGUAGE];
  const lines = [words.title(name, off, runs, events, virtualHours, seconds)];
  if (shard !== null) lines.push(words.shards.part(shard, seeds.from, seeds.last!));
  if (violation === null) lines.push(words.holds, words.coverage(fired.length, fired.length + never.length, never));
  else {
    lines.push(words.broken(violation.law, violation.seed, violation.found.events));
    if (violation.events < violation.found.events)
      lines.push(words.small(violation.events, violation.choices, violation.found.events, violation.found.choices));
    lines.push(violation.link);
  }
  return `${lines.join('\n')}\n`;
}
