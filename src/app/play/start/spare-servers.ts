/** Spare servers run from the start, but are not members until an operator adds them. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';

/** The setting that lists the first members. A subject without one has no spare servers. */
export function memberSettingOf({ protocol }: ProtocolPlugin): string | undefined {
  return protocol.settings.find(({ key, kind }) => kind === 'text' && (key === 'voters' || key === 'members'))?.key;
}

/** The servers that a setting lists. */
export function listedIn({ config, servers }: Scenario, key = ''): readonly NodeId[] {
  const words = String(config[key] ?? '').split(/[\s,]+/);
  return servers.filter((id) => words.includes(id));
}

export function sparesOf(plugin: ProtocolPlugin, scenario: Scenario): readonly NodeId[] {
  const members = listedIn(scenario, memberSettingOf(plugin));
  const learners = listedIn(scenario, 'learners');
  return members.length === 0 ? [] : scenario.servers.filter((id) => !members.includes(id) && !learners.includes(id));
}

/** Every other server becomes a member. */
export function withSpares(plugin: ProtocolPlugin, scenario: Scenario, spares: readonly NodeId[]): Scenario {
  const key = memberSettingOf(plugin);
  if (key === undefined || sparesOf(plugin, scenario).join() === spares.join()) return scenario;
  const learners = listedIn(scenario, 'learners');
  const members = scenario.servers.filter((id) => !spares.includes(id) && !learners.includes(id));
  return { ...scenario, config: { ...scenario.config, [key]: spares.length === 0 ? '' : members.join(' ') } };
}
