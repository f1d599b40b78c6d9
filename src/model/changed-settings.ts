/** The settings that the user has changed. */
import { canonical } from '#base/fingerprint.ts';
import { AFTER_PLAN_MS } from './plan-lines.ts';
import type { ProtocolPlugin } from './plugin.ts';
import { formSettings } from './presets.ts';
import type { Millis, Plain, Setting } from './protocol.ts';
import { textNumber, TIME_UNITS_MS, unquote } from './setting-value.ts';
import type { Scenario } from './trace.ts';

/** Leaves out the values that come with an older format, or with the built-in scenario whose plan this is. */
export function changedSettings(
  { protocol, scenarios }: ProtocolPlugin,
  { config, plan }: Scenario,
): readonly Setting[] {
  const own = canonical(plan);
  const builtIn = scenarios.filter(({ scenario }) => canonical(scenario.plan) === own);
  return protocol.settings.filter(({ key, value, later }) => {
    const given = config[key] ?? value;
    return (
      given !== value && given !== later?.before && builtIn.every(({ scenario }) => scenario.config[key] !== given)
    );
  });
}

/** Whether the user has made any time longer or shorter. */
export function hasChangedTime(plugin: ProtocolPlugin, scenario: Scenario): boolean {
  return changedSettings(plugin, scenario).some((one) => !Number.isNaN(lengthOf(one, scenario.config[one.key]!)));
}

/** The keys of the times that the user has made longer than their defaults. */
export function raisedTimes(plugin: ProtocolPlugin, scenario: Scenario): readonly string[] {
  return changedSettings(plugin, scenario)
    .filter((setting) => lengthOf(setting, scenario.config[setting.key]!) > lengthOf(setting, setting.value))
    .map(({ key }) => key);
}

/**
 * The longest time that the user has raised, or that comes with a product's preset and outlasts the usual end of a plan.
 * It is 0 if there is none.
 */
export function longestChosenTime(plugin: ProtocolPlugin, scenario: Scenario): Millis {
  const raised = raisedTimes(plugin, scenario);
  const times = formSettings(plugin, scenario.config).flatMap(({ setting, value }) => {
    const length = lengthOf(setting, value);
    return raised.includes(setting.key) || (plugin.presets !== undefined && length > AFTER_PLAN_MS) ? [length] : [];
  });
  return Math.max(0, ...times);
}

/** NaN unless the value is a time. Some products' times are text, such as `60s`. */
function lengthOf(setting: Setting, value: Plain): number {
  if (setting.kind === 'number')
    return Number(value) * (setting.unit === 'ticks' ? 1 : (TIME_UNITS_MS[setting.unit] ?? NaN));
  const text = unquote(value);
  return setting.kind === 'text' && /^0$|\D$/.test(text) ? textNumber(text, 'ms') : NaN;
}
