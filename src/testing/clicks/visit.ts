/** A user's visit to a story. It drives the page's branch and narrator directly, because a whole lab per click is too slow. */
import { allRepairsAt } from '#app/play/faults/heal.ts';
import { restingTime } from '#app/run/resting-time.ts';
import { cutAfter, extend, firstBranch, type Branch } from '#app/run/branch.ts';
import { loadConclusions, type Conclusions } from '#app/narration/rounds/conclusion/conclude.ts';
import { Reading } from '#app/narration/rounds/reading.ts';
import { endOfStart } from '#app/narration/rounds/stops.ts';
import { loadVoice, type Voice } from '#app/narration/rounds/voice.ts';
import { apply } from '#kernel/kernel.ts';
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

const MOST_EVENTS = 15_000;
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

/**
 * The page's own reading decides how far to look for a further round. To save time, this stops earlier if every timer has
 * fired or been reset since the last round, and none of them has led to another.
 */
function playToEnd(story: Story, branch: Branch): Leg {
  const { moments, scenario } = branch;
  const start = moments.length - 1;
  const isOver = (world: World): boolean => {
    if (world.planned < scenario.plan.length) return false;
    const since = Math.max(story.reading.whole(branch).at(-1)?.at ?? 0, scenario.plan.at(-1)![0]);
    return isQuiet(world, since, story.quietMs(world));
  };
  for (const moment of story.reading.eventsAhead(branch)) {
    extend(branch, moment);
    const { world } = moment;
    if (world.seq % EVENTS_PER_LOOK === 0 && isOver(world)) break;
    if (world.seq > start + MOST_EVENTS) throw new Error('The rounds never end.');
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
