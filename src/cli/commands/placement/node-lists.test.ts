import { expect, test } from 'vitest';
import type { MoveDocument, PlaceDocument } from '#cli/documents.ts';
import { place as placeKeys } from '#library/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

const FILES = {
  keys: 'x\ny\nz\n',
  hosts: '# cache\r\na\r\n\r\n b:2 \r\n',
  'more.csv': 'c,d\n',
  'none.txt': '\n',
  'pool.yml': 'cache:\n  - 192.0.2.1:11211\n  - 192.0.2.2:11211\n',
  'ketama.servers': '192.0.2.1:11211\t300\n192.0.2.2:11211\t100\n',
  'pools.yml': 'cache:\n  - a\nweb:\n  - b\n',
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

test('quotes keep a name with spaces whole', async () => {
  expect(JSON.parse((await place('"my node"')).out)).toHaveProperty('loads', { 'my node': 3 });
});

test.each([
  ['hosts', 'a,b:2'],
  ['pool.yml', '192.0.2.1:11211,192.0.2.2:11211'],
  ['ketama.servers', '192.0.2.1:11211=300,192.0.2.2:11211=100'],
] as const)('the file %s gives the same answer as %s, also in the library', async (file, list) => {
  const typed = await place(list);
  expect([await place(file), typed.code]).toEqual([typed, 0]);
  expect(placeKeys('ring', { nodes: FILES[file], keys: FILES.keys })).toEqual(JSON.parse(typed.out));
});

test('the library takes the strings of an array as they are', () => {
  expect(placeKeys('ring', { nodes: ['b:2'], keys: [' a', ''] }).owners).toEqual({ ' a': 'b:2', '': 'b:2' });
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
  ['pools.yml', "--nodes: pools.yml: line 3: 'web:' starts a second list"],
  ['0', '--nodes'],
  ['10001', '10000'],
])('--nodes %s is refused', async (nodes, message) => {
  expect(await place(nodes)).toEqual({ code: 2, out: '', err: expect.stringContaining(message) });
});

test('nodes and keys cannot share stdin', async () => {
  expect((await call('place', 'ring', '--nodes', '-', '--keys', '-')).err).toContain('cannot both come from stdin');
});
