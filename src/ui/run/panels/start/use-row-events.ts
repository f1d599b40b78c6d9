/** What typing, pasting and the keys do in the editor's rows. */
import { useState, type ClipboardEvent, type KeyboardEvent, type RefObject } from 'react';
import { rowOf } from '#app/play/start/draft.ts';
import { splitRows } from '#app/play/start/row-text.ts';
import type { StartModel } from '#model/start.ts';
import { LIMITS } from '#model/world.ts';
import type { useDraft } from './use-draft.ts';

export function focusRow(grid: HTMLElement, place: number): void {
  const input = grid.querySelectorAll<HTMLInputElement>('[data-row]')[place];
  input?.focus();
  input?.setSelectionRange(input.value.length, input.value.length);
}

export function useRowEvents(
  kind: StartModel['kind'],
  { rows, applied, setRows, apply, close }: ReturnType<typeof useDraft>,
  grid: RefObject<HTMLElement | null>,
) {
  const [excess, setExcess] = useState<number | null>(null);
  const setText = (place: number, text: string): void => setRows(rows.with(place, { ...rows[place]!, text }));
  /** Puts the caret in a new cell. */
  const append = (place: number): void => {
    if (kind !== 'votes') setText(place, rows[place]!.text.replace(/\S$/, '$& '));
  };
  const paste = (event: ClipboardEvent, place: number): void => {
    const text = event.clipboardData.getData('text/plain');
    const lines = splitRows(kind, text);
    setExcess(lines.length > LIMITS.servers ? lines.length : null);
    if (lines.length === 0 || lines[0] === text.trim()) return;
    event.preventDefault();
    if (lines.length === 1) setText(place, lines[0]!);
    else if (lines.length <= LIMITS.servers) apply(lines.map(rowOf));
  };
  const press = (event: KeyboardEvent, place: number): void => {
    const { key, target, nativeEvent } = event;
    if (nativeEvent.isComposing || !(target instanceof HTMLInputElement)) return;
    const before = applied[place] ?? rowOf('');
    const isChanged =
      rows[place]!.text.trim() !== before.text.trim() ||
      JSON.stringify(rows[place]!.fields) !== JSON.stringify(before.fields);
    if (key === 'Escape' && isChanged) apply(rows.with(place, before));
    else if (key === 'Escape') close();
    else if (key === 'Enter' && place === rows.length - 1) apply(rows);
    else if (['Enter', 'ArrowDown', 'ArrowUp'].includes(key))
      focusRow(grid.current!, place + (key === 'ArrowUp' ? -1 : 1));
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const type = (place: number, text: string): void => {
    setExcess(null);
    setText(place, text);
  };
  return { excess, append, paste, press, type };
}
