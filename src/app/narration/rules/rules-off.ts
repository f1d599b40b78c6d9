/** Says which rules a run lacks and why, so that a deliberately broken protocol is never mistaken for the real one. */
import { missingRules } from '#app/share/older-formats.ts';
import { joinSentences } from '#base/prose.ts';
import type { CheckState } from '#checks/properties.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import type { Language } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { RuleId } from '#model/protocol.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import type { Scenario } from '#model/trace.ts';
import { rulesOffStrings } from './strings/en.ts';

export interface RuleOff {
  readonly id: RuleId;
  readonly title: string;
  /**
   * `switched-off`: by the user or the scenario. `omitted`: Raft's no-op, in a run that follows the paper's figures.
   * `missing-fix`: the run was saved before the rule existed.
   */
  readonly kind: 'switched-off' | 'omitted' | 'missing-fix';
}

interface Setup {
  readonly plugin: ProtocolPlugin;
  readonly scenario: Scenario;
}

/** The rules to name. A missing fix is listed only if `checked` has a violation of a property that it guards. */
export function rulesOff(run: Setup, language: Language, checked?: Pick<CheckState, 'violated'>): readonly RuleOff[] {
  const { plugin, scenario } = run;
  const missing = scenario.off.length === 0 ? [] : missingRules(plugin, scenario);
  return plugin.rules.flatMap(({ id, guards }): RuleOff[] => {
    if (!scenario.off.includes(id)) return [];
    const title = plugin.strings[language].rules[id]?.title ?? id;
    const hasFailed = checked?.violated.some(({ property }) => guards.includes(property)) === true;
    if (missing.includes(id)) return hasFailed ? [{ id, title, kind: 'missing-fix' }] : [];
    return [{ id, title, kind: !hasFailed && followsPaper(run, id) ? 'omitted' : 'switched-off' }];
  });
}

/** One sentence for each kind of rule. It is empty if there are no rules. */
export function describeRulesOff(rules: readonly RuleOff[], language: Language): string {
  const sentences = (['switched-off', 'missing-fix', 'omitted'] as const).flatMap((kind) => {
    const titles = rules.filter((rule) => rule.kind === kind).map(({ title }) => title);
    return titles.length === 0 ? [] : [rulesOffStrings[language].sentences[kind](titles)];
  });
  return joinSentences(sentences);
}

/** Whether a correct story omits the rule too, and this run starts from such a scenario or from typed logs. */
function followsPaper({ plugin: { scenarios, protocol }, scenario }: Setup, rule: RuleId): boolean {
  const omits = (preset: ScenarioPreset): boolean => preset.scenario.off.includes(rule);
  if (!scenarios.some((preset) => preset.isStory && preset.violates === null && omits(preset))) return false;
  const startOf = ({ disks, config, plan }: Scenario) =>
    JSON.stringify([disks, completeSettings(protocol, config), plan[0]]);
  const start = startOf(scenario);
  const alike = scenarios.filter((preset) => startOf(preset.scenario) === start);
  if (alike.length > 0) return alike.some(omits);
  // A run that shows how typed logs can arise starts with empty disks, settings of its own and no plan.
  return (
    Object.keys(scenario.disks).length > 0 ||
    (scenario.plan.length === 0 && start !== startOf({ ...scenario, config: {} }))
  );
}
