/** Converts the Markdown of the manual to what the site shows and searches. */
import { posix } from 'node:path';
import Slugger from 'github-slugger';
import { Marked, Renderer, type MarkedToken, type Token } from 'marked';
import {
  addressInManual,
  manualPageName,
  type ManualGroup,
  type ManualPage,
  type ManualSection,
} from '#model/manual.ts';

/** The manual links to runs at the address of `consensus-lab serve`. */
const SERVED_SITE = /^http:\/\/(?:127\.0\.0\.1|localhost):4173\/(?=#|$)/;
/** Other tags are shown as text, so that a placeholder such as <protocol> does not disappear. */
const ALLOWED_TAGS = /&lt;(\/?(?:details(?: open)?|summary|kbd|br|sub|sup))&gt;/g;
const MAX_SUMMARY_LENGTH = 160;

const escapeHtml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');

/** Returns the address in the site of a link on the page at `path`, or null if the target is not part of the site. */
export function resolveLink(path: string, href: string): string | null {
  if (SERVED_SITE.test(href)) return href.replace(SERVED_SITE, '') || '#/';
  if (/^(https?:|mailto:|#\/|#[^#]*=)/.test(href)) return href;
  const [file = '', anchor] = href.split('#');
  const target = file === '' ? path : posix.join(posix.dirname(path), file);
  return isInManual(target) ? addressInManual(manualPageName(target), anchor) : null;
}

/** `path` is relative to `docs/`. The pages for contributors are read in the repository, and are not part of the site. */
export function isInManual(path: string): boolean {
  return path.endsWith('.md') && !path.startsWith('../') && !path.startsWith('contributing/');
}

/** `path` is relative to `docs/`. Both functions get the path of a picture relative to the page. */
export function renderPage(
  path: string,
  markdown: string,
  pictureAddress: (path: string) => string,
  readPicture: (path: string) => Buffer = () => Buffer.alloc(0),
): ManualPage {
  const slugger = new Slugger();
  const headings: { anchor: string; title: string }[] = [];
  let title = '';
  const renderer = new Renderer();
  renderer.heading = function ({ tokens, depth }) {
    const text = plainText(tokens);
    const anchor = slugger.slug(text);
    if (depth === 1 && title === '') {
      title = text;
      return '';
    }
    if (depth === 2) headings.push({ anchor, title: text });
    const link = `<a href="${addressInManual(manualPageName(path), anchor)}">${escapeHtml(text)}</a>`;
    return `<h${depth} data-section="${anchor}" tabindex="-1">${link}</h${depth}>\n`;
  };
  renderer.link = function ({ href, tokens }) {
    const [address, text] = [resolveLink(path, href), this.parser.parseInline(tokens)];
    if (address === null) return text;
    return `<a href="${escapeHtml(address)}"${address.startsWith('#') ? '' : ' target="_blank" rel="noreferrer"'}>${text}</a>`;
  };
  renderer.image = ({ href, text }) => {
    // The content security policy forbids pictures from other sites, so those become links.
    if (/^https?:/.test(href))
      return `<a href="${escapeHtml(href)}" target="_blank" rel="noreferrer">${escapeHtml(text)}</a>`;
    const attributes = `src="${pictureAddress(href)}" alt="${escapeHtml(text)}"${sizeAttributes(readPicture(href))}`;
    if (!href.endsWith('.svg')) return `<img ${attributes} loading="lazy">`;
    // A diagram loads with its page, so both are kept for offline use.
    return `<span data-diagram tabindex="0"><img ${attributes}></span>`;
  };
  // Wide code and tables scroll, so the keyboard must be able to reach them.
  renderer.code = ({ text }) => `<pre tabindex="0"><code>${escapeHtml(text)}</code></pre>\n`;
  renderer.table = function (token) {
    return `<div data-table tabindex="0">${Renderer.prototype.table.call(this, token)}</div>\n`;
  };
  renderer.html = ({ text }) => escapeHtml(text.replaceAll(/<!--[^]*?-->/g, '')).replaceAll(ALLOWED_TAGS, '<$1>');
  const html = new Marked().parse(markdown, { renderer, async: false });
  return { title: title || manualPageName(path), html, headings };
}

/** Reads the size of a PNG or an SVG. Reserving that space keeps a linked section from moving when the picture loads. */
function sizeAttributes(picture: Buffer): string {
  const isPng = picture.toString('latin1', 1, 4) === 'PNG';
  if (isPng) return ` width="${picture.readUInt32BE(16)}" height="${picture.readUInt32BE(20)}"`;
  return / width="\d+" height="\d+"/.exec(picture.toString())?.[0] ?? '';
}

export function splitIntoSections(markdown: string): readonly ManualSection[] {
  const slugger = new Slugger();
  const sections: { anchor: string; title: string; summary: string; text: string }[] = [];
  for (const token of new Marked().lexer(markdown)) {
    const text = plainText([token]).replaceAll(/\s+/g, ' ').trim();
    const last = sections.at(-1);
    if (token.type === 'heading') {
      const anchor = slugger.slug(text);
      sections.push({ anchor: last === undefined ? '' : anchor, title: text, summary: '', text: '' });
    } else if (last !== undefined) {
      last.text = `${last.text} ${text}`.trim();
      if (token.type === 'paragraph') last.summary ||= text.slice(0, MAX_SUMMARY_LENGTH);
    }
  }
  return sections.map((section) => ({
    ...section,
    summary: section.summary || section.text.slice(0, MAX_SUMMARY_LENGTH),
  }));
}

/** Reads `docs/README.md`, which has `## Group` headings and one `- [Title](file.md): description` item per page. */
export function parseContents(markdown: string): readonly ManualGroup[] {
  const groups: { title: string; pages: ManualGroup['pages'][number][] }[] = [];
  for (const token of new Marked().lexer(markdown) as MarkedToken[]) {
    if (token.type === 'heading' && token.depth === 2) groups.push({ title: plainText(token.tokens), pages: [] });
    if (token.type !== 'list') continue;
    for (const item of token.items) {
      const [link, ...rest] = new Marked().Lexer.lexInline(item.text) as MarkedToken[];
      if (link?.type !== 'link' || resolveLink('README.md', link.href)?.startsWith('#/docs/') !== true) continue;
      const text = plainText(rest).replace(/^:\s*/, '');
      groups.at(-1)?.pages.push({ name: manualPageName(link.href), title: plainText(link.tokens), text });
    }
  }
  return groups;
}

function plainText(tokens: readonly Token[]): string {
  return (tokens as readonly MarkedToken[])
    .map((token) => {
      if (token.type === 'html') return '';
      if (token.type === 'list') return token.items.map((item) => plainText(item.tokens)).join(' ');
      if (token.type === 'table')
        return token.rows.map((row) => row.map((cell) => plainText(cell.tokens)).join(' ')).join(' · ');
      if ('tokens' in token && token.tokens !== undefined) return plainText(token.tokens);
      return 'text' in token ? token.text.replaceAll('&lt;', '<') : ' ';
    })
    .join('');
}
