/** Finds the chapters of a built-in scenario. A link or a file does not name its scenario, so it is recognised by value. */
import { canonical } from '#base/fingerprint.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import type { Chapter } from '#model/story.ts';
import { printPlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { Voice } from './voice.ts';

export function chaptersOf({ plugin, scenario, roundTable }: Voice): readonly Chapter[] {
  const identify = ({ servers, clients, seed, network, disks, config, off, plan }: Scenario): string =>
    canonical([
      servers,
      clients,
      seed,
      network,
      disks,
      completeSettings(plugin.protocol, config),
      off.toSorted(),
      printPlan(plan),
    ]);
  for (const [name, chapters] of Object.entries(roundTable?.chapters ?? {})) {
    const preset = presetNamed(plugin, name);
    if (preset !== undefined && identify(preset.scenario) === identify(scenario)) return chapters;
  }
  return [];
}
