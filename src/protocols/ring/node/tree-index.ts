/**
 * A server's hash trees, and the keys under each leaf. They depend only on its store and its ring, so they are not part of
 * its state. The index remembers the store that it last saw, and rehashes only the leaves whose keys have changed.
 */
import { countWhile } from '#base/binary-search.ts';
import { EMPTY_TABLE, valueAt } from '#base/key-table.ts';
import { differingKeys } from '#base/key-table-diff.ts';
import { cachedPerName } from '#base/maps.ts';
import { digestOf } from './items.ts';
import { EMPTY_TREE, leafOf, withLeaf, type Tree } from './merkle.ts';
import { positionOf, shareAlong, type Arc, type Routes } from './routes.ts';
import { ruleOn } from './rules.ts';
import type { ServerTurn } from './server-turn.ts';
import type { Slots } from './state.ts';

interface ArcIndex {
  tree: Tree;
  /** The keys under each leaf, with their digests. */
  readonly leaves: Map<string, number>[];
  /** The leaves whose hashes are out of date. */
  readonly stale: Set<number>;
}

interface Index {
  store: Slots;
  readonly arcs: Map<Arc, ArcIndex>;
}

const indexes = cachedPerName<Routes, Index>(() => ({ store: EMPTY_TABLE, arcs: new Map() }));

/** Dynamo §4.7: the hash tree of this server's keys on an arc. The leaves cover the keys' versions. */
export function ownTree(turn: ServerTurn, arc: Arc): Tree {
  const index = updateIndex(turn).arcs.get(arc);
  if (index === undefined) return EMPTY_TREE;
  for (const leaf of index.stale) index.tree = withLeaf(index.tree, leaf, index.leaves[leaf]!);
  index.stale.clear();
  return index.tree;
}

/** The keys are in no particular order. */
export function keysUnder(turn: ServerTurn, arc: Arc, leaf: number): Iterable<string> {
  return updateIndex(turn).arcs.get(arc)?.leaves[leaf]?.keys() ?? [];
}

function updateIndex({ env, routes, disk: { store } }: ServerTurn): Index {
  const hashesVersions = ruleOn(env, 'hash-versions');
  const index = indexes(routes, hashesVersions ? env.self : `${env.self} names`);
  for (const key of differingKeys(index.store, store)) {
    const position = positionOf(key);
    const arc = arcAt(routes, position);
    if (!index.arcs.has(arc)) index.arcs.set(arc, { tree: EMPTY_TREE, leaves: [], stale: new Set() });
    const { leaves, stale } = index.arcs.get(arc)!;
    const leaf = leafOf(shareAlong(arc, position));
    const digests = (leaves[leaf] ??= new Map());
    const slot = valueAt(store, key);
    if (slot === undefined) digests.delete(key);
    else digests.set(key, hashesVersions ? digestOf(slot.item) : 0);
    stale.add(leaf);
  }
  index.store = store;
  return index;
}

/** The arcs are sorted by their ends, and the first one wraps around. */
function arcAt({ arcs }: Routes, position: number): Arc {
  return arcs[countWhile(arcs.length, (index) => arcs[index]!.to < position) % arcs.length]!;
}
