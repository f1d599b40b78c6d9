/** Compares `place` and `move` with tables recorded from real programs. Each table's header has the matching command. */
import { expect, test } from 'vitest';
import type { MoveDocument, PlaceDocument } from '#cli/documents.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

const files = import.meta.glob<string>('./testdata/*.tsv', { eager: true, import: 'default', query: '?raw' });
const TABLES = new Map(Object.entries(files).map(([path, text]) => [/([\w-]+)\.tsv$/.exec(path)![1]!, text]));

/** The lab does not model these variants, so its answer must say what it assumes instead. */
const OTHER_VARIANTS = new Map([
  ['cassandra-two-data-centres', 'one replication factor for all zones'],
  ['guava-murmur3-32', 'Guava differs for negative numbers, 32-bit hashes'],
  ['nginx-plain-down', 'nginx rehashes instead'],
]);

async function replay(name: string) {
  const [, , command, columns, ...lines] = TABLES.get(name)!.trimEnd().split('\n');
  const rows = lines.map((line) => line.split('\t') as [key: string, first: string, second?: string]);
  const line = command!.replace('# command: consensus-lab ', '').replaceAll("'", '"');
  const { code, out, err } = await commandLine(`${line} --json`, {
    files: { 'keys.txt': rows.map(([key]) => key).join('\n') },
  });
  expect([code, err]).toEqual([0, '']);
  const document = JSON.parse(out) as PlaceDocument | MoveDocument;
  const list = (nodes: readonly string[]) => (columns!.includes('any order') ? nodes.toSorted() : nodes).join() || '-';
  const wrong = rows.filter(([key, first, second]) => {
    if ('moved' in document)
      return document.keys[key]?.join() !== (first === second ? undefined : `${first},${second}`);
    return list(document.replicas?.[key] ?? [document.owners[key]!]) !== list(first.split(','));
  });
  return { document, rows, wrong };
}

test.each([...TABLES.keys()].filter((name) => !OTHER_VARIANTS.has(name)))('%s agrees on every key', async (name) => {
  const { rows, wrong } = await replay(name);
  expect(rows.length).toBeGreaterThanOrEqual(100);
  expect(wrong).toEqual([]);
});

test.each([...OTHER_VARIANTS])('%s differs, and the answer states its assumption', async (name, assumption) => {
  const { document, wrong } = await replay(name);
  expect(wrong).not.toEqual([]);
  expect(document.assumes).toContain(assumption);
});

test('the lost copies are those that Cassandra’s driver reports', async () => {
  const { document, rows } = await replay('cassandra-down');
  const withFewer = (count: number) => rows.filter(([, live]) => live.split(',').length < count).length;
  expect(withFewer(2)).toBeGreaterThan(0);
  expect(document.lost).toEqual({ someCopy: withFewer(3), majority: withFewer(2), everyCopy: 0 });
});
