import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { layoutColumns } from './column-layout.ts';
import { bodyOf, isFree } from '#ui/run/stage/geometry/free-space.ts';

const names = (prefix: string, count: number) => Array.from({ length: count }, (_, i) => `${prefix}${i + 1}`);
const SIZES = { radius: 36, slot: { width: 140, height: 52 }, top: 8 };
const DESKTOP = { width: 700, height: 420 };
const PHONE = { width: 374, height: 450 };

test('requests flow from left to right on a desktop, and downwards on a phone', () => {
  const columns = [['lb1'], names('s', 3)];
  const wide = layoutColumns(DESKTOP, ['c1'], columns, SIZES).places;
  expect(wide['c1']!.x).toBeLessThan(wide['lb1']!.x);
  expect(wide['lb1']!.x).toBeLessThan(wide['s1']!.x);
  expect(wide['s1']!.x).toBe(wide['s3']!.x);
  const tall = layoutColumns(PHONE, ['c1'], columns, SIZES).places;
  expect(tall['c1']!.y).toBeLessThan(tall['lb1']!.y);
  expect(tall['lb1']!.y).toBeLessThan(tall['s1']!.y);
  expect(tall['s1']!.y).toBe(tall['s3']!.y);
});

test('nodes and their labels stay on the stage and do not overlap', { tags: 'slow' }, async () => {
  const count = (min: number, max: number) => fc.integer({ min, max });
  const rooms = fc.constantFrom(DESKTOP, PHONE, { width: 1408, height: 520 }, { width: 500, height: 300 });
  await fc.assert(
    fc.property(rooms, count(1, 4), count(0, 1), count(1, 4), count(1, 24), (room, users, front, back, servers) => {
      const columns = [names('f', front), names('lb', back), names('s', servers)];
      const { places, slots } = layoutColumns(room, names('c', users), columns, SIZES);
      const boxes = [...Object.values(places).map((place) => bodyOf(place)), ...slots.values()];
      boxes.forEach((box, i) =>
        expect(isFree(box, boxes.slice(0, i), { left: 0, top: 0, right: room.width, bottom: room.height })).toBe(true),
      );
      if (servers <= 6) for (const id of columns[2]!) expect(slots.has(id)).toBe(true);
    }),
    { numRuns: 200 },
  );
});
