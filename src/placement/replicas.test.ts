import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { built } from './build.ts';
import { ring } from './schemes/karger.ts';
import { member } from './placement.ts';
import { hdfsCopies, replicasOf, spread } from './replicas.ts';
import { clockwise, ringOf, successor } from './schemes/ring.ts';

/** Owners are written 'zone rack node'. */
const rack = (owner: string) => owner.slice(0, 3);
const zone = (owner: string) => owner.slice(0, 1);
const walk = ['1a', '1b', '2a', '1c', '3a'];
const first = (owner: string) => owner.slice(0, 1);

describe('spreading copies', () => {
  test('no two in one domain while there are others; then those passed over, in the order of the walk', () => {
    expect(spread(walk, 3, first)).toEqual(['1a', '2a', '3a']);
    expect(spread(walk, 4, first)).toEqual(['1a', '2a', '3a', '1b']);
    expect(spread(walk, 9, first)).toEqual(['1a', '2a', '3a', '1b', '1c']);
    expect(spread(walk, 0, first)).toEqual([]);
    expect(spread(walk, 2)).toEqual(['1a', '1b']);
  });

  test('an owner with an unknown domain shares it with no other', () => {
    expect(spread(walk, 3, () => null)).toEqual(['1a', '1b', '2a']);
  });

  test('racks are used once all zones are taken', () => {
    const nodes = ['A r1', 'A r1 x', 'A r2', 'B r1', 'B r1 y', 'B r2'];
    expect(spread(nodes, 4, zone, rack)).toEqual(['A r1', 'B r1', 'A r1 x', 'A r2']);
    expect(spread(nodes, 4, zone, (owner) => owner.slice(0, 4))).toEqual(['A r1', 'B r1', 'A r2', 'B r2']);
    expect(spread(nodes, 5, zone, (owner) => owner.slice(0, 4))).toEqual(['A r1', 'B r1', 'A r2', 'B r2', 'A r1 x']);
  });

  test('picks as many distinct owners and domains as possible', async () => {
    const owner = fc.tuple(fc.integer({ min: 0, max: 2 }), fc.integer({ min: 0, max: 2 }));
    await fc.assert(
      fc.property(
        fc.uniqueArray(fc.tuple(owner, fc.nat(50)), { selector: String }),
        fc.integer({ min: 0, max: 8 }),
        (owners, count) => {
          const zones = (list: typeof owners) => new Set(list.map(([[at]]) => at)).size;
          const racks = (list: typeof owners) => new Set(list.map(([at]) => String(at))).size;
          const copies = spread(
            owners,
            count,
            ([[at]]) => String(at),
            ([at]) => String(at),
          );
          expect(copies.length).toBe(Math.min(count, owners.length));
          expect(new Set(copies).size).toBe(copies.length);
          expect(zones([...copies])).toBe(Math.min(count, zones(owners)));
          expect(racks([...copies])).toBe(Math.min(count, racks(owners)));
          if (count > 0) expect(copies[0]).toBe(owners[0]);
        },
      ),
    );
  });
});

describe('HDFS', () => {
  test('puts one copy at the start of the walk and two on one other rack', () => {
    expect(hdfsCopies(walk, 3, first)).toEqual(['1a', '2a', '1b']); // The second rack has no other node.
    expect(hdfsCopies(['1a', '1b', '2a', '3a', '2b'], 3, first)).toEqual(['1a', '2a', '2b']);
  });

  test('uses two racks whenever there are two', () => {
    expect(hdfsCopies(['1a', '1b', '2a'], 2, first)).toEqual(['1a', '2a']);
    expect(hdfsCopies(['1a', '1b', '1c'], 3, first)).toEqual(['1a', '1b', '1c']);
  });

  test('puts at most (count - 1) / racks + 2 copies on one rack', async () => {
    await fc.assert(
      fc.property(
        fc.uniqueArray(fc.tuple(fc.integer({ min: 0, max: 3 }), fc.nat(50)), { minLength: 1, selector: String }),
        fc.integer({ min: 1, max: 9 }),
        (owners, count) => {
          const copies = hdfsCopies(owners, count, ([at]) => String(at));
          const racks = new Set(owners.map(([at]) => at)).size;
          const total = Math.min(count, owners.length);
          for (const at of [0, 1, 2, 3]) {
            const here = copies.filter(([of]) => of === at).length;
            if (racks > 1) expect(here).toBeLessThanOrEqual(Math.floor((total - 1) / racks) + 2);
            if (racks > 1 && total > 1) expect(here).toBeLessThan(total);
          }
          expect(copies[0]).toBe(owners[0]);
        },
      ),
    );
  });
});

test('copies are on members that are up, one per zone, regardless of virtual nodes', () => {
  const members = Array.from({ length: 12 }, (_, i) =>
    member(`n${i}`, { zone: 'xyz'[i % 3]!, rack: `r${i % 2}`, up: i !== 5 }),
  );
  const placement = built(ring, members, { points: 16 });
  for (let i = 0; i < 50; i += 1) {
    const copies = replicasOf(placement, `key-${i}`, 3, 'zone').map((index) => members[index]!);
    expect(copies.every(({ up }) => up)).toBe(true);
    expect(new Set(copies.map(({ zone: of }) => of)).size).toBe(3);
    expect(
      replicasOf(placement, `key-${i}`, 3, 'rack')
        .map((index) => `${members[index]!.zone}/${members[index]!.rack}`)
        .filter((at, j, all) => all.indexOf(at) === j).length,
    ).toBe(3);
    const plain = replicasOf(placement, `key-${i}`, 3, 'nothing');
    expect(plain).toEqual([...placement.walk(`key-${i}`)].filter((index) => members[index]!.up).slice(0, 3));
    expect(replicasOf(placement, `key-${i}`, 3, 'hdfs')[0]).toBe(plain[0]);
  }
});

describe('a ring', () => {
  const of = ringOf<number, string>([
    [30, 'c'],
    [10, 'a'],
    [20, 'b'],
    [40, 'a'],
    [20, 'late'],
  ]);

  test('a position belongs to the first point at or after it, wrapping around, and the first of two equal points wins', () => {
    expect([5, 10, 11, 20, 40, 41].map((position) => of.owners[successor(of, position)])).toEqual([
      'a',
      'a',
      'b',
      'b',
      'a',
      'a',
    ]);
    expect(successor(ringOf<bigint, string>([]), 1n)).toBe(-1);
  });

  test('a walk meets each owner once', () => {
    expect([...clockwise(of, 25)]).toEqual(['c', 'a', 'b']);
    expect([...clockwise(ringOf<bigint, string>([]), 1n)]).toEqual([]);
  });
});

test('replicasOf ends its walk early, but chooses the same replicas as the whole walk would', async () => {
  const locations = fc.array(fc.constantFrom('a 1', 'a 2', 'b 1', 'b 2', 'c 1'), { minLength: 1, maxLength: 20 });
  await fc.assert(
    fc.property(locations, fc.integer({ min: 1, max: 6 }), (all, count) => {
      const members = all.map((one, i) => member(`n${i}`, { zone: zone(one), rack: one, up: i % 5 !== 1 }));
      const placement = built(ring, members, { points: 2 });
      const whole = [...placement.walk('key')].filter((index) => members[index]!.up);
      const rackOf = (index: number) => members[index]!.rack;
      const zoneOf = (index: number) => members[index]!.zone;
      expect(replicasOf(placement, 'key', count, 'nothing')).toEqual(whole.slice(0, count));
      expect(replicasOf(placement, 'key', count, 'rack')).toEqual(spread(whole, count, rackOf));
      expect(replicasOf(placement, 'key', count, 'zone')).toEqual(spread(whole, count, zoneOf, rackOf));
      expect(replicasOf(placement, 'key', count, 'hdfs')).toEqual(hdfsCopies(whole, count, rackOf));
    }),
  );
});
