import { expect, test } from 'vitest';
import type { LogRulerEntry, LogRulerRow } from '#model/panels/log-ruler.ts';
import { cellsOf, columnsOf } from './columns.ts';

function row(length: number, change: (index: number) => Partial<LogRulerEntry> = () => ({})): LogRulerRow {
  const entries = Array.from({ length }, (_, i): LogRulerEntry => {
    return { index: i + 1, epoch: 1, label: '', text: '', acknowledged: true, fate: null, ...change(i + 1) };
  });
  return { owner: '', status: '', snapshot: 0, entries, progress: null };
}

const printed = (rows: readonly LogRulerRow[], count: number) =>
  columnsOf(rows, count)
    .map(({ from, to }) => (from === to ? from : `${from}-${to}`))
    .join(' ');

test('short logs get one column per position', () => {
  expect(printed([row(2), row(0)], 4)).toBe('1 2 3 4');
  expect(printed([], 2)).toBe('1 2');
});

test('long logs are folded where no row changes', () => {
  const lagging = { ...row(120), progress: { received: 120, synced: 120, applied: 80 } };
  expect(printed([row(500), lagging], 6)).toBe('1-80 81-120 121-497 498 499 500');
});

test('the target and a mistake keep their own boundaries, however much differs after them', () => {
  const rows = [row(90, (index) => ({ epoch: Math.ceil(index / 5), fate: index === 23 ? 'mistake' : null }))];
  expect(columnsOf(rows, 5, 12).map(({ to }) => to)).toEqual([12, 22, 23, 85, 90]);
});

test('a folded cell has a note only if all its entries have it', () => {
  const noted = row(9, (index) => ({ note: index <= 4 ? 'backup' : 'replayed' }));
  const columns = [
    { from: 1, to: 3 },
    { from: 4, to: 6 },
    { from: 7, to: 9 },
  ];
  expect(cellsOf(noted, columns).map(({ note }) => note)).toEqual(['backup', undefined, 'replayed']);
});

test('a gap in a row gets its own column', () => {
  const { entries } = row(100);
  expect(printed([{ ...row(0), entries: entries.toSpliced(10, 5) }], 4)).toBe('1-10 11-15 16-99 100');
});

test('if there are too many differences, the oldest share a column that shows the worst fate', () => {
  const rows = [row(40, (index) => ({ epoch: Math.ceil(index / 5), fate: index === 7 ? 'lost' : null }))];
  expect(printed(rows, 3)).toBe('1-6 7-35 36-40');
  expect(cellsOf(rows[0]!, columnsOf(rows, 3))[1]).toMatchObject({ count: 29, alike: 1, entry: { index: 7 } });
});
