/** Folds the logs for a saved picture, which has fewer marks than the page. */
import { fateOf, type CellFate } from '#app/play/ask/fate.ts';
import type { Inquiry } from '#app/play/ask/inquiry.ts';
import type { LogRow } from '#model/panels/panels.ts';
import { countCovered, isFinal, type IndexRange } from '#ui/run/panels/logs/columns.ts';
import { foldColumns, pileOf } from '#ui/run/panels/logs/folds.ts';
import { labelPile, labelSnapshot, type LogStrings } from '#ui/run/panels/logs/labels.ts';
import type { MarkedRow } from '#ui/run/panels/logs/marked-rows.ts';

const MOST_COLUMNS = 12;

export interface LogBox {
  readonly place: number;
  readonly span: number;
  readonly label: string;
  readonly mark: CellFate | 'committed' | 'local' | 'mixed';
  readonly epoch: number;
  /** Only a pile has it. */
  readonly oldestEpoch?: number;
}

interface Wording {
  readonly strings: LogStrings;
  readonly epochText: (epoch: number) => string;
  readonly fits: (text: string, span: number) => boolean;
}

export function foldLogs(
  logs: readonly LogRow[],
  inquiry: Inquiry | null,
): { readonly rows: readonly MarkedRow[]; readonly columns: readonly IndexRange[] } {
  const rows = logs.map((row): MarkedRow => ({
    ...row,
    deleted: [],
    entries: row.cells.map((cell) => ({
      cell,
      state: isFinal(cell) ? 'committed' : 'local',
      fate: inquiry !== null && cell.isLostCommit ? 'lost' : fateOf(inquiry, cell),
    })),
  }));
  const columns = foldColumns(rows, MOST_COLUMNS);
  return { rows, columns: columns.length > 0 ? columns : [{ from: 1, to: 1 }] };
}

export function boxesOf(row: MarkedRow, columns: readonly IndexRange[], wording: Wording): readonly LogBox[] {
  const { strings, epochText, fits } = wording;
  const boxes = columns.flatMap((column, place): LogBox | readonly LogBox[] => {
    const { entries, isMixed } = pileOf(row, column);
    if (entries.length === 0) return [];
    const { cell, fate } = entries.at(-1)!;
    const { epoch, label, corner = epochText(epoch) } = cell;
    const mark = isMixed ? 'mixed' : (fate ?? (isFinal(cell) ? 'committed' : 'local'));
    const box = { place, span: 1, mark, epoch } as const;
    if (column.from === column.to) return { ...box, label: [corner, label].filter(Boolean).join(' · ') };
    const count = labelPile(entries.length, isMixed, strings, (text) => fits(text, 1));
    return { ...box, label: count, oldestEpoch: entries[0]!.cell.epoch };
  });
  const span = countCovered(row, columns);
  if (span === 0) return boxes;
  const { index, epoch, reach } = row.snapshot!;
  const label = labelSnapshot(index, reach, strings, (text) => fits(text, span));
  return [{ place: 0, span, label, mark: 'committed', epoch }, ...boxes];
}
