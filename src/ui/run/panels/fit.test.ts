import { expect, test } from 'vitest';
import { firstScale, nextFit, scaleToFit, zoomFor } from './fit.ts';

test('a picture is enlarged as far as both the width and the height allow', () => {
  expect(firstScale({ width: 390, height: 600 }, 2)).toBe(1);
  expect(firstScale({ width: 660, height: 900 }, 2)).toBe(1.5);
  expect(firstScale({ width: 930, height: 396 }, 2)).toBe(1.2);
  expect(firstScale({ width: 930, height: 900 }, 1.25)).toBe(1.25);
});

test('a picture that is too tall shrinks until it fits, but stays readable', () => {
  expect(scaleToFit(1.2, 300, 300)).toBe(1.2);
  expect(scaleToFit(1, 330, 300)).toBe(0.95);
  expect(scaleToFit(0.95, 314, 300)).toBe(0.9);
  expect(scaleToFit(1, 900, 300)).toBe(0.8);
});

test('a picture that is too tall packs its rows before it is scaled down', () => {
  expect(nextFit({ scale: 1, spread: 1 }, 330, 300)).toEqual({ scale: 1, spread: 0.9 });
  expect(nextFit({ scale: 1, spread: 0.1 }, 330, 300)).toEqual({ scale: 1, spread: 0 });
  expect(nextFit({ scale: 1, spread: 0 }, 330, 300)).toEqual({ scale: 0.95, spread: 0 });
});

test.each([
  { compact: 400, expected: { scale: 0.8, spread: 0 }, layouts: 4 },
  { compact: 170, expected: { scale: 1, spread: 0.3 }, layouts: 9 },
])(
  'a very tall picture that packs into $compact px gets the largest fit in $layouts layouts',
  ({ compact, expected, layouts }) => {
    const tried = new Set([{ scale: 1, spread: 1 }]);
    for (const fit of tried) tried.add(nextFit(fit, fit.scale * (compact + 250 * fit.spread), 250));
    expect([[...tried].at(-1), tried.size]).toEqual([expected, layouts]);
  },
);

test('fitting ends when the picture fits or cannot shrink any further', () => {
  const [roomy, smallest] = [
    { scale: 1, spread: 0.5 },
    { scale: 0.8, spread: 0 },
  ];
  expect(nextFit(roomy, 300, 300)).toBe(roomy);
  expect(nextFit(smallest, 900, 300)).toBe(smallest);
});

test('a fixed drawing is enlarged only while it has both height and width to spare', () => {
  expect([zoomFor(1, 200, 1.5), zoomFor(0, 200, 1.5), zoomFor(1, 350, 1.5), zoomFor(1, 900, 1.5)]).toEqual([
    1.5, 1, 1.2, 1,
  ]);
});
