/** Chooses the entries that stand out: those that changed in this round, on the servers whose steps it tells. */
import type { LogCell, LogRow } from '#model/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import { cellAt, isNewlyFinal } from './columns.ts';

export type Emphasis = 'committed' | 'appended';

function changeOf(cell: LogCell, row: LogRow, before: LogRow | undefined): Emphasis | null {
  if (isNewlyFinal(cell, row, before)) return 'committed';
  if (before === undefined || cell.index <= (before.snapshot?.index ?? 0)) return null;
  return cellAt(before, cell.index)?.epoch === cell.epoch ? null : 'appended';
}

/** Only `indices` are examined. */
export function emphasise(
  rows: readonly LogRow[],
  before: readonly LogRow[],
  indices: readonly number[],
  actors: readonly NodeId[],
): ReadonlyMap<LogCell, Emphasis> {
  const chosen = rows.flatMap((row) => {
    if (!actors.includes(row.node)) return [];
    const earlier = before.find(({ node }) => node === row.node);
    const changes = indices.flatMap((index) => {
      const cell = cellAt(row, index);
      const change = cell && changeOf(cell, row, earlier);
      return cell === null || change === null ? [] : [[cell, change] as const];
    });
    // A server that gets new entries learns of earlier commits only in passing.
    const appended = changes.filter(([, change]) => change === 'appended');
    return appended.length > 0 ? appended : changes;
  });
  return new Map(chosen);
}
