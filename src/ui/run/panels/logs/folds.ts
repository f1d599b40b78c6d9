/**
 * Divides logs that do not fit into columns. A fold is a column of several indices, such as "3–12", and a pile is one
 * server's entries in it.
 */
import type { LogCell } from '#model/panels/panels.ts';
import { columnsOf, endOf, isWithin, type IndexRange } from './columns.ts';
import { isConflict, type MarkedEntry, type MarkedRow } from './marked-rows.ts';

/** With fewer columns, a snapshot and the newest entry could not both have their own. */
export const FEWEST_FOLDED_COLUMNS = 3;

const sortAscending = (numbers: readonly number[]): readonly number[] => numbers.toSorted((a, b) => a - b);
const cutAround = (index: number): readonly number[] => [index - 1, index];

interface Options {
  /** The number of empty columns to keep after the last entry, if there is room. */
  readonly spare?: number;
  readonly isOpen?: boolean;
  readonly pinned?: readonly number[];
}

/** The columns of a grid with room for `fitting`. A short log is padded with empty ones, and an open one has more. */
export function chooseColumns(
  rows: readonly MarkedRow[],
  fitting: number,
  { spare = 0, isOpen = false, pinned = [] }: Options = {},
): readonly IndexRange[] {
  const { base, count } = columnsOf(rows, spare);
  if (isOpen || count <= fitting) return padColumns(base > 0 ? [{ from: 1, to: base }] : [], Math.max(count, fitting));
  return padColumns(foldColumns(rows, Math.max(FEWEST_FOLDED_COLUMNS, fitting - spare), pinned), fitting);
}

function padColumns(columns: readonly IndexRange[], count: number): readonly IndexRange[] {
  const next = (columns.at(-1)?.to ?? 0) + 1;
  return [...columns, ...Array.from({ length: count - columns.length }, (_, i) => ({ from: next + i, to: next + i }))];
}

/**
 * Returns at most `most` columns, which cover every index once. A cut is the index at which a column ends, and the cuts
 * are made in order of importance until the columns run out. `pinned` are the indices that the page is referring to.
 */
export function foldColumns(
  rows: readonly MarkedRow[],
  most: number,
  pinned: readonly number[] = [],
): readonly IndexRange[] {
  const snapshots = sortAscending(rows.map(({ snapshot }) => snapshot?.index ?? 0));
  const ends = sortAscending(rows.map(endOf));
  const deletedEnds = rows.map(({ deleted }) => deleted.at(-1)?.index ?? 0);
  const last = Math.max(0, ...ends, ...deletedEnds);
  const wanted = [
    ...cutAround(last),
    snapshots.find((index) => index > 0) ?? 0,
    ...pinned.flatMap(cutAround),
    ...cutAround(findFirstConflict(rows)),
    ...ends,
    ...deletedEnds,
    ...findChanges(rows, isSameLook),
    // Every write needs this cut for a moment. Reserving it keeps the later ones from flickering.
    last - 2,
    ...snapshots,
    ...findChanges(rows, (one, other) => one.cell.epoch === other.cell.epoch),
    ...Array.from({ length: most }, (_, back) => last - back),
  ];
  const possible = wanted.filter((cut) => cut > 0 && cut >= snapshots[0]! && cut <= last);
  const cuts = sortAscending([...new Set(possible)].slice(0, most));
  return cuts.map((to, place) => ({ from: (cuts[place - 1] ?? 0) + 1, to }));
}

/** A lost entry is struck out, whether or not another one has been committed at its index yet. */
function isSameStatus(one: MarkedEntry, other: MarkedEntry): boolean {
  const isSameState = one.state === other.state || one.fate === 'lost';
  const isSameHarm = one.cell.isLostCommit === other.cell.isLostCommit && one.cell.conflict === other.cell.conflict;
  return isSameState && one.fate === other.fate && isSameHarm;
}

function isSameLook(one: MarkedEntry, other: MarkedEntry): boolean {
  return isSameStatus(one, other) && one.emphasis === other.emphasis && !one.overwritten === !other.overwritten;
}

/** The indices whose entry differs from the next one in some row, newest first. */
function findChanges(rows: readonly MarkedRow[], isSame: typeof isSameLook): readonly number[] {
  const found = rows.flatMap(({ entries }) => entries.filter((entry, at) => !isSame(entry, entries[at + 1] ?? entry)));
  return sortAscending(found.map(({ cell }) => cell.index)).toReversed();
}

/** The lowest index at which two rows differ, or an entry was overruled or removed. It is Infinity if there is none. */
function findFirstConflict(rows: readonly MarkedRow[]): number {
  const seen: LogCell[] = [];
  const conflicts = ({ cell, state, overwritten }: MarkedEntry): boolean => {
    if (state === 'doomed' || cell.isLostCommit || (overwritten ?? cell.replaced) !== undefined) return true;
    return cell.content !== null && isConflict(cell, (seen[cell.index] ??= cell));
  };
  const firsts = rows.flatMap((row) => [row.entries.find(conflicts)?.cell, row.deleted[0], row.superseded?.[0]]);
  return Math.min(...firsts.map((cell) => cell?.index ?? Infinity));
}

export interface Pile extends Pick<MarkedRow, 'entries' | 'deleted'> {
  /** The states or fates of its entries differ. */
  readonly isMixed: boolean;
}

/** What a row has in one column. */
export function pileOf(row: MarkedRow, column: IndexRange): Pile {
  const entries = row.entries.filter(({ cell }) => isWithin(cell.index, column));
  return {
    entries,
    deleted: row.deleted.filter(({ index }) => isWithin(index, column)),
    isMixed: entries.some((entry) => !isSameStatus(entry, entries[0]!)),
  };
}
