/**
 * Searches a history's operations. Every search term must match either a process (`p7` or its name) or the start of a
 * word in the operation.
 */
import { foldForFilter } from '#base/filter-words.ts';
import { textOf, type ChartModel } from './chart/chart-model.ts';

/** Returns null if the query is empty. */
export function foundIn(
  model: Pick<ChartModel, 'bars' | 'rows' | 'operations' | 'keyed'>,
  query: string,
): ReadonlySet<number> | null {
  const words = foldForFilter(query)
    .split(/\s+/)
    .filter((word) => word !== '');
  if (words.length === 0) return null;
  const fits = model.bars.filter((bar) => {
    const text = textOf(model, bar);
    const process = foldForFilter(model.rows[bar.row]!);
    // A quoted value is found with or without its quotes.
    const whole = ` ${foldForFilter(`${text} ${text.replaceAll(/[“”]/g, '')}`)}`;
    return words.every((word) => whole.includes(` ${word}`) || word === process || word === `p${process}`);
  });
  return new Set(fits.map(({ id }) => id));
}
