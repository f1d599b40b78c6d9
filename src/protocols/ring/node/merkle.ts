/**
 * Hash trees for anti-entropy (Merkle 1987; Dynamo §4.7), one per arc of the ring. The leaves divide the arc evenly, so
 * a key falls in the same leaf on every server, and an inner node hashes its children. Two replicas compare the roots
 * and descend only where the hashes differ.
 */
import { murmur3x32 } from '#placement/hashes/murmur3.ts';

/** The number of levels below the root. */
export const DEPTH = 3;
export const LEAVES = 2 ** DEPTH;

/**
 * Hashes in heap order: index 1 is the root, the children of i are 2i and 2i + 1, and index 0 is unused. An empty
 * subtree has the hash 0.
 */
export type Tree = readonly number[];

/** The heap index of the leaf that covers a relative position along the arc, in (0, 1]. */
export function leafOf(share: number): number {
  return LEAVES + Math.min(LEAVES - 1, Math.ceil(share * LEAVES) - 1);
}

export const EMPTY_TREE: Tree = Array.from({ length: 2 * LEAVES }, () => 0);

/** Replaces the keys of one leaf, which are given with their digests, and rehashes the path from there to the root. */
export function withLeaf(tree: Tree, leaf: number, digests: ReadonlyMap<string, number>): Tree {
  const texts = [...digests.keys()].sort().map((key) => `${key}=${digests.get(key)};`);
  const hashes = tree.with(leaf, texts.length === 0 ? 0 : murmur3x32(texts.join('')));
  for (let index = leaf >> 1; index > 0; index >>= 1) {
    const [left, right] = [hashes[2 * index], hashes[2 * index + 1]];
    hashes[index] = left === 0 && right === 0 ? 0 : murmur3x32(`${left},${right}`);
  }
  return hashes;
}

export function isLeaf(index: number): boolean {
  return index >= LEAVES;
}

/** The root has depth 0. */
export function depthOf(index: number): number {
  return 31 - Math.clz32(index);
}

export function childrenOf(index: number): readonly [number, number] {
  return [2 * index, 2 * index + 1];
}
