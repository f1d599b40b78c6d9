/** The state of every copy of every key, read from the servers' disks. The grid draws it, and the conclusion counts it. */
import { valueAt } from '#base/key-table.ts';
import { cachedPerObject } from '#base/maps.ts';
import type { Env, NodeId } from '#model/protocol.ts';
import { contactsOf, reaches, runningAmong } from '#model/reach.ts';
import type { CopyState, KeyColumn, KeyCopy } from '#model/panels/server-ring.ts';
import { mergedItem, operationOf } from '#protocols/ring/node/items.ts';
import { statusOf } from '#protocols/ring/node/membership.ts';
import { allReplicasOf, positionOf, type Replicas } from '#protocols/ring/node/routes.ts';
import type { KeyedItems, Message } from '#protocols/ring/node/state.ts';
import { memoryOf, type RingWorld } from '#protocols/ring/verify/records.ts';
import { cellsOf, idsNotIn, idsOf, type Item } from '#protocols/shared/conflicts/node/items.ts';
import { hasLostWrite, type RingContents } from './contents.ts';

export interface CountedKey extends KeyColumn {
  /** The servers with a live copy. A future replica counts, because it already receives the key's writes. */
  readonly holders: readonly NodeId[];
  /** The replicas without a live copy. */
  readonly lacking: readonly NodeId[];
}

type Move = NonNullable<RingContents['change']>['keys'][number];

export function takeCensus(contents: RingContents): readonly CountedKey[] {
  const moves = new Map(contents.change?.keys.map((move) => [move.key, move]));
  const deliveries = deliveriesIn(contents.world);
  return contents.keys.map((key) => countKey(contents, key, moves.get(key), deliveries));
}

/** A server that has yet to boot has not stopped. */
export function stopOf({ nodes }: RingWorld, node: NodeId): 'down' | 'paused' | null {
  const { status, boots } = nodes[node]!;
  return status === 'up' || boots === 0 ? null : status;
}

function copiesIn(message: Message): KeyedItems {
  if ('items' in message) return message.items;
  return 'item' in message && 'key' in message && message.item !== null ? [[message.key, message.item]] : [];
}

/** The copies in the messages that can arrive. */
export function deliveriesIn(world: RingWorld) {
  return world.packets
    .filter(({ held, from, to }) => !held && reaches(world, from, to))
    .flatMap(({ to, message }) => copiesIn(message).map(([key, item]) => ({ to, key, item })));
}

/** A retried write has several versions, which count as one. */
const writesIn = (item: Item | null): readonly string[] => idsOf(item).map(operationOf);

export function compareCopies({ observed: { config, servers }, disks }: RingContents, key: string) {
  const places = [...disks.values()].flatMap(({ store, hints }) => [store, ...Object.values(hints)]);
  const items = places.flatMap((slots) => valueAt(slots, key)?.item ?? []);
  // The newest version is the one that a server with all of its rules would keep.
  const env: Env = { self: '', servers, clients: [], config, off: [] };
  const merged = items.reduce<Item | null>((all, item) => mergedItem(env, all, item), null);
  const newest = writesIn(merged);
  const isComplete = cachedPerObject((item: Item): boolean => idsNotIn(newest, writesIn(item)).length === 0);
  const hasReplaced = (item: Item): boolean => idsNotIn(writesIn(item), newest).length > 0;
  return {
    hasConflict: new Set(cellsOf(merged).map(({ value }) => value)).size > 1,
    isStale: (item: Item): boolean => !isComplete(item) && (items.some(isComplete) || hasReplaced(item)),
    /** The concurrent values that a copy lacks. There are none if one of its own versions has been replaced. */
    missingSiblings(item: Item): readonly string[] {
      if (hasReplaced(item)) return [];
      const writes = new Set(writesIn(item));
      return cellsOf(merged).flatMap(({ id, value }) => (writes.has(operationOf(id)) ? [] : (value ?? [])));
    },
  };
}

/** Whether a server that `node` can reach knows that it must hand the key over, or is still replicating a write of it. */
function awaitsHandover(
  { world, observed, behind }: RingContents,
  key: string,
  node: NodeId,
  { natural, future }: Replicas,
): boolean {
  const sources = contactsOf(world, node, runningAmong(world, observed.servers)).filter((id) => id !== node);
  if (!natural.includes(node))
    return natural.every((id) => future.includes(id) || sources.includes(id)) && sources.length > 0;
  return sources.some((id) => {
    const { disk, requests } = memoryOf(world.nodes[id])!;
    return behind.includes(id)
      ? Object.values(requests).some((one) => one.key === key && one.kind === 'put' && !(node in one.asked))
      : !natural.includes(id) && !future.includes(id) && valueAt(disk.store, key) !== undefined;
  });
}

function countKey(
  contents: RingContents,
  key: string,
  move: Move | undefined,
  deliveries: ReturnType<typeof deliveriesIn>,
): CountedKey {
  const { world, observed, ring, routes, disks } = contents;
  const replicas = routes.at(positionOf(key));
  const { isStale, hasConflict } = compareCopies(contents, key);
  const isLost = hasLostWrite(contents, key);
  const itemOn = (node: NodeId): Item | undefined => valueAt(disks.get(node)?.store, key)?.item;
  const isCurrent = (item: Item | undefined): boolean => item !== undefined && !isStale(item);
  const isComing = (node: NodeId): boolean =>
    deliveries.some((one) => one.to === node && one.key === key && isCurrent(one.item)) ||
    awaitsHandover(contents, key, node, replicas);

  function stateOn(node: NodeId): CopyState | null {
    const item = itemOn(node);
    if (move?.takenFrom.includes(node) && (item === undefined || statusOf(ring, node) === 'gone')) return 'dropped';
    if (!allReplicasOf(replicas).includes(node)) return item === undefined ? null : (stopOf(world, node) ?? 'surplus');
    if (!isCurrent(item) && isComing(node)) return 'coming';
    if (isLost) return 'lost';
    if (item === undefined) return 'missing';
    if (isStale(item)) return 'stale';
    return stopOf(world, node) ?? (hasConflict ? 'conflict' : move?.gainedBy.includes(node) ? 'moved' : 'stored');
  }

  const cells: { [node: NodeId]: KeyCopy } = {};
  for (const node of observed.servers) {
    const [home] =
      Object.entries(disks.get(node)?.hints ?? {}).find(([, slots]) => valueAt(slots, key) !== undefined) ?? [];
    const state = stateOn(node) ?? (home === undefined ? null : 'hint');
    const isStored = itemOn(node) !== undefined && state !== 'dropped';
    const wasStored = state === 'dropped' || (isStored && !move?.gainedBy.includes(node));
    if (state !== null) cells[node] = { state, isStored, wasStored, ...(home && { home }) };
  }
  const holders = allReplicasOf(replicas).filter((node) => stopOf(world, node) === null && isCurrent(itemOn(node)));
  const lacking = replicas.natural.filter((node) => !holders.includes(node));
  const expected = holders.length + lacking.filter((node) => cells[node]?.state === 'coming').length;
  return {
    key,
    owner: replicas.future[0],
    cells,
    lacking,
    holders,
    live: holders.length,
    health: isLost || expected === 0 ? 'critical' : expected < replicas.natural.length ? 'short' : 'full',
    ...(move && { moves: move.moves }),
  };
}
