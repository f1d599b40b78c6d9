/** A request needs a client, a balancer of each layer and a server. */
import type { OutageWatch } from '#model/load/outage.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { layersOf, proxyConfigOf } from '#protocols/balancer/node/settings.ts';
import type { ServerState } from '#protocols/balancer/node/state.ts';
import { isUp, obstacleAt, surveyTier, watchOutages } from '#protocols/shared/load/headline/outages.ts';
import { mayChangePool, obstacleInPool } from '#protocols/shared/proxy/verify/pool-outages.ts';

const failsEverything = (world: World, server: NodeId): boolean =>
  isUp(world, server) && (world.nodes[server]!.state as ServerState).inner.fault.percent >= 100;

export function watchBalancer(scenario: Scenario): OutageWatch {
  const layers = layersOf(scenario);
  return watchOutages({
    startUp: 0,
    matters: (moment, _was, open) => mayChangePool(moment, open),
    stoppages(world) {
      const clients = surveyTier(world, 'clients', scenario.clients, (node) => obstacleAt(world, node, []));
      const fromClients = (node: NodeId) => obstacleAt(world, node, clients.usable);
      const edge = surveyTier(world, 'balancers', layers.edge, fromClients);
      const balancers = surveyTier(world, 'balancers', layers.balancers, (node) =>
        layers.edge.length === 0 ? fromClients(node) : obstacleInPool(world, node, edge.usable, proxyConfigOf),
      );
      const servers = surveyTier(world, 'servers', layers.servers, (node) =>
        failsEverything(world, node) ? 'failing' : obstacleInPool(world, node, balancers.usable, proxyConfigOf),
      );
      return [clients, edge, balancers, servers].flatMap(({ stoppages }) => stoppages);
    },
  });
}
