/**
 * A workload's values, such as `c1.10`, look like the ids of operations. Saved runs and JSON keep them, but sentences and
 * pictures show `v110`: the client's digit, and then the position in its workload.
 *
 * Only a whole word is shortened, so a typed `c5.2xlarge` or `db-c1.2` stays as it is. A typed `c1.10` is the same stored value
 * as the workload's, and is shown in the same way.
 */

/** The ends of a word, as patterns. Punctuation between two letters or digits belongs to the word. */
export const WORD_START = String.raw`(?<![\w/]|\w[-.:@#])`;
export const WORD_END = String.raw`(?![\w/]|[-.:@#]\w)`;

/** An operation's id or a workload's value, as a pattern that captures the client and the number. */
export const CLIENT_AND_NUMBER = String.raw`(c\d)\.(0|[1-9]\d*)`;

const VALUE = new RegExp(CLIENT_AND_NUMBER, 'g');

/** Appends join several values into one word, which may begin with a number that the key had before. */
const GENERATED_WORD = new RegExp(String.raw`${WORD_START}[\d.]*(?:${CLIENT_AND_NUMBER})+${WORD_END}`, 'g');

/** Where a value can be: in quotes, after an operator or in a command. An id in brackets ends a quotation. */
const VALUE_PLACE = /“[^”(]*|(?:[=←⇄+|✓"] ?|\b(?:propose|put \S+|append \S+|cas \S+ \S+) )[-\w.:@#/]+/g;

const shorten = (word: string): string =>
  word.replaceAll(VALUE, (_, client: string, position: string) => `v${client.slice(1)}${position.padStart(2, '0')}`);

/** For a text that has no ids of operations. */
export function showValues(text: string): string {
  return text.replaceAll(GENERATED_WORD, shorten);
}

/** The value of a Redis lock, such as `c1.1/2`, also counts the client's attempts. Users cannot choose it. */
export const showLockValue = (value: string): string => shorten(value.replace('/', '-'));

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
