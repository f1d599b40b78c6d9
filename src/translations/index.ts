/** Finds the translations. Each is a folder here, named by its language tag; see `docs/contributing/translating.md`. */
import type { TranslationLoaders } from '#app/screen/languages.ts';
import type { Translation } from '#model/language.ts';

const loaders = import.meta.glob<Translation>('./*/index.ts', { import: 'translation' });

export const translations: TranslationLoaders = Object.fromEntries(
  Object.entries(loaders).map(([path, load]) => [path.split('/')[1]!, load]),
);
