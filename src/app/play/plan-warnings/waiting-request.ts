/** Advice for a request whose client is busy, or is cut off from its server. */
import { serversInRole } from '#kernel/plan.ts';
import { nodeOf } from '#model/choice-nodes.ts';
import type { Choice, ChoiceOf } from '#model/choice.ts';
import { freeClientNames, lastServerOf, clientsIn } from '#model/clients.ts';
import type { NodeId, Protocol } from '#model/protocol.ts';
import { isInMinority, reaches } from '#model/reach.ts';
import { serversIn } from '#model/servers.ts';
import { withPlannedNodes } from '#model/planned-nodes.ts';
import { print } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { linkId, type World } from '#model/world.ts';
import type { Advice } from './line.ts';

type ClientState = { readonly current?: unknown } | null | undefined;

export function hasOpenRequest({ nodes }: World, client: NodeId): boolean {
  return (nodes[client]?.state as ClientState)?.current != null;
}

/** Requests for one server are meant to keep their order, but one that is pending at a minority blocks the next for long. */
export function waitsUnexpectedly(scenario: Scenario, world: World, client: NodeId, server: NodeId): boolean {
  if (!hasOpenRequest(world, client)) return false;
  const previous = lastServerOf(world, client) ?? server;
  const servers = serversIn(world, scenario);
  return previous !== server || (servers.includes(server) && isInMinority(world, server, servers));
}

/**
 * The lines that send the request from a client which neither the plan nor the `suggested` lines use. There are none if
 * no such client exists or can be added.
 */
export function fromSpareClient(
  protocol: Protocol,
  scenario: Scenario,
  world: World,
  request: ChoiceOf<'request'> & { readonly to: NodeId },
  suggested: readonly Choice[],
): readonly Choice[] {
  const used = [...scenario.plan.map(([, choice]) => choice), ...suggested].flatMap((one) => nodeOf(one)?.split(','));
  const clients = clientsIn(world, scenario);
  const added = protocol.addsClients ? freeClientNames(withPlannedNodes(protocol, { ...scenario, clients })) : [];
  const idle = clients.filter((id) => world.nodes[id]!.status === 'up' && !hasOpenRequest(world, id));
  const node = [...idle, ...added].find((id) => !used.includes(id));
  if (node === undefined) return [];
  // A role may have no server yet when the client is placed.
  const to = serversInRole(protocol, scenario, world, request.to)[0] ?? request.to;
  const isPlaced = clients.includes(node) && (!protocol.addsClients || reaches(world, node, to));
  return isPlaced
    ? [{ ...request, node }]
    : [
        { type: 'client', node, to },
        { ...request, node },
      ];
}

/**
 * The lines with which the request reaches its server. They move its client or, where clients stay in place, restore its
 * link. Null if the advice has already done that.
 */
export function withinReach(
  { addsClients }: Protocol,
  request: ChoiceOf<'request'> & { readonly to: NodeId },
  { sinceCut }: Advice,
): readonly Choice[] | null {
  const { node, to } = request;
  const links = [linkId(node, to), linkId(to, node)];
  const repair: Choice = addsClients ? { type: 'client', node, to } : { type: 'mend', links };
  return sinceCut.some((one) => print(one) === print(repair)) ? null : [repair, request];
}
