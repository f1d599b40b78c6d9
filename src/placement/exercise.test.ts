import { expect, test } from 'vitest';
import { findDoubt, readKeys, readServers } from './exercise.ts';
import { readEntries, readRingSize, writeEntries } from './read-positions.ts';

const read = (text: string): string =>
  readServers(text, 2048)
    .map(({ id, positions }) => `${id}@${positions!.join('+')}`)
    .join(' ');

test.each([
  '0,16,32',
  '0 16 32',
  'a node at 0, a node at 16, hash = 32',
  'Node: 0, 16, 32',
  '\ufeff0\r\n16\r\n\r\n32\r\n',
  'Nodes at 0, 16, and 32.',
  'nodes = {0; 16; 32}',
  '０，１６、３２',
  'position\n00\n0x10\n32.0',
  '# Exercise 3\n- 0°\n- 16°\n- 32°',
])('%j lists three positions', (text) => {
  expect(read(text)).toBe('0@0 16@16 32@32');
});

test.each([
  'A=0,B=16',
  'A = 0  B = 16',
  'A:0; B: 16',
  'A@0 B@16',
  'A is at position 0 and B at 16.',
  'A -> 0\nB → 16',
  'A (0), B(16)',
  'h(A) = 0, hash("B") = 16',
  'A 0\nB   16',
  'A,0\nB,16',
  '0 A, 16 → B',
  'A\t0\nB\t16',
  '1. A: 0\n2. B: 16',
  '{"A": 0, "B": [16]}',
  'sep=;\n"Server";"Position"\n"A";"0"\n;\n"B";"16"',
  'Token,Node\n0,A\n16,B',
  '| Node | Hash value |\n|---|--:|\n| A | 0 |\n| B | 16 |',
  'Servers:\nA=0\nB=16',
])('%j names two servers', (text) => {
  expect(read(text)).toBe('A@0 B@16');
});

test.each([
  ['N8 N14, N21', 'N8@8 N14@14 N21@21'],
  ['node 0, node 16', 'node 0@0 node 16@16'],
  ['Node 1: 10, Node 2: 25', 'Node 1@10 Node 2@25'],
  ['N1,10\nNode 2,25', 'N1@10 Node 2@25'],
  ['id,position\n1,10\n2,25', '1@10 2@25'],
  ['A: 10, 40, 70\nB: 20', 'A@10+40+70 B@20'],
  ['A=10,40; B=20', 'A@10+40 B@20'],
  ['A=10, B=20, A=40', 'A@10+40 B@20'],
  ['10.0.0.1:80=58.8', '10.0.0.1:80@58.8'],
  ['| Machine | Ring positions |\n|---|---|\n| A | 8, 44 |\n| B | 21, 70 |', 'A@8+44 B@21+70'],
  ['| name | position |\n| A | 8, 44 |', 'A@8+44'],
  ['Tokens held\tHost\n8, 44\tA', 'A@8+44'],
  ['Host;Hashes\nA;8, 44', 'A@8+44'],
  ['A -> 8, 44; B → 21, 70', 'A@8+44 B@21+70'],
  ['rack (a) 1=10, rack (a) 2 (20), db:main east=30', 'rack (a) 1@10 rack (a) 2@20 db:main east@30'],
  ['node 1 at 5\nnode 2 at 9', 'node 1@5 node 2@9'],
  ['node at 5\nhash = 9', '5@5 9@9'],
  ['100,200,300', '100@100 200@200 300@300'],
])('%j is %s', (text, servers) => {
  expect(read(text)).toBe(servers);
});

test.each([
  ['', 'no-entries'],
  ['n1,n2', 'no-position'],
  ['0,2048', 'off-the-ring'],
  ['A=-1', 'off-the-ring'],
  ['A=5,B=5', 'taken-position'],
  ['5,5', 'repeated-position'],
  ['A=0,B=16,24', 'not-a-position'],
  ['A 0 B 16', 'not-a-position'],
  ['A at 0 B at 16', 'not-a-position'],
  ['node 5, 20', 'not-a-position'],
  ['node,position,weight\nA,5,2', 'two-columns'],
  ['node,position\n7,n/a', 'no-position-in-row'],
  ['A (90°) B (180°)', 'not-a-position'],
  ['A(90)B(180)', 'not-a-position'],
  ['A:0x10 B:0x20', 'not-a-position'],
  ['A (hash=10)', 'not-a-position'],
  ['Node\t1\t2\t3\nPosition\t10\t40\t70', 'two-columns'],
  ['| Machine | 1 | 2 | 3 |\n| Hash value | 10 | 40 | 70 |', 'two-columns'],
  ['name\tposition\nA\t58,8', 'comma-in-number'],
  ['0101', 'not-a-position'],
  ['0-15', 'not-a-position'],
  ['Exercise 3\n0\n16', 'not-a-position'],
  ['A=1,500', 'comma-in-number'],
  ['A;58,8', 'comma-in-number'],
  ['1,10\n2,25', 'two-columns'],
  ['node,hash,angle\nA,99,5', 'two-columns'],
])('%j is refused as %s', (text, error) => {
  expect(() => read(text)).toThrow(error);
});

test('keys may share a position, but a key has only one', () => {
  expect(Object.fromEntries(readKeys('x=5, y=5, K7', 8))).toEqual({ x: 5, y: 5, K7: 7 });
  for (const text of ['x=5, x=6', 'x=5, 6']) expect(() => readKeys(text, 8)).toThrow('several-positions');
});

test('a ring size is a whole number or a power', () => {
  expect(['64', '2^6', '２**６', '360°', '1'].map(readRingSize)).toEqual([64, 64, 64, 360, 1]);
  for (const text of ['', '0', '6.5', '2^160', '0-63']) expect(() => readRingSize(text)).toThrow('no-ring-size');
});

test.each(['A', '7', 'N8', 'keys', 'a, b', 'say "x"', 'x=y', '#1', '[::1]', 'a and b', '节点'])(
  'the name %s is read as it was written',
  (name) => {
    const entries = [
      { name, positions: [2.5] },
      { name: 'z', positions: [3] },
    ];
    expect(readEntries(writeEntries(entries), 8)).toEqual(entries);
  },
);

test.each([
  ['A#1=10, A#2=35, B#1=50, B#2=90', 'numberedNames'],
  ['A1=10, A2=35, B1=50', 'numberedNames'],
  ['S1-0=10, S1-1=35, S2-0=50, S2-1=90', 'numberedNames'],
  ['Node IDs: 4, 20, 41', 'oneServer'],
  ['Peer 1, Peer 5, Peer 12', 'oneServer'],
  ['N8, N14, N15, N21', null],
  ['A=10, A=35, B=50', null],
  ['10.0.0.1=1, 10.0.0.2=2, 10.0.1.1=3', null],
])('the doubt about %j is %s', (text, doubt) => {
  expect(findDoubt(readServers(text, 360))).toBe(doubt);
});
