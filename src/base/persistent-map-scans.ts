/** Searches and converts a whole `PersistentMap`. */
import { countWhile } from './binary-search.ts';
import { cachedPerObject } from './maps.ts';
import { NO_CHILDREN, type PersistentMap, type Trie, type Leaf } from './persistent-map.ts';

export function someEntry<T>({ root }: PersistentMap<T>, test: (value: T) => boolean): boolean {
  const search = (trie: Trie<T>): boolean =>
    Array.isArray(trie) ? trie.some(search) : trie !== null && Object.values(trie as Leaf<T>).some(test);
  return search(root);
}

/** Returns a function that converts a map's values. It reuses its results for the parts that maps share. */
export function entryMapper<T, U>(convert: (value: T) => U): (map: PersistentMap<T>) => PersistentMap<U> {
  const mapped: (trie: NonNullable<Trie<T>>) => Trie<U> = cachedPerObject((trie) =>
    Array.isArray(trie)
      ? trie.map((child: Trie<T>) => child && mapped(child))
      : Object.fromEntries(Object.entries(trie as Leaf<T>).map(([key, value]) => [key, convert(value)])),
  );
  return ({ size, root }) => ({ size, root: root && mapped(root) });
}

/** An update invalidates only the lists along one path. */
const sortedKeysIn = cachedPerObject((trie: NonNullable<Trie<unknown>>): readonly string[] => {
  if (!Array.isArray(trie)) return Object.keys(trie).sort();
  const lists = (trie as readonly Trie<unknown>[]).map((child) => (child === null ? [] : sortedKeysIn(child)));
  return ([] as string[]).concat(...lists).sort();
});

/** A few keys, among which is the smallest one that is greater than `after`. Null comes before all keys. */
export function candidatesAfter({ root }: PersistentMap<unknown>, after: string | null): readonly string[] {
  const candidates: string[] = [];
  for (const child of (root ?? NO_CHILDREN) as readonly Trie<unknown>[]) {
    if (child === null) continue;
    const keys = sortedKeysIn(child);
    const next = keys[countWhile(keys.length, (at) => after !== null && keys[at]! <= after)];
    if (next !== undefined) candidates.push(next);
  }
  return candidates;
}
