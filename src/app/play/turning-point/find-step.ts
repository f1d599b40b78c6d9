/** Finds the turning point of a run: the step that a replay without the user's faults does not take. */
import { packetsToFollow } from '#app/narration/rounds/action-text.ts';
import { speak } from '#app/narration/rounds/beat-text.ts';
import type { Beat } from '#app/narration/rounds/beats.ts';
import { titleSentence } from '#app/narration/rounds/common-lines.ts';
import { beatsOfRounds } from '#app/narration/rounds/narrator.ts';
import type { Voice } from '#app/narration/rounds/voice.ts';
import { nameOperations } from '#app/narration/verdicts/operation-names.ts';
import { readable } from '#app/plugins/notation.ts';
import { isAttached, type Branch } from '#app/run/branch.ts';
import { CATEGORY } from '#model/choice.ts';
import type { Conclusion, Rank } from '#model/conclusion.ts';
import type { NodeId, Params } from '#model/protocol.ts';
import type { Round, TurningPoint } from '#model/story.ts';
import type { Scripted } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { replayWith, type Pause } from './replay.ts';

export const MOST_EVENTS = 1_200;
/** The replay runs on for this long, so that a step which merely comes later does not count as new. */
const EXTRA_TIME_MS = 300;
const NOT_SURVIVED: ReadonlySet<Rank> = new Set(['harm', 'loss', 'blocked']);

/** One note of a server. */
interface Step {
  readonly seq: number;
  readonly node: NodeId;
  readonly note: string;
  readonly params: Params;
  /** The beats of the sentence that tells it. There are none if it is not narrated. */
  readonly beats: readonly Beat[];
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
  voice: Voice,
  run: Branch,
  rounds: readonly Round[],
  pause: Pause,
): Promise<TurningPoint | null> {
  const late = lateArrival(voice, run, rounds);
  if (late !== null) return late;
  const step = await findNewStep(run, rounds, pause);
  if (step === undefined) return null;
  const { seq, node, note, params, beats } = step;
  const text =
    beats.length > 0
      ? quote(voice, run, beats)
      : nameOperations(titleSentence(voice, note, [[node, params]]), run, seq, voice.language);
  return { round: indexOfRound(rounds, seq) + 1, event: seq, text };
}

const quote = (voice: Voice, run: Branch, beats: readonly Beat[]): string => readable(run, speak(voice, beats).text);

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
    .findLast(({ packet, node }) => packet !== null && touched.includes(packet.id) && scenario.servers.includes(node!));
  if (arrival === undefined) return null;
  const { seq } = arrival.world;
  const index = indexOfRound(rounds, seq);
  const round = rounds[index];
  if (round === undefined) return null;
  const beat = beatsOfRounds.get(round)?.findLast((one) => one.seq === seq);
  if (beat === undefined && round.to !== seq) return null;
  const text = beat === undefined ? round.text : quote(voice, run, [beat]);
  return { round: index + 1, event: seq, text };
}

async function findNewStep(run: Branch, rounds: readonly Round[], pause: Pause): Promise<Step | undefined> {
  const firstFault = run.script.find(isFault)![0] + 1;
  const calm = await replayWith(run, { script: run.script.filter((one) => !isFault(one)) }, EXTRA_TIME_MS, pause);
  const ever = notesIn(calm.moments);
  const sinceFault = notesIn(calm.moments.slice(firstFault));
  const steps = firstStepsSince(run, rounds, firstFault);
  const narrated = steps.filter(({ beats }) => beats.length > 0);
  const candidates = [
    narrated.filter(({ note }) => !ever.has(note)),
    narrated.filter(({ note, beats }) => beats[0]!.line.weight !== 'detail' && !sinceFault.has(note)),
    steps.filter(({ note }) => !ever.has(note)),
  ].find((group) => group.length > 0);
  if (candidates === undefined) return undefined;
  const [latestAction] = run.script.findLast(([after]) => after < candidates.at(-1)!.seq)!;
  return candidates.find(({ seq }) => seq > latestAction);
}

function notesIn(moments: readonly Moment[]): ReadonlySet<string> {
  return new Set(moments.flatMap(({ effects }) => effects.flatMap((one) => (one.type === 'note' ? [one.note] : []))));
}

/** The first narrated and the first unnarrated case of each note, in order. Steps after the last round have none to link to. */
function firstStepsSince({ moments, scenario }: Branch, rounds: readonly Round[], from: number): readonly Step[] {
  const steps = new Map<string, Step>();
  for (const { node, choice, effects, world } of moments.slice(from, (rounds.at(-1)?.to ?? 0) + 1)) {
    if (node === null || !scenario.servers.includes(node) || choice!.type === 'restart') continue;
    const { seq } = world;
    const told = beatsOfRounds.get(rounds[indexOfRound(rounds, seq)]!) ?? [];
    for (const { note, with: params } of effects.filter((effect) => effect.type === 'note')) {
      const beat = told.find((one) => one.seq === seq && one.note === note);
      const kind = `${note} ${beat !== undefined}`;
      if (!steps.has(kind))
        steps.set(kind, { seq, node, note, params, beats: told.filter(({ key }) => key === beat?.key) });
    }
  }
  return [...steps.values()];
}
