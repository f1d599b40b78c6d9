/** Sends keys to their new replicas (Dynamo §4.9), from a server that is leaving or no longer owns them. */
import { KeyFilter } from '#base/key-filter.ts';
import { toObject, valueAt, withoutValue, withValue } from '#base/key-table.ts';
import { cachedPerName } from '#base/maps.ts';
import { isEmpty } from '#base/table.ts';
import type { NodeId } from '#model/protocol.ts';
import { sameItem, type Item } from '#protocols/shared/conflicts/node/items.ts';
import { lacks } from './corrections.ts';
import { returnHints, transferHints } from './hint-transfer.ts';
import { digestOf, mergedItem } from './items.ts';
import { membersWith } from './membership.ts';
import { allReplicasOf } from './routes.ts';
import { ruleOn } from './rules.ts';
import type { ServerTurn } from './server-turn.ts';
import type { HandedOver } from './state.ts';
import { dropKeys, handOverIfMisplaced } from './store.ts';

/**
 * Sends keys that this server no longer owns to their owners. They are dropped once all owners have acknowledged them.
 */
export function handOverMisplacedKeys(turn: ServerTurn): void {
  // @why hands-over drops-unasked
  const misplaced = Object.keys(toObject(turn.disk.store)).filter(
    (key) => !allReplicasOf(turn.replicas(key)).includes(turn.self),
  );
  if (misplaced.length === 0) return;
  // @why drops-unasked
  if (!ruleOn(turn.env, 'keep-until-handed-over')) {
    turn.note('drops-unasked', { keys: misplaced });
    return dropKeys(turn, misplaced);
  }
  for (const key of misplaced) handOverIfMisplaced(turn, key);
  sendHanded(turn);
}

/** Restarts a key's handover if a leaving server becomes responsible for versions that it has not sent yet. */
export function includeInHandover({ env, state }: ServerTurn, key: string, item: Item): void {
  const sent = valueAt(state.handed, key)?.item;
  if (sent !== undefined && !sameItem(sent, mergedItem(env, sent, item)))
    state.handed = withoutValue(state.handed, key);
}

/** The recipients of a key: the successors of a leaving server, or all owners if the key is misplaced or has none. */
export function newOwnersOf(turn: ServerTurn, key: string): readonly NodeId[] {
  const { natural, future } = turn.replicas(key);
  if (turn.status !== 'leaving') return natural;
  const successors = future.filter((node) => !natural.includes(node));
  if (lacks(turn.env, 'hand-over-everything')) return successors;
  return successors.length > 0 ? successors : future;
}

/** Dynamo §4.9: sends each queued key to those of its new replicas that have not acknowledged it yet. */
export function sendHanded(turn: ServerTurn): void {
  const { ring } = turn;
  // @why hands-over
  const why = turn.status === 'leaving' ? 'leaving' : 'stray';
  const counts = new Map<NodeId, number>();
  const hasRoom = (node: NodeId): boolean => (counts.get(node) ?? 0) < turn.batchSize;
  const keys: string[] = [];
  for (const { key, item, acks } of refreshQueue(turn)) {
    const waiting = newOwnersOf(turn, key).filter((node) => !acks.includes(node) && hasRoom(node));
    if (waiting.length > 0) keys.push(key);
    for (const node of waiting) {
      counts.set(node, (counts.get(node) ?? 0) + 1);
      turn.send(node, { type: 'Handoff', why, key, item, ring });
    }
  }
  if (keys.length > 0) turn.note('hands-over', { keys, to: [...counts.keys()], why });
}

type QueuedKey = { readonly key: string; readonly item: Item; readonly acks: readonly NodeId[] };

/**
 * Returns what there is to hand over. A leaving server keeps to the item that it sent first. Any other server starts
 * again on a key that has changed, and keeps one that belongs to it again.
 */
function refreshQueue(turn: ServerTurn): readonly QueuedKey[] {
  const isLeaving = turn.status === 'leaving';
  let keepsItem = isLeaving;
  if (lacks(turn.env, 'hand-over-everything')) keepsItem = false;
  let { handed } = turn.state;
  const queue: QueuedKey[] = [];
  for (const [key, sent] of Object.entries(toObject(handed))) {
    if (!isLeaving && allReplicasOf(turn.replicas(key)).includes(turn.self)) {
      handed = withoutValue(handed, key);
      continue;
    }
    const item = (keepsItem ? sent.item : undefined) ?? valueAt(turn.disk.store, key)?.item;
    if (item === undefined) continue;
    const digest = digestOf(item);
    const acks = sent.digest === digest || isLeaving ? sent.acks : [];
    const next = { digest, acks, ...(keepsItem && { item }) };
    if (digest !== sent.digest || next.item !== sent.item) handed = withValue(handed, key, next);
    queue.push({ key, item, acks });
  }
  turn.state.handed = handed;
  return queue;
}

/** If a key has changed since the acknowledged item was sent, the newer one still has to be delivered. */
export function isLatestSent(
  { env, disk, status }: ServerTurn,
  key: string,
  sent: HandedOver,
  digest: number,
): boolean {
  const slot = valueAt(disk.store, key);
  if (slot === undefined) return false;
  if (lacks(env, 'hand-over-everything') && status === 'leaving') return true;
  return digest === digestOf(sent.item ?? slot.item);
}

/** A leaving server passes on its hints, and sends each key to the server that replaces it there. */
export function handOverEverything(turn: ServerTurn): void {
  handOverHints(turn);
  for (const key in toObject(turn.disk.store))
    if (valueAt(turn.state.handed, key) === undefined)
      turn.state.handed = withValue(turn.state.handed, key, { digest: 0, acks: [] });
  sendHanded(turn);
}

function handOverHints(turn: ServerTurn): void {
  if (lacks(turn.env, 'hand-over-everything')) return;
  for (const home of membersWith(turn.ring, 'gone'))
    for (const [key, { item }] of Object.entries(toObject(turn.disk.hints[home]))) includeInHandover(turn, key, item);
  returnHints(turn);
  transferHints(turn);
}

const undeliveredKeys = cachedPerName(() => new KeyFilter());

export function hasHandedOverEverything(turn: ServerTurn): boolean {
  const { env, disk, state, ring, self } = turn;
  const isUndelivered = (key: string): boolean =>
    valueAt(disk.store, key) !== undefined &&
    newOwnersOf(turn, key).some((node) => valueAt(state.handed, key)?.acks.includes(node) !== true);
  const areKeysDelivered = undeliveredKeys(ring, self).filter([disk.store, state.handed], isUndelivered).size === 0;
  if (lacks(env, 'hand-over-everything')) return areKeysDelivered;
  return areKeysDelivered && isEmpty(disk.hints);
}
