/** Finds the rules that are off in a run that came to no harm, which a reader might then think unnecessary. */
import type { Branch } from '#app/run/branch.ts';
import { findDifference } from '#app/share/scenario-difference.ts';
import type { Conclusion } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { RuleId } from '#model/protocol.ts';
import { rulesOff, type RuleOff } from './rules-off.ts';

export function findUntestedRules(
  branch: Branch,
  { rank, lines, failed }: Conclusion,
  language: Language,
): readonly RuleOff[] {
  if (rank === 'harm' || lines.some(({ kind }) => kind === 'violation')) return [];
  const { plugin, scenario } = branch;
  const hasFailed = (rule: RuleId): boolean =>
    plugin.rules.some(({ id, guards }) => id === rule && guards.some((property) => failed.includes(property)));
  const isOffByDesign = (rule: RuleId): boolean =>
    plugin.scenarios.some(
      (preset) =>
        preset.violates === null &&
        preset.scenario.off.includes(rule) &&
        findDifference(plugin.protocol, preset.scenario, scenario, ['off', 'plan']) === null,
    );
  return rulesOff(branch, language).filter(
    ({ id, kind }) => kind === 'switched-off' && !hasFailed(id) && !isOffByDesign(id),
  );
}
