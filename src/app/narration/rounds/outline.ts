/**
 * Finds the chapters and the main event of a built-in scenario. A link or a file does not name its scenario, so it is
 * recognised by value.
 */
import { unknownSettings } from '#app/share/format.ts';
import { findDifference } from '#app/share/scenario-difference.ts';
import { goalTest, type GoalTest } from '#checks/goals/goals.ts';
import { versionsOf, type ScenarioPreset } from '#model/scenario-preset.ts';
import type { Chapter, Round } from '#model/story/story.ts';
import type { Scenario } from '#model/trace.ts';
import type { Voice } from './voice.ts';

/** The format in which the stories were first saved. Later fixes do not change their undisturbed runs. */
const STORIES_FORMAT = 5;

export interface Outline {
  readonly chapters: readonly Chapter[];
  /** The tests for the events that lead up to the main event, and lastly for the main event. */
  readonly goals: readonly GoalTest[];
}

const NO_OUTLINE: Outline = { chapters: [], goals: [] };

export function isScenarioOf({ plugin, scenario }: Voice, preset: ScenarioPreset): boolean {
  const versions = versionsOf(preset).filter(({ plan }) => plan.length === scenario.plan.length);
  if (versions.length === 0) return false;
  const laterSettings = unknownSettings(plugin.protocol, STORIES_FORMAT);
  const laterRules = plugin.rules.filter(({ since = 1 }) => since > STORIES_FORMAT).map(({ id }) => id);
  const withoutFixes = (one: Scenario): Scenario => ({
    ...one,
    config: { ...one.config, ...laterSettings },
    off: one.off.filter((id) => !laterRules.includes(id)),
  });
  return versions.some((one) => findDifference(plugin.protocol, withoutFixes(one), withoutFixes(scenario)) === null);
}

export function isBuiltInScenario(voice: Voice): boolean {
  return voice.plugin.scenarios.some((preset) => isScenarioOf(voice, preset));
}

/** Follows a run through its outline. */
export class OutlineTracker {
  /** The chapters, and the goals that are still to come. */
  private outline: Outline;
  /** The chapter of the last finished round. */
  private chapter: Chapter | undefined;
  /** The events that have met a goal. */
  private marks: readonly { readonly seq: number; readonly key: NonNullable<Round['key']> }[] = [];

  constructor(outline: Outline) {
    this.outline = outline;
  }

  copy(): OutlineTracker {
    return Object.assign(new OutlineTracker(this.outline), this);
  }

  /** The outline no longer applies once the user has changed the run. */
  abandon(): void {
    this.outline = NO_OUTLINE;
  }

  read(event: Parameters<GoalTest>[0]): void {
    if (this.outline.goals[0]?.(event) !== true) return;
    const goals = this.outline.goals.slice(1);
    this.outline = { ...this.outline, goals };
    this.marks = [...this.marks, { seq: event.moment.world.seq, key: goals.length === 0 ? 'event' : 'lead-up' }];
  }

  hasMarked(seq: number): boolean {
    return this.marks.at(-1)?.seq === seq;
  }

  chapterAt(now: number): Chapter | undefined {
    return this.outline.chapters.findLast(({ at }) => at <= now);
  }

  /** Adds the round's chapter, and whether it holds the main event. */
  annotate(plain: Round, { strings }: Voice): Round {
    const key = this.marks.findLast(({ seq }) => seq >= plain.from && seq <= plain.to)?.key;
    const round = { ...plain, ...(key && { key }) };
    const chapter = this.chapterAt(round.at);
    if (chapter === undefined) return round;
    const { label, invitation } = chapter;
    const name = label === undefined ? round.name : strings.names.inChapter(label, round.name);
    const named = { ...round, name, ...(invitation && { invitation }) };
    return chapter === this.chapter ? named : { ...named, chapter: chapter.title };
  }

  finishRound(now: number): void {
    this.chapter = this.chapterAt(now);
  }
}

export function outlineOf(voice: Voice): Outline {
  const { chapters = {}, mainEvents = {} } = voice.roundTable ?? {};
  const preset = voice.plugin.scenarios.find(
    (one) => (Object.hasOwn(chapters, one.id) || Object.hasOwn(mainEvents, one.id)) && isScenarioOf(voice, one),
  );
  if (preset === undefined) return NO_OUTLINE;
  return { chapters: chapters[preset.id] ?? [], goals: [mainEvents[preset.id] ?? []].flat().map(goalTest) };
}
