/** The languages of the lab. A new one is a compile error in every folder until its string table is there. */
export const LANGUAGES = ['en'] as const;
export type Language = (typeof LANGUAGES)[number];

/** What programs, logs and recorded tests read does not depend on who runs the lab. */
export const FIXED_LANGUAGE: Language = 'en';

/** The same thing for each language. */
export function inEachLanguage<T>(make: (language: Language) => T): { readonly [language in Language]: T } {
  return Object.fromEntries(LANGUAGES.map((language) => [language, make(language)])) as {
    readonly [language in Language]: T;
  };
}
