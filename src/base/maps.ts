/** Helpers for maps that group items or cache results. */

/** Appends an item to the list under a key, and creates the list if necessary. */
export function addTo<K, T>(lists: Map<K, T[]>, key: K, item: T): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [item]);
  else list.push(item);
}

/** Like `cachedPerObject`, with one result for each name under an object. */
export function cachedPerName<K extends object, V>(compute: (key: K, name: string) => V): (key: K, name: string) => V {
  const named = cachedPerObject<K, Map<string, V>>(() => new Map());
  return (key, name) => {
    const values = named(key);
    if (!values.has(name)) values.set(name, compute(key, name));
    return values.get(name)!;
  };
}

/** Wraps a function so that it runs once per object. Later calls return the same result, even if the object changes. */
export function cachedPerObject<K extends object, V>(compute: (key: K) => V): (key: K) => V {
  const known = new WeakMap<K, V>();
  return (key) => {
    const value = known.get(key);
    if (value !== undefined) return value;
    if (!known.has(key)) known.set(key, compute(key));
    return known.get(key)!;
  };
}
