/** The observer's record of repair: pending hints and read repairs, and hash tree comparisons. */
import { EMPTY_TABLE, toObject, valueAt, withoutValue, withValue, type KeyTable } from '#base/key-table.ts';
import { differingKeysInOrder } from '#base/key-table-diff.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { idsOf } from '#protocols/shared/conflicts/node/items.ts';
import type { ServerDurable } from '#protocols/ring/node/state.ts';
import { idsOn, containsVersion, type CausalHistory } from './causal-history.ts';
import type { Changed, RingMoment } from './records.ts';

/** A read that `node` coordinated found `home` to lack these versions. */
export interface PendingRepair {
  readonly what: 'repair';
  readonly node: NodeId;
  readonly home: NodeId;
  readonly key: string;
  readonly ids: readonly string[];
  readonly since: Millis;
}

/** The versions that `node` keeps for `home`, and since when. */
export interface PendingHints {
  readonly what: 'hint';
  readonly node: NodeId;
  readonly home: NodeId;
  readonly keys: KeyTable<Pick<PendingRepair, 'ids' | 'since'>>;
}

type Pending = PendingRepair | PendingHints;

export function isRepaired(
  history: CausalHistory,
  disk: ServerDurable | null,
  { key, ids }: Pick<PendingRepair, 'key' | 'ids'>,
): boolean {
  const there = disk === null ? [] : idsOn(disk, key, false);
  const wanted = (valueAt(history.versions, key) ?? []).filter(({ id }) => ids.includes(id));
  return wanted.every(containsVersion(history, key, there));
}

/** Updates the pending hints of a server. Hints that it already had keep their age. */
export function withHints(
  waiting: readonly Pending[],
  { world, choice }: RingMoment,
  { id: node, before, after }: Changed,
) {
  const isOwn = (waits: Pending): waits is PendingHints => waits.what === 'hint' && waits.node === node;
  // What a crash leaves on disk may have its keys in another order.
  const isReloaded = choice?.type === 'restart' || world.nodes[node]!.status === 'down';
  const kept = Object.entries(after!.hints).map(([home, slots]): PendingHints => {
    const known = waiting.filter(isOwn).find((waits) => waits.home === home)?.keys;
    const earlier = known === undefined || isReloaded ? undefined : before?.hints[home];
    let keys: PendingHints['keys'] = earlier === undefined ? EMPTY_TABLE : known!;
    for (const key of differingKeysInOrder(slots, earlier)) {
      const item = valueAt(slots, key)?.item;
      const [ids, old] = [idsOf(item ?? null), valueAt(known, key)];
      const hint = old?.ids.join() === ids.join() ? old : { ids, since: world.now };
      keys = item === undefined ? withoutValue(keys, key) : withValue(keys, key, hint);
    }
    return { what: 'hint', node, home, keys };
  });
  return [...waiting.filter((waits) => !isOwn(waits)), ...kept];
}

/** Lists each key of the hints on its own. */
export function listPending(waits: Pending): readonly (Omit<PendingRepair, 'what'> & Pick<Pending, 'what'>)[] {
  if (waits.what === 'repair') return [waits];
  const { keys, ...about } = waits;
  return Object.entries(toObject(keys)).map(([key, hint]) => ({ ...about, key, ...hint }));
}

/** The latest level-by-level comparison of two servers' trees. One equal and one unequal round are kept per pair. */
export interface Comparison {
  readonly pair: readonly NodeId[];
  readonly equal: boolean;
  readonly at: Millis;
  /** The number of hashes compared at each level, and the keys exchanged. */
  readonly compared: readonly number[];
  readonly keys: readonly string[];
}

type Round = Partial<Comparison> & { readonly begins?: boolean };

/** Adds hashes or keys to the latest round, or starts a new round if `begins` is set. */
export function withComparison(all: readonly Comparison[], peers: readonly NodeId[], at: Millis, round: Round) {
  const { begins = false, equal = false, compared = [], keys = [] } = round;
  const pair = peers.toSorted();
  const is = (other: Comparison) => other.equal === equal && other.pair.join() === pair.join();
  const before = begins ? undefined : all.find(is);
  const latest: Comparison = {
    pair,
    at,
    equal,
    compared: [...(before?.compared ?? []), ...compared],
    keys: [...new Set([...(before?.keys ?? []), ...keys])],
  };
  return [...all.filter((other) => !is(other)), latest];
}
