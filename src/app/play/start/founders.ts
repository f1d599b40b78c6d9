/** Which of a scenario's nodes the user can add or remove. Unlike the code that resizes it, this is in the first load. */
import { completeSettings } from '#kernel/initial-world.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';

/** The servers without the spare ones. */
export function foundersOf(plugin: ProtocolPlugin, scenario: Scenario): readonly NodeId[] {
  const { servers } = scenario;
  const listed = plugin.founders?.listedIn(scenario) ?? [];
  const founders = servers.filter((id) => listed.includes(id));
  return founders.length > 0 ? founders : servers;
}

/** The node lists that follow from the protocol's settings. The user cannot resize them directly. */
export function derivedNodes({ protocol }: ProtocolPlugin, config: Scenario['config']): readonly string[] {
  return Object.keys(protocol.nodes?.(completeSettings(protocol, config)) ?? {});
}
