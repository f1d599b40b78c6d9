/**
 * Builds a run from its start, its cluster and its steps. Each cluster in which a step was made has a run of its own, and
 * these are played side by side. A step is literal in its own run, and is translated from there to the others.
 */
import type { Branch } from '#app/run/branch.ts';
import { hasRemovedName } from '#app/run/private-settings.ts';
import type { Repeated, Step } from '#app/run/steps.ts';
import { findDifference } from '#app/share/scenario-difference.ts';
import { actionOf, isSameCluster, linesOf, namesRoles } from '#app/share/step-lines.ts';
import type { Cluster, MadeStep, PlacedStep, Steps } from '#app/share/steps.ts';
import { canonical } from '#base/fingerprint.ts';
import { inSlices } from '#hosts/event-loop.ts';
import type { Millis } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import { leftOutLines, resultOf, type CarriedOver } from './carry-over.ts';
import { isResized } from './cast.ts';
import { madeIn, type Replay } from './clicks.ts';
import { contentOf } from './counterpart.ts';
import type { Origin } from './repeat.ts';
import { distinctNotes, occurrenceAt, Repeater } from './repeater.ts';
import { fitCluster, outcomeOf, type Fitted } from './resize-scenario.ts';
import { notesOn } from './step-notes.ts';

export interface WantedStep {
  readonly made: MadeStep;
  /** The time that the list of steps shows. */
  readonly at: Millis;
  /** Set in an edit, which makes the step again. */
  readonly edit?: {
    /** Its place in its own cluster before the edit. */
    readonly origin: Origin | null;
    /** Its last event in the run that the user saw. */
    readonly shown: Origin | null;
    readonly copy?: number | undefined;
  };
}

interface Realised extends CarriedOver {
  readonly steps: Steps;
}

interface Played {
  /** The step's place in its own cluster. */
  readonly origin: Origin;
  readonly repeated: Repeated;
  readonly placed: PlacedStep;
}

/** The new run ends where `from` does, unless it has to go on to reach `time` or its last step. */
export async function realise(from: Replay, to: Fitted, wanted: readonly WantedStep[], time = 0): Promise<Realised> {
  const target = new Repeater(to);
  const played = await inSlices(playSteps(wanted, await openHomes(to, target, wanted), target));
  const placed = played.map((one) => one.placed);
  const shift = (placed.at(-1)?.at ?? 0) - (wanted.at(-1)?.at ?? 0);
  await inSlices(target.finish(from, time > from.moments.at(-1)!.world.now ? time : undefined, shift));
  const repeated = played.map((one) => one.repeated);
  return { ...resultOf(target.run, repeated), steps: stepsFor(to, placed) };
}

/** The steps that `realise` would leave out, or null if it is aborted. */
export async function findLeftOut(
  to: Fitted,
  wanted: readonly WantedStep[],
  signal: AbortSignal,
): Promise<readonly string[] | null> {
  const target = new Repeater(to);
  const played = await inSlices(playSteps(wanted, await openHomes(to, target, wanted), target), signal);
  return played && played.flatMap(({ repeated }) => leftOutLines(repeated));
}

export function stepsFor({ scenario, start, cluster, plan }: Fitted, list: readonly PlacedStep[]): Steps {
  const steps = {
    list,
    ...(start !== scenario && { start }),
    ...(!isSameCluster(cluster, {}) && { cluster }),
    ...(plan.length > 0 && { plan }),
  };
  // Links hold the steps, and must not bring back the addresses that the user has taken out of the settings.
  return hasRemovedName(steps, scenario.config) ? { list: [] } : steps;
}

/** The place of each step in its own cluster. `fitted` describes the branch's. */
export async function findOrigins(
  run: Branch,
  fitted: Fitted,
  list: readonly PlacedStep[],
): Promise<readonly Origin[]> {
  if (list.every(({ made }) => isSameCluster(made.cluster, fitted.cluster)))
    return list.map(({ seq }) => ({ run, seq }));
  const target = new Repeater(fitted);
  const played = await inSlices(playSteps(list, await openHomes(fitted, target, list), target));
  return played.map(({ origin }) => origin);
}

/** The steps of a run that has repeated another one's, which then count as made in it. */
export function adoptSteps(run: Replay, repeated: readonly Repeated[], from: Replay): Steps {
  const list = repeated.map((one): PlacedStep => {
    const made = remade(run, one, undefined, one.step.seq === undefined ? null : { run: from, seq: one.step.seq });
    return { made, ...placeOf(one), ...outcomeOf(one, made.message) };
  });
  return { list };
}

/** The run of each step's cluster. */
async function openHomes(to: Fitted, target: Repeater, wanted: readonly WantedStep[]): Promise<readonly Repeater[]> {
  const known = new Map([[canonical(to.cluster), target]]);
  const homes: Repeater[] = [];
  for (const { made } of wanted) {
    const { cluster = {} } = made;
    if (!known.has(canonical(cluster))) known.set(canonical(cluster), await openHome(to, cluster, [...known.values()]));
    homes.push(known.get(canonical(cluster))!);
  }
  return homes;
}

/** A cluster's run is needed only up to its last step. */
function* playSteps(
  wanted: readonly WantedStep[],
  homes: readonly Repeater[],
  target: Repeater,
): Generator<Moment, readonly Played[]> {
  const played: Played[] = [];
  for (const [index, one] of wanted.entries())
    played.push(yield* playStep(one, homes[index]!, target, new Set([target, ...homes.slice(index)])));
  return played;
}

/** Clusters with the same scenario share a run. If a cluster cannot be built, its steps are taken literally. */
async function openHome({ plugin, start }: Fitted, cluster: Cluster, open: readonly Repeater[]): Promise<Repeater> {
  const home = await fitCluster(plugin, start, cluster);
  if (!('scenario' in home)) return open[0]!;
  return (
    open.find(({ run }) => findDifference(plugin.protocol, run.scenario, home.scenario) === null) ?? new Repeater(home)
  );
}

function* playStep(
  wanted: WantedStep,
  home: Repeater,
  target: Repeater,
  all: ReadonlySet<Repeater>,
): Generator<Moment, Played> {
  const { made, own } = yield* playAtHome(wanted, home);
  const origin = { run: home.run, seq: own.seq };
  let repeated: Repeated = { ...own, notes: made.notes ?? [] };
  for (const other of all) {
    if (other === home) continue;
    const step = { ...stepOf(made), at: own.at };
    // The names of a step that was never done say nothing about roles.
    const isHopeless =
      made.miss !== undefined && isResized(home.run, other.run) && !step.isHeal && !namesRoles(step, home.run);
    const due = own.at - home.delay + other.delay;
    const result = yield* isHopeless
      ? other.remake({ ...step, at: due }, { at: due, lines: made.lines, miss: made.miss })
      : other.repeat(step, made.miss === undefined || namesRoles(step, home.run) ? origin : null, due);
    if (other === target) repeated = withEditNotes(result, target.run, wanted.edit?.shown ?? null);
  }
  const message = repeated.choices.length > 0 ? undefined : (made.message ?? messageAt(repeated.step, origin));
  return {
    origin,
    repeated: { ...repeated, step: { ...repeated.step, at: wanted.at } },
    placed: { made, ...placeOf(repeated), ...outcomeOf(repeated, message) },
  };
}

function* playAtHome({ made, edit }: WantedStep, home: Repeater): Generator<Moment, { made: MadeStep; own: Repeated }> {
  if (edit === undefined) return { made, own: yield* home.remake(stepOf(made), made) };
  const own = yield* home.repeat({ ...stepOf(made), copy: edit.copy }, edit.origin, made.at);
  const again = remade(home.run, own, made.cluster, edit.origin);
  return { made: canonical(again) === canonical(made) ? made : again, own };
}

function stepOf({ at, lines, message }: MadeStep): Step {
  return { ...actionOf(lines), at, source: 'user', message };
}

/** A step that was not done keeps its lines, so that the next edit can try it again. */
function remade(run: Replay, repeated: Repeated, cluster: Cluster | undefined, origin: Origin | null): MadeStep {
  const { step, at, choices } = repeated;
  const made = { at, lines: linesOf(step), ...(cluster && { cluster }) };
  const { miss, ...notes } = outcomeOf(repeated);
  const outcome = choices.length > 0 ? notes : outcomeOf(repeated, step.message ?? messageAt(step, origin));
  return madeIn(run, { ...placeOf(repeated), miss }, { ...made, ...outcome });
}

function placeOf({ at, seq, choices }: Repeated): Pick<PlacedStep, 'at' | 'seq' | 'events'> {
  return { at, seq, events: choices.length };
}

function messageAt({ choices }: Step, origin: Origin | null): string | undefined {
  const choice = choices.at(-1)!;
  if (origin === null || !('packet' in choice)) return undefined;
  const packet = origin.run.moments[origin.seq]!.world.packets.find(({ id }) => id === choice.packet);
  return packet && contentOf(origin.run, packet);
}

/** An edit changes a step's meaning in every cluster alike, so that only shows against the run that the user saw. */
function withEditNotes(repeated: Repeated, run: Replay, shown: Origin | null): Repeated {
  const { step, seq, choices } = repeated;
  if (shown === null || step.isHeal || shown.run.moments[shown.seq]!.choice?.type !== choices.at(-1)?.type)
    return repeated;
  const notes = notesOn(occurrenceAt(shown.run, shown.seq), occurrenceAt(run, seq + choices.length), (id) => id);
  return { ...repeated, notes: distinctNotes([...repeated.notes, ...notes]) };
}
