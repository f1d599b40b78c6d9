/**
 * A workload's values, such as `c1.10`, look like the ids of operations. Saved runs and JSON keep them, but sentences and
 * pictures show `v110`: the client's digit, and then the position in its workload.
 */

const VALUE = /(?<![A-Za-z])c(\d)\.(\d+)(?![\d/]|\.\d)/g;

/** Where a value can be: in quotes, after an operator or in a command. An id in brackets ends a quotation. */
const VALUE_PLACE = /“[^”(]*|[=←⇄+|✓"] ?[\w.]+|\b(?:propose|put \S+|append \S+|cas \S+ \S+) [\w.]+/g;

/** For a text that has no ids of operations. */
export function showValues(text: string): string {
  return text.replaceAll(VALUE, (_, client: string, position: string) => `v${client}${position.padStart(2, '0')}`);
}

/** The value of a Redis lock, such as `c1.1/2`, also counts the client's attempts. */
export const showLockValue = (value: string): string => showValues(value.replace('/', '-'));

/** For a text that may also have ids, which are left as they are. */
export function showValuesAmongIds(text: string): string {
  return text.replaceAll(VALUE_PLACE, showValues);
}

/** The fields that identify something or are sent as commands. */
const DATA_FIELDS = new Set(['id', 'subject', 'op', 'command', 'choices']);

/** Changes the texts that have a value or an id. The other parts are not copied, because caches are keyed by them. */
export function rewriteNotation<T>(value: T, change: (text: string, field: string) => string, field = ''): T {
  if (typeof value === 'string') return /c\d\.\d/.test(value) ? (change(value, field) as T) : value;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) {
    const items = value.map((item: unknown) => rewriteNotation(item, change, field));
    return items.every((item, index) => item === value[index]) ? value : (items as T);
  }
  let result = value;
  for (const key in value) {
    const before = value[key];
    const after = DATA_FIELDS.has(key) ? before : rewriteNotation(before, change, key);
    if (after === before) continue;
    if (result === value) result = { ...value };
    result[key] = after;
  }
  return result;
}
