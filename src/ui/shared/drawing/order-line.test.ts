import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { pointsOf, type Extent } from './order-line.ts';

test('sequential operations take effect at their midpoints', () => {
  expect(
    pointsOf([
      { from: 0, to: 10 },
      { from: 20, to: 40 },
    ]),
  ).toEqual([5, 30]);
});

test('a long operation takes effect after its predecessors and leaves room for its successors', () => {
  expect(
    pointsOf([
      { from: 0, to: 100 },
      { from: 40, to: 60 },
      { from: 50, to: null },
    ]),
  ).toEqual([30, 50, 50]);
});

test('for a legal order, the line never goes backwards and every point is on its bar', { tags: 'slow' }, async () => {
  const bars = fc.array(
    fc.tuple(fc.nat(1_000), fc.nat(200), fc.boolean(), fc.double({ min: 0, max: 1, noNaN: true })),
    { minLength: 1, maxLength: 40 },
  );
  await fc.assert(
    fc.property(bars, (drawn) => {
      // Each operation takes effect at some point on its bar, so sorting by those points gives a legal order.
      const order = drawn
        .map(([from, length, open, share]) => ({ from, to: open ? null : from + length, at: from + share * length }))
        .toSorted((a, b) => a.at - b.at)
        .map(({ from, to }): Extent => ({ from, to }));
      const points = pointsOf(order);
      points.forEach((point, i) => {
        const { from, to } = order[i]!;
        expect(point).toBeGreaterThanOrEqual(from);
        expect(point).toBeLessThanOrEqual(to ?? Infinity);
        expect(point).toBeGreaterThanOrEqual(points[i - 1] ?? -Infinity);
      });
    }),
    { numRuns: 300 },
  );
});
