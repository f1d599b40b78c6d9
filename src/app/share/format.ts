/**
 * Formats of links and files. They differ in what a run may know: a correction that changes runs is a rule or a setting of
 * the next format, and what was saved in an older one goes on without it.
 */
import { completeSettings } from '#kernel/initial-world.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Plain, Protocol } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';

export const NEWEST_FORMAT = 3;

/** The values of settings that a format does not know. */
export function unknownSettings({ settings }: Protocol, format: number): { readonly [key: string]: Plain } {
  return Object.fromEntries(
    settings.flatMap(({ key, later }) => (later === undefined || later.since <= format ? [] : [[key, later.before]])),
  );
}

/** Of a scenario what a format must say: the oldest format that can say all of it, all settings that it knows, and its rules that are off. */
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
