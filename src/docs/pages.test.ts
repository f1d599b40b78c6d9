/** Checks that code quoted in the docs matches the source, and that all links resolve. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { plugins } from '#protocols/index.ts';
import { root } from '#setup/dependencies.mjs';
import { anchorOf } from './markdown.ts';
import { written, type Written } from './written.ts';

test('the page on adding a protocol quotes the smallest one', () => {
  const folder = join(root, 'src/protocols/skeleton');
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.ts'));
  const code = files.map((path) => readFileSync(join(folder, path), 'utf8')).join('\n');
  const page = readFileSync(join(root, 'docs/contributing/add-a-protocol.md'), 'utf8');
  const quotes = [...page.matchAll(/```ts\n([^]*?)```/g)].map(([, quote]) => quote!);
  expect(quotes.length).toBeGreaterThan(3);
  for (const quote of quotes) expect(code).toContain(quote);
});

test('the page on adding a command quotes a real one', () => {
  const page = readFileSync(join(root, 'docs/contributing/add-a-command.md'), 'utf8');
  const [, quote] = /```ts\n([^]*?)```/.exec(page)!;
  expect(readFileSync(join(root, 'src/cli/commands/shrink.ts'), 'utf8')).toContain(quote);
});

test.each(written)('the links in $path resolve', ({ path, text }) => {
  const links = [...text.replaceAll(/```[^]*?```/g, '').matchAll(/\]\(([^)\s]+)\)/g)].map(([, link]) => link!);
  expect(links.filter((link) => !/^https?:/.test(link) && !leadsSomewhere(path, link))).toEqual([]);
});

test('every link to a scenario names one that exists', { tags: 'slow' }, async () => {
  const missing = [];
  for (const { name, load } of plugins) {
    const known = (await load()).scenarios.map(({ id }) => id);
    for (const { path, text } of written)
      for (const [link, id] of text.matchAll(new RegExp(`4173/#/${name}/([\\w-]+)`, 'g')))
        if (!known.includes(id!)) missing.push(`${path}: ${link}`);
  }
  expect(missing).toEqual([]);
});

test('CONTRIBUTING.md lists every page for contributors', () => {
  const contributing = readFileSync(join(root, 'CONTRIBUTING.md'), 'utf8');
  const pages = readdirSync(join(root, 'docs/contributing'));
  expect(pages.filter((name) => !contributing.includes(`](docs/contributing/${name})`))).toEqual([]);
});

test('every page that uses npx links to the installation', () => {
  const pages = written.filter(({ path, text }) => text.includes('npx consensus-lab') && !path.endsWith('install.md'));
  expect(pages.filter(({ text }) => !text.includes('install.md)')).map(({ path }) => path)).toEqual([]);
});

test('a broken link is detected', () => {
  expect(['guide.md', 'guide.md#search', '../README.md'].map((link) => leadsSomewhere('docs/keys.md', link))).toEqual([
    true,
    true,
    true,
  ]);
  expect(['guides/a.md', 'guide.md#nothing', '#nothing'].map((link) => leadsSomewhere('docs/guide.md', link))).toEqual([
    false,
    false,
    false,
  ]);
});

function leadsSomewhere(from: string, link: string): boolean {
  const [file = '', anchor] = link.split('#');
  const path = file === '' ? from : relative(root, join(root, dirname(from), file));
  if (!existsSync(join(root, path))) return false;
  return anchor === undefined || anchorsOf(written.find((page) => page.path === path)).includes(anchor);
}

function anchorsOf(page: Written | undefined): readonly string[] {
  return [...(page?.text ?? '').matchAll(/^#+ (.*)$/gm)].map(([, heading]) => anchorOf(heading!));
}
