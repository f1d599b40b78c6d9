/** Finds the built-in scenario that a link contains, so that the picker can show its name. */
import type { Original, RunState } from '#app/run/run-state.ts';
import { findDifference } from '#app/share/scenario-difference.ts';
import { encodeLinkText } from '#base/link-text.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Setting } from '#model/protocol.ts';
import { presetNamed, versionsOf, type ScenarioPreset } from '#model/scenario-preset.ts';
import type { Scenario } from '#model/trace.ts';

/**
 * A variant cannot be recognised by value, so its link names the scenario that it came from. The name is empty if the run
 * came from none but would be recognised as one.
 */
export function storyParameter(run: Pick<RunState, 'plugin' | 'branch' | 'scenarioId' | 'original'>): string {
  const { plugin, branch, scenarioId, original } = run;
  const isRecognised = scenarioIdOf(plugin, branch.scenario) !== null;
  if (original.scenarioId === null) return isRecognised ? '&story=' : '';
  const isVariant = scenarioId === null || !isRecognised;
  return isVariant ? `&story=${encodeLinkText(original.scenarioId)}` : '';
}

export function originalNamed(plugin: ProtocolPlugin, name: string | null): Original | undefined {
  const preset = presetNamed(plugin, name ?? '');
  return preset && { scenarioId: preset.id, scenario: preset.scenario };
}

/** Some scenarios differ only in their settings, which users change too. Of those, the most similar one is returned. */
export function scenarioIdOf(plugin: ProtocolPlugin, shared: Scenario): string | null {
  // Ignore later fixes, so that links saved before them still match.
  const corrections = plugin.rules.filter(({ since }) => since !== undefined).map(({ id }) => id);
  const withoutFixes = (one: Scenario): Scenario => ({
    ...one,
    off: one.off.filter((id) => !corrections.includes(id)),
  });
  const ignored = ['clients', 'network', 'config'] as const;
  const candidates = plugin.scenarios.filter((preset) =>
    versionsOf(preset).some(
      (scenario) => findDifference(plugin.protocol, withoutFixes(scenario), withoutFixes(shared), ignored) === null,
    ),
  );
  const { settings } = plugin.protocol;
  const original = settings.filter(({ later }) => later === undefined);
  const distance = (by: readonly Setting[], preset: ScenarioPreset): number =>
    Math.min(...versionsOf(preset).map((version) => countDifferences(by, version, shared)));
  const compare = (by: readonly Setting[], a: ScenarioPreset, b: ScenarioPreset): number =>
    distance(by, a) - distance(by, b);
  return candidates.toSorted((a, b) => compare(original, a, b) || compare(settings, a, b))[0]?.id ?? null;
}

function countDifferences(compared: readonly Setting[], a: Scenario, b: Scenario): number {
  const settings = compared.map(({ key, value }) => [a.config[key] ?? value, b.config[key] ?? value]);
  const pairs = [...settings, [a.network, b.network], [a.clients, b.clients], [a.off, b.off]];
  return pairs.filter(([one, other]) => JSON.stringify(one) !== JSON.stringify(other)).length;
}
