/** English and every translation in the repository, loaded, for tests that check the texts of each language. */
import { addLanguage, FIXED_LANGUAGE, type Language } from '#model/language.ts';
import { translations } from '#translations/index.ts';

/** The English tables that a test imports may be declared after this module has run, so load every translated table. */
const names = Object.keys(import.meta.glob('#translations/*/*/**/*.ts')).map((path) => /([^/]+)\.ts$/.exec(path)![1]!);

for (const [tag, load] of Object.entries(translations)) {
  const translation = await load();
  await translation.load(names);
  addLanguage(tag as Language, translation);
}

export const LANGUAGES: readonly Language[] = [FIXED_LANGUAGE, ...(Object.keys(translations) as Language[])];
