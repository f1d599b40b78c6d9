/** The fixes that a link or file runs without, because they are newer than its format. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { NEWEST_FORMAT } from './format.ts';
import type { OmittedFixes } from './old-format.ts';
import type { ScenarioParts } from './scenario.ts';

/**
 * Returns null if the format changes nothing. Rules and settings that the file names itself are its author's choice, and
 * so are those of a built-in scenario, which is saved in an older format if it switches off the newest fixes.
 */
export function omittedFixes(
  plugin: ProtocolPlugin,
  { format, parts, length }: { readonly format: number; readonly parts: ScenarioParts; readonly length: number },
  scenario: Scenario,
): OmittedFixes | null {
  const rules = plugin.rules.filter(({ id, since = 1 }) => since > format && parts.off?.includes(id) !== true);
  const settings = plugin.protocol.settings.flatMap(({ key, value, later }) =>
    later === undefined || later.since <= format || later.before === value || parts.settings?.[key] !== undefined
      ? []
      : [{ key, value: later.before, current: value }],
  );
  if (rules.length + settings.length === 0) return null;
  const isBuiltIn = plugin.scenarios.some(
    ({ scenario: { plan, off, config } }) =>
      rules.every(({ id }) => off.includes(id)) &&
      settings.every(({ key, value }) => config[key] === value) &&
      JSON.stringify(plan) === JSON.stringify(scenario.plan),
  );
  if (isBuiltIn) return null;
  return { format, newest: NEWEST_FORMAT, isScenario: length === 0, rules: rules.map(({ id }) => id), settings };
}
