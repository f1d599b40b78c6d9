/** Finds the scenario in which a new version of the code repeats the run on screen. */
import { forProtocol, type Translated } from '#app/play/compare/other-protocol.ts';
import type { Branch } from '#app/run/branch.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import type { Scenario } from '#model/trace.ts';

const textOf = (scenario: Scenario | undefined): string => JSON.stringify({ ...scenario, protocol: '' });

/** Returns null if the run cannot be repeated, because the edit removed or renamed its scenario. */
export function samePlan(branch: Branch, scenarioId: string | null, plugin: ProtocolPlugin): Translated | null {
  const presetIn = ({ scenarios }: ProtocolPlugin): ScenarioPreset | undefined =>
    scenarios.find(({ id }) => id === scenarioId);
  const preset = presetIn(plugin);
  if (scenarioId !== null && preset === undefined) return null;
  // The user has edited this scenario in the file.
  if (preset !== undefined && textOf(preset.scenario) !== textOf(presetIn(branch.plugin)?.scenario))
    return { plugin, scenario: preset.scenario, leftOut: [] };
  const { scenario } = branch;
  const { clients } = plugin.scenarios[0]!.scenario;
  const resized: Scenario = {
    ...scenario,
    ...plugin.protocol.nodes?.(scenario.config),
    ...((clients.length === 0) !== (scenario.clients.length === 0) && { clients }),
  };
  const translated = forProtocol({ plugin: branch.plugin, scenario: resized }, plugin);
  const off = scenario.off.filter((rule) => plugin.rules.some(({ id }) => id === rule));
  return { ...translated, scenario: { ...translated.scenario, off } };
}
