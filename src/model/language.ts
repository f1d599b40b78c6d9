/**
 * String tables and other values that depend on the reader's language. English is built in. The page can add other
 * languages while it runs; see `docs/contributing/translating.md`.
 */

/**
 * A language tag. The compiler cannot know which translations exist, so `'translated'` represents all of them in types.
 * At run time the value is the real tag, such as `'de'`.
 */
export type Language = 'en' | 'translated';

/** The language of the command line, the library, logs and recorded tests, and the fallback for missing texts. */
export const FIXED_LANGUAGE = 'en' as const;

/** One value per language. Only English and the languages passed to `addLanguage` can be read. */
export type Localized<T> = { readonly [language in Language]: T };

export type StringTable<Name extends string, T> = Localized<T> & { readonly name: Name };

export interface Translation {
  /** Downloads the texts of these tables, unless it already has them. Rejects if a download fails. */
  load(names: readonly string[]): Promise<void>;
  /** Returns the translated version of an English table, or the table itself if it has not been downloaded. */
  translate(name: string, english: unknown): unknown;
}

const translations = new Map<Language, Translation>();
const tables = new Map<string, unknown>();

/** English is an ordinary field. `addLanguage` defines a getter on the prototype for each other language. */
class LocalizedValue {
  readonly en: unknown;
  readonly make: (language: Language) => unknown;

  constructor(make: (language: Language) => unknown) {
    this.en = make(FIXED_LANGUAGE);
    this.make = make;
  }
}

/** Calls `make` for English now, and once for any other language when that language is first read. */
export function inEachLanguage<T>(make: (language: Language) => T): Localized<T> {
  return new LocalizedValue(make) as unknown as Localized<T>;
}

export function isLocalized(value: unknown): value is Localized<unknown> {
  return value instanceof LocalizedValue;
}

/**
 * Declares a string table. Translations refer to it by `name`, which must be unique.
 * @__NO_SIDE_EFFECTS__
 */
export function defineStrings<Name extends string, T>(name: Name, english: T): StringTable<Name, T> {
  tables.set(name, english);
  const table = inEachLanguage((language) => (translations.get(language)?.translate(name, english) ?? english) as T);
  return Object.assign(table, { name });
}

/** Makes a language readable in every `Localized` value, including those that already exist. */
export function addLanguage(language: Language, translation: Translation): void {
  translations.set(language, translation);
  Object.defineProperty(LocalizedValue.prototype, language, {
    configurable: true,
    get(this: LocalizedValue) {
      const value = this.make(language);
      Object.defineProperty(this, language, { value });
      return value;
    },
  });
}

/** The English tables of the code that has loaded so far, by name. */
export function declaredTables(): ReadonlyMap<string, unknown> {
  return tables;
}
