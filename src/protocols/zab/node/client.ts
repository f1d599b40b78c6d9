/**
 * A ZooKeeper client is connected to one server. When the connection closes, the pending request has an unknown outcome
 * and the client tries the other servers until one accepts it (ClientCnxn.java, cleanup and conLossPacket;
 * StaticHostProvider.java, next). Reads are retried there, as an application would do.
 *
 * ZooKeeper's client also pings and reconnects while it is idle. The lab's sends nothing then, and checks its connection
 * only before a write that it could not repeat.
 */
import type { Millis, NodeId } from '#model/protocol.ts';
import {
  clientCode,
  finishOperation,
  leaveChosenServer,
  mayNotRepeat,
  retryLater,
  LEADER_ROUTING,
  tryAnotherServer,
  type ClientNoteParams,
  type ClientState,
  type ClientTurn,
} from '#protocols/shared/client/node/client.ts';
import { keyValueSemantics, type CommandReader, type Service } from '#protocols/shared/client/node/service.ts';
import { lacks } from './corrections.ts';
import type { NoteParams } from './notes.ts';
import { booleanSetting, numberSetting, ticksToMillis } from './settings.ts';
import type { Message } from './state.ts';

/** The fields are absent until they are used, and always without `clientConnections`. */
interface ZabClientState extends ClientState {
  /** True if the client's last message was a ConnectRequest. */
  readonly isConnecting?: boolean;
  /** When the server responded to the last request, or null if it has not or the connection was lost. */
  readonly servedAt?: Millis | null;
  /** How often the current operation has timed out. */
  readonly timeouts?: number;
}

type Turn = ClientTurn<
  ZabClientState,
  Message,
  ClientNoteParams & Pick<NoteParams, 'client-connects' | 'client-disconnected'>
>;

export function zabClients(reader: CommandReader) {
  return clientCode<Message>({
    ...reader,
    ...keyValueSemantics,
    route: { send: begin, retry, hear, disconnected },
    // An operation that names a server moves the connection there.
    knows: ({ env, current }) => ({
      first: booleanSetting(env, 'clientConnections') && current?.attempts === 0 ? current.to : null,
      more: {},
    }),
  });
}

/**
 * The server that a client is connected to, which is the one it sends requests to unless that server has refused it.
 */
export function serverOf({ env, server, waits }: ClientState): NodeId | null {
  return booleanSetting(env, 'clientConnections') && waits === 'answer' ? server : null;
}

function begin(turn: Turn, service: Service): void {
  if (turn.state.timeouts !== undefined) turn.state.timeouts = 0;
  send(turn, service);
}

function send(turn: Turn, service: Service): void {
  const { state } = turn;
  if (!checksConnection(state)) return sendRequest(turn, service);
  state.isConnecting = mustConnect(turn, service);
  state.servedAt = null;
  if (state.isConnecting) connect(turn);
  else sendRequest(turn, service);
}

/** With sessions, a write can be repeated, so it does no harm to send it to a dead server. */
function checksConnection({ env }: ClientState): boolean {
  if (lacks(env, 'connect-before-writing')) return false;
  return booleanSetting(env, 'clientConnections') && !booleanSetting(env, 'sessions');
}

/** A write needs a server that has responded recently, unless the user has chosen the server. */
function mustConnect({ state, clock }: Turn, service: Service): boolean {
  const { env, current, servedAt = null } = state;
  const { command, attempts, to } = current!;
  if (service.effect(command, env) !== 'changes' || (attempts === 0 && to !== null)) return false;
  return servedAt === null || clock - servedAt > ticksToMillis(env, 'syncLimit');
}

function connect(turn: Turn): void {
  const { server, seen = 0 } = turn.state;
  turn.state.waits = 'answer';
  setRetryTimer(turn);
  turn.note('client-connects', { to: server! });
  turn.send(server!, { type: 'ConnectRequest', seen });
}

function sendRequest(turn: Turn, service: Service): void {
  LEADER_ROUTING.send(turn, service);
  if (turn.state.timeouts) setRetryTimer(turn);
}

/**
 * A timeout closes the connection and loses the response. Unlike in ZooKeeper, each one therefore makes the next longer.
 * They do not double, so that a few silent servers leave time to ask the others.
 */
function setRetryTimer(turn: Turn): void {
  const { env, timeouts = 0 } = turn.state;
  turn.setTimer('retry', (timeouts + 1) * numberSetting(env, 'retryAfter'));
}

function countTimeout({ state }: Turn): void {
  if (lacks(state.env, 'growing-client-timeout')) return;
  if (booleanSetting(state.env, 'clientConnections')) state.timeouts = (state.timeouts ?? 0) + 1;
}

function isIdle({ current, session, env }: ClientState): boolean {
  return current === null && (session !== null || !booleanSetting(env, 'sessions'));
}

/** Handles a timeout, or the end of a pause. */
function retry(turn: Turn, service: Service): void {
  const { state } = turn;
  if (isIdle(state)) return;
  if (state.waits === 'answer') {
    countTimeout(turn);
    if (!state.isConnecting) return onRequestTimeout(turn, service);
    turn.note('client-no-answer', { from: state.server, seq: state.current!.seq });
    leaveServer(turn);
  }
  state.hops = 0;
  send(turn, service);
}

/** Repeats the request at the next server, or gives up on a write that cannot be repeated. */
function onRequestTimeout(turn: Turn, service: Service): void {
  LEADER_ROUTING.retry(turn, service);
  if (turn.state.timeouts && !isIdle(turn.state)) setRetryTimer(turn);
}

function leaveServer(turn: Turn): void {
  if (checksConnection(turn.state)) turn.state.servedAt = null;
  leaveChosenServer(turn);
  tryAnotherServer(turn);
}

function hear(turn: Turn, from: NodeId, message: Message, service: Service): void {
  const { state } = turn;
  if (message.type === 'ConnectResponse') return onConnectResponse(turn, from, message.accepted, service);
  const isServed = message.type === 'ClientReply' && message.status === 'ok' && message.seq === state.current?.seq;
  if (isServed && checksConnection(state)) state.servedAt = turn.clock;
  LEADER_ROUTING.hear(turn, from, message, service);
}

function onConnectResponse(turn: Turn, from: NodeId, accepted: boolean, service: Service): void {
  const { state } = turn;
  if (state.current === null || !state.isConnecting || from !== serverOf(state)) return;
  if (accepted) {
    state.servedAt = turn.clock;
    return send(turn, service);
  }
  turn.note('client-pauses', { from, seq: state.current.seq, status: 'busy' });
  leaveServer(turn);
  retryLater(turn);
}

function disconnected(turn: Turn, peer: NodeId, service: Service): void {
  const { state } = turn;
  if (peer !== serverOf(state)) return;
  const outcome = !state.isConnecting && mayNotRepeat(turn, service) ? 'unknown' : null;
  leaveServer(turn);
  turn.note('client-disconnected', { peer, next: state.server!, seq: state.current?.seq ?? 0, outcome });
  if (outcome !== null) return finishOperation(turn, outcome, null, service);
  if (isIdle(state)) return;
  state.hops += 1;
  // Pause after trying every server once.
  if (state.hops > state.env.servers.length) retryLater(turn);
  else send(turn, service);
}
