/** `fuzz`: runs seeded random tests in worker threads until one violates a property. */
import { availableParallelism } from 'node:os';
import { describeAudits } from '#app/narration/verdicts/audits.ts';
import { violationText } from '#app/plugins/property-strings.ts';
import { AUDIT } from '#checks/audit-requests.ts';
import { NODE_THREW, type Verdict } from '#checks/properties.ts';
import { fuzzerInPlace } from '#hosts/fuzz/in-place.ts';
import type { FuzzProgress, FuzzRange } from '#hosts/fuzz/pool.ts';
import { describeIdleLines, fuzzedStates, notGuaranteedOf, runFuzzer, shrinkViolation } from '#library/fuzz.ts';
import { violationOf } from '#library/result.ts';
import { linkOfFinding, replayRun } from '#library/run.ts';
import { withDetail, withInterruption } from '#library/states.ts';
import type { RunResult } from '#library/types.ts';
import { isShortName, shortName } from '#model/own-name.ts';
import { countedNotes, type ProtocolPlugin } from '#model/plugin.ts';
import { choicesOf, type Trace } from '#model/trace.ts';
import { rulesIn, wholeNumber } from '#cli/arguments.ts';
import { BadInput, defineCommand, listedProtocols, pluginOf, EXIT, writeJson, type Context } from '#cli/command.ts';
import { JSON_FLAG, OFF_FLAG, type FlagTable, type FlagValues } from '#cli/flags.ts';
import type { FuzzDocument, Shard } from './fuzz-document.ts';
import { SHAPE_FLAGS, shapeOf, shapeText } from './fuzz-shape.ts';
import { gapIn, merged, shardOf, versionOf } from './shards.ts';
import { namesIn } from '#cli/state-lines.ts';
import { workerThread } from '#library/thread.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

const { fuzz: strings } = cli;

const FLAGS = {
  seeds: { value: 'N', usage: 'optional', about: 'the number of runs, or of searches with --deep' },
  from: { value: 'N', usage: 'optional', example: '1', about: 'the first seed (default: 1)' },
  minutes: {
    value: 'M',
    usage: 'optional',
    about: 'stops after this many minutes (default: 1, or no limit with --seeds)',
  },
  off: {
    ...OFF_FLAG,
    about: 'switches a rule off (see: rules); every second run is then a variation of a built-in scenario',
  },
  deep: {
    usage: 'optional',
    about:
      'makes each seed a search of many runs, which chooses faults from the running state, such as very late messages and long outages; not with --faults, --every or --plan',
  },
  ...SHAPE_FLAGS,
  workers: { value: 'N', usage: 'optional', about: 'the number of threads (default: one per core)' },
  shard: {
    value: 'I/N',
    usage: 'optional',
    about:
      'runs only one shard of the seeds, for example 3/64 for shard 3 of 64; the shards divide up --seeds, or all seeds without it',
  },
  merge: {
    about: 'merges the JSON reports of shards into one, and lists missing or mismatched shards',
  },
  'no-shrink': { usage: 'optional', about: 'does not shrink the failing run' },
  json: JSON_FLAG,
} as const satisfies FlagTable;

export const fuzz = defineCommand({
  name: 'fuzz',
  positionals: '<protocol>',
  otherUsage: 'fuzz --merge <file>…',
  about: 'Runs seeded random tests until one violates a property, then shrinks that run and prints its link.',
  flags: FLAGS,
  async run({ flags, positionals }, context) {
    if (flags.merge === true) return merge(context, flags, positionals);
    const [protocol, extra] = positionals;
    if (protocol === undefined) throw new BadInput(cli.wrong.noProtocol(listedProtocols(context)));
    if (extra !== undefined) throw new BadInput(cli.wrong.tooMuchFor(extra, 'fuzz'));
    const plugin = await pluginOf(context, protocol);
    if (flags.deep === true) await checkDeep(plugin, flags);
    const { range: seeds, minutes, shard } = rangeOf(flags, plugin);
    const shape = await shapeOf(context, plugin, flags);
    const range = shape === null ? seeds : { ...seeds, shape };
    const workers = wholeNumber('--workers', flags.workers, 1, MOST) ?? availableParallelism();
    // A single worker runs in this thread, so it can use any plugin that the caller supplies.
    const spawn =
      workers === 1 ? () => fuzzerInPlace(async () => plugin) : () => workerThread('hosts/fuzz/fuzz.worker.ts');
    const signal = context.catchInterrupt?.();
    const progress = await runFuzzer(range, workers, minutes, spawn, signal);
    const interrupted = signal?.aborted === true;
    const { found, failures, error } = progress;
    for (const failure of error === null ? failures : [error]) context.warn(failure);
    for (const warning of describeIdleLines(shape?.plan ?? [], progress.tally)) context.warn(warning);
    const shrinks = flags['no-shrink'] !== true;
    const small = found && (shrinks ? await shrinkViolation(found, plugin, spawn, signal) : found.trace);
    const document = withInterruption(
      { ...(await documentOf(plugin, range, shard, progress, small)), interrupted },
      interrupted && error === null,
    );
    if (flags.json === true) writeJson(context, document);
    else context.write(summary(plugin.strings[LANGUAGE].name, document));
    if (error !== null) return EXIT.failure;
    if (found !== null) return EXIT.broken;
    return interrupted ? EXIT.interrupted : EXIT.ok;
  },
});

type Flags = FlagValues<typeof FLAGS>;

async function checkDeep(plugin: ProtocolPlugin, flags: Flags): Promise<void> {
  const other = (['faults', 'every', 'sites', 'new-servers', 'plan'] as const).find(
    (flag) => flags[flag] !== undefined,
  );
  if (other !== undefined) throw new BadInput(strings.deep.notWith(`--${other}`));
  if ((await plugin.randomTests()).deep === undefined) throw new BadInput(strings.deep.unsupported);
}

/** Merges shard reports. A missing shard could hide a violation, so it causes a non-zero exit code. */
async function merge(
  context: Context,
  { merge: _, json, ...others }: Flags,
  files: readonly string[],
): Promise<number> {
  const [other] = Object.keys(others);
  if (other !== undefined) throw new BadInput(strings.shards.onlyFiles(`--${other}`));
  if (files.length === 0) throw new BadInput(strings.shards.noFile);
  const document = merged(context, files);
  // A report has only the short name of a user's protocol, which is all that the summary needs.
  const name = isShortName(document.protocol)
    ? document.protocol
    : (await pluginOf(context, document.protocol)).strings[LANGUAGE].name;
  const { missing, doubled, refused } = document.shards;
  const gap = gapIn(document);
  for (const { file, why } of refused) context.warn(`${file}: ${why}`);
  if (doubled.length > 0) context.warn(strings.shards.doubled(doubled));
  if (missing.length > 0) context.warn(strings.shards.missing(missing, document.shards.count));
  if (document.error) context.warn(document.error);
  if (json === true) writeJson(context, document);
  else context.write(summary(name, document, gap));
  if (document.violation !== null) return EXIT.broken;
  if (document.error) return EXIT.failure;
  return gap === null ? EXIT.ok : EXIT.badInput;
}

interface Wanted {
  readonly range: FuzzRange;
  readonly minutes: number;
  readonly shard: Shard | null;
}

function rangeOf(flags: Flags, plugin: ProtocolPlugin): Wanted {
  const off = rulesIn(plugin, flags.off);
  const from = wholeNumber('--from', flags.from, 1, MOST) ?? 1;
  const seeds = wholeNumber('--seeds', flags.seeds, 1, MOST);
  if (flags.minutes !== undefined && !(Number(flags.minutes) > 0))
    throw new BadInput(strings.wrong.positive('--minutes', flags.minutes));
  const minutes = flags.minutes === undefined ? (seeds === undefined ? 1 : Infinity) : Number(flags.minutes);
  const last = seeds === undefined ? null : from + seeds - 1;
  const part = flags.shard === undefined ? null : shardOf(flags.shard, { from, last: last ?? MOST });
  return {
    range: { protocol: plugin.protocol.name, off, deep: flags.deep === true, ...(part?.seeds ?? { from, last }) },
    minutes,
    shard: part?.shard ?? null,
  };
}

/** The upper limit for seeds and for the number of threads. */
const MOST = 999_999_999;

async function documentOf(
  plugin: ProtocolPlugin,
  { off, from, last, shape, deep = false }: FuzzRange,
  shard: Shard | null,
  progress: FuzzProgress,
  small: Trace | null,
): Promise<Omit<FuzzDocument, 'interrupted'>> {
  const { tally, worked, fired, found, failures, error } = progress;
  const states = fuzzedStates(plugin, progress);
  // The shrunk run may have other nodes and values than the one that was found, so the details come from its replay.
  const replayed =
    found &&
    small &&
    replayRun({ plugin, shared: { trace: small, position: small.length, checksum: null } }, found.verdict.property);
  const notes = countedNotes(plugin);
  return {
    protocol: shortName(plugin.protocol.name),
    off,
    shape: shape === undefined ? null : shapeText(plugin, shape),
    deep,
    version: await versionOf(plugin),
    seeds: { from, last },
    shard,
    runs: tally.runs,
    events: tally.events,
    virtualHours: tally.millis / 3_600_000,
    seconds: worked / 1_000,
    violation:
      found === null || small === null || replayed === null
        ? null
        : {
            law: found.verdict.property,
            ...explainViolation(plugin, found.verdict, replayed),
            seed: found.seed,
            events: small.length,
            choices: choicesOf(small),
            link: await linkOfFinding(plugin, small),
            found: { events: found.trace.length, choices: choicesOf(found.trace) },
          },
    ...(found && replayed
      ? withDetail(states, found.verdict.property, replayed.propertyDetails[found.verdict.property] ?? {})
      : states),
    notGuaranteed: notGuaranteedOf(plugin, tally),
    audit: tally.audit,
    coverage: { fired: notes.filter((note) => fired.has(note)), never: notes.filter((note) => !fired.has(note)) },
    failures,
    error,
  };
}

function explainViolation(
  plugin: ProtocolPlugin,
  verdict: Verdict,
  result: RunResult,
): { error: string } | { text: string } {
  const { property, params } = verdict;
  if (property === NODE_THREW) return { error: violationOf(plugin, verdict) };
  if (property === AUDIT) return { error: result.violation! };
  return { text: result.propertyDetails[property]?.failure ?? violationText(plugin, LANGUAGE, property, params) };
}

function summary(name: string, document: FuzzDocument, gap: string | null = null): string {
  const { off, seeds, shard, runs, events, virtualHours, seconds, violation } = document;
  const { fired, never } = document.coverage;
  const lines = [strings.title(name, off, runs, events, virtualHours, seconds)];
  if (document.deep) lines.push(strings.deep.note);
  if (shard !== null) lines.push(strings.shards.part(shard, seeds.from, seeds.last!));
  lines.push(...describeAudits(document.audit, LANGUAGE));
  const { notGuaranteed } = document;
  if (notGuaranteed.runs > 0)
    lines.push(strings.unguaranteedRuns(notGuaranteed.runs, runs), ...notGuaranteed.failures.map(strings.unguaranteed));
  const obstacle = document.error ? strings.unfinished : (gap ?? (document.interrupted ? strings.interrupted : null));
  if (violation === null && obstacle !== null) lines.push(strings.noVerdict(obstacle));
  else if (violation === null) {
    const unchecked = namesIn(document, 'not-checked');
    lines.push(notGuaranteed.runs === 0 ? strings.holds : strings.guaranteesHold);
    if (unchecked.length > 0) lines.push(strings.unchecked(unchecked));
    lines.push(strings.coverage(fired.length, fired.length + never.length, never));
  } else {
    lines.push(strings.broken(violation.law, violation.seed, violation.found.events, violation.text));
    if (violation.error !== undefined) lines.push(violation.error);
    if (violation.events < violation.found.events)
      lines.push(strings.small(violation.events, violation.choices, violation.found.events, violation.found.choices));
    lines.push(violation.link);
  }
  return `${lines.join('\n')}\n`;
}
