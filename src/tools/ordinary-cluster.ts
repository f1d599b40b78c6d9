/** What `npm run rules` requires of a stored run that students watch. The shortest run often has only one server. */
import { describeLimitedSettings } from '#app/play/diagnosis/overridden-settings.ts';
import { findUnworkableSettings } from '#app/play/diagnosis/unworkable-settings.ts';
import { scenarioToWatch } from '#app/tool-pages/rule-lab/rule-scenario.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { RuleId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { splitList } from '#protocols/shared/kit/node/settings.ts';

/** The subjects whose rules depend on quorums, and therefore make little sense with fewer than three servers. */
const QUORUM_SUBJECTS = ['raft', 'paxos', 'multi-paxos', 'zab', 'ring'];
const MIN_SERVERS = 3;

/** If a rule has a scenario, *Watch it fail* opens that instead, and the stored run may be as small as it can be. */
export function needsOrdinaryCluster(plugin: ProtocolPlugin, rule: RuleId): boolean {
  return QUORUM_SUBJECTS.includes(plugin.protocol.name) && scenarioToWatch(plugin, rule) === null;
}

/** Whether at least three servers vote, the page warns of no setting, and a leader's heartbeats come in time. */
export function isOrdinaryCluster(plugin: ProtocolPlugin, scenario: Scenario): boolean {
  const {
    heartbeat = 0,
    electionTimeout = Infinity,
    voters,
    members,
  } = completeSettings(plugin.protocol, scenario.config);
  const listed = splitList(voters ?? members ?? '');
  return (
    (listed.length > 0 ? listed : scenario.servers).length >= MIN_SERVERS &&
    Number(heartbeat) < Number(electionTimeout) &&
    findUnworkableSettings(plugin, scenario).length === 0 &&
    describeLimitedSettings(plugin, scenario, 'en').length === 0
  );
}
