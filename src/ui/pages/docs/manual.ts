/** The manual, as `src/docs/site/plugin.ts` renders it. Each page is a chunk of its own. */
import { GLOSSARY_PATH, manualPageName, type ManualGroup, type ManualPage } from '#model/manual.ts';
import { awaited } from '#ui/shared/loading/lazy.tsx';

export const contents: readonly ManualGroup[] = Object.values(
  import.meta.glob<readonly ManualGroup[]>('/docs/README.md', { query: '?contents', import: 'contents', eager: true }),
).flat();

const loaders = new Map(
  Object.entries(import.meta.glob<ManualPage>('/docs/**/*.md', { query: '?page', import: 'page' })).map(
    ([path, load]) => [manualPageName(path.slice('/docs/'.length)), load],
  ),
);
const requested = new Map<string, Promise<ManualPage>>();

/** Returns the same promise each time, as React's `use` requires, or null if there is no such page. */
export function loadPage(name: string): Promise<ManualPage> | null {
  const load = loaders.get(name);
  if (load === undefined) return null;
  if (!requested.has(name)) requested.set(name, awaited(load()));
  return requested.get(name)!;
}

export function addressOfTerm(subject: string | null, term?: string): string {
  const query = new URLSearchParams({
    ...(subject !== null && { subject }),
    ...(term !== undefined && { section: term }),
  });
  return `#/docs/${GLOSSARY_PATH}${query.size === 0 ? '' : `?${query}`}`;
}
