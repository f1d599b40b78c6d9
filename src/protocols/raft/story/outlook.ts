/** What a Raft cluster can still do after a fault. */
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Prediction } from '#model/story.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { numberSetting } from '#protocols/raft/node/settings.ts';
import type { ServerState } from '#protocols/raft/node/state.ts';
import { raftStoryStrings } from '#protocols/raft/strings/en-story.ts';
import { keepsRules } from '#protocols/shared/kit/story/conditions.ts';
import { majorityOutlook, type MajorityExpectation } from '#protocols/shared/kit/story/majority-outlook.ts';

export function raftOutlook(
  world: World,
  scenario: Scenario,
  language: Language,
): readonly Prediction<MajorityExpectation>[] {
  const { servers } = scenario;
  const stateOf = (node: NodeId): ServerState => world.nodes[node]!.state as ServerState;
  const states = servers.map(stateOf).filter((state) => state !== null);
  // A change of membership moves the majority, and a server that is shutting down will not stay in it.
  const isFixed = states.every(
    ({ config, configIndex, leading, stopping }) =>
      configIndex === 0 && leading?.change == null && config.voters.length === servers.length && stopping !== true,
  );
  if (!isFixed || !keepsRules(scenario, 'noop-at-start')) return [];
  const isPatient = states.every(
    ({ env }) =>
      numberSetting(env, 'electionTimeout') >
      numberSetting(env, 'heartbeat') + 2 * world.network.latency[1] + numberSetting(env, 'diskLatency'),
  );
  return majorityOutlook(
    world,
    scenario,
    {
      voters: servers,
      leads: (node) => (stateOf(node).role === 'leader' ? stateOf(node).currentTerm : null),
      epochOf: (node) => stateOf(node).currentTerm,
      epochText: raftStoryStrings[language].term,
      isPatient,
    },
    language,
  );
}
