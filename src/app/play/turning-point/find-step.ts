/**
 * Finds the turning point of a run: the step that a replay without the user's faults does not take. The first of these
 * that exists is chosen:
 *
 * 1. the arrival of a message that the user held, delayed or duplicated, if no action follows it;
 * 2. a kind of step that occurs nowhere in the replay or, after a repair, a catch-up or a discarded write;
 * 3. a kind of step, other than a response, that the replay does not take after the time of the first fault.
 *
 * Among several such steps, the first one after the user's latest action is preferred. A step before an earlier conclusion
 * belongs to that one.
 */
import { packetsToFollow } from '#app/narration/rounds/action-text.ts';
import { shownSentences } from '#app/narration/rounds/beat-text.ts';
import type { Beat } from '#app/narration/rounds/beats.ts';
import { lastRequestIn } from '#app/narration/rounds/conclusion/clients.ts';
import { wasOver } from '#app/narration/rounds/conclusion/latest-action.ts';
import { beatsOfRounds } from '#app/narration/rounds/narrator.ts';
import type { Reading } from '#app/narration/rounds/reading.ts';
import type { Voice } from '#app/narration/rounds/voice.ts';
import { isWrite } from '#app/plugins/command-kinds.ts';
import { readable } from '#app/plugins/notation.ts';
import { isAttached, type Branch } from '#app/run/branch.ts';
import { items } from '#base/sequence.ts';
import { keyValueAccesses } from '#model/story/accesses.ts';
import { repairsMadeIn, startsOfActions } from '#app/run/user-actions.ts';
import { CATEGORY } from '#model/choice.ts';
import { isTrafficRequest, stopsRequests } from '#model/clients.ts';
import type { Conclusion, Rank } from '#model/story/conclusion.ts';
import { reaches } from '#model/reach.ts';
import { serversOf } from '#model/servers.ts';
import type { Round, TurningPoint } from '#model/story/story.ts';
import type { Scripted } from '#model/trace.ts';
import { wasPlanned, type Moment } from '#model/world.ts';
import { replayWith, type Pause } from './replay.ts';

export const MOST_EVENTS = 1_200;
/** The replay runs on for this long, so that a step which merely comes later does not count as new. */
const EXTRA_TIME_MS = 300;
const NOT_SURVIVED: ReadonlySet<Rank> = new Set(['harm', 'loss', 'blocked']);

/** A beat of a server, with the sentence by which its round tells it. */
interface Step extends Beat {
  readonly text: string;
}

/** Repairs and manual steps count as faults, because they also disturb the run. */
const isFault = ([, , { type }]: Scripted): boolean => CATEGORY[type] !== 'request' && type !== 'skip';

/** Whether the run has survived a fault of the user's, and can be replayed quickly. */
export function mayHaveTurningPoint(branch: Branch, { event, rank, facts }: Conclusion): boolean {
  if (event > MOST_EVENTS || isAttached(branch) || branch.origin !== undefined) return false;
  // The faults in the witness of an answer are not the user's.
  if (branch.moments[event]!.world.skipsFaults === 'all') return false;
  const hasSurvived = !NOT_SURVIVED.has(rank) && !facts.some((fact) => NOT_SURVIVED.has(fact.rank));
  return hasSurvived && branch.script.some((action) => action[0] < event && isFault(action));
}

/** `run` ends at its conclusion, for which `mayHaveTurningPoint` is true. */
export async function findTurningPoint(
  reading: Reading,
  run: Branch,
  rounds: readonly Round[],
  pause: Pause,
): Promise<TurningPoint | null> {
  const { voice } = reading;
  const late = lateArrival(voice, run, rounds);
  if (late !== null) return late;
  const step = await findNewStep(reading, run, rounds, pause);
  return step === undefined ? null : { round: indexOfRound(rounds, step.seq) + 1, event: step.seq, text: step.text };
}

function stepsShownIn(voice: Voice, run: Branch, round: Round): readonly Step[] {
  return shownSentences(voice, beatsOfRounds.get(round) ?? [])
    .flatMap(({ beats, text }) => beats.map((beat) => ({ ...beat, text: readable(run, text) })))
    .filter(({ node }) => serversOf(run).includes(node))
    .toSorted((a, b) => a.seq - b.seq);
}

const indexOfRound = (rounds: readonly Round[], seq: number): number => rounds.findIndex(({ to }) => to >= seq);

/** The arrival at a server of a message that the user held, delayed or duplicated, if no action follows it. */
function lateArrival(voice: Voice, run: Branch, rounds: readonly Round[]): TurningPoint | null {
  const { script, moments, scenario } = run;
  const touched = script.filter(isFault).flatMap(([after, , choice]) => {
    const followed = packetsToFollow(moments[after + 1]!, moments[after]!.world);
    // A copy can overtake its original, and then the original is the repeat.
    return choice.type === 'duplicate' ? [...followed, choice.packet] : followed;
  });
  const arrival = moments
    .slice(script.at(-1)![0] + 1)
    .findLast(
      ({ packet, node }) =>
        packet !== null && touched.includes(packet.id) && serversOf({ scenario, moments }).includes(node!),
    );
  if (arrival === undefined) return null;
  const { seq } = arrival.world;
  const index = indexOfRound(rounds, seq);
  const round = rounds[index];
  if (round === undefined) return null;
  const step = stepsShownIn(voice, run, round).findLast((one) => one.seq === seq);
  if (step === undefined && round.to !== seq) return null;
  return { round: index + 1, event: seq, text: step?.text ?? round.text };
}

async function findNewStep(
  reading: Reading,
  run: Branch,
  rounds: readonly Round[],
  pause: Pause,
): Promise<Step | undefined> {
  const { voice } = reading;
  const firstFault = run.script.find(isFault)![0] + 1;
  const calm = await replayWith(run, { script: run.script.filter((one) => !isFault(one)) }, EXTRA_TIME_MS, pause);
  const ever = notesIn(calm.moments);
  const sinceFault = notesIn(calm.moments.slice(firstFault));
  const start = Math.max(firstFault, startOfNewAttempt(run), await lastConcluded(reading, run, pause));
  const end = endOfLastRead(run);
  const beats = rounds.flatMap((round) => beatsOfRounds.get(round) ?? []);
  const results = new Set(beats.filter(({ line }) => line.weight === 'result').map(({ seq }) => seq));
  const shown = rounds
    .flatMap((round) => stepsShownIn(voice, run, round))
    .filter((step) => step.seq >= start && step.seq <= end)
    .filter((step) => !isRoutine(voice, step) && !isFutile(step) && !isFruitless(step, run, results));
  const steps = shown.filter(
    (step) => step.line.isConsequence || step === shown.find(({ note }) => note === step.note),
  );
  const actions = run.script.filter(([after]) => !stopsRequests(run.moments, after + 1));
  const [lastAction, , choice] = actions.at(-1)!;
  const isRepaired = CATEGORY[choice.type] === 'repair' || repairsMadeIn(run).has(choice);
  const candidates = [
    steps.filter(({ note, line, seq }) => !ever.has(note) || (line.isConsequence && isRepaired && seq > lastAction)),
    steps.filter(({ note, line }) => line.isConsequence || (line.weight !== 'detail' && !sinceFault.has(note))),
  ].find((group) => group.length > 0);
  if (candidates === undefined) return undefined;
  const [latestAction] = actions.findLast(([after]) => after < candidates.at(-1)!.seq)!;
  const latest = candidates.filter(({ seq }) => seq > latestAction);
  // After a repair, what an attempt achieves says more than the attempt.
  return latest.find(({ line }) => !isRepaired || !line.retry) ?? latest[0];
}

/** The event of the last action that followed a conclusion, or 0. The run does not stop for the lines of a plan. */
async function lastConcluded(reading: Reading, run: Branch, pause: Pause): Promise<number> {
  const { moments, script } = run;
  for (const [at] of startsOfActions(run, script).toReversed()) {
    if (stopsRequests(moments, at + 1) || wasPlanned(moments[at + 1]!.world, moments[at]!.world)) continue;
    if (wasOver(reading, run, at)) return at + 1;
    await pause();
  }
  return 0;
}

/** Probes, redirects, and a subject's routine retries and bookkeeping decide nothing, even if the replay happens to have none. */
function isRoutine({ roundTable }: Voice, { line, note, isProbe, scene }: Beat): boolean {
  if (isProbe || note === 'redirected') return true;
  const isBookkeeping = !line.isConsequence && !scene.moment.effects.some(({ type }) => type === 'send');
  return (line.retry === true || isBookkeeping) && roundTable?.routine?.includes(note) === true;
}

/** Whether the step is an inquiry or an attempt from which no chain of messages leads to one of the `results`. */
function isFruitless({ line, seq }: Beat, { moments }: Branch, results: ReadonlySet<number>): boolean {
  if (!line.isTentative && line.succeedsWith === undefined) return false;
  const caused = new Set([seq]);
  for (const { packet, world } of moments.slice(seq))
    if (packet !== null && caused.has(packet.seq)) caused.add(world.seq);
  return ![...caused].some((event) => results.has(event));
}

/** Whether the step is an attempt whose messages cannot reach any other node. */
function isFutile({ line, node, scene: { moment, world } }: Beat): boolean {
  const receivers = moment.effects.flatMap((one) => (one.type === 'send' && one.to !== node ? [one.to] : []));
  return line.retry === true && receivers.length > 0 && !receivers.some((to) => reaches(world, node, to));
}

/**
 * If the user has written again after a request that did not succeed, earlier steps would explain that failure instead of
 * the new result. Otherwise, this is 0.
 */
function startOfNewAttempt(run: Branch): number {
  const { plugin, histories, moments } = run;
  const operations = items(histories.at(-1)!.operations).filter(
    ({ invoked }) => !isTrafficRequest(moments[invoked.seq]!),
  );
  const last = lastRequestIn(run, moments.length - 1, operations);
  if (last === null || !isWrite(plugin, last.command)) return 0;
  const { seq } = last.invoked;
  return operations.some(({ returned }) => returned !== null && returned.outcome !== 'ok' && returned.seq <= seq)
    ? seq
    : 0;
}

/** If a successful read follows the last fault, no later step can explain its result. Otherwise, this is Infinity. */
function endOfLastRead({ histories, script, moments }: Branch): number {
  const last = items(histories.at(-1)!.operations).at(-1);
  if (last?.returned?.outcome !== 'ok' || last.invoked.seq <= script.findLast(isFault)![0]) return Infinity;
  if (isTrafficRequest(moments[last.invoked.seq]!)) return Infinity;
  const accesses = keyValueAccesses(last.command, last.returned.result);
  return accesses.length > 0 && accesses.every(({ kind }) => kind === 'read') ? last.returned.seq : Infinity;
}

function notesIn(moments: readonly Moment[]): ReadonlySet<string> {
  return new Set(moments.flatMap(({ effects }) => effects.flatMap((one) => (one.type === 'note' ? [one.note] : []))));
}
