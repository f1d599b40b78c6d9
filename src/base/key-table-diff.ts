/** Compares two versions of a `KeyTable`. */
import { getOwn } from './own.ts';
import { lookUp } from './persistent-map.ts';
import { changedKeys, type Equality } from './persistent-map-diff.ts';
import type { Table } from './table.ts';
import { formOf, isLarge, toObject, objectOf, type KeyTable, type Entry } from './key-table.ts';

/** The part of a table that has these keys, in the table's order. */
export function pickKeys<T>(table: KeyTable<T>, keys: Iterable<string>): Table<T> {
  const form = formOf(table);
  const wanted = new Set(keys);
  if (!isLarge(form)) return Object.fromEntries(Object.entries(form).filter(([key]) => wanted.has(key)));
  const entries = [...wanted].map((key) => [key, lookUp(form[2], key)] as const);
  return objectOf(entries.filter((entry): entry is [string, Entry<T>] => entry[1] !== undefined));
}

const SAME_VALUES: Equality<Entry<unknown>> = { isSame: (a, b) => a?.[1] === b?.[1], equalBranches: new WeakMap() };

/**
 * The keys whose values are not identical, in no particular order. The cost depends only on the updates since one table
 * was made from the other, or since earlier versions of the two were compared.
 */
export function differingKeys<T>(a: KeyTable<T> | undefined, b: KeyTable<T> | undefined): readonly string[] {
  const [one, other] = [formOf(a), formOf(b)];
  if (one === other) return [];
  if (isLarge(one) && isLarge(other)) return changedKeys<Entry<unknown>>(one[2], other[2], SAME_VALUES);
  const [left, right] = [toObject(a), toObject(b)];
  const keys = Object.keys(left).filter((key) => left[key] !== getOwn(right, key));
  for (const key in right) if (!Object.hasOwn(left, key)) keys.push(key);
  return keys;
}

/** Like `differingKeys`, in the order of `a`. The keys that only `b` has follow in its order. */
export function differingKeysInOrder<T>(a: KeyTable<T> | undefined, b: KeyTable<T> | undefined): readonly string[] {
  const keys = differingKeys(a, b);
  if (keys.length < 2) return keys;
  return [...new Set([a, b].flatMap((table) => Object.keys(pickKeys(table ?? null, keys))))];
}
