/** A setting that decides the number of servers can have a lower value than it says, if the cluster is too small for that. */
import { envOf } from '#kernel/initial-world.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';

/** The values that such settings have in the run. */
export function settingsInUse(plugin: ProtocolPlugin, scenario: Scenario): { readonly [key: string]: number } {
  const { protocol, founders, valuesInForce } = plugin;
  const deciding = protocol.settings.filter(({ key, value }) => founders?.serversFor?.(scenario, { [key]: value }));
  const values = deciding.length === 0 ? [] : valuesInForce?.(envOf(protocol, scenario, scenario.servers[0]!));
  const used = values?.filter(({ key }) => deciding.some((one) => one.key === key)) ?? [];
  return Object.fromEntries(used.map(({ key, value }) => [key, value]));
}
