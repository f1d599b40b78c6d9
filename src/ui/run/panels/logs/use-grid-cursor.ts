/**
 * Tracks the one cell of a grid that is a tab stop. Arrow keys, Home and End move it. Grids draw only their visible
 * cells, so the focus follows once the cell has been drawn.
 */
import { useLayoutEffect, useRef, useState } from 'react';

export interface Cursor {
  readonly row: number;
  readonly column: number;
}

/** Inclusive bounds. */
interface Bounds {
  readonly first: Cursor;
  readonly last: Cursor;
}

/** `cellAt` returns a cell's element if it is drawn, and `reveal` scrolls to a column. */
export function useGridCursor(
  bounds: Bounds,
  cellAt: (cursor: Cursor) => HTMLElement | null,
  reveal: (column: number) => void,
): { readonly cursor: Cursor; readonly onKeyDown: React.KeyboardEventHandler } {
  const [cursor, setCursor] = useState<Cursor>({ row: 0, column: bounds.first.column });
  const focusPending = useRef(false);
  useLayoutEffect(() => {
    if (!focusPending.current) return;
    const cell = cellAt(cursor);
    if (cell === null) return; // The cell is not drawn yet, because the grid is still scrolling to it.
    focusPending.current = false;
    cell.focus({ preventScroll: true });
  });
  const onKeyDown = (event: React.KeyboardEvent) => {
    const next = afterKey(event.key, cursor, bounds);
    if (next === null) return;
    event.preventDefault();
    event.stopPropagation();
    focusPending.current = true;
    setCursor(next);
    reveal(next.column);
  };
  return { cursor, onKeyDown };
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
