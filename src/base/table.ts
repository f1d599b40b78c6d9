/**
 * Immutable tables for keys that are generated at run time and rarely recur, such as the names of transactions and
 * their timers. With ordinary objects the engine creates a hidden class for each set of keys, which costs about as much as
 * the update itself. Objects without a prototype avoid that.
 */
export type Table<T> = { readonly [key: string]: T };

/**
 * Most tables are usually empty, and iterating over an ordinary object is much faster than over one without a
 * prototype.
 */
const EMPTY: Table<never> = {};

/** Returns a copy with the key set. An existing key keeps its position, and a new one goes at the end. */
export function withKey<T>(table: Table<T>, key: string, value: T): Table<T> {
  const next = Object.create(null) as { [key: string]: T };
  for (const other in table) next[other] = table[other]!;
  next[key] = value;
  return next;
}

/** Returns a copy without the key, or the same table if it has no such key. */
export function withoutKey<T>(table: Table<T>, key: string): Table<T> {
  if (!Object.hasOwn(table, key)) return table;
  let next: { [key: string]: T } | undefined;
  for (const other in table)
    if (other !== key) (next ??= Object.create(null) as { [key: string]: T })[other] = table[other]!;
  return next ?? EMPTY;
}

export function isEmpty(table: Table<unknown>): boolean {
  for (const _ in table) return false;
  return true;
}
