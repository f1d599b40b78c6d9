/** The named scenarios that come with a protocol. */
import type { Scenario } from './trace.ts';

/** A run worth showing, replayed in tests to the end that its words claim. */
export interface ScenarioPreset {
  readonly id: string;
  readonly scenario: Scenario;
  /** Where the scenario ends, virtual ms. */
  readonly until: number;
  /** The property that it breaks, if it was made to break one. */
  readonly violates: string | null;
  /** The names of scenarios that it took the place of, in which all its rules were on: they still open. */
  readonly also?: readonly string[];
}

/** The scenario of that name, or the one that took its place. */
export function presetNamed(
  { scenarios }: { readonly scenarios: readonly ScenarioPreset[] },
  name: string,
): ScenarioPreset | undefined {
  return scenarios.find(({ id, also }) => id === name || also?.includes(name));
}

/** The same run as under that name: under an earlier one all rules are on. */
export function presetUnderName(preset: ScenarioPreset, name: string): ScenarioPreset {
  return preset.id === name ? preset : { ...preset, scenario: { ...preset.scenario, off: [] }, violates: null };
}
