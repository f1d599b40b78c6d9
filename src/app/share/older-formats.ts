/** What a run lacks because it began in an older format. */
import { completeSettings } from '#kernel/initial-world.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Protocol, RuleId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { originalFormat, unknownSettings } from './format.ts';

/** The corrections that runs of this format lack. */
export function correctionsAfter({ corrections = {} }: Protocol, format: number): readonly string[] {
  return Object.keys(corrections).filter((name) => corrections[name]!.since > format);
}

/**
 * The rules that are off only because the run is older than they are. An old link to a built-in scenario that switches off
 * the newest rule looks the same, but does so on purpose.
 */
export function missingRules(plugin: ProtocolPlugin, scenario: Scenario): readonly RuleId[] {
  const format = originalFormat(plugin, scenario);
  const isOnPurpose = (id: RuleId): boolean =>
    plugin.scenarios.some(
      ({ scenario: { off, plan } }) =>
        off === scenario.off || (off.includes(id) && JSON.stringify(plan) === JSON.stringify(scenario.plan)),
    );
  return plugin.rules.filter(({ id, since = 1 }) => since > format && !isOnPurpose(id)).map(({ id }) => id);
}

/**
 * Returns `own` as it was in the format of the saved scenario, so that a link to a lesson or an exercise still matches
 * it after a fix. The settings that `own` changes itself are kept.
 */
export function asOfFormatOf(plugin: ProtocolPlugin, saved: Scenario, own: Scenario): Scenario {
  const older = unknownSettings(plugin.protocol, originalFormat(plugin, saved));
  const defaults = completeSettings(plugin.protocol, {});
  const replaced = Object.entries(older).filter(([key]) => (own.config[key] ?? defaults[key]) === defaults[key]);
  return { ...own, config: { ...own.config, ...Object.fromEntries(replaced) } };
}
