/**
 * Tracks the one cell of a grid that is a tab stop. Arrow keys, Home and End move it. Grids draw only their visible
 * cells, so the focus follows once the cell has been drawn.
 */
import { useLayoutEffect, useRef, useState } from 'react';
import { afterKey, type Cursor, type Bounds } from './grid-keys.ts';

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
