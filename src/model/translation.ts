/** Helpers for writing a translation. Only translations import this file, so English readers never load it. */
import type { StringTable } from './language.ts';

/** The shape of an English table with every key optional. Functions and arrays are translated as a whole. */
export type Translated<T> = T extends string
  ? string
  : T extends (...params: infer Params) => infer Result
    ? (...params: Params) => Result extends string ? string : Result
    : T extends readonly unknown[]
      ? Readonly<T>
      : { readonly [K in keyof T]?: Translated<T[K]> };

export type TranslatedTable = readonly [name: string, texts: unknown];

/** Checks a name and texts against the type of an English table: `translate<typeof shellStrings>('shell', { … })`. */
export function translate<Table extends StringTable<string, unknown> = never>(
  name: Table['name'],
  texts: Translated<Table['en']>,
): TranslatedTable {
  return [name, texts];
}
