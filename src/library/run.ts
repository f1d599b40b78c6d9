/** A run, played or replayed, and what came of it. */
import { exhibitNamed } from '#app/plugins/plugins.ts';
import { decodeLink, encodeLink } from '#app/share/codec.ts';
import { readFile } from '#app/share/file.ts';
import { replaying } from '#app/share/replaying.ts';
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import type { Shared } from '#app/share/shared.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { lessonNamed, lessonUnderName, type Exhibit, type ExhibitSource } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { printPlan } from '#model/text.ts';
import type { Scenario, Trace } from '#model/trace.ts';
import { LIMITS } from '#model/world.ts';
import { BadInput } from './bad-input.ts';
import { TraceForm } from './forms.ts';
import { throwFirstFlaw, checkedOptions, badInputOf, withSuggestion, words } from './input.ts';
import { RunRecord } from './record.ts';
import { stepsOf, violationOf } from './result.ts';
import type { Reason, RunOptions, RunResult, Trace as GivenTrace } from './types.ts';

/** Virtual ms of a run that no scenario ends. */
export const DEFAULT_UNTIL: Millis = 10_000;

/** One run, judged at every event. */
export function playRun(exhibit: Exhibit, options: RunOptions): RunResult {
  const { scenario, until } = scenarioOf(exhibit, options);
  const { events } = options;
  const scheduler = clockSchedulerUntil(scenario, options.until ?? (events === undefined ? until : Infinity));
  const most = Math.min(events ?? LIMITS.moments, LIMITS.moments);
  const record = new RunRecord(exhibit, scenario);
  for (const moment of play(exhibit.protocol, scenario, scheduler, most)) record.add(moment);
  const { world } = record;
  const isCut = world.seq === LIMITS.moments && events !== LIMITS.moments && scheduler(world) !== null;
  const trace: Trace = { version: 1, scenario, script: [], length: world.seq };
  return resultOf(exhibit, record, trace, isCut ? 'limit' : 'passed');
}

function scenarioOf(
  exhibit: Exhibit,
  { scenario: name, network, settings, plan, until: _, events: __, ...others }: RunOptions,
): { readonly scenario: Scenario; readonly until: Millis } {
  const lesson = name === undefined ? undefined : lessonNamed(exhibit, name);
  if (name !== undefined && lesson === undefined) {
    const known = exhibit.lessons.map(({ id }) => id);
    throw new BadInput(withSuggestion(words.unknownScenario(name, known), name, known));
  }
  const base = lesson === undefined ? {} : partsOf(lessonUnderName(lesson, name!).scenario);
  const chosen = Object.entries(others).filter(([, value]) => value !== undefined);
  const { scenario, flaws } = assemble(exhibit, {
    ...base,
    ...Object.fromEntries(chosen),
    network: { ...base.network, ...network },
    settings: { ...base.settings, ...settings },
    plan: plan?.split(/\r?\n/) ?? base.plan,
  });
  throwFirstFlaw(flaws);
  return { scenario, until: lesson?.until ?? DEFAULT_UNTIL };
}

/** A scenario as parts, over which others can be laid. */
export function partsOf({ servers, clients, seed, network, config, off, plan, disks }: Scenario): ScenarioParts {
  return { servers, clients, seed, network, settings: config, off, disks, plan: printPlan(plan).split('\n') };
}

interface Saved {
  readonly exhibit: Exhibit;
  readonly shared: Shared;
}

/** The run of a result, of a link, or of a file's text. */
export async function savedRun(sources: readonly ExhibitSource[], run: string | GivenTrace): Promise<Saved> {
  const text = typeof run === 'string' ? run.trim() : await linkTo(sources, run);
  const { exhibit, shared, flaw } = await (text.startsWith('{') ? readFile(sources, text) : decodeLink(sources, text));
  if (exhibit === null || flaw !== null) throw badInputOf(flaw!);
  return { exhibit, shared };
}

/** The fragment of a link that opens the run in the page. */
export async function linkTo(sources: readonly ExhibitSource[], trace: GivenTrace): Promise<string> {
  if (trace === null || typeof trace !== 'object') throw new BadInput(words.noTrace);
  checkedOptions('trace', TraceForm, trace);
  const { protocol } = trace.scenario;
  const found = await exhibitNamed(sources, protocol);
  if ('kind' in found) throw badInputOf(found);
  return linkOf(found, trace as unknown as Trace);
}

export async function linkOf(exhibit: Exhibit, trace: Trace): Promise<string> {
  return `#${(await encodeLink(exhibit, { trace, position: trace.length, checksum: null })).fragment}`;
}

export function replayRun({ exhibit, shared }: Saved): RunResult {
  const record = new RunRecord(exhibit, shared.trace.scenario);
  const moments = replaying(exhibit, shared);
  let next = moments.next();
  for (; next.done !== true; next = moments.next()) record.add(next.value);
  const { trace, flaw } = next.value;
  if (flaw !== null && flaw.kind !== 'differs' && flaw.kind !== 'ended-early') throw badInputOf(flaw);
  return resultOf(exhibit, record, trace, flaw === null ? 'passed' : 'differs');
}

/** `otherwise`: the reason, unless something was broken. */
function resultOf(exhibit: Exhibit, record: RunRecord, trace: Trace, otherwise: Reason): RunResult {
  const { broken: ofLaws, laws, nothingToJudge, linearizable, undecided, lostWrites } = record.verdicts();
  const { threw } = record;
  const broken = threw === null ? ofLaws : [...ofLaws, threw];
  const first = broken.toSorted((a, b) => a.seq - b.seq)[0] ?? null;
  return {
    ok: first === null && otherwise !== 'differs',
    reason: first === null || otherwise === 'differs' ? otherwise : 'violation',
    violation: first === null ? null : violationOf(exhibit, first),
    steps: first === null ? [] : stepsOf(trace, first.seq, record.timeOf(first.seq)),
    trace,
    examined: trace.length,
    complete: otherwise === 'passed',
    laws: threw === null ? laws : { ...laws, [threw.law]: 'broken' },
    ...record.report(),
    nothingToJudge,
    linearizable,
    undecided,
    lostWrites,
    withoutEffect: record.withoutEffect,
    servers: record.servers(),
  };
}
