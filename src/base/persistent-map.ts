/**
 * An immutable map for many keys, stored as plain data. An update copies one path of a hash trie and shares the rest.
 */
import { getOwn, setOwn } from './own.ts';
import { hashOfText } from './prng.ts';

export type PersistentMap<T> = { readonly size: number; readonly root: Trie<T> };

export type Trie<T> = null | readonly Trie<T>[] | Leaf<T>;
export type Leaf<T> = { readonly [key: string]: T };

const BITS = 4;
export const LEVELS = 3;
export const NO_CHILDREN: readonly null[] = Array.from({ length: 1 << BITS }, () => null);

export const EMPTY_MAP: PersistentMap<never> = { size: 0, root: null };

const childAt = (hash: number, level: number): number => (hash >>> (level * BITS)) % (1 << BITS);

export function lookUp<T>({ root }: PersistentMap<T>, key: string): T | undefined {
  return valueIn(root, hashOfText(key), key);
}

function valueIn<T>(root: Trie<T>, hash: number, key: string): T | undefined {
  let trie = root;
  for (let level = 0; level < LEVELS && trie !== null; level++)
    trie = (trie as readonly Trie<T>[])[childAt(hash, level)]!;
  return trie === null ? undefined : getOwn(trie as Leaf<T>, key);
}

export function withEntry<T>(map: PersistentMap<T>, key: string, value: T): PersistentMap<T> {
  const hash = hashOfText(key);
  const isNew = valueIn(map.root, hash, key) === undefined;
  return { size: map.size + (isNew ? 1 : 0), root: insert(map.root, 0, hash, key, value) };
}

function insert<T>(trie: Trie<T>, level: number, hash: number, key: string, value: T): Trie<T> {
  if (level === LEVELS) {
    const leaf = { ...(trie as Leaf<T> | null) };
    setOwn(leaf, key, value);
    return leaf;
  }
  const children = ((trie ?? NO_CHILDREN) as readonly Trie<T>[]).slice();
  const at = childAt(hash, level);
  children[at] = insert(children[at]!, level + 1, hash, key, value);
  return children;
}

/** Returns the same map if it has no such key. Empty branches are dropped, so equal maps have equal fingerprints. */
export function withoutEntry<T>(map: PersistentMap<T>, key: string): PersistentMap<T> {
  if (lookUp(map, key) === undefined) return map;
  const hash = hashOfText(key);
  const changed = (trie: Trie<T>, level: number): Trie<T> => {
    if (level === LEVELS) {
      const rest = Object.entries(trie as Leaf<T>).filter(([other]) => other !== key);
      return rest.length === 0 ? null : Object.fromEntries(rest);
    }
    const children = trie as readonly Trie<T>[];
    const at = childAt(hash, level);
    const next = children.with(at, changed(children[at]!, level + 1));
    return next.every((child) => child === null) ? null : next;
  };
  return { size: map.size - 1, root: changed(map.root, 0) };
}

/** Returns the entries in no particular order. */
export function entriesOf<T>({ root }: PersistentMap<T>): [key: string, value: T][] {
  const entries: [string, T][] = [];
  const collect = (trie: Trie<T>): void => {
    if (Array.isArray(trie)) trie.forEach(collect);
    else if (trie !== null) entries.push(...Object.entries(trie as Leaf<T>));
  };
  collect(root);
  return entries;
}
