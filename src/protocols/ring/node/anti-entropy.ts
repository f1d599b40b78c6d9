/**
 * Anti-entropy (Dynamo §4.7). Two replicas compare hash trees of the arcs that they share, and exchange the keys under
 * the leaves that differ.
 */
import { pickKeys } from '#base/key-table-diff.ts';
import type { NodeId } from '#model/protocol.ts';
import { sameItem } from '#protocols/shared/conflicts/node/items.ts';
import { childrenOf, depthOf, isLeaf } from './merkle.ts';
import type { Arc } from './routes.ts';
import { ruleOn } from './rules.ts';
import type { ServerTurn } from './server-turn.ts';
import { numberSetting } from './settings.ts';
import type { HashedNode, KeyedItems, MessageOf, TreeNode } from './state.ts';
import { mergeAllIntoStore } from './store.ts';
import { keysUnder, ownTree } from './tree-index.ts';

/** The arcs that both servers replicate. */
export function sharedArcs(arcs: readonly Arc[], a: NodeId, b: NodeId): readonly Arc[] {
  return arcs.filter(({ natural }) => natural.includes(a) && natural.includes(b));
}

/** Dynamo §4.7: sends the next peer the root hashes of the arcs that both replicate. */
export function onSyncTimer(turn: ServerTurn): void {
  const { env, syncTurn, suspects } = turn.state;
  const sharedWith = (node: NodeId) => sharedArcs(turn.routes.arcs, turn.self, node);
  turn.beat('sync', numberSetting(env, 'syncEvery'));
  // @why compares-roots
  const peers = env.servers.filter(
    (node) => node !== turn.self && !suspects.includes(node) && sharedWith(node).length > 0,
  );
  // @why compares-roots
  const peer = peers[syncTurn % peers.length];
  if (peer === undefined || !ruleOn(env, 'anti-entropy')) return;
  turn.state.syncTurn = syncTurn + 1;
  const arcs = sharedWith(peer);
  turn.note('compares-roots', { peer, arcs: arcs.length });
  const nodes = arcs.map((arc): HashedNode => [arc.to, 1, ownTree(turn, arc)[1]!]);
  turn.send(peer, { type: 'Compare', version: turn.version, nodes });
}

/** Different rings have different arcs, so their trees cannot be compared. */
function rejectOtherRing(turn: ServerTurn, peer: NodeId, version: number): boolean {
  // @why trees-of-other-rings
  if (version === turn.version) return false;
  turn.note('trees-of-other-rings', { peer });
  turn.send(peer, { type: 'Gossip', ring: turn.ring });
  return true;
}

/**
 * Dynamo §4.7: equal hashes mean equal data. Where they differ, the servers compare the children, down to the leaves.
 */
export function onCompare(turn: ServerTurn, peer: NodeId, { version, nodes }: MessageOf<'Compare'>): void {
  if (rejectOtherRing(turn, peer, version)) return;
  // @why trees-equal
  const trees = new Map(sharedArcs(turn.routes.arcs, turn.self, peer).map((arc) => [arc.to, ownTree(turn, arc)]));
  // @why trees-equal trees-differ @as arc differ @as hash
  const differ = nodes.filter(([arc, index, hash]) => trees.has(arc) && trees.get(arc)![index] !== hash);
  const depth = depthOf(nodes[0]?.[1] ?? 1);
  turn.claim('compared', { peer, compared: nodes.length, differ: differ.length, depth });
  // @why trees-equal trees-differ exchanges
  if (differ.length === 0) return turn.note('trees-equal', { peer, compared: nodes.length });
  turn.note('trees-differ', { peer, compared: nodes.length, differ: differ.length, depth });
  const below = differ
    .filter(([, index]) => !isLeaf(index))
    .flatMap(([arc, index]) => childrenOf(index).map((child): HashedNode => [arc, child, trees.get(arc)![child]!]));
  if (below.length > 0) turn.send(peer, { type: 'Compare', version, nodes: below });
  const leaves = differ.filter(([, index]) => isLeaf(index)).map(([arc, index]): TreeNode => [arc, index]);
  // @why exchanges
  if (leaves.length > 0) startExchange(turn, peer, leaves);
}

/** Dynamo §4.7: only the keys under the leaves that differ are sent. */
function startExchange(turn: ServerTurn, peer: NodeId, leaves: readonly TreeNode[]): void {
  const { version } = turn;
  // @why exchanges @as arc leaves
  const items = itemsUnder(turn, leaves);
  turn.note('exchanges', { peer, leaves: leaves.length, keys: items.map(([key]) => key) });
  turn.send(peer, { type: 'Exchange', version, leaves, items, answer: false });
}

function itemsUnder(turn: ServerTurn, leaves: readonly TreeNode[]): KeyedItems {
  return leaves.flatMap(([end, index]) => {
    const arc = turn.routes.arcs.find(({ to }) => to === end);
    const slots = pickKeys(turn.disk.store, arc === undefined ? [] : keysUnder(turn, arc, index));
    return Object.entries(slots).map(([key, { item }]) => [key, item] as const);
  });
}

/** Dynamo §4.7: merges the peer's versions of the keys that differ, and sends back what the peer lacks. */
export function onExchange(turn: ServerTurn, peer: NodeId, message: MessageOf<'Exchange'>): void {
  const { version, leaves, items, answer } = message;
  if (rejectOtherRing(turn, peer, version)) return;
  // @why exchanged
  const changed = mergeAllIntoStore(turn, items, peer);
  turn.note('exchanged', { peer, keys: changed });
  turn.claim('exchanged', { peer, keys: changed });
  if (answer) return;
  const given = new Map(items);
  const back = itemsUnder(turn, leaves).filter(([key, item]) => !sameItem(given.get(key) ?? null, item));
  if (back.length > 0) turn.send(peer, { type: 'Exchange', version, leaves, items: back, answer: true });
}
