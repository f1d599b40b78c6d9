/**
 * Fits logs of any length into a fixed number of columns. Positions at which no row changes are folded into one column, so
 * the places where the logs differ stay visible.
 */
import { LOG_STAGES, type LogRulerEntry, type LogRulerRow } from '#model/panels/log-ruler.ts';

/** The positions in a column, inclusive. */
export interface Column {
  readonly from: number;
  readonly to: number;
}

/**
 * Returns exactly `count` columns, starting at position 1. The newest positions are the first to get a column each.
 * A column always ends at `target`.
 */
export function columnsOf(rows: readonly LogRulerRow[], count: number, target = 0): readonly Column[] {
  const all = boundariesOf(rows);
  const last = Math.max(target, all.at(-1) ?? 0);
  if (last <= count) return Array.from({ length: count }, (_, i) => ({ from: i + 1, to: i + 1 }));
  // Even if other differences must share a column, the part that is safe in every row does not.
  const safe = Math.min(
    ...rows.map(({ entries }) => (entries.find(({ fate }) => fate !== null)?.index ?? Infinity) - 1),
  );
  const mistake = Math.max(
    ...rows.map(({ entries }) => entries.findLast(({ fate }) => fate === 'mistake')?.index ?? 0),
  );
  const ends = new Set<number>();
  for (const index of [last, target, safe, mistake, mistake - 1, ...all.toReversed()])
    if (ends.size < count && index > 0 && index <= last) ends.add(index);
  for (let index = last - 1; ends.size < count; index--) ends.add(index);
  const sorted = [...ends].sort((a, b) => a - b);
  return sorted.map((to, i) => ({ from: (sorted[i - 1] ?? 0) + 1, to }));
}

/** The positions after which some row looks different, in ascending order. */
function boundariesOf(rows: readonly LogRulerRow[]): readonly number[] {
  const ends = new Set<number>();
  for (const { snapshot, entries, progress } of rows) {
    ends.add(snapshot);
    for (const stage of LOG_STAGES) ends.add(progress?.[stage] ?? 0);
    ends.add(entries.findLast(({ fate }) => fate !== null)?.index ?? 0);
    ends.add((entries.find(({ fate }) => fate !== null)?.index ?? 1) - 1);
    entries.forEach((entry, i) => {
      if (!continues(entries[i - 1], entry)) ends.add(entry.index - 1);
      if (!continues(entry, entries[i + 1])) ends.add(entry.index);
    });
  }
  return [...ends].filter((index) => index > 0).sort((a, b) => a - b);
}

function continues(a: LogRulerEntry | undefined, b: LogRulerEntry | undefined): boolean {
  return a !== undefined && b !== undefined && a.index + 1 === b.index && a.epoch === b.epoch && a.note === b.note;
}

/** What one row has in one column. */
export interface Cell {
  /** The entry that determines the cell's appearance: the last one, unless another has a worse fate. */
  readonly entry: LogRulerEntry | null;
  readonly count: number;
  readonly acknowledged: number;
  /** How many of its entries have the same fate as `entry`. */
  readonly alike: number;
  /** The note that all its entries have. */
  readonly note: string | undefined;
}

const GRAVITY = [null, 'divergent', 'at-risk', 'mistake', 'missing', 'lost'];

export function cellsOf({ entries }: LogRulerRow, columns: readonly Column[]): readonly Cell[] {
  let next = 0;
  return columns.map(({ to }) => {
    let entry: LogRulerEntry | null = null;
    let note = entries[next]?.note;
    let [count, acknowledged, alike] = [0, 0, 0];
    for (; next < entries.length && entries[next]!.index <= to; next++) {
      const one = entries[next]!;
      if (entry === null || GRAVITY.indexOf(one.fate) >= GRAVITY.indexOf(entry.fate)) {
        alike = one.fate === entry?.fate ? alike + 1 : 1;
        entry = one;
      }
      if (one.note !== note) note = undefined;
      count += 1;
      if (one.acknowledged) acknowledged += 1;
    }
    return { entry, count, acknowledged, alike, note };
  });
}
