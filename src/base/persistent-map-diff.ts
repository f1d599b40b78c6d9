/** Compares two versions of a `PersistentMap`. */
import { getOwn } from './own.ts';
import { LEVELS, NO_CHILDREN, type PersistentMap, type Trie, type Leaf } from './persistent-map.ts';

/** A way to compare values, with the branches that it has found equal, as a union-find structure. */
export interface Equality<T> {
  readonly isSame: (a: T | undefined, b: T | undefined) => boolean;
  readonly equalBranches: WeakMap<object, Trie<T>>;
}

function representativeOf<T>(trie: Trie<T>, equality: Equality<T> | undefined): Trie<T> {
  let current = trie;
  while (current !== null && equality?.equalBranches.has(current)) current = equality.equalBranches.get(current)!;
  return current;
}

/**
 * The keys whose values differ in the two maps. It skips the parts that they share. With an `equality`, it also skips
 * those that an earlier call found equal, so maps that share nothing are cheap to compare after each update.
 */
export function changedKeys<T>(a: PersistentMap<T>, b: PersistentMap<T>, equality?: Equality<T>): readonly string[] {
  const isSame = equality?.isSame ?? Object.is;
  const keys: string[] = [];
  const collect = (one: Trie<T>, other: Trie<T>, level: number): void => {
    if (one === other) return;
    const [first, second] = [representativeOf(one, equality), representativeOf(other, equality)];
    if (first === second) return;
    const found = keys.length;
    if (level < LEVELS) {
      const [left, right] = [one ?? NO_CHILDREN, other ?? NO_CHILDREN] as (readonly Trie<T>[])[];
      left!.forEach((child, at) => collect(child, right![at]!, level + 1));
    } else {
      const [left, right] = [one ?? {}, other ?? {}] as Leaf<T>[];
      keys.push(...Object.keys({ ...left, ...right }).filter((key) => !isSame(getOwn(left, key), getOwn(right, key))));
    }
    if (keys.length === found) equality?.equalBranches.set(second!, first);
  };
  collect(a.root, b.root, 0);
  return keys;
}
