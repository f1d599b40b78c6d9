/** The widths and positions of the log grid's columns. */
import { displayWidth } from '#base/display-width.ts';
import type { LogCell, LogRow } from '#model/panels/panels.ts';

interface Columns {
  /** Entries up to this index are in every row's snapshot and are drawn as one box. It is 0 if there is no such box. */
  readonly base: number;
  /** The newest index of any log, or of the entries that this round deleted. */
  readonly last: number;
  /** The number of columns, including the snapshot box and the empty columns at the end. */
  readonly count: number;
}

/** An inclusive range of indices. */
export interface IndexRange {
  readonly from: number;
  readonly to: number;
}

const OVERSCAN = 3;

/** The widths of a column with its gap, in px. */
const ROOMY_CELL_PX = 78;
const NARROW_CELL_PX = 60;
const FEWEST_COLUMNS = 4;
const COMPACT_CELL_PX = { min: 22, max: 52, letter: 6.5, padding: 8 } as const;
const LEGIBLE_CELL_PX = { max: 104, letter: 6.2, padding: 13 } as const;
const NEWEST_CELLS = 8;

/**
 * Returns the width of a column whose cells show only their epoch, as in Figure 7 of the Raft paper. It is null if the
 * commands fit too, or if every entry has a command or none has an epoch. It is also null if the log would fold anyway
 * and its newest entries have commands, because those then matter more.
 */
export function compactCellWidth(room: number, rows: readonly LogRow[], { base, last, count }: Columns): number | null {
  const newest = rows.flatMap((row) => row.cells.slice(-1));
  if (count <= Math.max(FEWEST_COLUMNS, room / NARROW_CELL_PX) || !newest.some(({ epoch }) => epoch > 0)) return null;
  const texts = [last, base > 0 ? `1–${base}` : '', ...newest.map(({ corner, epoch }) => corner ?? epoch)];
  const { min, max, letter, padding } = COMPACT_CELL_PX;
  const needed = texts.map((text) => Math.ceil(String(text).length * letter + padding));
  const width = Math.max(min, ...needed, Math.min(max, Math.floor(room / count)));
  if (newest.every(({ label }) => label === '')) return width;
  return width * count <= room && hasBareCells(rows) ? width : null;
}

/** The width at which the newest commands are not clipped, except for very long ones. A low cell has its corner beside them. */
export function legibleCellWidth(rows: readonly LogRow[], isLow: boolean): number {
  const { max, letter, padding } = LEGIBLE_CELL_PX;
  const widths = rows
    .flatMap(({ cells }) => cells.slice(-NEWEST_CELLS))
    .map(({ label, corner, epoch }) => displayWidth(isLow ? `${corner ?? epoch}${label}` : label) * letter + padding);
  return Math.max(NARROW_CELL_PX, ...widths.filter((width) => width <= max));
}

/**
 * Returns the width of a column. Columns fill the `room`, and get narrower before a log of `count` columns folds.
 * Once it folds anyway, they are at least `legible` wide.
 */
export function cellWidth(room: number, count: number, legible = NARROW_CELL_PX): number {
  const fitting = (width: number): number => Math.max(1, Math.floor(room / width));
  const most = fitting(count > fitting(NARROW_CELL_PX) ? legible : NARROW_CELL_PX);
  const shown = Math.min(Math.max(count, FEWEST_COLUMNS, fitting(ROOMY_CELL_PX)), most);
  return Math.max(NARROW_CELL_PX, Math.floor(room / shown));
}

export function endOf({ cells, snapshot }: LogRow): number {
  return cells.at(-1)?.index ?? snapshot?.index ?? 0;
}

/** The columns that the logs need without folds. The `spare` ones after the last entry are for the leader's next index. */
export function columnsOf(rows: readonly (LogRow & { readonly deleted?: readonly LogCell[] })[], spare = 0): Columns {
  const base = rows.length === 0 ? 0 : Math.min(...rows.map((row) => row.snapshot?.index ?? 0));
  const last = Math.max(base, ...rows.flatMap((row) => [endOf(row), row.deleted?.at(-1)?.index ?? 0]));
  const box = base > 0 ? 1 : 0;
  return { base, last, count: last - base + spare + box };
}

/** Whether some entries have no command, as in the figures of the papers, and show only their epoch. */
export function hasBareCells(rows: readonly LogRow[]): boolean {
  return rows.some(({ cells }) => cells.some(({ label }) => label === ''));
}

/** Two servers that have different entries at one index, which is the lowest such index. */
export function firstDisagreement(
  rows: readonly LogRow[],
): readonly [one: string, other: string, index: number] | null {
  const found = rows.flatMap((one) =>
    rows.flatMap((other) => {
      const cell = one.cells.find(({ index, subject }) => (cellAt(other, index)?.subject ?? subject) !== subject);
      return cell === undefined ? [] : [[one.node, other.node, cell.index] as const];
    }),
  );
  return found.sort((a, b) => a[2] - b[2])[0] ?? null;
}

export function isWithin(index: number, { from, to }: IndexRange): boolean {
  return index >= from && index <= to;
}

/** Returns the zero-based column of a log index, or the nearest one. */
export function placeOf(index: number, columns: readonly IndexRange[]): number {
  const place = columns.findLastIndex(({ from }) => from <= index);
  return Math.max(0, place);
}

/** The number of columns that a row's snapshot covers completely. */
export function countCovered({ snapshot }: LogRow, columns: readonly IndexRange[]): number {
  return snapshot === null ? 0 : columns.findLastIndex(({ to }) => to <= snapshot.index) + 1;
}

/** Returns the visible ones of `count` zero-based columns, plus a few on each side. */
export function visiblePlaces(count: number, scrolled: number, width: number, cell: number): readonly number[] {
  const first = Math.max(0, Math.floor(scrolled / cell) - OVERSCAN);
  const end = Math.min(count, Math.ceil((scrolled + width) / cell) + OVERSCAN);
  return Array.from({ length: end - first }, (_, i) => first + i);
}

/** Looks a cell up by its offset, because cells are sorted and usually contiguous. Falls back to a search. */
export function cellAt(row: LogRow, index: number): LogCell | null {
  const first = row.cells[0];
  if (first === undefined || index < first.index || index > row.cells.at(-1)!.index) return null;
  const guess = row.cells[index - first.index];
  return guess?.index === index ? guess : (row.cells.find((cell) => cell.index === index) ?? null);
}

export const isFinal = (cell: LogCell | null): boolean => cell?.state === 'committed' || cell?.state === 'applied';

/** True if the server has learned since `before` that this entry is committed. */
export function isNewlyFinal(cell: LogCell, row: LogRow, before: LogRow | undefined): boolean {
  if (before === undefined || row.tone === 'down' || !isFinal(cell)) return false;
  return cell.index > (before.snapshot?.index ?? 0) && !isFinal(cellAt(before, cell.index));
}

export interface Mark {
  readonly kind: 'match' | 'next';
  readonly index: number;
  readonly leader: string;
  readonly epoch: number | null;
}

/**
 * Returns the leaders' marks for this node's log. They are drawn on its row, so they can be compared with the actual
 * log.
 */
export function marksOn(node: string, rows: readonly LogRow[]): readonly Mark[] {
  return rows.flatMap((row) =>
    row.marks
      .filter((mark) => mark.of === node && mark.index > 0)
      .map(({ kind, index }) => ({ kind, index, leader: row.node, epoch: row.epoch })),
  );
}
