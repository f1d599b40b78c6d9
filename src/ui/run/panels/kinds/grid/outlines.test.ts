import { expect, test } from 'vitest';
import type { GridCell } from '#model/panels/panels.ts';
import { HEIGHT, outlinesOf, WIDTH } from './outlines.ts';

/** A grid with n1, n2 and n3 above n4, n5 and n6. */
const cells = Array.from({ length: 6 }, (_, i): GridCell => ({
  node: `n${i + 1}`,
  row: Math.floor(i / 3),
  column: i % 3,
  tone: 'following',
  epoch: null,
  state: 'silent',
  text: '',
}));

test('a full row or column gets a single outline', () => {
  const [row, column] = outlinesOf({
    cells,
    quorums: [
      { phase: 1, nodes: ['n4', 'n5', 'n6'], reached: true, text: '' },
      { phase: 2, nodes: ['n2', 'n5'], reached: false, text: '' },
    ],
  });
  expect(row).toMatchObject({ phase: 1, reached: true, x: 3, y: HEIGHT + 3, width: 3 * WIDTH - 6, height: HEIGHT - 6 });
  expect(column).toMatchObject({
    phase: 2,
    reached: false,
    x: WIDTH + 8,
    y: 8,
    width: WIDTH - 16,
    height: 2 * HEIGHT - 16,
  });
});
test('a quorum that is not a rectangle gets one outline per acceptor', () => {
  const outlines = outlinesOf({ cells, quorums: [{ phase: 1, nodes: ['n1', 'n5'], reached: false, text: '' }] });
  expect(outlines.map(({ x, y }) => [x, y])).toEqual([
    [3, 3],
    [WIDTH + 3, HEIGHT + 3],
  ]);
});
test('nodes outside the grid get no outline', () => {
  expect(outlinesOf({ cells, quorums: [{ phase: 2, nodes: ['n9'], reached: false, text: '' }] })).toEqual([]);
});
