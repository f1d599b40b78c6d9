/** Tests that each key is drawn in its owner's part of the figure, and that a click selects the node drawn there. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { newMembers } from '#placement/lab/plan.ts';
import { StatsCalculator, type PlacementStats } from '#placement/lab/stats.ts';
import { geometryOf, keySpot, onCircle, placeAt, rangeBox, slotSpot } from './geometry.ts';

const statsFor = (scheme: string, count = 7): PlacementStats => {
  const plan = {
    members: newMembers([], count),
    changes: [],
    keys: { kind: 'sequential', count: 300, seed: 1 },
    replicas: 1,
    apart: 'nothing',
    panes: [{ scheme, settings: {} }],
  } as const;
  return new StatsCalculator(() => 0).computeStats({ plan, at: 0, follow: null })[0] as PlacementStats;
};
const sizes = fc.record({ width: fc.integer({ min: 200, max: 900 }), height: fc.integer({ min: 260, max: 800 }) });

test.each(['ring', 'mod', 'range', 'rendezvous', 'redis'])('%s: keys are drawn inside the figure', async (scheme) => {
  const stats = statsFor(scheme);
  await fc.assert(
    fc.property(sizes, fc.nat(299), ({ width, height }, key) => {
      const geometry = geometryOf(width, height, stats);
      const { x, y } = keySpot(geometry, stats, stats.positions[key]!, key);
      expect(x).toBeGreaterThanOrEqual(0);
      expect(x).toBeLessThanOrEqual(width);
      expect(y).toBeGreaterThanOrEqual(0);
      expect(y).toBeLessThan(height);
    }),
    { numRuns: 60 },
  );
});

test('a click on an arc, a slot or a range selects its owner', async () => {
  await fc.assert(
    fc.property(sizes, fc.nat(299), ({ width, height }, key) => {
      const at = (
        scheme: string,
      ): { readonly stats: PlacementStats; readonly geometry: ReturnType<typeof geometryOf> } => {
        const stats = statsFor(scheme);
        return { stats, geometry: geometryOf(width, height, stats) };
      };
      const ring = at('ring');
      expect(
        placeAt(
          ring.geometry,
          ring.stats,
          onCircle(ring.geometry, ring.stats.positions[key]!, ring.geometry.radius - ring.geometry.thickness / 2),
        ),
      ).toBe(ring.stats.owners[key]);
      const slots = at('mod');
      expect(placeAt(slots.geometry, slots.stats, slotSpot(slots.geometry, slots.stats.positions[key]!))).toBe(
        slots.stats.owners[key],
      );
      const ranges = at('range');
      const { left: x, top: y, width: wide, height: tall } = rangeBox(ranges.geometry);
      const { figure } = ranges.stats;
      if (figure.shape !== 'ranges') throw new Error('no ranges');
      expect(
        placeAt(ranges.geometry, ranges.stats, {
          x: x + (wide * (ranges.stats.positions[key]! + 0.5)) / figure.owners.length,
          y: y + tall / 2,
        }),
      ).toBe(ranges.stats.owners[key]);
      expect(placeAt(ring.geometry, ring.stats, ring.geometry.centre)).toBe(-1);
    }),
    { numRuns: 12 },
  );
});

test('each of 65,537 slots gets a cell', () => {
  const owners = new Int32Array(65_537);
  const geometry = geometryOf(420, 400, { figure: { shape: 'slots', owners } });
  expect(geometry.columns * geometry.rows).toBeGreaterThanOrEqual(65_537);
  const last = slotSpot(geometry, 65_536);
  expect(last.y).toBeLessThanOrEqual(geometry.figure.top + geometry.figure.height + geometry.cell);
});
