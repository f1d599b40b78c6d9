/** Every citation leads to an entry, and every entry is cited. */
import { expect, test } from 'vitest';
import { written } from '#docs/written.ts';
import { SCHEMES } from '#placement/schemes/schemes.ts';
import { draftPlugins, plugins } from '#protocols/index.ts';
import { partsOf, REFERENCES } from './references.ts';

const loaded = await Promise.all([...plugins, ...draftPlugins()].map(({ load }) => load()));
const sources = [
  ...loaded.flatMap(({ notes, rules, properties }) =>
    [...Object.values(notes), ...rules, ...properties].map(({ source }) => source),
  ),
  ...SCHEMES.map(({ source }) => source),
];
const texts = Object.entries(
  import.meta.glob<string>('/src/**/strings/{en,guides}*.ts', { eager: true, import: 'default', query: '?raw' }),
);

/** Finds names that look like a bug report or a file but have no entry. */
function unknownIn(text: string): readonly string[] {
  const named = text.match(/(?:\w+ PR|[\w/.-]+ ?)#\d+|\b[A-Z]{4,}-\d+|\w+\.(?:java|tla)\b/g) ?? [];
  return named.filter((name) => partsOf(name)[0]!.reference === null);
}

/** Matches citations like 'Herlihy and Wing 1990'. */
const AUTHORS = /\p{Lu}\p{Ll}+(?:,? (?:and|&|et|al\.|others|\p{Lu}\p{L}+))* (?:19|20)\d\d(?!\d)/gu;

test('a citation in a Chinese text needs no spaces, and ends at full-width punctuation', () => {
  const cited = partsOf('依据Raft §5.2；另见（Raft §5.4）。').filter(({ reference }) => reference !== null);
  expect(cited.map(({ text }) => text)).toEqual(['Raft §5.2', 'Raft §5.4']);
});

test('each part of a citation names an entry', { tags: 'slow' }, () => {
  expect(sources.length).toBeGreaterThan(400);
  const parts = [...new Set(sources)].flatMap((source) => source.split('; '));
  const unknown = parts.filter((part) => partsOf(part).every(({ reference }) => reference === null));
  expect(unknown, 'add these sources to src/app/site/references/table.ts').toEqual([]);
  expect(sources.flatMap((source) => unknownIn(source))).toEqual([]);
});

test('every work mentioned in the page’s text has an entry', { tags: 'slow' }, () => {
  const named = texts.flatMap(([path, text]) => (text.match(AUTHORS) ?? []).map((name) => ({ path, name })));
  expect(named.length).toBeGreaterThan(3);
  expect(named.filter(({ name }) => partsOf(name)[0]!.reference === null)).toEqual([]);
});

test('citations in the handwritten docs link to their entries', () => {
  const pages = written.filter(({ path }) => !path.startsWith('docs/reference'));
  const bare = pages.flatMap(({ path, text }) => {
    const plain = text.replaceAll(/```[^]*?```|`[^`]*`|\[[^\]]*\]\([^)]*references\.md#[^)]*\)/g, '');
    return (plain.match(new RegExp(`§\\d[\\d.]*|${AUTHORS.source}`, 'gu')) ?? []).map((name) => `${path}: ${name}`);
  });
  expect(bare).toEqual([]);
});

test('a citation without an entry is detected', () => {
  expect(unknownIn('Raft §3.4; otherdb#12, OTHER-1 and Foo.tla')).toEqual(['otherdb#12', 'OTHER-1', 'Foo.tla']);
  expect(unknownIn('Raft §9.6; hashicorp/raft #606; CUBRID PR#7554; KAFKA-20895; Vote.java, equals')).toEqual([]);
});

test('every entry is complete and cited', { tags: 'slow' }, () => {
  const { works, reports } = REFERENCES;
  const all = [...works, ...reports];
  expect(works.filter(({ by, title }) => by === '' || title === '')).toEqual([]);
  expect(all.filter(({ url }) => !URL.canParse(url))).toEqual([]);
  expect(new Set(all.map(({ name }) => name)).size).toBe(all.length);
  const everything = [...sources, ...texts.map(([, text]) => text), ...written.map(({ text }) => text)];
  const cited = new Set(everything.flatMap((text) => partsOf(text).map(({ reference }) => reference)));
  expect(all.filter((reference) => !cited.has(reference)).map(({ name }) => name)).toEqual([]);
});

test.each([
  ['Raft §3.6.1 with §3.6.3', ['Raft §3.6.1 with §3.6.3']],
  ['Skeen §4, BHG §7.5', ['Skeen §4', 'BHG §7.5']],
  ['Skeen ’82; BHG §7.5, recovery', ['Skeen ’82', 'BHG §7.5, recovery']],
  ['Raft §4.1, erratum of 2015', ['Raft §4.1', 'erratum of 2015']],
  ['ZOOKEEPER-1732; Vote.java, equals', ['ZOOKEEPER-1732', 'Vote.java, equals']],
  ['one order explains every result (Lamport 1979).', ['Lamport 1979']],
  ['BHG §7.3; of the lab', ['BHG §7.3']],
  ['unRaft and Rafting', []],
])('%s', (text, links) => {
  const parts = partsOf(text);
  expect(parts.filter(({ reference }) => reference !== null).map((part) => part.text)).toEqual(links);
  expect(parts.map((part) => part.text).join('')).toBe(text);
});
