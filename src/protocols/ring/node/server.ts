/** A ring server. It boots from its disk and dispatches each input to a handler. */
import { withoutKey } from '#base/table.ts';
import type { Env, Input, Millis, NodeId, Step } from '#model/protocol.ts';
import { handle, type Handlers } from '#protocols/shared/kit/node/handlers.ts';
import { onCompare, onExchange, onSyncTimer } from './anti-entropy.ts';
import { isAdmin, isRingCommand, type AdminCommand } from './commands.ts';
import { onAnswer, onGet, onRequestTimeout } from './coordinator.ts';
import { onForwardOk, onForwardTimeout, onPong, onPut } from './forwarding.ts';
import { digestOf } from './items.ts';
import { foundingRing, type Membership } from './membership.ts';
import * as moving from './join-leave.ts';
import { ServerTurn } from './server-turn.ts';
import { numberSetting, positionsIn, racksIn, reassignsFallbacks } from './settings.ts';
import type { Message, MessageOf, RingRequest, Route, ServerDurable, ServerState, TimerKind } from './state.ts';
import { mergeIntoStore, mergeIntoHints, deliverHints, markReachable, knownItem, onHintDelivered } from './store.ts';

type Result = Step<ServerState, Message, ServerDurable>;

/** The disk of a server that has never run. */
export function emptyDisk(env: Env): ServerDurable {
  return { kind: 'server', store: {}, hints: {}, ring: foundingRing(env), names: 0, heard: {} };
}

export function bootServer(env: Env, durable: ServerDurable | null, clock: Millis): Result {
  // An invalid setting is reported at once, not when it is needed.
  racksIn(env);
  positionsIn(env);
  const disk = durable ?? emptyDisk(env);
  const place = env.servers.indexOf(env.self);
  const memory = { requests: {}, suspects: [], gossipTurn: place + 1, syncTurn: place, fetched: [], handed: {} };
  const turn = new ServerTurn({ kind: 'server', env, disk, ...memory, probing: false }, clock);
  if (durable !== null) {
    const hints = Object.values(disk.hints).flatMap(Object.keys).length;
    turn.note('restarted', { keys: Object.keys(disk.store).length, hints, version: turn.version });
  }
  turn.beat('gossip', numberSetting(env, 'gossipEvery'));
  if (numberSetting(env, 'syncEvery') > 0) turn.beat('sync', numberSetting(env, 'syncEvery'));
  moving.resumeMoving(turn);
  turn.keepProbing();
  return turn.end();
}

export function stepServer(state: ServerState, input: Input<Message>): Result {
  const turn = new ServerTurn(state, input.clock);
  if (input.type === 'message') markReachable(turn, input.from);
  handle(turn, input, HANDLERS);
  turn.keepProbing();
  return turn.end();
}

const HANDLERS: Handlers<ServerTurn, Message, TimerKind> = {
  client(turn, _from, call) {
    if (call.type === 'ClientRequest') onRequest(turn, call, { hops: 0 }, null); // There are no sessions.
  },
  messages: {
    Forward: (turn, from, message) => onRequest(turn, message.request, message, from),
    ForwardOk: onForwardOk,
    Put: onCopy,
    PutOk: onAnswer,
    Get(turn, from, { op, key, version }) {
      turn.send(from, { type: 'GetOk', op, item: knownItem(turn, key), ...newerRing(turn, version) });
    },
    GetOk: onAnswer,
    Repair: (turn, from, { key, item }) => void mergeIntoStore(turn, key, item, from),
    Handoff(turn, from, { why, key, item, ring }) {
      moving.learnRing(turn, from, ring);
      mergeIntoStore(turn, key, item, from);
      turn.send(from, { type: 'HandoffOk', why, key, digest: digestOf(item) });
    },
    HandoffOk: (turn, from, { why, key, digest }) =>
      (why === 'hint' ? onHintDelivered : moving.onHandedOver)(turn, from, key, digest),
    Fetch: moving.onFetch,
    Stream: moving.onStream,
    Compare: onCompare,
    Exchange: onExchange,
    Gossip: (turn, from, { ring }) => moving.onGossip(turn, from, ring),
    Ping: (turn, from) => turn.send(from, { type: 'Pong' }),
    Pong: onPong,
  },
  timers: {
    request: (turn, op) => (turn.state.forwarded?.[op] === undefined ? onRequestTimeout : onForwardTimeout)(turn, op),
    gossip: onGossipTimer,
    sync: onSyncTimer,
    probe: onProbeTimer,
    stream: moving.fetchMissing,
  },
};

/** Sends the ring to the next server in turn. */
function onGossipTimer(turn: ServerTurn): void {
  const { env, ring, self } = turn;
  const { gossipTurn } = turn.state;
  turn.beat('gossip', numberSetting(env, 'gossipEvery'));
  const peers = env.servers.filter((node) => node !== self);
  const peer = peers[gossipTurn % peers.length];
  if (peer === undefined) return;
  turn.state.gossipTurn = gossipTurn + 1;
  turn.send(peer, { type: 'Gossip', ring });
}

/** Pings suspected servers and retries pending deliveries. */
function onProbeTimer(turn: ServerTurn): void {
  const { suspects } = turn.state;
  turn.state.probing = false;
  if (suspects.length > 0) turn.note('probes', { nodes: suspects });
  for (const node of suspects) turn.send(node, { type: 'Ping' });
  for (const home in turn.disk.hints) if (!suspects.includes(home)) deliverHints(turn, home);
  moving.handOverAgain(turn);
}

function newerRing({ version, ring }: ServerTurn, than: number): { readonly ring?: Membership } {
  return than < version ? { ring } : {};
}

/** Stores a copy for this server, or a hint for another, on disk before acknowledging it. */
function onCopy(turn: ServerTurn, from: NodeId, { op, key, item, home, version }: MessageOf<'Put'>): void {
  if (item === null) {
    turn.note('forgets-copy', { key, from });
    turn.keep({ store: withoutKey(turn.disk.store, key) });
  } else if (home === null || home === turn.self) mergeIntoStore(turn, key, item, from);
  else {
    turn.note('keeps-for', { key, from, home });
    mergeIntoHints(turn, home, key, item);
  }
  const hint = home !== null && reassignsFallbacks(turn.env) && { home };
  turn.send(from, { type: 'PutOk', op, ...hint, ...newerRing(turn, version) });
}

function onRequest(turn: ServerTurn, request: RingRequest, route: Route, via: NodeId | null): void {
  const { command, client, seq } = request;
  if (!isRingCommand(command)) return;
  if (isAdmin(command)) return onAdmin(turn, client, seq, command);
  if (turn.routes.natural.owners.length === 0)
    return turn.send(client, { type: 'ClientReply', seq, status: 'refused', why: 'nobody-on-the-ring' });
  if (command.op === 'get') onGet(turn, request, command.key);
  else onPut(turn, request, route, via);
}

/** Join and leave must be sent to the server concerned. Any running server can handle a removal. */
function onAdmin(turn: ServerTurn, client: NodeId, seq: number, { op, node }: AdminCommand): void {
  if (op !== 'remove' && node !== turn.self && turn.env.servers.includes(node))
    return turn.send(client, { type: 'ClientReply', seq, status: 'redirect', leader: node });
  const why = moving.refusalOf(turn, op, node);
  if (why !== null) {
    turn.note('change-refused', { node, why });
    return turn.send(client, { type: 'ClientReply', seq, status: 'refused', why });
  }
  moving.change(turn, op, node);
  turn.send(client, { type: 'ClientReply', seq, status: 'ok', result: null });
}
