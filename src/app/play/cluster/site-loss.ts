/** Works out from the settings which sites a cluster cannot lose. */
import { siteNamesOf } from '#app/play/start/layout-names.ts';
import { listedIn, sparesOf } from '#app/play/start/spare-servers.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';

type Nodes = readonly NodeId[];

export type SiteLoss = { readonly vital: readonly string[] } & (
  | { readonly needs: 'majority' | 'coordinator' }
  | { readonly needs: 'copies'; readonly quorum: number }
);

/** Returns null if there are no sites, or if the settings use quorums that this does not know. */
export function findSiteLoss(plugin: ProtocolPlugin, given: Scenario): SiteLoss | null {
  const { sites } = given;
  if (sites === undefined) return null;
  const config = completeSettings(plugin.protocol, given.config);
  const scenario = { ...given, config };
  const except = (nodes: Nodes, others: Nodes): Nodes => nodes.filter((id) => !others.includes(id));
  const listed = (key: string, fallback: Nodes = []): Nodes =>
    listedIn(scenario, key).length > 0 ? listedIn(scenario, key) : fallback;
  const findVital = (nodes: Nodes, isEnough: (left: Nodes) => boolean): readonly string[] =>
    siteNamesOf(scenario).filter((site) => !isEnough(nodes.filter((id) => sites.of[id] !== site)));
  const majorityOf = (voters: Nodes): SiteLoss => ({
    needs: 'majority',
    vital: findVital(voters, ({ length }) => 2 * length > voters.length),
  });
  const members = except(scenario.servers, sparesOf(plugin, scenario));
  switch (plugin.protocol.name) {
    case 'raft':
    case 'multi-paxos':
    case 'zab':
      return majorityOf(except(members, [...listed('learners'), ...listed('observers')]));
    case 'paxos':
      return config['quorums'] === 'majority' ? majorityOf(listed('acceptors', members)) : null;
    case 'two-phase': {
      const coordinators = [...listed('coordinator', members.slice(0, 1)), ...listed('otherCoordinators')];
      return { needs: 'coordinator', vital: findVital(coordinators, ({ length }) => length > 0) };
    }
    case 'ring': {
      const copies = Math.min(Number(config['copies']), members.length);
      const quorum = Math.max(Number(config['readQuorum']), Number(config['writeQuorum']));
      // Every site gets a copy before any gets a second one, so a lost site takes at most the rest.
      const fewestLeft = (left: Nodes): number => {
        const spread = Math.min(copies - 1, new Set(left.map((id) => sites.of[id])).size);
        return Math.max(spread, copies - (members.length - left.length));
      };
      return { needs: 'copies', quorum, vital: findVital(members, (left) => fewestLeft(left) >= quorum) };
    }
    default:
      return null;
  }
}
