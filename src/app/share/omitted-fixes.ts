/** Finds the later rules, defaults and corrections that a link or file runs without. */
import { relevantCorrections } from '#model/relevant-corrections.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { NEWEST_FORMAT, originalFormat } from './format.ts';
import { correctionsAfter, missingRules } from './older-formats.ts';
import type { OmittedFixes } from './provenance.ts';
import type { ScenarioParts } from './scenario.ts';

interface Written {
  readonly format: number;
  readonly parts: ScenarioParts;
}

/** For a link or a recording, which may be older than the `format` it was written in. Returns null if it lacks nothing. */
export function fixesOmittedByRun(
  plugin: ProtocolPlugin,
  { format }: Pick<Written, 'format'>,
  scenario: Scenario,
): OmittedFixes | null {
  const rules = missingRules(plugin, scenario);
  const settings = formerDefaults(plugin, scenario, Math.min(format, originalFormat(plugin, scenario)));
  const isBuiltIn = plugin.scenarios.some(
    ({ scenario: { plan, config } }) =>
      settings.every(({ key, value }) => config[key] === value) &&
      JSON.stringify(plan) === JSON.stringify(scenario.plan),
  );
  if (rules.length === 0 && (settings.length === 0 || isBuiltIn)) return null;
  return { fileFormat: null, newest: NEWEST_FORMAT, rules, settings, corrections: 0 };
}

/** Returns null if a scenario file's format changes nothing. What the file names itself is its author's choice. */
export function fixesOmittedByFile(
  plugin: ProtocolPlugin,
  { format, parts }: Written,
  scenario: Scenario,
): OmittedFixes | null {
  const rules = scenario.off.filter((id) => parts.off?.includes(id) !== true);
  const settings = formerDefaults(plugin, scenario, format).filter(({ key }) => parts.settings?.[key] === undefined);
  const missing = scenario.uncorrected === undefined ? [] : correctionsAfter(plugin.protocol, format);
  const corrections = relevantCorrections(missing, scenario, false).length;
  if (rules.length + settings.length + corrections === 0) return null;
  return { fileFormat: format, newest: NEWEST_FORMAT, rules, settings, corrections };
}

function formerDefaults(plugin: ProtocolPlugin, { config }: Scenario, format: number): OmittedFixes['settings'] {
  const applicable = plugin.presets?.settingsFor(config) ?? plugin.protocol.settings;
  return applicable.flatMap(({ key, value, later }) =>
    later === undefined || later.since <= format || later.before === value || config[key] !== later.before
      ? []
      : [{ key, value: later.before, current: value }],
  );
}
