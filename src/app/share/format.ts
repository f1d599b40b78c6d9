/**
 * Formats of links and files. A fix that changes runs becomes a rule or a setting of the next format, so that a run saved
 * in an older format replays without it.
 */
import { completeSettings } from '#kernel/initial-world.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Plain, Protocol } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';

export const NEWEST_FORMAT = 6;

/** The values that settings added after `format` have in runs of that format. */
export function unknownSettings({ settings }: Protocol, format: number): { readonly [key: string]: Plain } {
  return Object.fromEntries(
    settings.flatMap(({ key, later }) => (later === undefined || later.since <= format ? [] : [[key, later.before]])),
  );
}

/** Returns the oldest format that can express the scenario, with the settings and disabled rules that this format knows. */
export function writtenScenario({ protocol, rules }: ProtocolPlugin, { config, off }: Scenario) {
  const all = completeSettings(protocol, config);
  const needed = [
    ...rules.map(({ id, since = 1 }) => (off.includes(id) ? 1 : since)),
    ...protocol.settings.map(({ key, later }) => (later === undefined || all[key] === later.before ? 1 : later.since)),
  ];
  const format = Math.max(1, ...needed);
  const unknown = unknownSettings(protocol, format);
  return {
    format,
    settings: Object.fromEntries(Object.entries(all).filter(([key]) => !(key in unknown))),
    off: off.filter((id) => (rules.find((rule) => rule.id === id)?.since ?? 1) <= format),
  };
}

/**
 * Returns `own` as it was in the format of the saved scenario, so that a link to a lesson or an exercise still matches
 * it after a fix. The settings that `own` changes itself are kept.
 */
export function asOfFormatOf(plugin: ProtocolPlugin, saved: Scenario, own: Scenario): Scenario {
  const older = unknownSettings(plugin.protocol, writtenScenario(plugin, saved).format);
  const defaults = completeSettings(plugin.protocol, {});
  const replaced = Object.entries(older).filter(([key]) => (own.config[key] ?? defaults[key]) === defaults[key]);
  return { ...own, config: { ...own.config, ...Object.fromEntries(replaced) } };
}
