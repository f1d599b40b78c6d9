/** Finds the entries that the page is referring to, which keep their own columns when the logs fold. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { whyOf } from '#app/play/stepping/why-state.ts';
import type { LogPanel } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import { askingOf } from '#ui/run/asking.ts';
import { useLab } from '#ui/shared/use-lab.ts';

export interface Pin {
  readonly reason: 'asked' | 'focused' | 'explained' | 'compared';
  readonly node?: NodeId;
  readonly index: number;
}

/** The most important pin comes first. `focused` is the index of the entry that has the keyboard's focus. */
export function usePins({ rows, comparison }: LogPanel, focused: number | null): readonly Pin[] {
  const lab = useLab();
  const subject = useStore(askingOf(lab), ({ asked }) => asked?.subject);
  const explained = useStore(whyOf(lab), ({ answer }) => answer?.cells);
  return useMemo(() => {
    const pins: Pin[] = [];
    for (const { node, cells } of subject === undefined ? [] : rows) {
      const cell = cells.find((one) => one.subject === subject);
      if (cell !== undefined) pins.push({ reason: 'asked', node, index: cell.index });
    }
    if (focused !== null) pins.push({ reason: 'focused', index: focused });
    for (const { node, column } of explained ?? []) {
      const cells = rows.find((row) => row.node === node)?.cells;
      const cell = cells?.find(({ index, corner }) => column === index || column === corner);
      if (cell !== undefined) pins.push({ reason: 'explained', node, index: cell.index });
    }
    if (comparison !== null) pins.push({ reason: 'compared', ...comparison });
    return pins;
  }, [rows, comparison, subject, focused, explained]);
}
