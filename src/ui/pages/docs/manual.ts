/** The manual, as `src/docs/site/plugin.ts` renders it. Each page is a chunk of its own. */
import { availableLanguages } from '#app/screen/languages.ts';
import { FIXED_LANGUAGE, type Language } from '#model/language.ts';
import { GLOSSARY_PATH, manualPageName, type ManualGroup, type ManualPage } from '#model/manual.ts';
import { awaited } from '#ui/shared/loading/lazy.tsx';

export const contents: readonly ManualGroup[] = Object.values(
  import.meta.glob<readonly ManualGroup[]>('/docs/README.md', { query: '?contents', import: 'contents', eager: true }),
).flat();

const loaders = new Map(
  Object.entries(
    import.meta.glob<ManualPage>(['/docs/**/*.md', '!/docs/contributing/**'], { query: '?page', import: 'page' }),
  ).map(([path, load]) => [manualPageName(path.slice('/docs/'.length)), load]),
);
const requested = new Map<string, Promise<ManualPage>>();

/** Returns the same promise each time, as React's `use` requires, or null if there is no such page. */
export function loadPage(name: string): Promise<ManualPage> | null {
  const load = loaders.get(name);
  if (load === undefined) return null;
  if (!requested.has(name))
    requested.set(
      name,
      awaited(load(), () => requested.delete(name)),
    );
  return requested.get(name)!;
}

export function hasPage(name: string): boolean {
  return loaders.has(name);
}

/** The manual is in English, except that a translation may have one page, which is named by its language tag. */
export function languageOfPage(name: string): Language {
  return availableLanguages().find((language) => language === name) ?? FIXED_LANGUAGE;
}

export function addressOfTerm(subject: string | null, term?: string): string {
  const query = new URLSearchParams({
    ...(subject !== null && { subject }),
    ...(term !== undefined && { section: term }),
  });
  return `#/docs/${GLOSSARY_PATH}${query.size === 0 ? '' : `?${query}`}`;
}
