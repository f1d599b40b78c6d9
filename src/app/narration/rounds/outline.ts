/**
 * Finds the chapters and the main event of a built-in scenario. A link or a file does not name its scenario, so it is
 * recognised by value.
 */
import { unknownSettings } from '#app/share/format.ts';
import { canonical } from '#base/fingerprint.ts';
import { goalTest, type GoalTest } from '#checks/goals/goals.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import type { Chapter } from '#model/story.ts';
import { printPlan } from '#model/text.ts';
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
  if (preset.scenario.plan.length !== scenario.plan.length) return false;
  const laterSettings = unknownSettings(plugin.protocol, STORIES_FORMAT);
  const laterRules = plugin.rules.filter(({ since = 1 }) => since > STORIES_FORMAT).map(({ id }) => id);
  const identify = ({ servers, clients, seed, network, disks, stopped, config, off, plan }: Scenario): string =>
    canonical([
      servers,
      clients,
      seed,
      network,
      disks,
      stopped,
      { ...completeSettings(plugin.protocol, config), ...laterSettings },
      off.filter((id) => !laterRules.includes(id)).toSorted(),
      printPlan(plan),
    ]);
  return identify(preset.scenario) === identify(scenario);
}

export function outlineOf(voice: Voice): Outline {
  const { chapters = {}, mainEvents = {} } = voice.roundTable ?? {};
  const preset = voice.plugin.scenarios.find(
    (one) => (Object.hasOwn(chapters, one.id) || Object.hasOwn(mainEvents, one.id)) && isScenarioOf(voice, one),
  );
  if (preset === undefined) return NO_OUTLINE;
  return { chapters: chapters[preset.id] ?? [], goals: [mainEvents[preset.id] ?? []].flat().map(goalTest) };
}
