import { expect, test } from 'vitest';
import type { MoveDocument, PlaceDocument } from '#cli/documents.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

const FILES = {
  keys: 'x\ny\nz\n',
  hosts: '# cache\r\na\r\n\r\n b:2 \r\n',
  'more.csv': 'c,d\n',
  'none.txt': '\n',
  '-': 'a\nb\n',
};

const call = (...args: readonly string[]) => commandLine([...args, '--json'], { files: FILES });
const place = (nodes: string) => call('place', 'ring', '--nodes', nodes, '--keys', 'keys');

test.each([
  ['3', ['n1', 'n2', 'n3']],
  ['3=1', ['3']],
  ['hosts', ['a', 'b']],
  ['-', ['a', 'b']],
  ['a,more.csv', ['a', 'c', 'd']],
  ['hosts,b', ['hosts', 'b']],
  ['more.csv=1', ['more.csv']],
  ['cache.example.com', ['cache.example.com']],
  ['a b=2 c=3', ['a', 'b', 'c']],
  ['a; b;c', ['a', 'b', 'c']],
  ['a\nb\n', ['a', 'b']],
])('--nodes %j lists %j', async (nodes, names) => {
  const { out, err } = await place(nodes);
  expect([Object.keys((JSON.parse(out) as PlaceDocument).loads), err]).toEqual([names, '']);
});

test('a weight keeps a name with spaces whole', async () => {
  expect(JSON.parse((await place('my node=1')).out)).toHaveProperty('loads', { 'my node': 3 });
});

test('a file gives the same answer as its list', async () => {
  expect(await place('hosts')).toEqual(await place('a,b:2'));
});

test.each([
  ['3', '4', 1 / 4],
  ['1,2', '2', 1 / 2],
  ['hosts,b', 'hosts', 1 / 2],
])('move --from %s --to %s must move a share of %d', async (from, to, least) => {
  const { out } = await call('move', 'ring', '--from', from, '--to', to, '--keys', 'keys');
  const document = JSON.parse(out) as MoveDocument;
  expect(document.least).toBeCloseTo(least);
});

test.each([
  ['nodes.txt', '--nodes: there is no file nodes.txt; for a node with this name, write nodes.txt=1'],
  ['none.txt', 'the file lists no nodes'],
  ['0', '--nodes'],
  ['10001', '10000'],
])('--nodes %s is refused', async (nodes, message) => {
  expect(await place(nodes)).toEqual({ code: 2, out: '', err: expect.stringContaining(message) });
});

test('nodes and keys cannot share stdin', async () => {
  expect((await call('place', 'ring', '--nodes', '-', '--keys', '-')).err).toContain('cannot both come from stdin');
});
