/**
 * The Vite plugin that turns the files of `docs/` into modules. The query selects the export: `?page`, `?sections` or
 * `?contents`. `ui/pages/docs` imports them.
 *
 * Each page is a chunk of its own, and `docs/README.md` is the table of contents. Links to files outside the manual
 * become plain text. To link to a run, write `http://127.0.0.1:4173/#/raft/figure-8`.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join, posix, relative } from 'node:path';
import type { Plugin } from 'vite';
import { parseContents, renderPage, splitIntoSections } from './render.ts';

export function manual(): Plugin {
  let root = '';
  return {
    name: 'manual',
    enforce: 'pre',
    configResolved: (config) => void (root = config.root),
    transform: {
      filter: { id: /\.md\?.*\b(page|sections|contents)\b/ },
      handler(markdown, id) {
        const [file = '', query] = id.split('?');
        const path = relative(join(root, 'docs'), file).replaceAll('\\', '/');
        return { code: moduleFor(root, path, markdown, new URLSearchParams(query)), map: null, moduleType: 'js' };
      },
    },
  };
}

function moduleFor(root: string, path: string, markdown: string, query: URLSearchParams): string {
  if (query.has('contents')) return `export const contents = ${JSON.stringify(parseContents(markdown))};`;
  if (query.has('sections')) {
    // The search already has the scenarios, rules and settings that a protocol's reference page lists.
    const isProtocol = existsSync(join(root, 'src/protocols', posix.basename(path, '.md'), 'index.ts'));
    // Fixed bugs would crowd out the answers about today's behaviour.
    const isOpeningOnly = (isProtocol && path.includes('/')) || path === 'reference/corrections.md';
    const sections = splitIntoSections(markdown);
    return `export const sections = ${JSON.stringify(isOpeningOnly ? sections.slice(0, 1) : sections)};`;
  }
  // Pictures are imported, so that Vite copies them and their addresses work under any base path.
  const pictures: string[] = [];
  const readPicture = (picture: string): Buffer => readFileSync(join(root, 'docs', path, '..', picture));
  const page = renderPage(path, markdown, (picture) => `@picture-${pictures.push(picture) - 1}@`, readPicture);
  const imports = pictures.map((picture, i) => `import picture${i} from ${JSON.stringify(`./${picture}?url`)};\n`);
  return `${imports.join('')}export const page = ${JSON.stringify(page).replaceAll(/@picture-(\d+)@/g, '" + picture$1 + "')};`;
}
