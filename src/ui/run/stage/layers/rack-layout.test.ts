import { expect, test } from 'vitest';
import type { Box } from '#base/geometry.ts';
import { bodyOf } from '#ui/run/stage/geometry/free-space.ts';
import { layoutRacks } from './rack-layout.ts';

const contains = (a: Box, b: Box) => a.left <= b.left && a.top <= b.top && a.right >= b.right && a.bottom >= b.bottom;
const overlap = (a: Box, b: Box) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

const SIZES = [
  [800, 560],
  [620, 300],
  [374, 480],
  [390, 300],
] as const;
const SHAPES = [
  [3, 2],
  [3, 4],
  [1, 9],
  [6, 4],
] as const;

test.each(SIZES)('at %i by %i, every server is in its frame, and no nodes overlap', (width, height) => {
  for (const [racks, perRack] of SHAPES) {
    const columns = [
      ['m1', 'm2', 'm3'],
      ...Array.from({ length: racks }, (_, rack) => Array.from({ length: perRack }, (_none, at) => `s${rack}${at}`)),
    ];
    const { places, frames } = layoutRacks({ width, height }, ['c1', 'c2'], columns, columns.map(String), {
      radius: 26,
      slot: { width: 132, height: 50 },
      top: 44,
    });
    expect(columns.flatMap((ids, at) => ids.filter((id) => !contains(frames![at]!, bodyOf(places[id]!))))).toEqual([]);
    const bodies = Object.values(places).map((place) => bodyOf(place));
    expect(bodies.filter((a, at) => bodies.slice(0, at).some((b) => overlap(a, b)))).toEqual([]);
    expect(bodies.filter((body) => !contains({ left: 0, top: 0, right: width, bottom: height }, body))).toEqual([]);
  }
});
