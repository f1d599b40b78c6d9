/** A client that is cut off from the server that a request names turns to another server, without saying so. */
import type { NodeId } from '#model/protocol.ts';
import { serversIn } from '#model/servers.ts';
import type { Scenario } from '#model/trace.ts';
import { linkId, type World } from '#model/world.ts';

/** False if the server is down or the client is cut off from all servers, because the plan then means the request to fail. */
export function isOutOfReach(scenario: Scenario, world: World, client: NodeId, server: NodeId): boolean {
  const isCut = (id: NodeId): boolean => world.links[linkId(client, id)]?.cut === true;
  return isCut(server) && world.nodes[server]!.status !== 'down' && !serversIn(world, scenario).every(isCut);
}
