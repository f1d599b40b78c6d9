/** What `explore` says of its search: as a document, and the same in some lines for people. */
import { symmetricNodes } from '#checks/explore/plugin/symmetry.ts';
import type { Proof } from '#checks/explore/plugin/trace.ts';
import type { ExploreResult } from '#hosts/explore/pool.ts';
import type { Subject } from '#hosts/explore/wire.ts';
import type { Exhibit, Law } from '#model/plugin.ts';
import type { Setup } from '#model/search-config.ts';
import type { ExploreDocument } from '#cli/documents.ts';
import { linkOf } from '#library/run.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

const words = cli.explore;

/** `exhibit` null: the subject is a reference model. */
export async function exploreDocument(
  name: string,
  exhibit: Exhibit | null,
  subject: Subject,
  result: ExploreResult,
): Promise<ExploreDocument> {
  const { distinct, generated, depth, complete, end, violations, sightings, coverage, cases } = result;
  const [first] = violations;
  const proof = (first?.proof ?? null) as unknown as Proof | null;
  const setup = subject.type === 'exhibit' ? subject.setup : null;
  const within = setup === null ? null : withinOf(setup);
  const broken = new Map(violations.map(({ law, terms }) => [law, terms]));
  const named = (isWanted: (law: Law) => boolean) => exhibit?.laws.filter(isWanted).map((law) => law.name);
  const always = named(({ kind, timed }) => kind === 'always' && timed !== true) ?? [...broken.keys()];
  const sometimes = named(({ kind }) => kind === 'sometimes') ?? Object.keys(sightings);
  const nothing = exhibit === null ? [] : always.filter((law) => cases[law] === undefined && !broken.has(law));
  const isSymmetric = subject.type === 'exhibit' && subject.symmetric;
  return {
    subject: name,
    off: setup?.scenario.off ?? [],
    within,
    distinct,
    generated,
    depth,
    complete,
    end,
    laws: Object.fromEntries(always.map((law) => [law, broken.get(law) ?? 'holds'])),
    cases,
    nothingToJudge: nothing,
    toldApart: exhibit !== null && isSymmetric ? symmetricNodes(exhibit, subject.setup).tooMany : 0,
    notTried: named(({ timed }) => timed === true) ?? [],
    sometimes: Object.fromEntries(sometimes.map((law) => [law, sightings[law] !== undefined])),
    coverage: {
      fired: Object.keys(coverage).filter((note) => coverage[note]! > 0),
      never: Object.keys(coverage).filter((note) => coverage[note] === 0),
    },
    violation: exhibit === null || proof === null ? null : await linkOf(exhibit, proof.trace),
    steps: first?.stages.slice(1).map(({ action }) => action) ?? [],
    seconds: result.milliseconds / 1_000,
    statesPerSecond: Math.round(result.statesPerSecond),
    bytesPerState: Math.round(result.bytes / Math.max(1, distinct)),
    answer: answerOf(name, exhibit, within, result, always.length - nothing.length),
  };
}

function withinOf({ scenario, bounds, commands, timers }: Setup): ExploreDocument['within'] {
  return { servers: scenario.servers.length, clients: scenario.clients.length, ...bounds, commands, timers };
}

function answerOf(
  name: string,
  exhibit: Exhibit | null,
  within: ExploreDocument['within'],
  result: ExploreResult,
  laws: number,
): string {
  const [first] = result.violations;
  const law = first?.law ?? null;
  if (exhibit === null) return words.answer(name, '', within, result, null, law, null);
  const catalogue = exhibit.words[LANGUAGE];
  const proof = (first?.proof ?? null) as unknown as Proof | null;
  const violation =
    first === undefined ? null : catalogue.laws[first.law]?.violation(proof?.verdict.terms ?? first.terms);
  return words.answer(catalogue.name, catalogue.epoch, within, result, laws, law, violation ?? null);
}

export function exploreSummary({
  answer,
  steps,
  violation,
  coverage,
  sometimes,
  notTried,
  nothingToJudge,
  toldApart,
  generated,
  depth,
  statesPerSecond,
  bytesPerState,
  seconds,
}: ExploreDocument): string {
  const lines = [answer, words.figures(generated, depth, seconds, statesPerSecond, bytesPerState)];
  const unseen = Object.keys(sometimes).filter((law) => sometimes[law] !== true);
  if (unseen.length > 0) lines.push(words.unseen(unseen));
  if (toldApart > 0) lines.push(words.toldApart(toldApart));
  if (nothingToJudge.length > 0) lines.push(words.nothingToJudge(nothingToJudge));
  if (notTried.length > 0) lines.push(words.notTried(notTried));
  if (violation === null && coverage.never.length > 0)
    lines.push(words.coverage(coverage.fired.length, coverage.fired.length + coverage.never.length, coverage.never));
  if (steps.length > 0) lines.push(...steps.map((step, i) => `${String(i + 1).padStart(4)}  ${step}`));
  if (violation !== null) lines.push(violation);
  return `${lines.join('\n')}\n`;
}
