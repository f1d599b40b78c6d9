/**
 * Joining and leaving while serving requests. In Dynamo (§4.8, §4.9) an administrator adds and removes nodes, the
 * change is gossiped, and key ranges are handed over, but the paper does not say how reads and writes stay correct
 * meanwhile. This follows Cassandra: a joining server receives writes but no reads (CASSANDRA-833), and streams each
 * range from exactly the server that it replaces (CASSANDRA-2434), so quorums remain intact. It is simpler than
 * Cassandra in three ways: one server moves at a time, there are no seed nodes, and tokens never move.
 */
import { getOwn } from '#base/own.ts';
import { withKey, withoutKey } from '#base/table.ts';
import type { NodeId } from '#model/protocol.ts';
import type { AdminCommand } from './commands.ts';
import { digestOf } from './items.ts';
import { isForward, mergedRing, memberInTransit, sameRing, statusOf, versionOf, withStatus } from './membership.ts';
import type { Membership, Status } from './membership.ts';
import { isOn, allReplicasOf, positionOf, type Arc } from './routes.ts';
import { ruleOn } from './rules.ts';
import type { ServerTurn } from './server-turn.ts';
import { numberSetting } from './settings.ts';
import type { KeyedItems, MessageOf } from './state.ts';
import { mergeIntoStore, dropHint, dropKeys, handOverIfMisplaced } from './store.ts';

/** Returns the reason for refusing an administrator's command, or null if it is allowed. */
export function refusalOf({ env, ring, self }: ServerTurn, op: AdminCommand['op'], node: NodeId): string | null {
  if (!env.servers.includes(node)) return 'unknown-server';
  const status = statusOf(ring, node);
  if (op === 'remove') return status === 'gone' || node === self ? 'not-on-the-ring' : null;
  if (op === 'join' && status !== 'gone') return 'on-the-ring';
  if (op === 'leave' && status !== 'normal') return 'not-on-the-ring';
  return memberInTransit(ring) === null ? null : 'somebody-moves';
}

/** Each server announces its own changes; `remove` is announced by another one, and is final. */
export function change(turn: ServerTurn, op: AdminCommand['op'], node: NodeId): void {
  if (op === 'remove') {
    turn.note('removes', { node });
    return announce(turn, node, 'gone');
  }
  if (op === 'leave') {
    turn.note('begins-to-leave', { keys: Object.keys(turn.disk.store).length });
    return announce(turn, node, 'leaving');
  }
  turn.state.fetched = [];
  if (ruleOn(turn.env, 'stream-before-serve')) return announce(turn, node, 'joining');
  announce(turn, node, 'normal');
  turn.note('serves-unready', { arcs: turn.routes.arcs.filter(({ natural }) => natural.includes(node)).length });
}

/** Saves a membership change to disk, then broadcasts it. */
function announce(turn: ServerTurn, node: NodeId, status: Status): void {
  adopt(turn, withStatus(turn.ring, node, status), null);
  turn.sendAll(turn.env.servers, { type: 'Gossip', ring: turn.ring });
}

export function onGossip(turn: ServerTurn, from: NodeId, ring: Membership): void {
  learnRing(turn, from, ring);
  if (!sameRing(turn.ring, ring)) turn.send(from, { type: 'Gossip', ring: turn.ring });
}

/** Merges a received ring with this server's. For each member, the newer entry wins. */
export function learnRing(turn: ServerTurn, from: NodeId, theirs: Membership): void {
  const next = ruleOn(turn.env, 'newer-ring') ? mergedRing(turn.ring, theirs) : theirs;
  if (!sameRing(next, turn.ring)) adopt(turn, next, from);
}

function adopt(turn: ServerTurn, next: Membership, from: NodeId | null): void {
  const was = turn.ring;
  turn.keep({ ring: next }, true);
  const version = versionOf(next);
  const changed = Object.keys(next).filter((node) => next[node]!.stamp !== was[node]?.stamp);
  if (from !== null && !isForward(was, next)) turn.note('ring-went-back', { from, version, was: versionOf(was) });
  else turn.note('ring-changed', { from, version, changes: changed.map((node) => `${node} ${next[node]!.status}`) });
  if (statusOf(was, turn.self) !== 'gone' && turn.status === 'gone' && from !== null)
    turn.note('learns-removed', { keys: Object.keys(turn.disk.store).length });
  resumeMoving(turn);
}

/**
 * Called after every ring change and restart. Resumes fetching or handing over ranges, and passes on misplaced keys.
 */
export function resumeMoving(turn: ServerTurn): void {
  const { status } = turn;
  if (status === 'joining') fetchMissing(turn);
  if (status === 'leaving') handOver(turn);
  returnHints(turn);
  handOverMisplacedKeys(turn);
}

/** Reassigns the hints for a server that has left. */
function returnHints(turn: ServerTurn): void {
  const { hints } = turn.disk;
  const { ring } = turn;
  for (const home in hints) {
    if (statusOf(ring, home) !== 'gone') continue;
    for (const [key, { item }] of Object.entries(hints[home]!)) {
      mergeIntoStore(turn, key, item, home);
      dropHint(turn, home, key);
    }
  }
}

/**
 * Sends keys that this server no longer owns to their owners. They are dropped once all owners have acknowledged them.
 */
function handOverMisplacedKeys(turn: ServerTurn): void {
  const misplaced = Object.keys(turn.disk.store).filter(
    (key) => !allReplicasOf(turn.replicas(key)).includes(turn.self),
  );
  if (misplaced.length === 0) return;
  if (!ruleOn(turn.env, 'keep-until-handed-over')) {
    turn.note('drops-unasked', { keys: misplaced });
    return dropKeys(turn, misplaced);
  }
  for (const key of misplaced) handOverIfMisplaced(turn, key);
  sendHanded(turn);
}

/**
 * The arcs that a joining server still needs. Each comes from the server that loses it, or from all replicas if none
 * does.
 */
export function missingArcs({
  routes,
  self,
  state,
}: Pick<ServerTurn, 'routes' | 'self' | 'state'>): readonly (readonly [source: NodeId, arc: string])[] {
  return routes.arcs.flatMap(({ natural, future, to }) => {
    if (!future.includes(self) || natural.includes(self)) return [];
    const displaced = natural.filter((node) => !future.includes(node));
    return (displaced.length > 0 ? displaced : natural)
      .filter((source) => !state.fetched.includes(`${to}@${source}`))
      .map((source) => [source, String(to)] as const);
  });
}

export function fetchMissing(turn: ServerTurn): void {
  if (turn.status !== 'joining') return;
  const wanted = missingArcs(turn);
  if (wanted.length === 0) return serve(turn);
  const sources = [...new Set(wanted.map(([source]) => source))];
  turn.note('begins-to-join', { arcs: wanted.length, sources });
  for (const to of sources) {
    const arcs = wanted.filter(([source]) => source === to).map(([, arc]) => arc);
    turn.send(to, { type: 'Fetch', ring: turn.ring, arcs });
  }
  turn.beat('stream', 2 * numberSetting(turn.env, 'probeEvery'));
}

export function onFetch(turn: ServerTurn, from: NodeId, { ring, arcs }: MessageOf<'Fetch'>): void {
  learnRing(turn, from, ring);
  let keys = 0;
  for (const arc of arcs) {
    const known = turn.routes.arcs.find(({ to }) => String(to) === arc);
    const items = known === undefined ? [] : itemsOn(turn, known);
    keys += items.length;
    turn.send(from, { type: 'Stream', arc, items });
  }
  turn.note('streams', { to: from, arcs: arcs.length, keys });
}

function itemsOn({ disk: { store } }: ServerTurn, arc: Arc): KeyedItems {
  const keys = Object.keys(store).filter((key) => isOn(arc, positionOf(key)));
  return keys.map((key) => [key, store[key]!.item]);
}

export function onStream(turn: ServerTurn, from: NodeId, { arc, items }: MessageOf<'Stream'>): void {
  for (const [key, item] of items) mergeIntoStore(turn, key, item, from);
  const { fetched } = turn.state;
  if (turn.status !== 'joining' || fetched.includes(`${arc}@${from}`)) return;
  turn.state.fetched = [...fetched, `${arc}@${from}`];
  const arrived = fetched.length + 1;
  const left = missingArcs(turn).length;
  turn.note('stream-arrived', { from, keys: items.length, arrived, of: arrived + left });
  if (left === 0) serve(turn);
}

function serve(turn: ServerTurn): void {
  turn.cancelTimer('stream');
  turn.note('serves', { arcs: turn.state.fetched.length });
  turn.state.fetched = [];
  announce(turn, turn.self, 'normal');
}

/** Resends unacknowledged handovers, along with any keys that have arrived since. */
export function handOverAgain(turn: ServerTurn): void {
  if (turn.status === 'leaving') handOver(turn);
  else sendHanded(turn);
}

/** A leaving server sends each key to the server that replaces it there. */
function handOver(turn: ServerTurn): void {
  for (const key in turn.disk.store)
    if (getOwn(turn.state.handed, key) === undefined)
      turn.state.handed = withKey(turn.state.handed, key, { digest: 0, acks: [] });
  sendHanded(turn);
  leaveIfDone(turn);
}

/** The recipients of a key: the successors of a leaving server, or all owners of a misplaced key. */
function newOwnersOf(turn: ServerTurn, key: string): readonly NodeId[] {
  const { natural, future } = turn.replicas(key);
  return turn.status === 'leaving' ? future.filter((node) => !natural.includes(node)) : natural;
}

/** Sends or resends unacknowledged keys. A key that belongs to this server again is kept. */
function sendHanded(turn: ServerTurn): void {
  const { ring } = turn;
  const { store } = turn.disk;
  const why = turn.status === 'leaving' ? 'leaving' : 'stray';
  const newOwners = new Set<NodeId>();
  const keys: string[] = [];
  for (const key in turn.state.handed) {
    const { digest: known, acks: confirmed } = turn.state.handed[key]!;
    if (why === 'stray' && allReplicasOf(turn.replicas(key)).includes(turn.self)) {
      turn.state.handed = withoutKey(turn.state.handed, key);
      continue;
    }
    const item = getOwn(store, key)?.item;
    if (item === undefined) continue;
    const digest = digestOf(item);
    const acks = known === digest || why === 'leaving' ? confirmed : [];
    turn.state.handed = withKey(turn.state.handed, key, { digest, acks });
    const waiting = newOwnersOf(turn, key).filter((node) => !acks.includes(node));
    if (waiting.length > 0) keys.push(key);
    for (const node of waiting) {
      newOwners.add(node);
      turn.send(node, { type: 'Handoff', why, key, item, ring });
    }
  }
  if (keys.length > 0) turn.note('hands-over', { keys, to: [...newOwners], why });
}

export function onHandedOver(turn: ServerTurn, from: NodeId, key: string, digest: number): void {
  const known = getOwn(turn.state.handed, key);
  const item = getOwn(turn.disk.store, key)?.item;
  const leaving = turn.status === 'leaving';
  // If the key has changed since it was sent, the newer value still has to be delivered.
  if (known === undefined || item === undefined || (!leaving && digest !== digestOf(item))) return;
  const acks = known.acks.includes(from) ? known.acks : [...known.acks, from];
  turn.state.handed = withKey(turn.state.handed, key, { digest: known.digest, acks });
  const newOwners = newOwnersOf(turn, key);
  if (!newOwners.every((node) => acks.includes(node))) return;
  turn.note('handed-over', { key, to: newOwners });
  if (leaving) leaveIfDone(turn);
  else if (newOwners.length > 0 && !newOwners.includes(turn.self)) dropKeys(turn, [key]);
}

function leaveIfDone(turn: ServerTurn): void {
  const { handed } = turn.state;
  const keys = Object.keys(turn.disk.store);
  if (!keys.every((key) => newOwnersOf(turn, key).every((node) => getOwn(handed, key)?.acks.includes(node) === true)))
    return;
  turn.note('has-left', { keys: keys.length });
  turn.state.handed = {};
  announce(turn, turn.self, 'gone');
}
