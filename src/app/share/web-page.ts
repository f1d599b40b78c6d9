/** A run saved as one web page: the template that `tools/web-page` builds, with the run's link in a `meta` element. */

export const RUN_ELEMENT = /<meta\s+name="consensus-lab-run"\s+content="([^"]*)"/;

/** Reads the link's fragment without running the page. Returns null if the text is not a saved page. */
export function linkInWebPage(text: string): string | null {
  return linksInWebPages(text)[0]?.link ?? null;
}

/** Finds the link of each saved page in a text that may join several. `index` is its position in the text. */
export function linksInWebPages(text: string): readonly { readonly link: string; readonly index: number }[] {
  if (!/^\s*</.test(text)) return [];
  return [...text.matchAll(new RegExp(RUN_ELEMENT, 'g'))].map(({ 1: content, index }) => ({
    link: content!.replace(/\s/g, '').replaceAll('&amp;', '&'),
    index,
  }));
}

/** Whether the text joins saved pages with different links. */
export function hasSeveralWebPages(text: string): boolean {
  return new Set(linksInWebPages(text).map(({ link }) => link)).size > 1;
}

/** What `tools/web-page/loader.ts` tells the lab in a saved page. */
export interface SavedPage {
  readonly html: string;
  readonly title: string;
  readonly note: string;
  /** It has only the core subjects, and no editor. */
  readonly isCore: boolean;
  /** Whether the reader came to the current address from the saved run, and not through another link. */
  isFromSavedRun(): boolean;
  openSavedRun(): void;
  /** What every history entry must hold, so that a reload knows which saved run it came from. */
  markOfEntry(): object;
}
