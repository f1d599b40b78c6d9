import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { append, at, atAfterGap, gap, items, replace, sequence, type Sequence } from './sequence.ts';

test('appending leaves every earlier version unchanged', async () => {
  await fc.assert(
    fc.property(fc.array(fc.integer(), { maxLength: 200 }), (values) => {
      const versions: Sequence<number>[] = [sequence()];
      for (const value of values) versions.push(append(versions.at(-1)!, value));
      for (const [length, version] of versions.entries()) {
        expect(version.length).toBe(length);
        expect(items(version)).toEqual(values.slice(0, length));
      }
      for (const [index, value] of values.entries()) expect(at(versions.at(-1)!, index)).toBe(value);
      expect(at(versions.at(-1)!, values.length)).toBeUndefined();
    }),
  );
});

test.each([0, 31, 32, 1e9 + 1])('items after a gap of %i keep their indexes', (length) => {
  const values = Array.from({ length: 70 }, (_, index) => length + index);
  const list = values.reduce(append<number | null>, gap(length));
  expect(values.map((index) => atAfterGap(list, index))).toEqual(values);
  expect([0, length + 70].map((index) => atAfterGap(list, index) ?? null)).toEqual([length === 0 ? 0 : null, null]);
});

test('replacing an item changes neither the other items nor the old version', async () => {
  await fc.assert(
    fc.property(fc.array(fc.integer(), { minLength: 1, maxLength: 100 }), fc.nat(), (values, n) => {
      const index = n % values.length;
      const list = values.reduce(append<number>, sequence<number>());
      expect(items(replace(list, index, 12345))).toEqual(values.with(index, 12345));
      expect(items(list)).toEqual(values);
    }),
  );
});
