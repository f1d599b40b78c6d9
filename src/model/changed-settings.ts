/** The settings that the user has changed. */
import { canonical } from '#base/fingerprint.ts';
import type { ProtocolPlugin } from './plugin.ts';
import type { Plain, Setting } from './protocol.ts';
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

/** The keys of the times that the user has made longer than their defaults. */
export function raisedTimes(plugin: ProtocolPlugin, scenario: Scenario): readonly string[] {
  return changedSettings(plugin, scenario)
    .filter((setting) => lengthOf(setting, scenario.config[setting.key]!) > lengthOf(setting, setting.value))
    .map(({ key }) => key);
}

/** NaN unless the value is a time. Some products' times are text, such as `60s`. */
function lengthOf(setting: Setting, value: Plain): number {
  if (setting.kind === 'number') return setting.unit in TIME_UNITS_MS || setting.unit === 'ticks' ? Number(value) : NaN;
  const text = unquote(value);
  return setting.kind === 'text' && /^0$|\D$/.test(text) ? textNumber(text, 'ms') : NaN;
}
