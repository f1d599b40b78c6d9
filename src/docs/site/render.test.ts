import { expect, test } from 'vitest';
import { written } from '#docs/written.ts';
import { GLOSSARY_PATH, manualPageName } from '#model/manual.ts';
import { isInManual, parseContents, renderPage, resolveLink, splitIntoSections } from './render.ts';

const render = (markdown: string, path = 'guide.md') => renderPage(path, markdown, (picture) => `asset:${picture}`);

const files = new Map(
  written
    .map(({ path, text }) => [path.replaceAll('\\', '/'), text] as const)
    .filter(([path]) => path.startsWith('docs/'))
    .map(([path, text]) => [path.slice('docs/'.length), text] as const)
    .filter(([path]) => isInManual(path)),
);

/** Lists the links between pages whose page or section does not exist. */
function brokenLinks(sources: ReadonlyMap<string, string>): readonly string[] {
  const pages = new Map([...sources].map(([path, text]) => [manualPageName(path), render(text, path).html]));
  pages.set(GLOSSARY_PATH, '');
  return [...pages].flatMap(([from, html]) =>
    [...html.matchAll(/href="#\/docs\/?([^"?]*)(?:\?section=([^"]*))?"/g)]
      .filter(
        ([, name, anchor]) =>
          pages.get(name!)?.includes(anchor === undefined ? '' : `data-section="${decodeURIComponent(anchor)}"`) !==
          true,
      )
      .map(([link]) => `${from}: ${link}`),
  );
}

test('docs/README.md lists every page once, with a description', () => {
  const listed = parseContents(files.get('README.md')!).flatMap(({ pages }) => pages);
  const names = [...files.keys()].map(manualPageName).filter((name) => name !== '');
  expect(listed.map(({ name }) => name).toSorted()).toEqual(names.toSorted());
  expect(listed.filter(({ text }) => text === '')).toEqual([]);
});

test('every link between pages leads to a page and a section', { tags: 'slow' }, () => {
  expect(brokenLinks(files)).toEqual([]);
});

test('a broken link is reported', () => {
  const page = '# A\n## Here\n[1](#here) [2](#gone) [3](b.md)';
  expect(brokenLinks(new Map([['a.md', page]]))).toEqual(['a: href="#/docs/a?section=gone"', 'a: href="#/docs/b"']);
});

test.each([
  ['raft.md', '#/docs/reference/raft'],
  ['../locks.md#chubby', '#/docs/locks?section=chubby'],
  ['#run', '#/docs/reference/commands?section=run'],
  ['../README.md', '#/docs'],
  ['http://127.0.0.1:4173/#lesson=lease', '#lesson=lease'],
  ['#/raft/figure-8', '#/raft/figure-8'],
  ['https://raft.github.io/', 'https://raft.github.io/'],
  ['../../src/main.tsx', null],
  ['../../CONTRIBUTING.md', null],
  ['../contributing/architecture.md', null],
])('the link %s becomes %s', (href, address) => {
  expect(resolveLink('reference/commands.md', href)).toBe(address);
});

test('a page has its title, unique anchors, pictures and no unknown tags', () => {
  const { title, html, headings } = render(
    '# The `lab`\n<!-- note -->\n\n## Use\n## Use\nrun <protocol> [code](../src/a.ts) ![A ring](ring.png)\n\n<details><summary>Go</summary>\n',
  );
  expect(title).toBe('The lab');
  expect(headings.map(({ anchor }) => anchor)).toEqual(['use', 'use-1']);
  expect(html).toContain('run &lt;protocol&gt; code <img src="asset:ring.png" alt="A ring"');
  expect(html).toContain('<details><summary>Go</summary>');
  expect(html).not.toMatch(/note|<h1/);
});

test('a message diagram has its size, and a box that the keyboard can scroll', () => {
  const { html } = renderPage('guide.md', '![Votes](raft.svg)', String, () =>
    Buffer.from('<svg width="12" height="5"/>'),
  );
  expect(html).toContain('<span data-diagram tabindex="0"><img src="raft.svg" alt="Votes" width="12" height="5">');
});

test('a screenshot has its size before it has loaded', () => {
  const header = Buffer.from('89504e470d0a1a0a0000000d494844520000044c0000026c', 'hex');
  const { html } = renderPage('guide.md', '![A card](card.png)', String, () => header);
  expect(html).toContain('<img src="card.png" alt="A card" width="1100" height="620" loading="lazy">');
});

test('sections have plain text for the search', () => {
  expect(splitIntoSections('# A\nSee **this**.\n## B c\n| x |\n|---|\n| `y` |')).toEqual([
    { anchor: '', title: 'A', summary: 'See this.', text: 'See this.' },
    { anchor: 'b-c', title: 'B c', summary: 'y', text: 'y' },
  ]);
});
