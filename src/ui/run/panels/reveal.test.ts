import { expect, test } from 'vitest';
import { chooseScrollTop } from './reveal.ts';

const row = (top: number, weight: number, height = 40) => ({ top, bottom: top + height, weight });

test.each([
  ['stays where it is if no row matters', [], 70, 70],
  ['stays where it is if the row is in view', [row(100, 1)], 70, 70],
  ['scrolls down no further than it must', [row(200, 1)], 0, 140],
  ['scrolls up no further than it must', [row(20, 1)], 200, 20],
  ['prefers the heavier row', [row(0, 1), row(200, 4)], 0, 140],
  ['shows a lighter row too if both fit', [row(150, 4), row(200, 1)], 0, 140],
  ['cuts off a little of a lighter row to show both', [row(0, 3), row(70, 4)], 70, 10],
  ['prefers two kinds of rows to two of one kind', [row(0, 3), row(50, 4), row(100, 4)], 50, 0],
  ['shows the beginning of a row that is taller than the frame', [row(120, 1, 150)], 0, 120],
])('a frame of 100 px %s', (_case, rows, position, expected) => {
  expect(chooseScrollTop(rows, 100, position, 300)).toBe(expected);
});
