import { serversBySite } from '#checks/survival/failures.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import type { Language } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { LOCAL_LATENCY, membersOfSites, pairsOfSites, roundTripBetween } from '#model/sites.ts';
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

/** The cluster with its network's delays, for text that is read without the page. */
export function describeAssumptions(plugin: ProtocolPlugin, scenario: Scenario, language: Language): string {
  const { cluster } = summaryStrings[language];
  const { sites = { of: {}, roundTrips: {} }, network } = scenario;
  const pairs = pairsOfSites([...membersOfSites(sites).keys()]);
  const roundTrips = pairs.map(([a, b]) => `${a}–${b} ${roundTripBetween(sites, a, b)} ms`);
  const showsLatency = pairs.length === 0 || network.latency[1] > LOCAL_LATENCY[1];
  return [
    describeCluster(plugin, scenario, language),
    ...(pairs.length > 0 ? [cluster.roundTrips(roundTrips)] : []),
    ...(showsLatency ? [cluster.latency([...new Set(network.latency)].join('–'))] : []),
  ].join(' · ');
}
