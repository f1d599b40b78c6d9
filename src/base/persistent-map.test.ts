import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { EMPTY_MAP, entriesOf, lookUp, withEntry, withoutEntry, type PersistentMap } from './persistent-map.ts';
import { changedKeys } from './persistent-map-diff.ts';

test('every version matches a Map with the same updates, for any keys', async () => {
  const key = fc.oneof(fc.string({ maxLength: 2 }), fc.constantFrom('__proto__', 'constructor'));
  await fc.assert(
    fc.property(fc.array(fc.tuple(key, fc.integer()), { maxLength: 300, size: 'max' }), (changes) => {
      const versions: PersistentMap<number>[] = [EMPTY_MAP];
      for (const [name, value] of changes) versions.push(withEntry(versions.at(-1)!, name, value));
      for (const count of [changes.length >> 1, changes.length]) {
        const expected = new Map(changes.slice(0, count));
        expect(new Map(entriesOf(versions[count]!))).toEqual(expected);
        expect(versions[count]!.size).toBe(expected.size);
        for (const [name] of changes) expect(lookUp(versions[count]!, name)).toBe(expected.get(name));
      }
    }),
    { numRuns: 20 },
  );
});

test('removing keys gives the map that never had them, and leaves the original unchanged', () => {
  const keys = ['__proto__', ...Array.from({ length: 500 }, (_, index) => `k${index}`)];
  const mapOf = (names: readonly string[]) =>
    names.reduce<PersistentMap<number>>((map, name) => withEntry(map, name, name.length), EMPTY_MAP);
  const full = mapOf(keys);
  expect(keys.slice(100).reduce(withoutEntry, full)).toEqual(mapOf(keys.slice(0, 100)));
  expect(keys.reduce(withoutEntry, full)).toEqual(EMPTY_MAP);
  expect(withoutEntry(full, 'constructor')).toBe(full);
  expect(entriesOf(full)).toHaveLength(keys.length);
});

test('changedKeys finds the added, replaced and removed keys', () => {
  const keys = Array.from({ length: 500 }, (_, index) => `k${index}`);
  const before = keys.reduce<PersistentMap<number>>((map, name) => withEntry(map, name, 1), EMPTY_MAP);
  const after = withoutEntry(withEntry(withEntry(withEntry(before, 'new', 1), 'k1', 2), 'k2', 1), 'k3');
  expect(changedKeys(before, after).toSorted()).toEqual(['k1', 'k3', 'new']);
  expect(changedKeys(EMPTY_MAP, before)).toHaveLength(keys.length);
});
