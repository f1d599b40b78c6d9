/** English and every translation in the repository, loaded, for tests that check the texts of each language. */
import { addLanguage, FIXED_LANGUAGE, type Language } from '#model/language.ts';
import { translations } from '#translations/index.ts';

for (const [tag, load] of Object.entries(translations)) addLanguage(tag as Language, await load());

export const LANGUAGES: readonly Language[] = [FIXED_LANGUAGE, ...(Object.keys(translations) as Language[])];
