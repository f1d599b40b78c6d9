/** Fills in the template of a saved page. All that is added is ASCII in short lines, like the template. */
import { RUN_ELEMENT } from './web-page.ts';

/** `core` has only the five core subjects. Some hosts add scripts to every `.html` file that they serve. */
export const TEMPLATE_FILES = { core: 'web-page-core.txt', full: 'web-page.txt' } as const;

export type TemplateKind = keyof typeof TEMPLATE_FILES;

export const RUN_META = 'consensus-lab-run';

const MAX_TITLE_LENGTH = 100;

export interface PageContent {
  /** The run's link, including its `#`. Commands read only this. */
  readonly fragment: string;
  readonly title?: string;
  /** The HTML of the `article` that tells the run where scripts cannot run. */
  readonly summary?: string;
  /** The address with which the file's links begin. */
  readonly site?: string | null;
}

/** `template` may also be a saved page, whose content is replaced. */
export function writeWebPage(
  template: string,
  { fragment, title = 'Consensus Lab', summary, site }: PageContent,
): string {
  const link = wrapLines(fragment.replace(/[^!-~]|["<>]/gu, encodeURIComponent)).replaceAll('&', '&amp;');
  const address = site ? `<meta name="public-url" content="${escapeHtml(site)}">\n` : '';
  return template
    .replace(/<meta name="public-url"[^>]*>/g, (old) => (site ? '' : old))
    .replace(RUN_ELEMENT, () => `${address}<meta name="${RUN_META}" content="${link}"`)
    .replace(
      /<title>.*?<\/title>/s,
      () => `<title>${escapeHtml(Array.from(title).slice(0, MAX_TITLE_LENGTH).join(''))}</title>`,
    )
    .replace(/<article id="summary".*?<\/article>/s, () => summary ?? '<article id="summary"></article>');
}

/** Mail allows at most 998 characters in a line. */
export function wrapLines(text: string): string {
  return text.replace(/.{500}/g, '$&\n');
}

function escapeHtml(text: string): string {
  return text.replace(/[^ -~]|["&<>]/gu, (character) => `&#${character.codePointAt(0)};`);
}

/** The line breaks are inside comments, so that they add no spaces. */
export function textToHtml(text: string): string {
  return (escapeHtml(text).match(/.{1,400}(?<!&#?\d*)/g) ?? []).join('<!--\n-->');
}

/** Returns '' if the page has no note. */
export function noteInWebPage(page: string): string {
  return (/<p class="note">(.*?)<\/p>/s.exec(page)?.[1] ?? '')
    .replace(/<!--\s*-->/g, '')
    .replace(/&#(\d{1,6});/g, (_, code: string) => String.fromCodePoint(Number(code)));
}
