import { expect, test } from 'vitest';
import { readServerNames } from './server-names.ts';

test.each(['cache-a, 10.0.0.1:11211,b', ' cache-a\n10.0.0.1:11211 b\n', 'cache-a、10.0.0.1:11211，b;'])(
  '%j is a list of three servers',
  (text) => expect(readServerNames(text)).toEqual({ names: ['cache-a', '10.0.0.1:11211', 'b'], problem: null }),
);

test('a repeated name, a long name and a long list are refused', () => {
  const many = Array.from({ length: 1_025 }, (_, index) => `s${index}`).join();
  expect(['a b a', 'x'.repeat(61), many].map((text) => readServerNames(text).problem)).toEqual([
    { kind: 'twice', name: 'a' },
    { kind: 'tooLong', name: 'x'.repeat(61) },
    { kind: 'tooMany' },
  ]);
});
