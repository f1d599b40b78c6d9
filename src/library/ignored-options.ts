/**
 * Finds the options that are accepted but have no effect, for both the library and the command line.
 * `docs/contributing/add-a-command.md` explains how commands use this.
 */
import { describeLimitedSettings, describeUnusedSettings } from '#app/play/diagnosis/overridden-settings.ts';
import { describeNearestValues } from '#app/share/nearest-values.ts';
import { splitRemarks } from '#app/share/plan-remarks.ts';
import { shortName } from '#model/own-name.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { splitPlan } from '#model/split-plan.ts';
import type { Scenario } from '#model/trace.ts';
import { LANGUAGE, strings } from './input.ts';
import type { ScenarioOptions } from './types.ts';

/** Options, whether this call ignores them, and what the user should write instead. */
export type IgnoreRule<Options> = readonly [
  names: readonly (keyof Options & string)[],
  isIgnored: boolean,
  advice: string,
];

/** How the user writes an option and a setting. */
export interface Spelling {
  readonly option: (name: string) => string;
  readonly setting: (key: string) => string;
}

export const IN_LIBRARY: Spelling = { option: (name) => `the option ${name}`, setting: (key) => `settings.${key}` };

/** Each option gets the advice of the first rule that applies to it. */
export function describeIgnored<Options extends object>(
  options: Options,
  rules: readonly IgnoreRule<NoInfer<Options>>[],
  spelling = IN_LIBRARY,
): readonly string[] {
  const reported = new Set<string>();
  return rules.flatMap(([names, isIgnored, advice]) => {
    const given = isIgnored ? names.filter((name) => options[name] !== undefined && !reported.has(name)) : [];
    for (const name of given) reported.add(name);
    return given.length === 0 ? [] : [strings.ignored.noEffect(given.map(spelling.option), advice)];
  });
}

/** Some protocols take their nodes from their settings. */
export function ignoredByCluster(
  { protocol }: ProtocolPlugin,
  { config }: Scenario,
): readonly IgnoreRule<{ readonly servers?: unknown; readonly clients?: unknown }>[] {
  const fixed = protocol.nodes?.(config) ?? {};
  const names = (['servers', 'clients'] as const).filter((kind) => fixed[kind] !== undefined);
  return [[names, true, strings.ignored.fixedNodes(shortName(protocol.name))]];
}

/** The library's warnings about the parts of its options that `scenario` does not have as they were given. */
export function describeIgnoredInScenario(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  options: ScenarioOptions,
): readonly string[] {
  return [
    ...describeInexactInput(plugin, options),
    ...describeIgnoredSettings(plugin, scenario, options),
    ...describeIgnored(options, ignoredByCluster(plugin, scenario)),
  ];
}

/** The library's warnings about the settings that `scenario` limits or does not use. */
export function describeIgnoredSettings(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  { settings = {} }: Pick<ScenarioOptions, 'settings'>,
): readonly string[] {
  return [
    ...describeLimitedSettings(plugin, scenario, LANGUAGE),
    ...describeUnusedSettings(plugin, scenario, LANGUAGE, Object.keys(settings)),
  ];
}

/** The library's warnings about values that the lab does not model, and about remarks, which no result has. */
export function describeInexactInput(
  { protocol }: ProtocolPlugin,
  { settings, plan = '' }: Pick<ScenarioOptions, 'settings' | 'plan'>,
): readonly string[] {
  return [
    ...describeNearestValues(protocol, settings).map((note) => note[LANGUAGE]),
    ...(splitRemarks(splitPlan(plan)).remarks.length > 0 ? [strings.handout.ignoredInPlan] : []),
  ];
}
