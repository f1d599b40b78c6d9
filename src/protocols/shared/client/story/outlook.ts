/** The clients' part of an outlook. A healthy cluster does not help a request that goes to an unreachable server. */
import { CATEGORY, LEADER } from '#model/choice.ts';
import { clientsIn } from '#model/clients.ts';
import { linesAhead, waitsForLeader } from '#model/detours.ts';
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf, runningAmong } from '#model/reach.ts';
import { serversIn } from '#model/servers.ts';
import type { Prediction } from '#model/story/story.ts';
import type { Scenario } from '#model/trace.ts';
import { isStopped, linkId, type World } from '#model/world.ts';
import type { ClientState } from '#protocols/shared/client/node/client.ts';
import { isAdmin } from '#protocols/shared/client/node/members.ts';
import { isClientAnswer } from '#protocols/shared/client/node/wire.ts';
import { fact } from '#protocols/shared/kit/story/conditions.ts';
import { outlookStrings, type Obstacle } from '#protocols/shared/kit/strings/en-outlook.ts';

/** One sentence for each client whose pending, queued or planned request goes to a server that it cannot reach. */
export function unreachedServers(world: World, scenario: Scenario, language: Language): readonly Prediction<never>[] {
  const strings = outlookStrings[language];
  const running = runningAmong(world, serversIn(world, scenario));
  return runningAmong(world, clientsIn(world, scenario)).flatMap((client) => {
    const contacts = contactsOf(world, client, running);
    // The narrator reports a client that is cut off from every server.
    if (contacts.length === 0) return [];
    const isUnreached = (node: NodeId | null): node is NodeId =>
      node !== null && serversIn(world, scenario).includes(node) && !contacts.includes(node);
    const state = world.nodes[client]!.state as ClientState;
    const awaited = awaitedServer(world, state);
    if (isUnreached(awaited)) return [fact(strings.waitsFor(client, awaited, obstacleAt(world, awaited)))];
    const next = nextServers(world, scenario, state).find(isUnreached);
    return next === undefined ? [] : [fact(strings.willAsk(client, next, obstacleAt(world, next)))];
  });
}

function obstacleAt({ nodes }: World, server: NodeId): Obstacle {
  const { status } = nodes[server]!;
  return status === 'up' ? 'cut' : status;
}

/** The server to which the client sent its pending request, unless a response is already on its way. */
function awaitedServer(world: World, { current, waits, server, env }: ClientState): NodeId | null {
  if (current === null || waits !== 'answer') return null;
  const isAnswered = world.packets.some(
    (packet) =>
      packet.to === env.self &&
      !packet.held &&
      !isStopped(world, packet) &&
      isClientAnswer(packet.message as { readonly type: string }),
  );
  return isAnswered ? null : ((current.attempts <= 1 ? current.to : null) ?? server);
}

/** Where the client will send its further requests, up to the plan's next fault or repair. Null means that it is not known. */
function nextServers(world: World, scenario: Scenario, state: ClientState): readonly (NodeId | null)[] {
  const planned: (NodeId | null)[] = [];
  for (const choice of linesAhead(scenario, world)) {
    if (CATEGORY[choice.type] === 'fault' || CATEGORY[choice.type] === 'repair') break;
    if (choice.type !== 'request' || choice.node !== state.env.self) continue;
    // If this client is cut off from the line's server, another one may send the request.
    if (choice.routed && world.links[linkId(choice.node, choice.to ?? '')]?.cut === true) continue;
    planned.push(waitsForLeader(scenario, world, choice) ? LEADER : (choice.to ?? null));
  }
  const retry = state.current !== null && state.current.attempts > 0 && state.waits === 'pause' ? [state.server] : [];
  const servers = [...retry, ...state.queue.map(({ to }) => to), ...planned];
  // An idle client begins with the server that it used last, unless it keeps a map of the ring.
  const usesLast = state.current === null && !('ring' in state) && !isRegistering(world, state);
  return servers[0] === null && usesLast ? servers.with(0, state.server) : servers;
}

/** An idle client keeps trying other servers only while it asks for a session. */
function isRegistering({ nodes }: World, { env }: ClientState): boolean {
  return nodes[env.self]!.timers['retry'] !== undefined;
}

/** True if a client is asking a replicated log to change its members. */
export function isChangeRequested(world: World, scenario: Scenario): boolean {
  return clientsIn(world, scenario).some((client) => {
    const state = world.nodes[client]!.state as ClientState | null;
    const operations = state?.current == null ? [] : [state.current, ...state.queue];
    return operations.some(({ command }) => isAdmin(command) && command.op !== 'transfer');
  });
}
