/**
 * The keyboard and the pointer in the log grid. The cursor stores a log index instead of a column, so that the focus
 * survives when folds open, close or move.
 */
import { useLayoutEffect, useRef, useState, type KeyboardEvent, type RefObject, type SyntheticEvent } from 'react';
import type { LogRow } from '#model/panels/panels.ts';
import { reachedByPointer } from '#ui/shared/keyboard/reached.ts';
import { countCovered, placeOf } from './columns.ts';
import { afterKey, type Cursor } from './grid-keys.ts';
import type { Layout } from './use-layout.ts';

interface Grid {
  readonly scroller: RefObject<HTMLElement | null>;
  /** In the order in which they are drawn. */
  readonly rows: readonly LogRow[];
  readonly layout: Layout;
  readonly pin: (index: number | null) => void;
  readonly hideTip: () => void;
}

function locate({ target }: SyntheticEvent, selector: string): { readonly row: number; readonly index: number } | null {
  const [row, index] = (target as Element).closest<HTMLElement>(selector)?.dataset['cell']?.split(':') ?? [];
  return index === undefined ? null : { row: Number(row), index: Number(index) };
}

/** While the returned ref is true, the focus follows the cursor. The grid holds it if that cell is scrolled away. */
function useHeldFocus({ scroller, layout, hideTip }: Grid, place: number): RefObject<boolean> {
  const isHeld = useRef(false);
  useLayoutEffect(() => {
    if (!isHeld.current) return;
    const grid = scroller.current!;
    const cell = layout.places.includes(place) ? grid.querySelector<HTMLElement>('[data-cell][tabindex="0"]') : grid;
    if (cell === document.activeElement) return;
    cell?.focus({ preventScroll: true });
    if (cell === grid) isHeld.current = true;
    if (reachedByPointer()) hideTip();
  });
  return isHeld;
}

/** A snapshot is one stop, however many columns it spans. */
function move(key: string, { row, column }: Cursor, { rows, layout: { columns, last } }: Grid): Cursor | null {
  const covered = countCovered(rows[row]!, columns);
  const bounds = { first: { row: 0, column: 0 }, last: { row: rows.length - 1, column: placeOf(last, columns) } };
  return afterKey(key, { row, column: key === 'ArrowRight' ? Math.max(column, covered - 1) : column }, bounds);
}

export function useLogCursor(grid: Grid) {
  const { rows, layout, pin } = grid;
  const { columns, places, cell, openedAt } = layout;
  const [cursor, setCursor] = useState({ row: 0, index: 1 });
  const row = Math.min(cursor.row, rows.length - 1);
  const column = placeOf(cursor.index, columns);
  const isHeldRef = useHeldFocus(grid, column);
  const claim = (event: SyntheticEvent): void => {
    event.preventDefault();
    event.stopPropagation();
    isHeldRef.current = true;
  };
  const open = (event: SyntheticEvent): void => {
    const pile = locate(event, '[data-pile]');
    if (pile === null) return;
    claim(event);
    grid.hideTip();
    setCursor(pile);
    layout.open(pile.index);
  };
  const fold = (event: SyntheticEvent): void => {
    claim(event);
    // Unless the cursor has moved, the same folds come back.
    if (cursor.index === openedAt) pin(null);
    layout.fold();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Escape' && openedAt !== null) return fold(event);
    if (event.key === 'Enter') return open(event);
    const next = grid.scroller.current!.contains(event.target as Node) ? move(event.key, { row, column }, grid) : null;
    if (next === null) return;
    claim(event);
    setCursor({ row: next.row, index: columns[next.column]!.from });
    layout.sight.reveal(next.column * cell, (next.column + 1) * cell);
  };
  const onFocus = (event: SyntheticEvent): void => {
    const focused = locate(event, '[data-cell]');
    if (focused === null) return;
    const target = event.target as HTMLElement;
    isHeldRef.current = openedAt !== null || !reachedByPointer();
    if (target.tabIndex < 0 || !places.includes(column)) setCursor(focused);
    pin(!reachedByPointer() && target.matches('[data-state]:not([data-pile])') ? focused.index : null);
  };
  const onBlur = (): void => {
    isHeldRef.current = false;
    pin(null);
  };
  const tabStop: Cursor = { row, column: Math.max(places[0] ?? 0, Math.min(column, places.at(-1) ?? 0)) };
  return { tabStop, fold, handlers: { onClick: open, onKeyDown, onFocus, onBlur } };
}
