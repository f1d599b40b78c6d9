/**
 * An immutable map for many keys, stored as plain data. An update copies one path of a hash trie and shares the rest.
 */
import { countWhile } from './binary-search.ts';
import { cachedPerObject } from './maps.ts';
import { getOwn, setOwn } from './own.ts';
import { hashOfText } from './prng.ts';

export type PersistentMap<T> = { readonly size: number; readonly root: Trie<T> };

type Trie<T> = null | readonly Trie<T>[] | Leaf<T>;
type Leaf<T> = { readonly [key: string]: T };

const BITS = 4;
const LEVELS = 3;
const NO_CHILDREN: readonly null[] = Array.from({ length: 1 << BITS }, () => null);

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
