/**
 * Replays the current scenario and the user's actions to the same length, with one rule or setting changed. It stops at
 * the first violation, because that is what the user wants to see.
 */
import { firstViolation } from '#app/run/branch.ts';
import { comparisonOf } from '#app/play/compare/comparison-status.ts';
import type { Lab } from '#app/lab.ts';
import { refuseInSecond } from '#app/tool-pages/load/refuse-in-second.ts';
import type { Plain, RuleId, Setting } from '#model/protocol.ts';
import { sentenceIn } from '#model/sentence.ts';
import type { Scenario } from '#model/trace.ts';
import { appStrings } from '#app/strings/en.ts';
import { withRulesOff } from '#app/share/format.ts';
import { startProblem } from '#app/share/start-problem.ts';
import { explain } from '#app/share/strings/strings.ts';
import { drawerStrings } from '#ui/run/panels/strings/drawers.ts';

export function withRuleToggled(scenario: Scenario, rule: RuleId): Partial<Scenario> {
  const { off } = scenario;
  return { off: off.includes(rule) ? withRulesOff(off, [], rule) : withRulesOff(off, [rule]) };
}

/** Keeps only the settings that differ from their defaults. */
export function withSetting(
  config: { readonly [key: string]: Plain },
  { key, value, overriddenBy = key }: Setting,
  next: Plain,
): { readonly [key: string]: Plain } {
  const { [key]: _, [overriddenBy]: __, ...rest } = config;
  return next === value ? rest : { ...rest, [key]: next };
}

/** With `keepsTime`, the run is replayed to the time on screen, because the change leads to other events. */
export async function rerun(lab: Lab, change: Partial<Scenario>, keepsTime = false): Promise<void> {
  const { plugin, language, about, original, branch: before } = lab.store.getState();
  const problem =
    change.config === undefined ? null : startProblem({ plugin, scenario: { ...before.scenario, ...change } });
  if (problem !== null) {
    const detail = appStrings[language].sentence(sentenceIn(problem, language));
    return lab.showProblem({ kind: 'choice', title: drawerStrings[language].rules.impossible, detail });
  }
  if (refuseInSecond(lab)) return;
  const comparison = comparisonOf(lab).getState();
  if (comparison !== null)
    return (await import('#app/play/compare/start.ts')).changeRun(
      comparison,
      comparison.labs[0] === lab ? 0 : 1,
      change,
    );
  // Another product sends other messages, so the user's actions must be matched by time instead of by event number.
  if (keepsTime || (plugin.presets !== undefined && change.config !== undefined))
    return (await import('#app/play/compare/start.ts')).changeSingleRun(lab, change);
  const trace = lab.trace();
  const shared = {
    trace: { ...trace, scenario: { ...trace.scenario, ...change } },
    position: trace.length,
    checksum: null,
    about,
  };
  const loadError = await lab.openShared(plugin, shared, original, true);
  const { branch, length } = lab.store.getState();
  const violation = firstViolation(branch, 0, length - 1);
  if (violation !== null) lab.seek(violation);
  if (loadError !== null)
    lab.showProblem({
      kind: 'choice',
      title: drawerStrings[language].rules.refused,
      detail: appStrings[language].sentence(explain(loadError, language)),
    });
}
