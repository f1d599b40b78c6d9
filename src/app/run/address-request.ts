/** Chooses the server for the user's request, or holds it for a leader. The result is saved, so no replay depends on this. */
import { leaderOf } from '#kernel/plan.ts';
import type { Route, RouteContext } from '#model/actions.ts';
import type { Choice, ChoiceOf } from '#model/choice.ts';
import { canServe, heldFor } from '#model/detours.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf } from '#model/reach.ts';
import { isWorkload, isWrite, parseIfValid } from '#app/plugins/command-kinds.ts';

type Request = ChoiceOf<'request'>;

export interface Cluster extends RouteContext {
  readonly plugin: ProtocolPlugin;
}

/** Each addressed request as the user gave it, because the other run of a comparison may have another leader. */
const originals = new WeakMap<Choice, Request>();

export function routeOf(cluster: Cluster, text: string): Route | null {
  const { commands, actions } = cluster.plugin;
  const command = parseIfValid(commands, text);
  return command === null || isWorkload(command) ? null : (actions?.route?.(command, cluster) ?? null);
}

/**
 * A request keeps the server that it names. `place` is a node on the client's side of the network, for a client that is
 * only about to be put there.
 */
export function addressRequest(cluster: Cluster, request: Request, place = request.node): Request {
  const addressed = {
    ...request,
    ...(request.to === undefined ? chooseServer(cluster, request, place) : holdAt(cluster, request, request.to)),
  };
  originals.set(addressed, request);
  return addressed;
}

/** The request that does the same in another run. */
export function readdressRequest(request: Request, from: Cluster, to: Cluster): Request {
  const { held, ...unheld } = request;
  const original = originals.get(request) ?? (held && from.plugin.actions !== to.plugin.actions ? unheld : null);
  return original === null ? request : addressRequest(to, original);
}

function chooseServer(cluster: Cluster, { node, command }: Request, place: NodeId): Partial<Request> {
  const { plugin, world } = cluster;
  const parsed = parseIfValid(plugin.commands, command);
  const route = routeOf(cluster, command);
  const servers = contactsOf(world, place, route?.servers ?? []);
  const leader = leaderOf(plugin.protocol, world);
  const isLed = leader !== null && canServe(plugin.protocol, world, leader, place);
  const mustWait =
    route?.electsLeader === true &&
    servers.length > 0 &&
    isWrite(plugin, parsed) &&
    !(isLed && servers.includes(leader));
  if (mustWait || (heldFor(world, node).length > 0 && !isWorkload(parsed))) {
    // A client that still reaches a leader without a majority would be sent there.
    const isMisled = isLed && servers.length > 0 && !servers.includes(leader);
    return { held: true, ...(isMisled && { to: servers[0]! }) };
  }
  const candidates = servers.length > 0 ? servers : contactsOf(world, place, route?.fallbacks ?? []);
  const { server: remembered } = (world.nodes[node]?.state ?? {}) as { readonly server?: NodeId };
  const preferred = route?.competes ? [remembered] : [leader, remembered];
  const to = preferred.find((id) => id != null && candidates.includes(id)) ?? candidates[0];
  return to === undefined ? {} : { to };
}

/** A server that thinks it leads, or that cannot get a leader, receives the write at once, so that its failure can be shown. */
function holdAt(cluster: Cluster, { command }: Request, server: NodeId): Partial<Request> {
  const {
    plugin: { protocol },
    world,
  } = cluster;
  const route = routeOf(cluster, command);
  if (!route?.electsLeader || !route.servers.includes(server)) return {};
  if (protocol.leads(world.nodes[server]!.state) !== null) return {};
  const leader = leaderOf(protocol, world);
  return leader !== null && canServe(protocol, world, server, leader) ? {} : { held: true };
}
