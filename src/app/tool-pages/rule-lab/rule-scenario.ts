/** The scenarios that were written to show what a rule is for. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { RuleId } from '#model/protocol.ts';
import { listedScenarios, type ScenarioPreset } from '#model/scenario-preset.ts';

type RuleScenario = ScenarioPreset & { readonly violates: string };

/** The scenarios that switch off only this rule and violate a property, in the order of the picker. */
export function scenariosOfRule(plugin: ProtocolPlugin, rule: RuleId): readonly RuleScenario[] {
  return listedScenarios(plugin).filter((preset): preset is RuleScenario => {
    const { off } = preset.scenario;
    return preset.violates !== null && off.length === 1 && off[0] === rule;
  });
}

/** The scenario that *Watch it fail* opens. */
export function scenarioToWatch(plugin: ProtocolPlugin, rule: RuleId): RuleScenario | null {
  return scenariosOfRule(plugin, rule)[0] ?? null;
}
