import * as fc from 'fast-check';
import { afterEach, describe, expect, expectTypeOf, test } from 'vitest';
import { canonical } from './fingerprint.ts';
import { KeyFilter } from './key-filter.ts';
import {
  DEFAULT_MAX_SMALL_KEYS,
  EMPTY_TABLE,
  isLargeTable,
  keyCount,
  setMaxSmallKeys,
  tableOf,
  tablesAsObjects,
  toObject,
  valueAt,
  withoutValue,
  withValue,
  type KeyTable,
} from './key-table.ts';
import { differingKeys, differingKeysInOrder, pickKeys } from './key-table-diff.ts';
import { keyAfter, someValue, valueMapper } from './key-table-scans.ts';
import { getOwn } from './own.ts';
import type { Table } from './table.ts';

const KEYS = ['x', 'y', 'z', '10', '2', '0', '', '__proto__', 'constructor', 'length'];
const updates = fc.array(fc.tuple(fc.constantFrom(...KEYS), fc.option(fc.nat(2))), { maxLength: 20, size: 'max' });

test('tests use the large form from the first write on', () => {
  expect(isLargeTable(withValue(EMPTY_TABLE, 'x', 1))).toBe(true);
});

describe('KeyTable', () => {
  afterEach(() => setMaxSmallKeys(0));

  test.each([0, 3, DEFAULT_MAX_SMALL_KEYS])('behaves like an object with a threshold of %i', async (threshold) => {
    setMaxSmallKeys(threshold);
    const negate = valueMapper((value: number) => -1 - value);
    const filter = new KeyFilter();
    await fc.assert(
      fc.property(updates, (steps) => {
        let table: KeyTable<number> = EMPTY_TABLE;
        let object: Table<number> = {};
        for (const [key, value] of steps) {
          const before = table;
          const { [key]: _, ...rest } = object;
          const isChanged = (getOwn(object, key) ?? null) !== value;
          object = value === null ? rest : { ...object, [key]: value };
          table = value === null ? withoutValue(table, key) : withValue(table, key, value);
          expect(differingKeys(before, table)).toEqual(isChanged ? [key] : []);
          const entries = Object.entries(object);
          expect(Object.entries(toObject(negate(table)))).toEqual(entries.map(([name, one]) => [name, -1 - one]));
          const ones = entries.filter(([, one]) => one === 1).map(([name]) => name);
          expect(someValue(table, (one) => one === 1)).toBe(ones.length > 0);
          expect(filter.filter([table], (name) => valueAt(table, name) === 1)).toEqual(new Set(ones));
          const sorted = Object.keys(object).sort();
          expect([null, ...sorted].map((after) => keyAfter(table, after))).toEqual([...sorted, undefined]);
        }
        expect(JSON.stringify({ table }, tablesAsObjects)).toBe(JSON.stringify({ table: object }));
        expect(differingKeysInOrder(table, EMPTY_TABLE)).toEqual(Object.keys(object));
        expect(canonical(table)).toBe(canonical(object));
        expect(keyCount(table)).toBe(Object.keys(object).length);
        expect(differingKeys(table, tableOf(object))).toEqual([]);
        const copy = JSON.parse(JSON.stringify(table)) as KeyTable<number>;
        expect(KEYS.map((key) => valueAt(copy, key))).toEqual(KEYS.map((key) => getOwn(object, key)));
        const some = KEYS.slice(1, 8);
        expect(Object.entries(pickKeys(table, some))).toEqual(
          Object.entries(object).filter(([key]) => some.includes(key)),
        );
      }),
      { numRuns: 40 },
    );
  });

  test('an object with many keys becomes large at its first update', () => {
    setMaxSmallKeys(2);
    const table = tableOf({ c: 1, a: 2, b: 3 });
    const updated = [withValue(table, 'a', 4), withoutValue(table, 'a')];
    expect(updated.map(isLargeTable)).toEqual([true, true]);
    expect(JSON.stringify(updated.map(toObject))).toBe('[{"c":1,"a":4,"b":3},{"c":1,"b":3}]');
  });

  test('finds each difference between two tables that are updated separately and compared repeatedly', async () => {
    const steps = fc.array(fc.tuple(fc.boolean(), fc.constantFrom(...KEYS), fc.option(fc.nat(1))), {
      maxLength: 40,
      size: 'max',
    });
    await fc.assert(
      fc.property(steps, (all) => {
        const tables: KeyTable<number>[] = [EMPTY_TABLE, EMPTY_TABLE];
        for (const [side, key, value] of all) {
          const table = tables[Number(side)]!;
          tables[Number(side)] = value === null ? withoutValue(table, key) : withValue(table, key, value);
          const expected = KEYS.filter((one) => valueAt(tables[0], one) !== valueAt(tables[1], one));
          expect(differingKeys(tables[0], tables[1]).toSorted()).toEqual(expected.sort());
        }
      }),
      { numRuns: 40 },
    );
  });

  test('the compiler refuses to treat a table as an object', () => {
    expectTypeOf<KeyTable<number>>().not.toExtend<Parameters<typeof Object.keys>[0]>();
    expectTypeOf<NonNullable<KeyTable<number>>>().not.toExtend<Table<unknown>>();
    // Only object types can be spread.
    expectTypeOf<NonNullable<KeyTable<number>>>().toExtend<symbol>();
  });
});
