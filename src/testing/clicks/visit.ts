/** A user's visit to a story. It drives the page's branch and narrator directly, because a whole lab per click is too slow. */
import { allRepairsAt } from '#app/play/faults/heal.ts';
import { restingTime } from '#app/run/resting-time.ts';
import { cutAfter, extend, firstBranch, type Branch } from '#app/run/branch.ts';
import { loadConclusions, type Conclusions } from '#app/narration/rounds/conclusion/conclude.ts';
import { Reading } from '#app/narration/rounds/reading.ts';
import { endOfStart } from '#app/narration/rounds/stops.ts';
import { loadVoice, type Voice } from '#app/narration/rounds/voice.ts';
import { apply } from '#kernel/kernel.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import type { Questioner } from '#model/question.ts';
import { presetNamed, type ScenarioPreset } from '#model/scenario-preset.ts';
import type { StageView } from '#model/stage-view.ts';
import type { World } from '#model/world.ts';

export interface Story {
  readonly preset: ScenarioPreset;
  readonly voice: Voice;
  readonly conclusions: Conclusions;
  readonly stageView: StageView;
  readonly questioner: Questioner | undefined;
  /** Shared by all branches, as on the page. */
  readonly reading: Reading;
  /** How long the protocol can stay silent before a further round, although its timers keep firing. */
  readonly quietMs: (world: World) => Millis;
}

/** The part of a visit from one action of the user to the last round after it. */
export interface Leg {
  readonly story: Story;
  /** It goes on beyond the last stop until nothing new happens. */
  readonly branch: Branch;
  /** The events at which the screen rests: after the action, and after each press of Next round. */
  readonly stops: readonly number[];
}

/** Ends a run that never comes to rest, such as a duel. */
const MOST_EVENTS_WITHOUT_ROUND = 1_500;
const EVENTS_PER_LOOK = 16;

/** Plays a story to its end without a fault. */
export async function openStory(plugin: ProtocolPlugin, id: string, quietMs: Story['quietMs']): Promise<Leg> {
  const preset = presetNamed(plugin, id)!;
  const branch = firstBranch(plugin, preset.scenario);
  const voice = await loadVoice(branch.plugin, branch.scenario, 'en');
  const stageView = (await branch.plugin.stageView!()).en;
  const questioner = await plugin.questions?.();
  const reading = new Reading(voice, branch.moments[0]!);
  const conclusions = await loadConclusions(voice, reading);
  const leg = playToEnd({ preset, voice, conclusions, stageView, questioner, reading, quietMs }, branch);
  return { ...leg, stops: leg.stops.with(0, endOfStart(branch)) };
}

/** Plays the same story with one more rule switched off. */
export function switchOff({ story, branch: { plugin, scenario } }: Leg, rule: string): Promise<Leg> {
  const preset = { ...story.preset, scenario: { ...scenario, off: [...scenario.off, rule] } };
  return openStory({ ...plugin, scenarios: [preset] }, preset.id, story.quietMs);
}

/** Makes the choices at a stop, and presses Next round until no round follows. */
export function act({ story, branch: before }: Leg, stop: number, choices: readonly Choice[]): Leg {
  const at = restingTime(before, stop);
  const branch = cutAfter(before, stop);
  for (const choice of choices) {
    const { world } = branch.moments.at(-1)!;
    branch.script.push([world.seq, at, choice]);
    extend(branch, apply(branch.plugin.protocol, branch.scenario, world, choice, at));
  }
  return playToEnd(story, branch);
}

/** Presses Heal at the last stop. Returns null if nothing is broken. */
export function heal(leg: Leg): Leg | null {
  const stop = leg.stops.at(-1)!;
  const repairs = allRepairsAt(leg.branch, stop);
  return repairs.length === 0 ? null : act(leg, stop, repairs);
}

/** The page looks 3,000 events past the last round. This stops once every timer has fired or been reset since then. */
function playToEnd(story: Story, branch: Branch): Leg {
  const { moments, scenario, plugin } = branch;
  const start = moments.length - 1;
  const schedule = clockScheduler(scenario);
  const isOver = (world: World): boolean => {
    if (world.planned < scenario.plan.length) return false;
    const { to = 0, at = 0 } = story.reading.whole(branch).at(-1) ?? {};
    const since = Math.max(at, scenario.plan.at(-1)![0]);
    return world.seq - to > MOST_EVENTS_WITHOUT_ROUND || isQuiet(world, since, story.quietMs(world));
  };
  for (let { world } = moments[start]!; world.seq % EVENTS_PER_LOOK !== 0 || !isOver(world);) {
    const next = schedule(world);
    if (next === null) break;
    extend(branch, apply(plugin.protocol, scenario, world, next[1], next[0]));
    world = moments.at(-1)!.world;
    if (world.seq > start + 10 * MOST_EVENTS_WITHOUT_ROUND) throw new Error('The rounds never end.');
  }
  const ends = story.reading.whole(branch).map(({ to }) => to);
  return { story, branch, stops: [start, ...ends.filter((to) => to > start)] };
}

/** Timers that were set by the last round's own messages must have ended too. */
function isQuiet({ now, nodes, network }: World, since: Millis, quietMs: Millis): boolean {
  const settled = since + 2 * network.latency[1];
  const running = Object.values(nodes).filter(({ status }) => status === 'up');
  return (
    now > since + quietMs && running.every(({ timers }) => Object.values(timers).every(({ set }) => set > settled))
  );
}
