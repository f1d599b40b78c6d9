import { serversBySite } from '#checks/survival/failures.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import type { Language } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { writeRuleOf } from '#model/write-rule.ts';
import { summaryStrings } from './strings/en.ts';

/** Says which cluster a summary is about, as in `Raft · Frankfurt 2, Dublin 2, Virginia 1 · timeout 1 s`. */
export function describeCluster(plugin: ProtocolPlugin, scenario: Scenario, language: Language): string {
  const { cluster } = summaryStrings[language];
  const sites = [...serversBySite(scenario)].map(([site, servers]) => `${site} ${servers.length}`);
  const timeoutMs = writeRuleOf(plugin, scenario)?.timeoutMs(completeSettings(plugin.protocol, scenario.config));
  return [
    plugin.strings[language].name,
    sites.length > 0 ? sites.join(', ') : cluster.servers(scenario.servers.length),
    ...(timeoutMs === undefined ? [] : [cluster.timeout(timeoutMs)]),
  ].join(' · ');
}
