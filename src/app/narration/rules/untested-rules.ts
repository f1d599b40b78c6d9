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

/** The rules whose absence is all that is wrong with a healthy cluster: only properties that show a risk have failed. */
export function findRisksOnly(branch: Branch, { failed, event }: Conclusion, language: Language): readonly RuleOff[] {
  const { nodes, links } = branch.moments[event]!.world;
  const isHealthy =
    Object.values(nodes).every(({ status }) => status === 'up') && !Object.values(links).some(({ cut }) => cut);
  if (!isHealthy || failed.length === 0) return [];
  return rulesOff(branch, language).filter(({ id }) =>
    branch.plugin.rules.some((rule) => rule.id === id && failed.every((property) => rule.risks?.includes(property))),
  );
}
