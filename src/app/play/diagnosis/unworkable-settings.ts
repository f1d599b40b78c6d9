import { completeSettings } from '#kernel/initial-world.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { checkTimeout, type UnworkableSetting } from '#model/unworkable-settings.ts';

/** The settings that keep this cluster from serving even without faults, or that do not suit its distances. */
export function findUnworkableSettings(plugin: ProtocolPlugin, scenario: Scenario): readonly UnworkableSetting[] {
  const config = completeSettings(plugin.protocol, scenario.config);
  const timeouts = plugin.protocol.settings.flatMap(({ key, replyWithin }) =>
    replyWithin === undefined ? [] : checkTimeout({ ...scenario, config }, key, replyWithin * Number(config[key])),
  );
  return [...(plugin.unworkableSettings?.({ ...scenario, config }) ?? []), ...timeouts];
}
