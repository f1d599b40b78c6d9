/** Finds a client for a plan's `write`, `read` or `propose` that names its server. */
import { nodeOf } from '#model/choice-nodes.ts';
import type { Choice, ChoiceOf } from '#model/choice.ts';
import { clientsIn, freeClientNames, hasWorkload } from '#model/clients.ts';
import type { NodeId, Protocol } from '#model/protocol.ts';
import { runningAmong } from '#model/reach.ts';
import type { Scenario } from '#model/trace.ts';
import { linkId, type World } from '#model/world.ts';

/**
 * The request keeps its client if that reaches the server, or if no other one can. Otherwise the choice follows the order
 * of the page's buttons: an idle client that the plan does not use, a new one, any that reaches the server, a moved one.
 */
export function routeRequest(
  { addsClients }: Pick<Protocol, 'addsClients'>,
  scenario: Scenario,
  world: World,
  { routed: _, ...request }: ChoiceOf<'request'>,
): readonly Choice[] {
  const { to = '' } = request;
  const clients = clientsIn(world, scenario);
  const running = runningAmong(world, clients);
  const isNear = (id: NodeId): boolean => running.includes(id) && world.links[linkId(id, to)]?.cut !== true;
  if (!scenario.servers.includes(to) || !clients.includes(request.node) || isNear(request.node)) return [request];
  const planned = scenario.plan.flatMap(([, line]) => nodeOf(line)?.split(',') ?? []);
  const isUnplanned = (id: NodeId): boolean => !planned.includes(id);
  const available = running.filter((id) => !hasWorkload(world, id));
  const idle = available.filter((id) => world.nodes[id]!.timers['deadline'] === undefined);
  const added = addsClients ? freeClientNames({ ...scenario, clients }).filter(isUnplanned) : [];
  const [node = request.node] = [
    ...idle.filter(isNear).filter(isUnplanned),
    ...added,
    ...idle.filter(isNear),
    ...available.filter(isNear),
    ...(addsClients ? [...idle, ...available] : []),
  ];
  const placement: readonly Choice[] = addsClients && !isNear(node) ? [{ type: 'client', node, to }] : [];
  return [...placement, { ...request, node }];
}
