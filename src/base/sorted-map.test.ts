import { expect, test } from 'vitest';
import { Rng } from './rng.ts';
import {
  EMPTY_SORTED,
  firstValue,
  heapKey,
  lastValue,
  valueAt,
  valuesOf,
  withoutValue,
  withValue,
  type SortedMap,
} from './sorted-map.ts';

test(
  'every version matches a sorted Map, while it grows to three levels and shrinks to nothing',
  { tags: 'slow' },
  () => {
    const rng = new Rng(1);
    const expected = new Map<number, number>();
    const sorted = () => [...expected].sort(([a], [b]) => a - b).map(([, value]) => value);
    const versions: (readonly [SortedMap<number>, readonly number[]])[] = [];
    let map: SortedMap<number> = EMPTY_SORTED;
    for (let step = 0; step < 12_000; step++) {
      const key = step < 8_000 ? rng.below(4_000) - 2_000 : ((step * 7) % 4_000) - 2_000;
      if (valueAt(map, key) !== expected.get(key)) expect.fail(`wrong value for ${key} at step ${step}`);
      const adds = step < 8_000 && !rng.once(4);
      map = adds ? withValue(map, key, step) : withoutValue(map, key);
      if (adds) expected.set(key, step);
      else expected.delete(key);
      if (step % 500 === 0) versions.push([map, sorted()]);
    }
    expect(map).toEqual(EMPTY_SORTED);
    for (const [version, values] of versions) {
      expect(valuesOf(version)).toEqual(values);
      expect(valuesOf(version, 40)).toEqual(values.slice(0, 40));
      expect([version.size, firstValue(version), lastValue(version)]).toEqual([
        values.length,
        values[0],
        values.at(-1),
      ]);
    }
  },
);

test('a long queue stays shallow enough to be cloned', () => {
  let queue: SortedMap<number> = EMPTY_SORTED;
  for (let key = 0; key < 30_000; key++) queue = withValue(queue, key, key);
  expect(lastValue(structuredClone(queue))).toBe(29_999);
});

test('heap keys order by priority and then by serial number', () => {
  const keys = [heapKey(-1, 9), heapKey(0, 3), heapKey(0, 4), heapKey(1, 0), heapKey(2 ** 32, 1), heapKey(2 ** 32, 2)];
  expect([...new Set(keys)].sort((a, b) => a - b)).toEqual(keys);
});
