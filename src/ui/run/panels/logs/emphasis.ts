/** Chooses the entries that stand out: those that changed in this round, if its sentence is about them. */
import type { LogCell, LogRow } from '#model/panels.ts';
import { cellAt, isNewlyFinal } from './columns.ts';

export type Emphasis = 'committed' | 'appended';

/** “x = 1” is not mentioned by a sentence about “x = 12”. */
function mentions(sentence: string, words: string): boolean {
  const parts = words === '' ? [] : sentence.split(words);
  return parts.slice(1).some((after, i) => !/\w$/.test(parts[i]!) && !/^\w/.test(after));
}

function changeOf(cell: LogCell, row: LogRow, before: LogRow | undefined): Emphasis | null {
  if (isNewlyFinal(cell, row, before)) return 'committed';
  if (before === undefined || cell.index <= (before.snapshot?.index ?? 0)) return null;
  return cellAt(before, cell.index)?.epoch === cell.epoch ? null : 'appended';
}

/** A sentence is about the commands that it names, or else about the servers that it names. Only `indices` are examined. */
export function emphasise(
  rows: readonly LogRow[],
  before: readonly LogRow[],
  indices: readonly number[],
  sentence: string,
): ReadonlyMap<LogCell, Emphasis> {
  const changes = rows.flatMap((row) => {
    const earlier = before.find(({ node }) => node === row.node);
    return indices.flatMap((index) => {
      const cell = cellAt(row, index);
      const change = cell && changeOf(cell, row, earlier);
      return cell === null || change === null ? [] : [{ node: row.node, cell, change }];
    });
  });
  const named = changes.filter(({ cell }) => mentions(sentence, cell.label));
  const chosen = named.length > 0 ? named : changes.filter(({ node }) => mentions(sentence, node));
  return new Map(chosen.map(({ cell, change }) => [cell, change]));
}
