/** The text of the whole manual. Only the search loads it. */
import type { Language } from '#model/language.ts';
import { manualPageName, type ManualSection } from '#model/manual.ts';

type SectionsByPage = ReadonlyMap<string, readonly ManualSection[]>;

const english: SectionsByPage = new Map(
  Object.entries(
    import.meta.glob<readonly ManualSection[]>(['/docs/**/*.md', '!/docs/contributing/**', '!/docs/zh-Hans.md'], {
      query: '?sections',
      import: 'sections',
      eager: true,
    }),
  ).map(([path, sections]) => [manualPageName(path.slice('/docs/'.length)), sections]),
);

const translated = import.meta.glob<readonly ManualSection[]>('/docs/zh-Hans.md', {
  query: '?sections',
  import: 'sections',
});

/** The English pages, and the page in this language if there is one. */
export async function loadSections(language: Language): Promise<SectionsByPage> {
  const load = translated[`/docs/${language}.md`];
  return load === undefined ? english : new Map([...english, [language, await load()]]);
}
