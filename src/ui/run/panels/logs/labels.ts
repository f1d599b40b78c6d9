/** The texts of folds, piles and snapshots in the longest form that fits, for the page and for saved pictures. */
import type { logs } from '#ui/run/panels/strings/en-tabs.ts';
import type { IndexRange } from './columns.ts';

export type LogStrings = typeof logs;
export type Fits = (text: string) => boolean;

/** `firstIndex` is the number of the log's first entry. */
export function labelColumn({ from, to }: IndexRange, firstIndex: number, fits: Fits): string {
  const [first, last] = [from - 1 + firstIndex, to - 1 + firstIndex];
  if (first === last) return String(last);
  return fits(`${first}–${last}`) ? `${first}–${last}` : `…${last}`;
}

export function labelPile(count: number, isMixed: boolean, strings: LogStrings, fits: Fits): string {
  const label = `${count} ${strings.pileUnit(count, isMixed)}`;
  return fits(label) ? label : `×${count}`;
}

/** Without its `reach`, a snapshot would seem to end at the last entry that was discarded. */
export function labelSnapshot(index: number, reach: string | undefined, strings: LogStrings, fits: Fits): string {
  const long = [strings.inSnapshot(index), strings.snapshotWord];
  const exact = reach === undefined ? long : long.map((text) => `${text} ${strings.upTo(reach)}`);
  return [...exact, strings.snapshotWord, `≤${reach ?? index}`].find(fits) ?? '…';
}
