/** Chooses the version of a built-in scenario to which a script's changes apply. */
import type { ScenarioParts } from '#app/share/scenario.ts';
import { assembleNew } from '#app/share/start-problem.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import { printPlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { strings } from './input.ts';

/** The parts of a scenario that a script gives itself. */
interface OwnParts {
  readonly servers: unknown;
  readonly clients: ScenarioParts['clients'];
  readonly plan: unknown;
  readonly settings: ScenarioParts['settings'];
  /** Set if the script goes on to change the scenario in other ways, as `compare` does. */
  readonly hasOtherChanges?: boolean | undefined;
}

interface PresetParts {
  readonly parts: ScenarioParts;
  /** Says how the run differs from the scenario on the page, apart from the script's own changes. */
  readonly warning: string | null;
}

export function presetParts(plugin: ProtocolPlugin, preset: ScenarioPreset, own: OwnParts): PresetParts {
  if (!needsFormerVersion(plugin, preset, own)) return { parts: partsOf(preset.scenario), warning: null };
  return { parts: partsOf(preset.formerly!), warning: describeFormerVersion(plugin, preset, own) };
}

/** A scenario's newer settings can name its servers or suit only its keys, and its newer plan can need more clients. */
function needsFormerVersion(
  plugin: ProtocolPlugin,
  { scenario, formerly, variesFormer }: ScenarioPreset,
  { servers, clients, plan, settings = {}, hasOtherChanges = false }: OwnParts,
): boolean {
  if (formerly === undefined) return false;
  if (!variesFormer) return servers !== undefined && formerly.servers.length < scenario.servers.length;
  const overridesChange = Object.keys(settings).some((key) => scenario.config[key] !== formerly.config[key]);
  if (servers !== undefined || plan !== undefined || overridesChange || hasOtherChanges) return true;
  const starts = (version: Scenario): boolean => {
    const changes = { clients: clients ?? version.clients, settings: { ...version.config, ...settings } };
    return assembleNew(plugin, { ...partsOf(version), ...changes }).loadErrors.length === 0;
  };
  return !starts(scenario) && starts(formerly);
}

/** Returns null if the script has replaced everything in which the versions differ. */
function describeFormerVersion(
  { protocol }: ProtocolPlugin,
  { id, scenario, formerly = scenario }: ScenarioPreset,
  own: OwnParts,
): string | null {
  const { formerVersion: words } = strings;
  const [current, former] = [completeSettings(protocol, scenario.config), completeSettings(protocol, formerly.config)];
  const settings = Object.keys(current).filter((key) => current[key] !== former[key] && !(key in (own.settings ?? {})));
  const hasOtherServers = own.servers === undefined && formerly.servers.length !== scenario.servers.length;
  const hasOtherPlan = own.plan === undefined && printPlan(formerly.plan) !== printPlan(scenario.plan);
  const differences = [
    ...(hasOtherServers ? [words.servers(formerly.servers.length, scenario.servers.length)] : []),
    ...(hasOtherPlan ? [words.plan] : []),
    ...(settings.length > 0 ? [words.settings(settings)] : []),
  ];
  return differences.length === 0 ? null : words.warning(id, differences);
}

/** Splits a scenario into parts that options can override. */
export function partsOf({ protocol: _, config, plan, ...others }: Scenario): ScenarioParts {
  return { ...others, settings: config, plan: printPlan(plan).split('\n') };
}
