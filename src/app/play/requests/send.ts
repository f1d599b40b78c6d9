/** The choices for a request from the dialog or the search. */
import type { Lab } from '#app/lab.ts';
import { DEADLINE, type RoutedRequest } from '#app/play/faults/server-actions.ts';
import { routeCommand } from '#app/play/faults/route-command.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { clientsOf } from '#app/run/branch.ts';
import { refusalOf } from '#app/state.ts';
import type { Choice } from '#model/choice.ts';
import { isSendingTraffic } from '#model/clients.ts';
import { heldFor } from '#model/detours.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf, runningAmong } from '#model/reach.ts';
import { addressRequest, routeOf } from '#app/run/address-request.ts';
import { isWorkload, parseIfValid } from '#app/plugins/command-kinds.ts';
import { clusterOf, writes, cancellationIn } from './route-action.ts';

export interface TypedRequest {
  readonly command: string;
  readonly client: NodeId;
  /** Null leaves the server to the lab. */
  readonly to: NodeId | null;
  /** The user has not chosen `client`, so another one may take its place. */
  readonly anyClient?: boolean;
}

/** A request to a client that is not running is refused with the reason, and changes nothing else. */
export async function sendTyped(lab: Lab, typed: TypedRequest): Promise<void> {
  const { sender, choices } = routeTyped(lab, typed);
  const isAlone =
    choices.length === 1 || (sender.kind !== 'new' && refusalOf(lab.store.getState(), choices.at(-1)!) !== null);
  await (isAlone ? lab.choose(choices.at(-1)!) : lab.chooseAll(choices));
}

/** An exercise counts every choice, and a task's captions describe its request as it is written. */
export function isSentAsTyped(lab: Lab, { client, to }: TypedRequest): boolean {
  const { exercise, guide } = controllerOf(lab);
  return (
    exercise !== null || guide?.wantedRequests.some((one) => one.node === client && (one.to ?? null) === to) === true
  );
}

export function routeTyped(lab: Lab, typed: TypedRequest): RoutedRequest {
  if (isSentAsTyped(lab, typed)) return placeClient(lab, typed);
  const { command, to } = typed;
  const cluster = clusterOf(lab);
  const route = routeOf(cluster, command);
  const source = to === null && typed.anyClient ? chooseSource(lab, typed) : typed;
  const { sender, choices } = placeClient(lab, source);
  const requestFor = (text: string): Choice => {
    const request = { type: 'request', node: sender.client, command: text } as const;
    return to === null ? addressRequest(cluster, request, source.to ?? sender.client) : { ...request, to };
  };
  const read = route?.readFirst?.(sender.client) ?? null;
  const cancellation = route?.competes || writes(cluster, command) ? cancellationIn(lab) : [];
  return {
    sender,
    choices: [
      ...choices.slice(0, -1),
      ...(read === null ? [] : [requestFor(read)]),
      ...cancellation,
      requestFor(command),
    ],
  };
}

/** Returns the request with a client that can send it, or else with a server beside which a client must be found. */
function chooseSource(lab: Lab, typed: TypedRequest): TypedRequest {
  const { branch, cursor } = lab.store.getState();
  const cluster = clusterOf(lab);
  const { world } = cluster;
  const route = routeOf(cluster, typed.command);
  if (route === null || route.servers.length === 0) return typed;
  const usable = runningAmong(world, [typed.client, ...clientsOf(branch, cursor)]).filter((id) => {
    const isTaken = isSendingTraffic(world, id) || (route.competes && DEADLINE in world.nodes[id]!.timers);
    return !isTaken && contactsOf(world, id, route.servers).length > 0;
  });
  // A request that follows a held one must not overtake it.
  const client = usable.find((id) => heldFor(world, id).length > 0) ?? usable[0];
  if (client !== undefined) return { ...typed, client };
  return branch.plugin.protocol.addsClients ? { ...typed, to: route.servers[0]! } : typed;
}

/** The request as it is typed, after any choices that bring a client to its server. */
function placeClient(lab: Lab, { command, client, to, anyClient }: TypedRequest): RoutedRequest {
  const { branch, cursor } = lab.store.getState();
  const { protocol, commands } = branch.plugin;
  const isFree = anyClient && protocol.addsClients && !isWorkload(parseIfValid(commands, command));
  const routed = isFree && to !== null ? routeCommand(branch, cursor, to, command) : null;
  return (
    routed ?? {
      sender: { client, kind: 'idle' },
      choices: [{ type: 'request', node: client, command, ...(to !== null && { to }) }],
    }
  );
}
