/** The forms that a preset takes when it is changed, or opened under an older name. */
import type { Founders } from './start.ts';
import type { Scenario } from './trace.ts';
import type { ScenarioPreset, WithScenarios } from './scenario-preset.ts';

/** The version of a preset to which changes are applied. */
export function baseForChanges(preset: ScenarioPreset): ScenarioPreset {
  return preset.variesFormer ? { ...preset, scenario: preset.formerly! } : preset;
}

/** Takes back the settings that suit only a preset's own servers. Returns `config` itself if it does not have them. */
export function formerSettings(
  { scenarios, founders }: WithScenarios & { readonly founders?: Founders },
  config: Scenario['config'],
): Scenario['config'] {
  if (founders?.rename !== undefined) return config;
  for (const { scenario, formerly } of scenarios.filter(({ variesFormer }) => variesFormer)) {
    const added = Object.keys(scenario.config).filter((key) => !(key in formerly!.config));
    if (added.every((key) => config[key] === scenario.config[key]))
      return Object.fromEntries(Object.entries(config).filter(([key]) => !added.includes(key)));
  }
  return config;
}

/** Returns the run that the name refers to. Under an older name, all rules are on. */
export function presetUnderName(preset: ScenarioPreset, name: string): ScenarioPreset {
  return preset.id === name ? preset : { ...preset, scenario: { ...preset.scenario, off: [] }, violates: null };
}
