/** How the arrow keys, Home and End move the cursor of a grid. */

export interface Cursor {
  readonly row: number;
  readonly column: number;
}

/** Inclusive bounds. */
export interface Bounds {
  readonly first: Cursor;
  readonly last: Cursor;
}

/** Returns null if the key does not move the cursor. */
export function afterKey(key: string, { row, column }: Cursor, { first, last }: Bounds): Cursor | null {
  const toRow = (to: number) => ({ row: clamped(to, first.row, last.row), column });
  const toColumn = (to: number) => ({ row, column: clamped(to, first.column, last.column) });
  switch (key) {
    case 'ArrowLeft':
      return toColumn(column - 1);
    case 'ArrowRight':
      return toColumn(column + 1);
    case 'ArrowUp':
      return toRow(row - 1);
    case 'ArrowDown':
      return toRow(row + 1);
    case 'Home':
      return toColumn(first.column);
    case 'End':
      return toColumn(last.column);
    default:
      return null;
  }
}

function clamped(value: number, least: number, most: number): number {
  return Math.max(least, Math.min(most, value));
}
