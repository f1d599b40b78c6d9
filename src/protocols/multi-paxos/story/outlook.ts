/** What a Multi-Paxos cluster can still do after a fault. */
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Prediction } from '#model/story.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { hasLeader, numberSetting } from '#protocols/multi-paxos/node/settings.ts';
import { knownSlots } from '#protocols/multi-paxos/node/slots.ts';
import type { ServerDurable, ServerState } from '#protocols/multi-paxos/node/state.ts';
import { multiPaxosStoryStrings } from '#protocols/multi-paxos/strings/en-story.ts';
import { keepsRules } from '#protocols/shared/kit/story/conditions.ts';
import { majorityOutlook, type MajorityExpectation } from '#protocols/shared/kit/story/majority-outlook.ts';

/** False during and after a change of membership, which moves the majority. */
function hasFixedMembers(world: World, servers: readonly NodeId[]): boolean {
  return servers.every((node) => {
    const state = world.nodes[node]!.state as ServerState | null;
    const kept = state ?? (world.nodes[node]!.durable as ServerDurable | null);
    if (kept === null) return true;
    const configs = state?.configs ?? kept.snapshot.configs;
    const values = [...knownSlots(kept.accepted).map(([, { value }]) => value), ...(state?.queue ?? [])];
    return (
      configs.every(({ members }) => members.length === servers.length) && values.every(({ kind }) => kind !== 'config')
    );
  });
}

export function multiPaxosOutlook(
  world: World,
  scenario: Scenario,
  language: Language,
): readonly Prediction<MajorityExpectation>[] {
  const { servers } = scenario;
  const stateOf = (node: NodeId): ServerState => world.nodes[node]!.state as ServerState;
  const env = servers.map(stateOf).find((state) => state !== null)?.env;
  if (env === undefined || !keepsRules(scenario) || !hasFixedMembers(world, servers)) return [];
  const forecasts = majorityOutlook(
    world,
    scenario,
    {
      voters: servers,
      leads: (node) => (stateOf(node).role === 'leading' ? stateOf(node).ballot : null),
      epochOf: (node) => Math.max(stateOf(node).promised, stateOf(node).leader),
      epochText: multiPaxosStoryStrings[language].ballot,
      isPatient: numberSetting(env, 'electionTimeout') > numberSetting(env, 'heartbeat') + 2 * world.network.latency[1],
    },
    language,
  );
  // The other sentences speak of a leader, which the basic variant does not have.
  return hasLeader(env) ? forecasts : forecasts.filter(({ expects }) => expects?.kind === 'no-commit');
}
