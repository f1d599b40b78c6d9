/**
 * The layout of the matrix. It uses only arithmetic, so the cost depends on the visible slots and not on their total
 * number.
 */
import type { Point } from '#base/geometry.ts';
import { sum } from '#base/numbers.ts';
import type { MatrixColumn, MatrixPlace, MatrixRow } from '#model/panels/panels.ts';

/** Sizes in px. The style sheet uses the same values. */
export const CELL = 56;
export const HEADER = 104;
export const HEAD = 50;
export const ROW = 37;
const OVERSCAN = 3;

export interface Places {
  /** The number of columns before the first slot. It is 1 if a row has a snapshot that covers none of the columns. */
  readonly box: 0 | 1;
  /** The number of columns drawn, including the snapshot box and the empty columns at the end. */
  readonly count: number;
}

/** Returns at least `fitting` columns, so that short rows are padded with empty cells. */
export function placesOf(rows: readonly MatrixRow[], columns: readonly MatrixColumn[], fitting: number): Places {
  const box = rows.some((row) => row.snapshot !== null && coveredBy(row, columns) === 0) ? 1 : 0;
  return { box, count: Math.max(columns.length + box, fitting) };
}

/** Returns how many of the columns are in the row's snapshot. */
export function coveredBy({ snapshot }: MatrixRow, columns: readonly MatrixColumn[]): number {
  if (snapshot === null) return 0;
  const first = columns.findIndex(({ key }) => key > snapshot.upTo);
  return first < 0 ? columns.length : first;
}

/**
 * Returns the visible columns plus a few on each side, from `from` (inclusive) to `to` (exclusive). Extra columns are
 * empty.
 */
export function visibleColumns(
  { box, count }: Places,
  scrolled: number,
  width: number,
): { readonly from: number; readonly to: number } {
  const first = Math.floor(scrolled / CELL) - OVERSCAN - box;
  const end = Math.ceil((scrolled + width) / CELL) + OVERSCAN - box;
  return { from: Math.max(0, first), to: Math.min(count - box, end) };
}

/**
 * Returns the centre of a cell or column header, or null if the row or column does not exist. `headings` has the height
 * of the heading above each row.
 */
export function pointOf(
  { row, column }: MatrixPlace,
  rows: readonly MatrixRow[],
  columns: readonly MatrixColumn[],
  { box }: Places,
  headings: readonly number[] = [],
): Point | null {
  const across = columns.findIndex(({ key }) => key === column);
  const down = row === null ? -1 : rows.findIndex(({ node }) => node === row);
  if (across < 0 || (row !== null && down < 0)) return null;
  return {
    x: HEADER + (across + box) * CELL + (CELL - 2) / 2,
    y: row === null ? HEAD - 14 : HEAD + sum(headings.slice(0, down + 1)) + down * ROW + ROW / 2,
  };
}

/** Returns a curve between the sides of two cells. Within one column, it curves around the cells in between. */
export function curvedPath(from: Point, to: Point): string {
  if (from.x === to.x) {
    const [side, out] = [from.x + 18, from.x + 32]; // The apex of the curve is in the gutter.
    return `M${side} ${from.y}C${out} ${from.y} ${out} ${to.y} ${side + 3} ${to.y}`;
  }
  const way = Math.sign(to.x - from.x);
  const [start, end] = [from.x + 20 * way, to.x - 27 * way];
  const bend = Math.max(16, Math.abs(end - start) / 2);
  return `M${start} ${from.y}C${start + bend * way} ${from.y} ${end - bend * way} ${to.y} ${end} ${to.y}`;
}
