/** Splits a fuzz job among independent machines. Each runs its own seeds, and their documents are merged afterwards. */
import { createHash } from 'node:crypto';
import * as v from 'valibot';
import { outcomeStrings } from '#app/narration/verdicts/strings/en.ts';
import { canonical } from '#base/fingerprint.ts';
import { guardJson } from '#base/memory-guard.ts';
import { addAudits } from '#checks/fuzz/tally.ts';
import { sumUnguaranteed } from '#checks/search-states.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { withSearchError } from '#library/states.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { FuzzForm, STATES, type FuzzDocument, type MergedDocument, type Shard } from './fuzz-document.ts';
import { BadInput, type Context } from '#cli/command.ts';
import { textOf } from '#cli/input.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

const { shards: strings } = cli.fuzz;

/** Parses a shard such as `3/64`. */
export function parseShard(text: string): Pick<Shard, 'index' | 'count'> {
  const [index = 0, count = 0] = (/^(\d{1,6})\/(\d{1,6})$/.exec(text) ?? []).slice(1).map(Number);
  if (index < 1 || index > count) throw new BadInput(strings.noShard(text));
  return { index, count };
}

/**
 * Parses a shard and returns its seeds. They are consecutive, because some kinds of runs occur only at
 * every second or fourth seed.
 */
export function shardOf(text: string, all: Shard['all']): { readonly shard: Shard; readonly seeds: Shard['all'] } {
  const { index, count } = parseShard(text);
  const seeds = all.last - all.from + 1;
  if (seeds < count) throw new BadInput(strings.tooMany(count, seeds));
  const begin = (shard: number) => all.from + Math.floor(((shard - 1) * seeds) / count);
  return { shard: { index, count, all }, seeds: { from: begin(index), last: begin(index + 1) - 1 } };
}

/**
 * Hashes some sample runs and the names of the checks, to detect shards that come from different versions of the lab.
 */
export async function versionOf(plugin: ProtocolPlugin): Promise<string> {
  const randomTests = await plugin.randomTests();
  const runs = Array.from({ length: VERSION_SEEDS }, (_, at) => {
    const { scenario, until, tears } = randomTests(at + 1, []);
    const { world } = [...play(plugin.protocol, scenario, clockScheduler(scenario), VERSION_EVENTS)].at(-1)!;
    return canonical({ scenario, until, tears, world });
  });
  const checkers = [
    plugin.properties.map(({ name }) => name),
    plugin.rules.map(({ id }) => id),
    Object.keys(plugin.notes),
  ];
  return createHash('sha256')
    .update(JSON.stringify([runs, checkers]))
    .digest('hex')
    .slice(0, 12);
}

const [VERSION_SEEDS, VERSION_EVENTS] = [4, 200];

type ShardDocument = FuzzDocument & { readonly shard: Shard };

/** Merges the largest group of compatible documents, and explains why each of the others was rejected. */
export function merged(context: Context, files: readonly string[]): MergedDocument {
  const refused: { file: string; why: string }[] = [];
  const read = files.flatMap((file) => {
    const document = documentIn(context, file);
    if (typeof document !== 'string') return [{ file, document, fuzz: fuzzOf(document) }];
    refused.push({ file, why: document });
    return [];
  });
  const sizes = new Map<string, number>();
  for (const { fuzz } of read) sizes.set(fuzz, (sizes.get(fuzz) ?? 0) + 1);
  const [first] = read.toSorted((a, b) => sizes.get(b.fuzz)! - sizes.get(a.fuzz)!);
  if (first === undefined) throw new BadInput(strings.none(refused));
  const shards = new Map<number, ShardDocument[]>();
  for (const { file, document, fuzz } of read) {
    const { index } = document.shard;
    if (fuzz === first.fuzz) shards.set(index, [...(shards.get(index) ?? []), document]);
    else refused.push({ file, why: withViolation(difference(document, first.document), document) });
  }
  const { count } = first.document.shard;
  const indexes = Array.from({ length: count }, (_, at) => at + 1);
  const missing = indexes.filter((index) => !shards.has(index));
  const doubled = indexes.filter((index) => (shards.get(index)?.length ?? 0) > 1);
  const document = {
    ...joined([...shards.values()].map((same) => same.toSorted(better)[0]!)),
    shards: { count, missing, doubled, refused },
  };
  return withSearchError(document, document.error ?? gapIn(document));
}

/** Why a merge may have missed a violation, or null if it is complete. */
export function gapIn({ shards: { missing, refused }, interrupted }: MergedDocument): string | null {
  if (refused.length > 0) return strings.someRejected;
  if (missing.length > 0) return strings.someMissing;
  return interrupted ? strings.someInterrupted : null;
}

function withViolation(why: string, { violation }: FuzzDocument): string {
  return violation === null ? why : strings.withViolation(why, violation.law, violation.seed);
}

/** Returns the shard document in a file, or the reason why it is not one. */
function documentIn(context: Context, file: string): ShardDocument | string {
  let text: string;
  try {
    text = reportIn(context, file);
  } catch (error) {
    if (error instanceof BadInput) return error.message.replace(`${file}: `, '');
    throw error;
  }
  const { success, output } = v.safeParse(FuzzForm, parsedJson(text));
  if (!success) return strings.noDocument;
  const { shard } = output;
  return shard === null ? withViolation(strings.whole, output) : { ...output, shard };
}

/** Reads what a job has written. A job writes only when it ends, so the file may be empty. */
export function reportIn(context: Context, file: string): string {
  const text = textOf(context, file);
  if (text.trim() === '') throw new BadInput(`${file}: ${strings.empty}`);
  return text;
}

export function parsedJson(text: string): unknown {
  guardJson(text);
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

/** Returns a key that is equal for all shards of the same job. */
function fuzzOf({ protocol, off, shape, deep, version, shard: { count, all } }: ShardDocument): string {
  return JSON.stringify([protocol, off.toSorted(), shape, deep, version, count, all.from, all.last]);
}

function difference(its: ShardDocument, wanted: ShardDocument): string {
  if (its.protocol !== wanted.protocol) return strings.otherProtocol(its.protocol, wanted.protocol);
  if (its.off.toSorted().join() !== wanted.off.toSorted().join()) return strings.otherRules(its.off, wanted.off);
  if (its.deep !== wanted.deep) return strings.otherDepth(its.deep);
  if (its.shape !== wanted.shape) return strings.otherShape(its.shape, wanted.shape);
  if (its.version !== wanted.version) return strings.otherVersion(its.version, wanted.version);
  return strings.otherSeeds(its.shard, wanted.shard);
}

/** Orders two reports of the same shard: the earlier violation comes first, then a finished one, then the one with more runs. */
function better(a: FuzzDocument, b: FuzzDocument): number {
  return earlier(a, b) || Number(a.interrupted) - Number(b.interrupted) || b.runs - a.runs;
}

function earlier(a: FuzzDocument, b: FuzzDocument): number {
  const [one, other] = [a, b].map(({ violation }) => violation?.seed ?? Number.MAX_SAFE_INTEGER);
  return one! - other!;
}

function joined(documents: readonly ShardDocument[]): FuzzDocument {
  const [first] = documents.toSorted(earlier) as [ShardDocument];
  const sum = (of: (document: FuzzDocument) => number) => documents.reduce((all, document) => all + of(document), 0);
  const fired = new Set(documents.flatMap(({ coverage }) => coverage.fired));
  const error = documents.toSorted((a, b) => a.shard.index - b.shard.index).find((one) => one.error)?.error ?? null;
  return {
    ...first,
    seeds: first.shard.all,
    shard: null,
    runs: sum(({ runs }) => runs),
    events: sum(({ events }) => events),
    virtualHours: sum(({ virtualHours }) => virtualHours),
    seconds: sum(({ seconds }) => seconds),
    ...joinedStates(documents.toSorted(earlier)),
    audit: documents.map(({ audit }) => audit).reduce(addAudits),
    coverage: { fired: [...fired], never: first.coverage.never.filter((note) => !fired.has(note)) },
    failures: documents.flatMap(({ failures }) => failures),
    error,
    interrupted: documents.some(({ interrupted }) => interrupted),
  };
}

function joinedStates(
  documents: readonly FuzzDocument[],
): Pick<FuzzDocument, 'properties' | 'propertyDetails' | 'outcome' | 'notGuaranteed'> {
  const rank = (state: (typeof STATES)[number]) => STATES.indexOf(state);
  // A later entry replaces an earlier one, so the worst state of each property goes last.
  const states = documents.flatMap(({ properties }) => Object.entries(properties));
  const properties = Object.fromEntries([...states, ...states.toSorted(([, a], [, b]) => rank(b) - rank(a))]);
  const propertyDetails = Object.fromEntries(
    Object.entries(properties).flatMap(([name, state]) => {
      const detail = documents.find((one) => one.properties[name] === state)!.propertyDetails[name];
      return detail === undefined ? [] : [[name, detail] as const];
    }),
  );
  const worst = documents.map(({ outcome }) => outcome).toSorted((a, b) => rank(a.state) - rank(b.state))[0]!;
  const holding = outcomeStrings[LANGUAGE].holding(Object.values(properties).filter((one) => one === 'holds').length);
  const outcome = worst.state === 'holds' ? { ...worst, text: holding } : worst;
  const failures = documents.flatMap(({ notGuaranteed }) => notGuaranteed.failures);
  return {
    properties,
    propertyDetails,
    outcome,
    notGuaranteed: {
      runs: documents.reduce((all, { notGuaranteed }) => all + notGuaranteed.runs, 0),
      failures: sumUnguaranteed(failures).map((sum) => ({
        ...failures.find(({ property, cause }) => property === sum.property && cause === sum.cause)!,
        runs: sum.runs,
      })),
    },
  };
}
