/**
 * An immutable table for the keys that users write, in which an update costs about the same however many keys there are.
 * It is an ordinary object while it is small, and becomes a persistent map when it grows. Both forms are plain data, so
 * a table can be part of a node's state. Users must never see the second form, so reports use `toObject` and
 * messages use `flattened`.
 */
import { getOwn, setOwn } from './own.ts';
import { EMPTY_MAP, entriesOf, lookUp, withEntry, withoutEntry, type PersistentMap } from './persistent-map.ts';
import type { Table } from './table.ts';

declare const VALUES: unique symbol;

interface Holding<T> {
  readonly [VALUES]: T;
}

/**
 * The type is opaque, because code that treats a table as an object works only while it is small. `symbol` makes the
 * compiler refuse to spread or index it, and `null` to pass it to `Object.keys`. Null and undefined count as empty.
 */
export type KeyTable<T> = (symbol & Holding<T>) | null;

/** Entries are numbered in the order in which their keys were added, and `added` is the next number. */
type Large<T> = readonly [mark: typeof LARGE, added: number, map: PersistentMap<Entry<T>>];
export type Entry<T> = readonly [order: number, value: T];
export type Form<T> = Table<T> | Large<T>;

export const LARGE = '\0table';
const NO_KEYS: Table<never> = {};

export const EMPTY_TABLE = tableOf(NO_KEYS);
export const DEFAULT_MAX_SMALL_KEYS = 64;

let maxSmallKeys = DEFAULT_MAX_SMALL_KEYS;

/** Tests lower the threshold, so that short runs use the large form. No result may depend on it. */
export function setMaxSmallKeys(count: number): void {
  maxSmallKeys = count;
}

export function getMaxSmallKeys(): number {
  return maxSmallKeys;
}

export function formOf<T>(table: KeyTable<T> | undefined): Form<T> {
  return (table ?? NO_KEYS) as Form<T>;
}

export function asTable<T>(form: Form<T>): KeyTable<T> {
  return form as unknown as KeyTable<T>;
}

export function isLarge<T>(form: Form<T>): form is Large<T> {
  return isLargeTable(form);
}

/** Costs nothing, because an object of any size is a valid table. */
export function tableOf<T>(object: Table<T>): KeyTable<T> {
  return asTable(object);
}

export function valueAt<T>(table: KeyTable<T> | undefined, key: string): T | undefined {
  const form = formOf(table);
  return isLarge(form) ? lookUp(form[2], key)?.[1] : getOwn(form, key);
}

export function keyCount(table: KeyTable<unknown> | undefined): number {
  const form = formOf(table);
  return isLarge(form) ? form[2].size : Object.keys(form).length;
}

/** As in an object, an existing key keeps its position, and a new one goes at the end. */
export function withValue<T>(table: KeyTable<T>, key: string, value: T): KeyTable<T> {
  const form = formForUpdate(table);
  return asTable(isLarge(form) ? put(form, key, value) : { ...form, [key]: value });
}

/** The form in which to update a table. */
function formForUpdate<T>(table: KeyTable<T>): Form<T> {
  const form = formOf(table);
  if (isLarge(form)) return form;
  const keys = Object.keys(form);
  if (keys.length < maxSmallKeys) return form;
  return keys.reduce<Large<T>>((large, key) => put(large, key, form[key]!), [LARGE, 0, EMPTY_MAP]);
}

function put<T>([, added, map]: Large<T>, key: string, value: T): Large<T> {
  const order = lookUp(map, key)?.[0] ?? added;
  return [LARGE, Math.max(added, order + 1), withEntry<Entry<T>>(map, key, [order, value])];
}

/** Returns the same table if it has no such key. */
export function withoutValue<T>(table: KeyTable<T>, key: string): KeyTable<T> {
  if (valueAt(table, key) === undefined) return table;
  const form = formForUpdate(table);
  if (isLarge(form)) return asTable<T>([LARGE, form[1], withoutEntry(form[2], key)]);
  const { [key]: _, ...rest } = form;
  return asTable(rest);
}

/** Visits every key of a large table, so code that runs at every event should not call it. */
export function toObject<T>(table: KeyTable<T> | undefined): Table<T> {
  const form = formOf(table);
  return isLarge(form) ? objectOf(entriesOf(form[2])) : form;
}

/** The same table as an ordinary object. Users see messages, and their sizes are measured, so they carry this form. */
export function flattened<T>(table: KeyTable<T>): KeyTable<T> {
  return tableOf(toObject(table));
}

export function objectOf<T>(entries: (readonly [key: string, entry: Entry<T>])[]): Table<T> {
  const object: { [key: string]: T } = {};
  for (const [key, [, value]] of entries.sort((a, b) => a[1][0] - b[1][0])) setOwn(object, key, value);
  return object;
}

/** For code that walks any data. Every other array and object is what it seems. */
export function isLargeTable(value: unknown): value is NonNullable<KeyTable<unknown>> {
  return Array.isArray(value) && value[0] === LARGE;
}

/** A `JSON.stringify` replacer, which writes each table as an object. */
export function tablesAsObjects(_key: string, value: unknown): unknown {
  return isLargeTable(value) ? toObject(value) : value;
}
