/** Searches and converts a whole `KeyTable`. */
import { cachedPerObject } from './maps.ts';
import { candidatesAfter, entryMapper, someEntry } from './persistent-map-scans.ts';
import { LARGE, formOf, asTable, isLarge, type KeyTable, type Entry, type Form } from './key-table.ts';

/** The smallest key that is greater than `after`. Null comes before all keys. */
export function keyAfter(table: KeyTable<unknown>, after: string | null): string | undefined {
  const form = formOf(table);
  const keys = isLarge(form) ? candidatesAfter(form[2], after) : Object.keys(form);
  let next: string | undefined;
  for (const key of keys) if ((after === null || key > after) && (next === undefined || key < next)) next = key;
  return next;
}

/** Stops at the first value that passes the test. */
export function someValue<T>(table: KeyTable<T>, test: (value: T) => boolean): boolean {
  const form = formOf(table);
  return isLarge(form) ? someEntry(form[2], ([, value]) => test(value)) : Object.values(form).some(test);
}

/** Returns a function that converts a table's values. After an update, it converts only what has changed. */
export function valueMapper<T, U>(convert: (value: T) => U): (table: KeyTable<T>) => KeyTable<U> {
  const mapEntries = entryMapper(([order, value]: Entry<T>): Entry<U> => [order, convert(value)]);
  const mapForm = cachedPerObject((form: Form<T>): Form<U> =>
    isLarge(form)
      ? [LARGE, form[1], mapEntries(form[2])]
      : Object.fromEntries(Object.keys(form).map((key) => [key, convert(form[key]!)])),
  );
  return (table) => asTable(mapForm(formOf(table)));
}
