import { completeSettings, envOf, initialWorld } from '#kernel/initial-world.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';

/** The error that a server throws when it starts with these settings, or null if all start. */
export function settingsError({ protocol }: ProtocolPlugin, scenario: Scenario): unknown {
  try {
    for (const server of scenario.servers) protocol.boot(envOf(protocol, scenario, server), null, 0);
    return null;
  } catch (error) {
    return error;
  }
}

/** Whether the protocol refuses the scenario's settings or starting disks. */
export function isRejected({ protocol }: ProtocolPlugin, scenario: Scenario): boolean {
  try {
    initialWorld(protocol, scenario);
    return false;
  } catch {
    return true;
  }
}

/** Whether the subject accepts these settings, but knows that it cannot serve with them. */
export function hasUnworkableSettings(plugin: ProtocolPlugin, scenario: Scenario): boolean {
  const config = completeSettings(plugin.protocol, scenario.config);
  return Boolean(plugin.unworkableSettings?.({ ...scenario, config }).length);
}
