/** The observer's record of repair: pending hints and read repairs, and hash tree comparisons. */
import { getOwn } from '#base/own.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { idsOf } from '#protocols/shared/conflicts/node/items.ts';
import type { ServerDurable } from '#protocols/ring/node/state.ts';
import { idsOn, containsVersion, type CausalHistory } from './causal-history.ts';

/** `node` keeps versions for `home`, or a read that it coordinated found `home` to lack them. */
export interface PendingRepair {
  readonly what: 'hint' | 'repair';
  readonly node: NodeId;
  readonly home: NodeId;
  readonly key: string;
  readonly ids: readonly string[];
  readonly since: Millis;
}

export function isRepaired(
  history: CausalHistory,
  disk: ServerDurable | null,
  { key, ids }: Pick<PendingRepair, 'key' | 'ids'>,
): boolean {
  const there = disk === null ? [] : idsOn(disk, key, false);
  const wanted = (getOwn(history.versions, key) ?? []).filter(({ id }) => ids.includes(id));
  return wanted.every(containsVersion(history, key, there));
}

/** Updates the pending hints of a server. Hints that it already had keep their age. */
export function withHints(waiting: readonly PendingRepair[], node: NodeId, { hints }: ServerDurable, now: Millis) {
  const before = waiting.filter((waits) => waits.what === 'hint' && waits.node === node);
  const kept = Object.entries(hints).flatMap(([home, slots]) =>
    Object.entries(slots).map(([key, { item }]): PendingRepair => {
      const ids = idsOf(item);
      const same = before.find((waits) => waits.home === home && waits.key === key && waits.ids.join() === ids.join());
      return same ?? { what: 'hint', node, home, key, ids, since: now };
    }),
  );
  return [...waiting.filter((waits) => !before.includes(waits)), ...kept];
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
