/**
 * An item is what a server stores under a key: one or more sibling values under one clock. Stores that accept concurrent
 * writes keep either all siblings (dotted version vectors) or only the greatest timestamp (as Cassandra does).
 */
import { cachedPerObject } from '#base/maps.ts';
import type { Millis } from '#model/protocol.ts';
import { values, type Dvv } from './dvv.ts';

/** The ways to resolve concurrent writes. */
export const CONFLICTS = ['siblings', 'last-writer-wins'] as const;
export type Conflicts = (typeof CONFLICTS)[number];

/**
 * One version. `id` names the operation and its coordinator (`c1.3@n2`), a null `value` is a tombstone, and `at` is the
 * coordinator's clock time.
 */
export type Cell = { readonly id: string; readonly value: string | null; readonly at: Millis };
export type Item = Dvv<Cell>;

export function sameCell(a: Cell, b: Cell): boolean {
  return a.id === b.id;
}

/** The last-writer-wins order: by timestamp, with ties broken by id so that all servers agree. */
export function isAtMost(a: Cell, b: Cell): boolean {
  return a.at < b.at || (a.at === b.at && a.id <= b.id);
}

/** The live versions. */
export function cellsOf(item: Item | null): readonly Cell[] {
  return item === null ? [] : values(item);
}

/** The notes about every read of an item share one list. */
const listIds = cachedPerObject((item: Item): readonly string[] => values(item).map(({ id }) => id));

export function idsOf(item: Item | null): readonly string[] {
  return item === null ? [] : listIds(item);
}

/** The ids in `ids` that `others` lacks. A key can have thousands of siblings, so this avoids comparing every pair. */
export function idsNotIn(ids: readonly string[], others: readonly string[]): readonly string[] {
  const known = new Set(others);
  return ids.filter((id) => !known.has(id));
}

/** The result for a client: null, one value or several siblings. Tombstones are omitted. */
export function answerOf(item: Item | null): null | string | readonly string[] {
  const found = cellsOf(item)
    .map(({ value }) => value)
    .filter((value) => value !== null)
    .sort();
  return found.length === 0 ? null : found.length === 1 ? found[0]! : found;
}

export function sameItem(a: Item | null, b: Item | null): boolean {
  if (a === b || a === null || b === null) return a === b;
  return (
    areEqualCells(a.anonymous, b.anonymous) &&
    a.entries.length === b.entries.length &&
    a.entries.every(([actor, counter, cells], index) => {
      const other = b.entries[index]!;
      return actor === other[0] && counter === other[1] && areEqualCells(cells, other[2]);
    })
  );
}

function areEqualCells(a: readonly Cell[], b: readonly Cell[]): boolean {
  const isEqual = ({ id, value, at }: Cell, index: number): boolean =>
    id === b[index]!.id && value === b[index]!.value && at === b[index]!.at;
  return a === b || (a.length === b.length && a.every(isEqual));
}
