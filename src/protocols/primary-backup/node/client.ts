/**
 * The client behaves like a database driver. It keeps a connection to the primary, looks for the primary when it has
 * none, and never sends a write twice, because the servers would execute it twice.
 */
import { filtered } from '#base/copies.ts';
import type { Env, Input, Millis, NodeId, Outcome, Plain, Step } from '#model/protocol.ts';
import {
  bootClient as bootBasicClient,
  finishOperation,
  retryLater,
  stepClient,
  tryAnotherServer,
  type ClientDurable,
  type ClientNoteParams,
  type ClientTimer,
  type RoutedService,
  type Routing,
} from '#protocols/shared/client/node/client.ts';
import type { Service } from '#protocols/shared/client/node/service.ts';
import type { NodeCode } from '#protocols/shared/kit/node/code.ts';
import { opOf } from '#protocols/shared/kit/node/command.ts';
import { NamedTurn } from '#protocols/shared/kit/node/turn.ts';
import { lacks } from './corrections.ts';
import { EPOCH_STAMP } from './log.ts';
import type { Message, MessageOf } from './messages.ts';
import type { ClientNotes } from './notes.ts';
import { membersOf, policyOf } from './presets.ts';
import type { ClientState } from './state.ts';

type Turn = NamedTurn<ClientState, Message, ClientDurable, ClientNoteParams & ClientNotes, ClientTimer | 'heartbeat'>;
type ClientStep = Step<ClientState, Message, ClientDurable>;

const LONGEST_BACKOFF_MS = 30_000;

/** `check` throws a `TextError` for a command that makes no sense with these settings. */
export function driverCode(
  basic: Service,
  check: (text: string, env: Env) => void,
): NodeCode<ClientState, Message, ClientDurable> {
  const service: RoutedService = { ...basic, route: ROUTING as unknown as Routing };
  return {
    boot: bootClient,
    step(state, input) {
      if (input.type === 'timer' && input.timer === 'heartbeat') return watchServers(state, input.clock);
      if (input.type !== 'request') return stepClient(state, input, service);
      if (input.command.trim() === 'cancel') return cancel(state, input);
      const parse = (text: string) => {
        check(text, state.env);
        return basic.language.parse(text);
      };
      return stepClient(state, input, { ...service, language: { ...basic.language, parse } });
    },
  };
}

/** At the start of a run, the client is already connected to the first server. */
function bootClient(env: Env, disk: ClientDurable | null, clock: Millis): ClientStep {
  const [basic, effects] = bootBasicClient<Message>(env, disk, clock);
  const server = env.servers[0]!;
  const connected = clock === 0 ? server : null;
  const state: ClientState = {
    ...basic,
    server,
    connected,
    target: null,
    epoch: 1,
    offset: 0,
    unheard: [],
    backoff: null,
  };
  if (lacks(env, 'clients-track-primary')) return [state, effects];
  if (connected !== null && env.isAdded !== true) return [state, effects];
  const [watching, requests] = watchServers(state, clock);
  return [{ ...watching, unheard: connected === null ? membersOf(env) : [] }, [...effects, ...requests]];
}

/**
 * Asks every member who the primary is. An added client keeps asking, because a server that restarts forgets it. So does
 * a client in a long search, whose growing timeout would otherwise keep it waiting for one silent server after another.
 */
function watchServers(state: ClientState, clock: Millis): ClientStep {
  const turn: Turn = new NamedTurn(state, clock);
  const { members, heartbeat } = policyOf(state.env);
  turn.sendAll(members, { type: 'Watch' });
  if (state.env.isAdded === true || isLooking(state)) turn.setTimer('heartbeat', heartbeat);
  return turn.end();
}

/** Unlike other commands, `cancel` does not wait for the current operation. */
function cancel(state: ClientState, { clock }: Input<Message>): ClientStep {
  const turn: Turn = new NamedTurn(state, clock);
  const to = state.current === null ? null : state.target;
  turn.note('client-cancels', { to });
  if (to !== null) turn.send(to, { type: 'Cancel' });
  return turn.end();
}

export function peersOfClient({ connected, target, current, server, waits }: ClientState): readonly NodeId[] {
  const busy = current === null || waits !== 'answer' ? null : (target ?? server);
  return [connected, busy === connected ? null : busy].filter((id) => id !== null);
}

const ROUTING: Routing<Turn> = { send, retry, hear, disconnected };

const isRead = (command: Plain) => opOf(command) === 'get';
const isWrite = (command: Plain) => !isRead(command) && opOf(command) !== 'WAIT';

/** An operation for which the user has named a server goes only to that server. */
function send(turn: Turn, service: Service): void {
  const { state } = turn;
  const { current, env, server } = state;
  if (current === null || server === null) return;
  const { seq, command, attempts } = current;
  const named = current.to ?? (isRead(command) && attempts === 0 ? replicaForReads(state) : null);
  // The first server that claims to be the primary may have been replaced.
  if (named === null && state.unheard.length > 0) {
    state.target = null;
    return retryLater(turn);
  }
  const to = named ?? (state.connected === server ? server : null);
  state.target = to;
  state.waits = 'answer';
  if (state.backoff !== null) state.backoff = { ...state.backoff, sent: turn.clock };
  if (to === null || (isRead(command) && current.to === null)) turn.setTimer('retry', timeoutOf(state));
  else turn.cancelTimer('retry');
  if (to === null) {
    turn.note('client-looks-for-primary', { to: server });
    return turn.send(server, { type: 'Hello' });
  }
  state.current = { ...current, attempts: attempts + 1 };
  const seen = opOf(command) === 'WAIT' ? state.offset : env.config['readYourWrites'] === true ? (state.seen ?? 0) : 0;
  turn.note('client-sends', { to, seq, attempt: attempts + 1, command: service.language.print(command) });
  turn.send(to, { type: 'ClientRequest', client: env.self, session: null, seq, command, seen, direct: named !== null });
}

/** With `readFrom=replica`, the clients spread over the replicas. A read that fails there is retried at the primary. */
function replicaForReads({ env, server }: ClientState): NodeId | null {
  if (env.config['readFrom'] !== 'replica' || env.config['readConcern'] === 'linearizable') return null;
  const replicas = membersOf(env).filter((id) => id !== server);
  return replicas[env.clients.indexOf(env.self) % replicas.length] ?? null;
}

function timeoutOf({ backoff, env }: ClientState): Millis {
  return backoff?.timeout ?? Number(env.config['retryAfter']);
}

/** A timeout closes the connection and loses the response, so the timeout must adapt to a slow network. */
function adaptTimeout({ state, clock }: Turn, timeout: Millis): void {
  if (lacks(state.env, 'driver-waits-longer')) return;
  state.backoff = timeout > Number(state.env.config['retryAfter']) ? { timeout, sent: clock } : null;
}

function retry(turn: Turn, service: Service): void {
  const { state } = turn;
  const { current, target, server } = state;
  if (current === null) return;
  if (state.waits === 'answer') {
    turn.note('client-no-answer', { from: target ?? server, seq: current.seq });
    const { heartbeat } = policyOf(state.env);
    if (state.backoff !== null && state.backoff.timeout > heartbeat) turn.setTimer('heartbeat', heartbeat);
    adaptTimeout(turn, Math.min(2 * timeoutOf(state), LONGEST_BACKOFF_MS));
    if (target === null) tryAnotherServer(turn);
    else if (target === server) state.connected = null;
  }
  state.hops = 0;
  state.unheard = [];
  send(turn, service);
}

/** Asks the suggested server or else the next one, and pauses after it has tried them all. */
function lookElsewhere(turn: Turn, from: NodeId, suggested: NodeId | null, service: Service): void {
  const { state } = turn;
  state.connected = null;
  state.target = null;
  state.hops += 1;
  if (suggested === null) tryAnotherServer(turn);
  else state.server = suggested;
  if (state.hops <= state.env.servers.length) return send(turn, service);
  turn.note('client-pauses', { from, seq: state.current!.seq, status: 'redirect' });
  retryLater(turn);
}

function finish(turn: Turn, outcome: Outcome, result: Plain, service: Service): void {
  const { backoff } = turn.state;
  if (backoff !== null) adaptTimeout(turn, Math.min(backoff.timeout, 2 * Math.ceil(turn.clock - backoff.sent)));
  turn.state.target = null;
  finishOperation(turn, outcome, result, service);
}

function hear(turn: Turn, from: NodeId, heard: { readonly type: string }, service: Service): void {
  const { state } = turn;
  const message = heard as Message;
  if (message.type === 'HelloReply') return onHelloReply(turn, from, message, service);
  if (message.type === 'Announce') return onAnnounce(turn, from, message, service);
  if (message.type !== 'ClientReply' && message.type !== 'WriteError') return;
  const { current } = state;
  if (current?.seq !== message.seq || from !== state.target)
    return turn.note('client-ignores', { from, seq: message.seq });
  if (message.type === 'WriteError')
    return finish(turn, isWrite(current.command) ? 'unknown' : 'fail', message.why, service);
  if (message.status === 'ok') {
    const { stamp = 0 } = message;
    state.seen = Math.max(stamp, state.seen ?? 0);
    if (stamp > 0 && (!isRead(current.command) || from === state.connected)) state.offset = stamp % EPOCH_STAMP;
    return finish(turn, 'ok', message.result, service);
  }
  if (message.status === 'refused') return finish(turn, 'fail', message.why, service);
  if (message.status === 'redirect') {
    state.current = { ...current, to: null };
    return lookElsewhere(turn, from, message.leader, service);
  }
  state.target = null;
  turn.note('client-pauses', { from, seq: current.seq, status: message.status });
  retryLater(turn);
}

/** Announcements are repeated, so two primaries of one epoch must not take the client from each other. */
function onAnnounce(turn: Turn, from: NodeId, { epoch, primary }: MessageOf<'Announce'>, service: Service): void {
  const { state } = turn;
  const isLast = state.unheard.length === 1 && state.unheard[0] === from;
  state.unheard = filtered(state.unheard, (id) => id !== from);
  const isNews = epoch > state.epoch || (epoch === state.epoch && state.connected === null);
  if (primary === from && isNews) switchTo(turn, from, epoch, service);
  else if (isLast && isLooking(state)) send(turn, service);
}

function isLooking({ current, target }: ClientState): boolean {
  return current !== null && current.to === null && target === null;
}

function onHelloReply(turn: Turn, from: NodeId, { epoch, primary }: MessageOf<'HelloReply'>, service: Service): void {
  const { state } = turn;
  const wasAsked = isLooking(state) && from === state.server && state.waits === 'answer';
  if (primary !== from) return wasAsked ? lookElsewhere(turn, from, primary, service) : undefined;
  if (!wasAsked && (epoch < state.epoch || (epoch === state.epoch && from === state.connected))) return;
  switchTo(turn, from, epoch, service);
}

function switchTo(turn: Turn, primary: NodeId, epoch: number, service: Service): void {
  const { state } = turn;
  const { current, target } = state;
  const isAbandoned = current?.to === null && target !== null && target !== primary && epoch > state.epoch;
  Object.assign(state, { server: primary, connected: primary, epoch });
  turn.note('client-switches', { to: primary, epoch });
  if (isLooking(state)) send(turn, service);
  else if (isAbandoned) abandon(turn, target, service);
}

function disconnected(turn: Turn, peer: NodeId, service: Service): void {
  const { state } = turn;
  if (peer === state.connected) state.connected = null;
  if (state.current === null || state.waits !== 'answer') return;
  if (peer === state.target) abandon(turn, peer, service);
  else if (state.target === null && peer === state.server) lookElsewhere(turn, peer, null, service);
}

/** Stops waiting for a server. A read can be sent again, but a write may or may not have been executed. */
function abandon(turn: Turn, from: NodeId, service: Service): void {
  const { seq, command, to } = turn.state.current!;
  turn.note('client-disconnected', { from, seq, isWrite: isWrite(command) });
  if (isRead(command) && to === null) send(turn, service);
  else finish(turn, isWrite(command) ? 'unknown' : 'fail', 'connection lost', service);
}
