import { expect, test } from 'vitest';
import { cli } from '#cli/strings/strings.ts';
import { asBadInput } from '#library/place.ts';
import { splitNodeList } from './node-list.ts';
import { readMembers } from './nodes.ts';

const read = (...lists: readonly string[]): readonly string[] =>
  asBadInput(() => readMembers(lists.map((text) => splitNodeList(text))))
    .flat()
    .map(({ id, weight }) => `${id} ${weight}`);

test('the examples in help nodes are parsed as described', () => {
  expect(cli.help.nodesLines.map(([example]) => read(example).join('; '))).toEqual([
    'a 1; b 2',
    '10.0.1.1:11211 600',
    '10.0.1.1 600',
    '10.0.1.1:80 1; cache:11211 1',
    '127.0.0.1:90 1; 127.0.0.1:91 1',
    'a 80; b 20',
    '127.0.0.1:90 1',
    'beta 2048',
    '[::1]:6379 1',
  ]);
});

test.each([
  ['node1:5000', 'node1:5000 1'],
  ['10.0.0.1:80,10.0.0.2:443,10.0.0.3:8080', '10.0.0.1:80 1; 10.0.0.2:443 1; 10.0.0.3:8080 1'],
  ['cache1:11212,cache2:11212,c', 'cache1:11212 1; cache2:11212 1; c 1'],
  ['a:80,b:443', 'a:80 1; b:443 1'],
  ['a:1024,b:65535', 'a:1024 1; b:65535 1'],
  ['a:1023,b:65536', 'a 1023; b 65536'],
  ['a:443,b:1023,c:0.5', 'a 443; b 1023; c 0.5'],
  ['a:8080,b=2,c:11211:3,d:1,d:2', 'a:8080 1; b 2; c:11211 3; d:1 1; d:2 1'],
  ['a:2,b=8080,c:11211:2000,d:80,d:443', 'a 2; b 8080; c:11211 2000; d:80 1; d:443 1'],
  ['2001:db8:0:0:0:0:0:1,::1:6379,::1:11211', '2001:db8:0:0:0:0:0:1 1; ::1:6379 1; ::1:11211 1'],
  ['fe80::1:11211', 'fe80::1:11211 1'],
  ['a:1.5', 'a 1.5'],
  ['localhost:7000', 'localhost:7000 1'],
  ['localhost:7000:2', 'localhost:7000 2'],
  ['localhost:7', 'localhost 7'],
  ['memcached.example:11211', 'memcached.example:11211 1'],
  ['10.0.1.1:70000', '10.0.1.1 70000'],
  ['10.0.1.1:1024.5', '10.0.1.1 1024.5'],
  ['10.0.1.1:11211=6000', '10.0.1.1:11211 6000'],
  ['fe80::1', 'fe80::1 1'],
  ['[fe80::1]', '[fe80::1] 1'],
  ['[fe80::1]:6379:3', '[fe80::1]:6379 3'],
  [' a , b:2 ', 'a 1; b 2'],
  ['a=b=2', 'a=b 2'],
  ['a:x', 'a:x 1'],
  ['unix:/a.sock', 'unix:/a.sock 1'],
  ['a:1,a:2', 'a:1 1; a:2 1'],
  ['__proto__', '__proto__ 1'],
])('%s is parsed as %s', (text, members) => {
  expect(read(text).join('; ')).toBe(members);
});

test('all lists of one command are parsed consistently', () => {
  expect(read('127.0.0.1:90,127.0.0.1:91', '127.0.0.1:90')).toEqual([
    '127.0.0.1:90 1',
    '127.0.0.1:91 1',
    '127.0.0.1:90 1',
  ]);
  expect(read('a:1,b', 'a:2,b')).toEqual(['a 1', 'b 1', 'a 2', 'b 1']);
});

test('one list decides that the numbers of another are weights', () => {
  expect(read('a:80', 'a:80,b:20')).toEqual(['a 80', 'a 80', 'b 20']);
});

test.each([
  [['a:8080,b:2'], "'a:8080' looks like a port, but 'b:2' like a weight; write weights with =, as in b=2, or b:2=1"],
  [['a:8080', 'a:8080,b:2'], "'a:8080' looks like a port, but 'b:2' like a weight"],
  [['10.0.0.1:80,10.0.0.2:20'], 'as in 10.0.0.2=20'],
  [['a:80,localhost:20'], 'as in localhost=20'],
  [['a:80,b:70000'], 'as in b=70000'],
  [['2001:db8::1:5,b'], 'write 2001:db8::1:5=1 or 2001:db8::1=5'],
])('%j is refused', (lists, message) => {
  expect(() => read(...lists)).toThrow(message);
});
