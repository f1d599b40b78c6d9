/** A message may contain the links to several runs, of which readers open only the first. */
import { undoMarkup } from './link-repair.ts';
import { hasSeveralWebPages, linkInWebPage } from './web-page.ts';

export function hasSeveralLinks(text: string): boolean {
  if (linkInWebPage(text) !== null) return hasSeveralWebPages(text);
  const runs = undoMarkup(text).match(/(?<=#s=)\d+\.[\w-]+/g) ?? [];
  // A label or a quotation may repeat a link, shortened or wrapped at another place.
  const longest = runs.reduce((a, b) => (b.length > a.length ? b : a), '');
  return runs.some((run) => !longest.startsWith(run));
}
