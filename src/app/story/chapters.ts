/** Finds the chapters of a built-in scenario. A link or a file does not name its scenario, so it is recognised by value. */
import { unknownSettings } from '#app/share/format.ts';
import { canonical } from '#base/fingerprint.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import type { Chapter } from '#model/story.ts';
import { printPlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { Voice } from './voice.ts';

/** The format in which the stories were first saved. Later fixes do not change their undisturbed runs. */
const STORIES_FORMAT = 5;

export function chaptersOf({ plugin, scenario, roundTable }: Voice): readonly Chapter[] {
  const laterSettings = unknownSettings(plugin.protocol, STORIES_FORMAT);
  const laterRules = plugin.rules.filter(({ since = 1 }) => since > STORIES_FORMAT).map(({ id }) => id);
  const identify = ({ servers, clients, seed, network, disks, config, off, plan }: Scenario): string =>
    canonical([
      servers,
      clients,
      seed,
      network,
      disks,
      { ...completeSettings(plugin.protocol, config), ...laterSettings },
      off.filter((id) => !laterRules.includes(id)).toSorted(),
      printPlan(plan),
    ]);
  for (const [name, chapters] of Object.entries(roundTable?.chapters ?? {})) {
    const preset = presetNamed(plugin, name);
    if (preset !== undefined && identify(preset.scenario) === identify(scenario)) return chapters;
  }
  return [];
}
