/** Finds a client for a plan's `write`, `read` or `propose`. Saved runs depend on this choice. */
import type { Choice, ChoiceOf } from '#model/choice.ts';
import { clientsIn, freeClientNames, hasSession, hasWorkload, lastServerOf } from '#model/clients.ts';
import type { NodeId, Protocol } from '#model/protocol.ts';
import { isCut, isInMinority, runningAmong, runningStates } from '#model/reach.ts';
import { choosesReadyClient } from '#model/routing-corrections.ts';
import { serversIn } from '#model/servers.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { homeOf } from './borrowed-client.ts';
import { indexOf, isRead } from './plan-index.ts';

type Request = ChoiceOf<'request'>;

/** `peers` are the plan's requests that name a server at the same time. It is null if the request is not part of the plan. */
export function routeRequest(
  protocol: Protocol,
  scenario: Scenario,
  world: World,
  { routed: _, ...request }: Request,
  peers: readonly Request[] | null,
): readonly Choice[] {
  const { addsClients, corrections, readFirst } = protocol;
  if (!clientsIn(world, scenario).includes(request.node)) return [request];
  const servers = serversIn(world, scenario);
  const side = servers.find((id) => id === request.to) ?? homeOf(scenario, world, request.node);
  const node = side === undefined ? request.node : chooseClient(protocol, scenario, world, request, side, peers);
  const { status = 'up', state } = world.nodes[node] ?? {};
  const read =
    status === 'up' && choosesReadyClient(corrections, scenario)
      ? readFirst?.(request.command, state, runningStates(world, servers))
      : null;
  const choices: Choice[] = [];
  if (addsClients && side !== undefined && !isBeside(world, node, side))
    choices.push({ type: 'client', node, to: side });
  if (read != null) choices.push({ ...request, node, command: read });
  return [...choices, { ...request, node }];
}

function isBeside(world: World, client: NodeId, server: NodeId): boolean {
  return world.nodes[client]?.status === 'up' && !isCut(world, client, server);
}

/** The request keeps its client if that reaches `side`, unless it competes with the client's pending request. */
function chooseClient(
  { addsClients, corrections }: Protocol,
  scenario: Scenario,
  world: World,
  request: Request,
  side: NodeId,
  peers: readonly Request[] | null,
): NodeId {
  const { node: first, to } = request;
  const isNear = (id: NodeId): boolean => isBeside(world, id, side);
  const isIdle = (id: NodeId): boolean => world.nodes[id]!.timers['deadline'] === undefined;
  const isUnplanned = (id: NodeId): boolean => !indexOf(scenario.plan).nodes.has(id);
  const clients = clientsIn(world, scenario);
  const available = runningAmong(world, clients).filter((id) => !hasWorkload(world, id));
  const idle = available.filter(isIdle);
  const added = addsClients ? freeClientNames({ ...scenario, clients }).filter(isUnplanned) : [];
  // This is the order of the page's buttons.
  const [other = first] = [
    ...idle.filter(isNear).filter(isUnplanned),
    ...added,
    ...idle.filter(isNear),
    ...available.filter(isNear),
    ...(addsClients ? [...idle, ...available] : []),
  ];
  if (!choosesReadyClient(corrections, scenario)) return isNear(first) ? first : other;

  const servers = serversIn(world, scenario);
  // A minority cannot open a session, so only a client that has one gets as far as sending its write.
  const needsSession = (one: Request): boolean =>
    addsClients === true && !isRead(one) && servers.some((id) => id === one.to && isInMinority(world, id, servers));
  const rivals = peers?.filter((peer) => peer.to !== to) ?? [];
  const competes = to !== undefined && (peers === null || rivals.length > 0);
  const isReady = (id: NodeId): boolean => isNear(id) && (!competes || isIdle(id) || lastServerOf(world, id) === to);
  const isReserved =
    hasSession(world, first) && !needsSession(request) && rivals.some((rival) => rival.routed && needsSession(rival));
  if (isReady(first) && !isReserved) return first;

  const movable = (ids: readonly NodeId[]): readonly NodeId[] => [
    ...ids.filter(isUnplanned),
    ...ids.filter((id) => id === first && !isReserved),
  ];
  const ready = movable(available.filter(isReady));
  const [client = other] = [
    ...(needsSession(request) ? [...ready, ...movable(idle)].filter((id) => hasSession(world, id)) : []),
    // The request must not overtake the earlier ones that this client took over.
    ...ready.filter((id) => !isIdle(id)),
    ...movable(idle).filter((id) => homeOf(scenario, world, id) !== undefined),
  ];
  return client;
}
