/**
 * A server accepts every write on its own, acknowledges it, and sends the new copy to the other servers. Anti-entropy
 * repairs what those messages miss.
 */
import { KeyFilter } from '#base/key-filter.ts';
import { keyCount, valueAt, withValue, type KeyTable } from '#base/key-table.ts';
import { pickKeys } from '#base/key-table-diff.ts';
import { valueMapper } from '#base/key-table-scans.ts';
import { cachedPerName } from '#base/maps.ts';
import type { Env, Input, Millis, NodeId, Plain, Step } from '#model/protocol.ts';
import type { ClientCall } from '#protocols/shared/client/node/wire.ts';
import { actorAtBoot } from '#protocols/shared/conflicts/node/actor.ts';
import { handle, type Handlers } from '#protocols/shared/kit/node/handlers.ts';
import { NamedTurn } from '#protocols/shared/kit/node/turn.ts';
import { commandText, isCommand, TYPE_OF, type Write } from './commands.ts';
import { applyWrite, mergeCopies, valueOf, valueText, winnerOf, type Copy } from './copy.ts';
import { lacks } from './corrections.ts';
import type { ClaimParams, NoteParams, Resolution } from './notes.ts';
import { booleanSetting, follows, hasHybridClock, keepsSiblings, numberSetting } from './settings.ts';
import { EMPTY_DISK, type Message, type ServerDurable, type ServerState, type TimerName } from './state.ts';
import { includes, type Vector } from './vector.ts';

type Result = Step<ServerState, Message, ServerDurable>;

class ServerTurn extends NamedTurn<ServerState, Message, ServerDurable, NoteParams, TimerName, ClaimParams> {}

export function bootServer(env: Env, disk: ServerDurable | null, clock: Millis): Result {
  const actor = lacks(env, 'count-under-new-name') ? env.self : actorAtBoot(env);
  const turn = new ServerTurn({ ...(disk ?? EMPTY_DISK), env, actor, lastPeer: env.servers.indexOf(env.self) }, clock);
  if (disk !== null) turn.note('restarted', { keys: keyCount(disk.store) });
  scheduleSync(turn);
  return turn.end();
}

export function stepServer(state: ServerState, input: Input<Message>): Result {
  const turn = new ServerTurn(state, input.clock);
  handle(turn, input, HANDLERS);
  return turn.end();
}

const HANDLERS: Handlers<ServerTurn, Message, TimerName> = {
  client: onClientCall,
  messages: {
    Replicate: (turn, from, { key, copy }) => receiveCopies(turn, from, [[key, copy]]),
    SyncRequest: (turn, from, { vectors }) => sendMissing(turn, from, vectors),
    SyncResponse: (turn, from, { copies }) => receiveCopies(turn, from, Object.entries(copies)),
  },
  timers: { sync: requestSync },
};

function saveToDisk(turn: ServerTurn): void {
  const { env, store, lastRequests } = turn.state;
  if (follows(env, 'persist-before-ack')) turn.persist({ kind: 'server', store, lastRequests });
  else turn.write({ kind: 'server', store, lastRequests });
}

function onClientCall(turn: ServerTurn, _from: NodeId, call: ClientCall): void {
  if (call.type !== 'ClientRequest' || !isCommand(call.command)) return; // There are no sessions.
  const { client, seq, command } = call;
  const { key } = command;
  const { env, store, lastRequests } = turn.state;
  const copy = valueAt(store, key);
  const respond = (result: Plain) => turn.send(client, { type: 'ClientReply', seq, status: 'ok', result });
  if (command.op === 'get') {
    turn.note('reads', { key, value: valueText(copy) });
    return respond(valueOf(copy));
  }
  const op = `${client}.${seq}`;
  if (seq <= (lastRequests[client] ?? 0)) return turn.note('duplicate-request', { op });
  // A refusal is recorded too, because a duplicate of the request must not succeed later.
  turn.state.lastRequests = { ...lastRequests, [client]: seq };
  if (copy !== undefined && copy.type !== TYPE_OF[command.op]) {
    turn.note('wrong-type', { command: commandText(command), key, type: copy.type });
    saveToDisk(turn);
    return turn.send(client, { type: 'ClientReply', seq, status: 'refused', why: 'wrong-type' });
  }
  if (command.op === 'decrement' && Number(valueOf(copy)) < command.value) {
    turn.note('refuses-decrement', { key, value: Number(valueOf(copy)), amount: command.value });
    saveToDisk(turn);
    return respond(false);
  }
  const next = acceptWrite(turn, op, command, copy);
  respond(command.op === 'decrement' ? true : null);
  if (booleanSetting(env, 'pushWrites')) turn.sendAll(env.servers, { type: 'Replicate', key, copy: next });
}

/** The claim comes first, so that a crash cannot leave an update on disk that the properties do not know about. */
function acceptWrite(turn: ServerTurn, op: string, write: Write, copy: Copy | undefined): Copy {
  const { env, store, actor } = turn.state;
  const { key } = write;
  const timestamp = hasHybridClock(env) ? Math.max(turn.clock, (winnerOf(copy)?.at ?? -Infinity) + 1) : turn.clock;
  const id = `${op}@${env.self}`;
  const next = applyWrite({ ...env, self: actor }, copy, write, { id, at: timestamp });
  const [command, value, winner] = [commandText(write), valueText(next), winnerOf(next)];
  turn.claim('writes', { op, write, timestamp, actor });
  if (winner === undefined || winner.id === id)
    turn.note('accepts-write', { op, command, key, value, timestamp: winner?.at ?? null });
  else turn.note('discards-write', { command, timestamp, kept: value, keptTimestamp: winner.at });
  turn.state.store = withValue(store, key, next);
  saveToDisk(turn);
  return next;
}

function receiveCopies(turn: ServerTurn, from: NodeId, copies: readonly (readonly [string, Copy])[]): void {
  const { env, store } = turn.state;
  for (const [index, [key, theirs]] of copies.entries()) {
    const mine = valueAt(store, key);
    const isKnown = mine !== undefined && includes(mine.vector, theirs.vector);
    const merged = isKnown ? mine : mergeCopies(env, mine, theirs);
    if (!isKnown) turn.state.store = withValue(turn.state.store, key, merged);
    if (index >= MAX_NOTES) continue;
    const value = valueText(merged);
    if (isKnown) turn.note('ignores-copy', { from, key });
    else if (mine === undefined || includes(theirs.vector, mine.vector))
      turn.note('updates-copy', { from, key, value });
    else {
      const by = resolutionOf(env, mine, theirs);
      turn.note('resolves-conflict', { from, key, by, mine: valueText(mine), theirs: valueText(theirs), value });
    }
  }
  if (turn.state.store !== store) saveToDisk(turn);
}

/** A response can carry any number of keys, but the number of effects in a step is limited. */
const MAX_NOTES = 20;

function resolutionOf(env: Env, mine: Copy, theirs: Copy): Resolution {
  if (!follows(env, 'merge-copies')) return 'overwrite';
  if (mine.type !== theirs.type) return 'types';
  return mine.type !== 'register' ? mine.type : keepsSiblings(env) ? 'siblings' : 'timestamps';
}

/** The interval varies, so that the servers do not all ask at once. */
function scheduleSync(turn: ServerTurn): void {
  const every = numberSetting(turn.state.env, 'syncEvery');
  turn.setTimer('sync', Math.ceil(every * 0.8), Math.ceil(every * 1.2));
}

/** Pull-based anti-entropy (Demers et al. 1987). The server asks each of the others in turn for what it is missing. */
function requestSync(turn: ServerTurn): void {
  const { env, store, lastPeer } = turn.state;
  const { servers, self } = env;
  scheduleSync(turn);
  if (servers.length === 1 || !follows(env, 'anti-entropy')) return;
  const next = (lastPeer + 1) % servers.length;
  turn.state.lastPeer = servers[next] === self ? (next + 1) % servers.length : next;
  const peer = servers[turn.state.lastPeer]!;
  turn.note('requests-sync', { peer });
  turn.send(peer, { type: 'SyncRequest', vectors: vectorsOf(store) });
}

const vectorsOf = valueMapper((copy: Copy): Vector => copy.vector);

/** Most keys have not changed since a peer's previous request, and need not be compared again. */
const missingKeys = cachedPerName(() => new KeyFilter());

function sendMissing(turn: ServerTurn, peer: NodeId, vectors: KeyTable<Vector>): void {
  const { env, store } = turn.state;
  const isMissing = (key: string): boolean => !includes(valueAt(vectors, key) ?? {}, valueAt(store, key)?.vector ?? {});
  const copies = pickKeys(store, missingKeys(env, peer).filter([store, vectors], isMissing));
  const keys = Object.keys(copies);
  if (keys.length === 0) return turn.note('nothing-missing', { peer });
  turn.note('sends-missing', { peer, keys });
  turn.send(peer, { type: 'SyncResponse', copies });
}
