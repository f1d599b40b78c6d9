/**
 * The languages that the page offers. A reader downloads only the language on screen, and only its tables for the code
 * that the page has loaded.
 */
import { addLanguage, declaredTables, FIXED_LANGUAGE, type Language, type Translation } from '#model/language.ts';

export type TranslationLoaders = { readonly [tag: string]: () => Promise<Translation> };

/** A host may accept a connection and never answer. */
const DEADLINE_MS = 15_000;

let loaders: TranslationLoaders = {};
/** The language on screen, or the one that is being loaded to replace it. */
let requested: Language = FIXED_LANGUAGE;
/** The translation on screen and the one that is about to replace it. */
const inUse = new Map<Language, Translation>();

export function provideTranslations(provided: TranslationLoaders): void {
  loaders = provided;
}

export function availableLanguages(): readonly Language[] {
  return [FIXED_LANGUAGE, ...(Object.keys(loaders) as Language[])];
}

function withDeadline<T>(download: T | Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    // `isDownloadError` recognises this wording.
    const timer = setTimeout(() => reject(new Error('A dynamically imported module timed out')), DEADLINE_MS);
    void Promise.resolve(download)
      .then(resolve, reject)
      .finally(() => clearTimeout(timer));
  });
}

/** Call this before every change of language, even to English. Rejects if the download fails. */
export async function loadLanguage(language: Language): Promise<void> {
  requested = language;
  const isNew = language !== FIXED_LANGUAGE && !inUse.has(language);
  if (isNew) {
    const translation = await withDeadline(loaders[language]!());
    addLanguage(language, translation);
    inUse.set(language, translation);
  }
  try {
    await withDeadline(inUse.get(language)?.load([...declaredTables().keys()]));
  } catch (error) {
    if (isNew) inUse.delete(language); // Otherwise every later import would wait for it again.
    throw error;
  }
  if (requested !== language) return;
  for (const other of inUse.keys()) if (other !== language) inUse.delete(other);
}

/**
 * Delays a module that was loaded with `import()` until its string tables are translated, because tables are read
 * synchronously. `src/tools/translations/plugin.ts` adds this to every such import. A table that fails to load stays English.
 */
export function withTranslatedTables<T>(module: T): T | Promise<T> {
  if (inUse.size === 0) return module;
  const names = [...declaredTables().keys()];
  return Promise.allSettled([...inUse.values()].map((translation) => withDeadline(translation.load(names)))).then(
    () => module,
  );
}

/** Loads a language and returns it, or returns English if the download fails. */
export function loadLanguageOrEnglish(language: Language): Promise<Language> {
  return loadLanguage(language).then(
    () => language,
    () => FIXED_LANGUAGE,
  );
}
