import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { dropSharedParts, shortNames } from './short-names.ts';

test.each([
  ['etcd-fra-1 etcd-fra-2 etcd-dub-1', 'fra-1 fra-2 dub-1'],
  ['zk1.prod zk2.prod', 'zk1 zk2'],
  ['10.0.2.1 10.0.3.1 10.0.3.2', '2.1 3.1 3.2'],
  ['db_a.eu.example db_b.eu.example', 'a b'],
  ['fra-1 fra-2', 'fra-1 fra-2'],
  ['etcd-fra-1', 'etcd-fra-1'],
  ['primary primary-2', 'primary primary-2'],
])('shortNames turns %s into %s', (names, short) => {
  expect([...shortNames(names.split(' ')).values()].join(' ')).toBe(short);
});

test('dropSharedParts keeps names different, and never empties one', async () => {
  const name = fc.stringMatching(/^[ab]{1,2}(?:[-._]{1,2}[ab]){0,3}$/);
  await fc.assert(
    fc.property(fc.uniqueArray(name, { minLength: 1, maxLength: 4 }), (names) => {
      expect(new Set(dropSharedParts(names).filter(Boolean)).size).toBe(names.length);
    }),
  );
});
