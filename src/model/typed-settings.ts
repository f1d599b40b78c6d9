/** What the settings that a user gives for a new run mean. Stored runs hold the results. */
import type { Plain, Setting } from './protocol.ts';
import { settingValue, unquote } from './setting-value.ts';

type Config = { readonly [key: string]: Plain };

function withUnits(settings: readonly Setting[], config: Config, which: 'unit' | 'productUnit'): Config {
  const withUnit = (name: string, value: Plain): Plain => {
    const setting = settings.find(({ key, also }) => key === name || also?.includes(name));
    const needsUnit = setting?.kind === 'number' && setting.productUnit !== undefined && Number(unquote(value)) > 0;
    return needsUnit ? `${unquote(value)}${setting[which]}` : value;
  };
  return Object.fromEntries(Object.entries(config).map(([name, value]) => [name, withUnit(name, value)]));
}

/** Gives a bare number the unit in which the real product reads it. */
export const inProductUnits = (settings: readonly Setting[], given: Config = {}): Config =>
  withUnits(settings, given, 'productUnit');

/** Writes out the lab's unit wherever `inProductUnits` would assume another one. */
export const inLabUnits = (settings: readonly Setting[], config: Config): Config => withUnits(settings, config, 'unit');

/** A lease can last twice its length, as it does in Consul, or after an election in etcd. */
const LEASE_FACTOR = 2;

/** The new values of the timeouts that follow a changed lease. One that the user or the scenario has set stays. */
export function followingTimeouts(settings: readonly Setting[], before: Config, changes: Config): Config {
  const timeouts = settings.flatMap((timeout) => {
    if (timeout.kind !== 'number' || timeout.follows === undefined || timeout.key in changes) return [];
    const leases = settings.filter(({ key }) => timeout.follows!.includes(key));
    const valueFor = (config: Config): number => {
      const raises = leases.map(
        (lease) => Number(settingValue(lease, config[lease.key] ?? null)) - Number(lease.value),
      );
      const total = raises.filter((raise) => raise > 0).reduce((sum, raise) => sum + raise, 0);
      return Math.min(timeout.max, timeout.value + LEASE_FACTOR * total);
    };
    const [was, now] = [valueFor(before), valueFor({ ...before, ...changes })];
    const current = before[timeout.key] ?? timeout.value;
    return now !== was && (current === timeout.value || current === was) ? [[timeout.key, now] as const] : [];
  });
  return Object.fromEntries(timeouts);
}
