/**
 * An operation at its coordinator (Dynamo §4.5, §4.6, §5): N servers are asked; the client is answered when W have
 * stored a write, or R have answered a read. Then other servers replace those that did not answer, and outdated copies
 * are repaired.
 */
import { getOwn } from '#base/own.ts';
import { withKey, withoutKey } from '#base/table.ts';
import { ruleOn, type NodeId, type OpId, type Plain } from '#model/protocol.ts';
import { isWrite } from './commands.ts';
import { join, type Context } from './dvv.ts';
import { answerOf, idsOf, mergedItem, sameItem, type Item } from './items.ts';
import { learnRing } from './join-leave.ts';
import { allReplicasOf, positionOf } from './routes.ts';
import type { ServerTurn } from './server-turn.ts';
import { numberSetting, quorumOf, booleanSetting } from './settings.ts';
import type { MessageOf, Request, RingRequest } from './state.ts';
import { mergeIntoStore, mergeIntoHints, knownItem, suspect } from './store.ts';
import { makeVersion } from './versions.ts';

/** Whom to ask, and in whose place; null: in its own. */
type Target = readonly [node: NodeId, home: NodeId | null];

/** A request is handed on so often at most: rings may disagree. */
const HOPS = 2;
/** How many timeouts pass before a coordinator gives up an operation. */
const ROUNDS = 4;

export function onPut(turn: ServerTurn, request: RingRequest, hops: number): void {
  const { client, seq, command } = request;
  if (!isWrite(command)) return;
  if ((turn.disk.heard[client] ?? 0) >= seq) return turn.note('request-again', { client, seq });
  const targets = targetsOf(turn, command.key, 'put');
  const mine = targets.find(([node]) => node === turn.self);
  if (mine === undefined) return forward(turn, request, command.key, hops, targets);
  const made = makeVersion(turn, request, command, mine[1]);
  const own = { asked: withKey({}, turn.self, mine[1]), heard: withKey({}, turn.self, null) };
  begin(turn, { ...newRequest('put', request, command.key), ...made, ...own }, targets);
}

/** Only who keeps the key may number its versions (Dynamo §5: "coordinated by one of the top N nodes"). */
function forward(turn: ServerTurn, request: RingRequest, key: string, hops: number, targets: readonly Target[]): void {
  const op = `${request.client}.${request.seq}`;
  const to = (targets.find(([node]) => !turn.state.suspects.includes(node)) ?? targets[0])?.[0];
  if (to === undefined || hops >= HOPS) return turn.note('nobody-to-ask', { op, key });
  turn.note('forwards', { op, key, to, owners: targets.map(([node]) => node) });
  turn.send(to, { type: 'Forward', request, hops: hops + 1 });
}

/** The server that the client asks coordinates: reading makes no version. */
export function onGet(turn: ServerTurn, request: RingRequest, key: string): void {
  const { client, seq } = request;
  if (turn.state.requests[`${client}.${seq}`] !== undefined) return turn.note('request-again', { client, seq });
  begin(turn, newRequest('get', request, key), targetsOf(turn, key, 'get'));
}

/** Whose a key is; a write goes to those, too, whose it will be. */
function ownersOf(turn: ServerTurn, key: string, kind: Request['kind']): readonly NodeId[] {
  const replicas = turn.replicas(key);
  return kind === 'put' && ruleOn(turn.env, 'write-to-joining') ? allReplicasOf(replicas) : replicas.natural;
}

/** Dynamo §4.6: the first N healthy servers of the walk for a sloppy quorum; a strict one asks those of the list whether they seem well or not. */
function targetsOf(turn: ServerTurn, key: string, kind: Request['kind']): readonly Target[] {
  const owners = ownersOf(turn, key, kind);
  if (!booleanSetting(turn.env, 'sloppy')) return owners.map((node) => [node, null]);
  const spare = fallbackServers(turn, key, owners);
  return owners.flatMap((home): readonly Target[] => {
    if (home === turn.self || !turn.state.suspects.includes(home)) return [[home, null]];
    const node = spare.next().value;
    return node === undefined ? [] : [[node, home]];
  });
}

/** Who may stand in: healthy servers beyond the list, in the order of the walk. Nobody does for a strict quorum. */
function* fallbackServers(turn: ServerTurn, key: string, taken: readonly NodeId[]): Generator<NodeId, undefined> {
  if (!booleanSetting(turn.env, 'sloppy')) return;
  const { suspects } = turn.state;
  for (const node of turn.routes.walk(positionOf(key)))
    if (!taken.includes(node) && !suspects.includes(node)) yield node;
}

/** An operation about which nobody has been asked yet. */
function newRequest(kind: Request['kind'], { client, seq }: RingRequest, key: string): Request {
  const nothing = { item: null, version: null, asked: {}, heard: {}, answered: false, rounds: 0 };
  return { op: `${client}.${seq}`, client, seq, kind, key, ...nothing };
}

function begin(turn: ServerTurn, request: Request, targets: readonly Target[]): void {
  const { op, key, kind } = request;
  turn.claim('routes', { op, key, ...turn.replicas(key) });
  turn.note(kind === 'put' ? 'asks-for-copies' : 'asks-for-reads', {
    op,
    key,
    to: targets.map(([node]) => node),
    needs: quorumOf(turn.env, kind),
    of: numberSetting(turn.env, 'copies'),
  });
  wait(turn, ask(turn, request, targets));
}

/** Asks all servers that have not been asked yet. It does not ask for what it has itself. */
function ask(turn: ServerTurn, request: Request, targets: readonly Target[]): Request {
  const { op, key, kind } = request;
  let { asked, heard } = request;
  for (const [node, home] of targets) {
    if (asked[node] !== undefined) continue;
    asked = withKey(asked, node, home);
    if (kind === 'put' && home !== null) turn.note('stands-in', { op, key, node, home });
    if (node === turn.self) heard = withKey(heard, node, knownItem(turn, key));
    else sendTo(turn, request, node, home);
  }
  return asked === request.asked ? request : { ...request, asked, heard };
}

function sendTo(turn: ServerTurn, { op, key, kind, item }: Request, node: NodeId, home: NodeId | null): void {
  const { version } = turn;
  turn.send(node, kind === 'put' ? { type: 'Put', op, key, item, home, version } : { type: 'Get', op, key, version });
}

function wait(turn: ServerTurn, request: Request): void {
  turn.open(request);
  turn.setTimer(`request:${request.op}`, numberSetting(turn.env, 'replyTimeout'));
  settle(turn, request.op);
}

/**
 * Whose answers count: for a write, servers that keep it for others replace them, if hints count; for a read, any
 * server that may be asked.
 */
function countedFor(turn: ServerTurn, { kind, key, asked, heard }: Request): readonly NodeId[] {
  const sloppy = booleanSetting(turn.env, 'sloppy');
  const nodes = Object.keys(heard);
  if (kind === 'put') {
    const hintsCount = sloppy || !ruleOn(turn.env, 'hints-do-not-count');
    return nodes.flatMap((node) => (asked[node] == null ? [node] : hintsCount ? [asked[node]] : []));
  }
  const { natural } = turn.replicas(key);
  return sloppy ? nodes : nodes.filter((node) => natural.includes(node));
}

/** Looks whether the client can be answered: by W of those who have the key, and W of those who will; or by R. */
function settle(turn: ServerTurn, op: OpId): void {
  const known = turn.state.requests[op];
  if (known === undefined) return;
  const { env } = turn;
  const { kind, key } = known;
  // The ring may have changed meanwhile: new servers on the list are asked, too.
  const covered = placesOf(known, Object.keys(known.asked));
  const fresh = ownersOf(turn, key, kind).filter((node) => !covered.includes(node));
  const targets = fresh.map((node): Target => [node, null]);
  const request = ask(turn, known, targets);
  const counted = countedFor(turn, request);
  const heard = Object.values(request.heard);
  const together = (all: Item | null, other: Item | null) => (other === null ? all : mergedItem(env, all, other));
  const item = kind === 'put' ? request.item : heard.reduce(together, null);
  const needs = quorumOf(env, kind);
  const { natural, future } = turn.replicas(key);
  const has = (list: readonly NodeId[]) => list.filter((node) => counted.includes(node)).length >= needs;
  const enough =
    kind === 'get' ? counted.length >= needs : has(natural) && (!ruleOn(env, 'write-to-joining') || has(future));
  const early = heard.length > 0 && !ruleOn(env, kind === 'put' ? 'write-quorum' : 'read-quorum');
  const answered = request.answered || enough || early;
  const next = { ...request, item, answered };
  turn.open(next);
  if (answered && !request.answered) {
    if (kind === 'put') acknowledge(turn, next, enough);
    else answerRead(turn, next, counted, enough);
  }
  if (answered && isComplete(next)) finish(turn, next);
}

/** In whose places these were asked. */
function placesOf({ asked }: Request, nodes: readonly NodeId[]): readonly NodeId[] {
  return nodes.map((node) => asked[node] ?? node);
}

/** True if each server that was asked has answered, or one that replaces it. */
function isComplete(request: Request): boolean {
  const places = placesOf(request, Object.keys(request.heard));
  return placesOf(request, Object.keys(request.asked)).every((node) => places.includes(node));
}

function acknowledge(turn: ServerTurn, request: Request, enough: boolean): void {
  const { op, key, heard, version } = request;
  const needs = quorumOf(turn.env, 'put');
  turn.note(enough ? 'write-done' : 'write-done-early', { op, key, nodes: Object.keys(heard), needs });
  turn.claim('acknowledges', { op, key, id: version! });
  reply(turn, request, { result: null });
}

function answerRead(turn: ServerTurn, request: Request, nodes: readonly NodeId[], enough: boolean): void {
  const { op, key, item } = request;
  const found = answerOf(item);
  const context = item === null ? [] : join(item);
  turn.claim('answers', { op, key, ids: idsOf(item), context, from: nodes });
  if (enough) turn.note('read-done', { op, key, nodes, values: [found ?? []].flat(), siblings: Array.isArray(found) });
  else turn.note('read-done-early', { op, key, nodes, needs: quorumOf(turn.env, 'get') });
  reply(turn, request, { result: found, context });
}

/** A smart client learns of the ring with every answer (Dynamo §6.4 has it ask now and then). */
function reply(turn: ServerTurn, { client, seq }: Request, answer: { result: Plain; context?: Context }): void {
  const ring = booleanSetting(turn.env, 'smartClients') ? { ring: turn.ring } : {};
  turn.send(client, { type: 'ClientReply', seq, status: 'ok', ...answer, ...ring });
}

function close(turn: ServerTurn, op: OpId): void {
  turn.cancelTimer(`request:${op}`);
  turn.state.requests = withoutKey(turn.state.requests, op);
}

/** There will be no more answers. Servers that a read found to be behind get what the others had (read repair). */
function finish(turn: ServerTurn, { kind, op, key, item, heard, asked }: Request): void {
  close(turn, op);
  if (kind === 'put' || item === null) return;
  const stale = Object.keys(heard).filter((node) => asked[node] === null && !sameItem(heard[node]!, item));
  if (stale.length === 0 || !booleanSetting(turn.env, 'readRepair')) return;
  turn.claim('finds-stale', { op, key, nodes: stale, ids: idsOf(item) });
  if (!ruleOn(turn.env, 'read-repair')) return turn.note('leaves-stale', { op, key, nodes: stale });
  turn.note('repairs', { op, key, to: stale });
  for (const node of stale) {
    if (node === turn.self) mergeIntoStore(turn, key, item, node);
    else turn.send(node, { type: 'Repair', key, item });
  }
}

/** A server has the write, or says what it has. */
export function onAnswer(turn: ServerTurn, from: NodeId, message: MessageOf<'PutOk' | 'GetOk'>): void {
  const { op, ring } = message;
  if (ring !== undefined) {
    learnRing(turn, from, ring);
    // Other operations can ask further servers.
    for (const other in turn.state.requests) settle(turn, other);
  }
  const request = turn.state.requests[op];
  const [kind, item] = message.type === 'PutOk' ? (['put', null] as const) : (['get', message.item] as const);
  if (request?.kind !== kind || from in request.heard) return turn.note('late-answer', { op, from });
  const heard = { ...request, heard: withKey(request.heard, from, item) };
  turn.open(heard);
  const home = request.asked[from] ?? null;
  const counted = countedFor(turn, heard);
  const quorum = { count: counted.length, needs: quorumOf(turn.env, kind) };
  if (kind === 'get') turn.note('answer-counted', { op, from, found: idsOf(item), ...quorum });
  else if (counted.includes(home ?? from)) turn.note('ack-counted', { op, from, home, ...quorum });
  else turn.note('ack-not-counted', { op, from, home });
  settle(turn, op);
}

/** After the timeout, servers that have not answered are taken for unreachable. */
export function onRequestTimeout(turn: ServerTurn, op: OpId): void {
  const request = turn.state.requests[op];
  if (request === undefined) return;
  const silent = Object.keys(request.asked).filter((node) => !(node in request.heard));
  turn.note('loses-patience', { op, nodes: silent, answered: request.answered });
  suspect(turn, silent);
  const next = { ...request, rounds: request.rounds + 1 };
  if (request.kind === 'put') writeAgain(turn, next, silent);
  else readAgain(turn, next, silent);
}

/** For those who did not answer a hint is kept: by a server that stands in (sloppy), or here (as Cassandra's coordinators do, where it does not count). */
function writeAgain(turn: ServerTurn, request: Request, silent: readonly NodeId[]): void {
  const { op, key, item, answered, asked, rounds } = request;
  // Where a replacement has confirmed, or still may, no other server is asked.
  const stoodInFor = Object.keys(asked).flatMap((node) => (silent.includes(node) ? [] : [asked[node]]));
  // Who keeps the key itself stands in for nobody: two copies on one server are one.
  const spare = fallbackServers(turn, key, [...Object.keys(asked), ...allReplicasOf(turn.replicas(key))]);
  let next = request;
  for (const home of placesOf(request, silent)) {
    if (stoodInFor.includes(home)) continue;
    const node = spare.next().value;
    if (node !== undefined) next = ask(turn, next, [[node, home]]);
    else if (item !== null) next = keepHint(turn, next, home, item);
  }
  if (!answered) for (const node of silent) sendTo(turn, request, node, asked[node] ?? null);
  const { heard } = next;
  const waits = !answered || Object.keys(next.asked).some((node) => !(node in heard) && !silent.includes(node));
  if (rounds < ROUNDS && waits) return wait(turn, next);
  if (!answered) turn.note('gives-up', { op, nodes: Object.keys(heard), needs: quorumOf(turn.env, 'put') });
  close(turn, op);
}

function keepHint(turn: ServerTurn, request: Request, home: NodeId, item: Item): Request {
  const { key, heard } = request;
  const counts = !ruleOn(turn.env, 'hints-do-not-count') && !booleanSetting(turn.env, 'sloppy');
  if (getOwn(turn.disk.hints[home], key) === undefined) turn.note('keeps-hint', { key, home, counts });
  mergeIntoHints(turn, home, key, item);
  return counts ? { ...request, heard: withKey(heard, home, null) } : request;
}

/** Others are asked in the place of those who did not answer, or they are once more. */
function readAgain(turn: ServerTurn, request: Request, silent: readonly NodeId[]): void {
  const { op, key, client, seq, answered, asked, rounds } = request;
  if (answered) return finish(turn, request);
  if (rounds >= ROUNDS) {
    turn.note('read-failed', { op, key, nodes: countedFor(turn, request), needs: quorumOf(turn.env, 'get') });
    turn.send(client, { type: 'ClientReply', seq, status: 'busy' });
    return close(turn, op);
  }
  const spare = fallbackServers(turn, key, Object.keys(asked));
  let next = request;
  for (const node of silent) {
    const other = spare.next().value;
    if (other === undefined) sendTo(turn, request, node, null);
    else next = ask(turn, next, [[other, asked[node] ?? node]]);
  }
  wait(turn, next);
}
