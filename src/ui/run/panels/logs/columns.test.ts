import { describe, expect, test } from 'vitest';
import type { LogRow } from '#model/panels/panels.ts';
import {
  cellAt,
  cellWidth,
  legibleCellWidth,
  columnsOf,
  compactCellWidth,
  isNewlyFinal,
  visiblePlaces,
  marksOn,
  placeOf,
} from './columns.ts';

function row(node: string, from: number, to: number, marks: LogRow['marks'] = []): LogRow {
  return {
    node,
    tone: 'following',
    epoch: 2,
    marks,
    incoming: [],
    snapshot: from > 1 ? { index: from - 1, epoch: 1, text: '' } : null,
    cells: Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => ({
      index: from + i,
      epoch: 1,
      label: '',
      text: '',
      state: 'local' as const,
    })),
  };
}

describe('columns of the log grid', () => {
  test('a log is followed by its spare columns', () => {
    expect(columnsOf([row('n1', 1, 30)], 1)).toEqual({ base: 0, last: 30, count: 31 });
    expect(columnsOf([], 1)).toEqual({ base: 0, last: 0, count: 1 });
  });
  test('the prefix that all nodes have compacted is a single box', () => {
    expect(columnsOf([row('n1', 65, 70), row('n2', 41, 70)])).toEqual({ base: 40, last: 70, count: 31 });
  });
  test('an index is placed in the column that contains it, or else in the nearest one', () => {
    const columns = [
      { from: 1, to: 40 },
      { from: 41, to: 41 },
    ];
    expect([0, 40, 41, 42].map((index) => placeOf(index, columns))).toEqual([0, 0, 1, 1]);
  });
  test('only the visible columns and three on each side are drawn', () => {
    const drawn = [0, 50_000, 249_550].map((scrolled) => visiblePlaces(5_001, scrolled, 500, 50));
    expect(drawn.map((places) => `${places[0]}–${places.at(-1)}`)).toEqual(['0–12', '997–1012', '4988–5000']);
  });
  test('cells are found by index', () => {
    const compacted = row('n1', 41, 50);
    expect([
      cellAt(compacted, 41)?.index,
      cellAt(compacted, 50)?.index,
      cellAt(compacted, 40),
      cellAt(compacted, 51),
    ]).toEqual([41, 50, null, null]);
    const gaps = { ...compacted, cells: [compacted.cells[0]!, compacted.cells[4]!] };
    expect([cellAt(gaps, 45)?.index, cellAt(gaps, 42)]).toEqual([45, null]);
  });
  test('a leader’s marks are drawn on the follower’s row', () => {
    const rows = [
      row('n1', 1, 3, [
        { kind: 'match', index: 2, of: 'n2' },
        { kind: 'next', index: 3, of: 'n2' },
        { kind: 'match', index: 0, of: 'n3' },
      ]),
      row('n2', 1, 3),
    ];
    expect(marksOn('n2', rows)).toEqual([
      { kind: 'match', index: 2, leader: 'n1', epoch: 2 },
      { kind: 'next', index: 3, leader: 'n1', epoch: 2 },
    ]);
    expect(marksOn('n3', rows)).toEqual([]);
  });
});

test('columns fill the room, and get narrower before the log folds', () => {
  expect([1, 5, 6, 7, 500].map((count) => cellWidth(426, count))).toEqual([85, 85, 71, 60, 60]);
});

test('a log that folds on a phone shows fewer columns instead of clipping its values', () => {
  const columnsFor = (corner: string, label: string, isLow = true): number => {
    const log = row('n1', 1, 30);
    const rows = [{ ...log, cells: log.cells.map((cell) => ({ ...cell, corner, label })) }];
    return Math.floor(312 / cellWidth(312, 30, legibleCellWidth(rows, isLow)));
  };
  expect([columnsFor('3', 'x = 4'), columnsFor('3.12', 'x = 34'), columnsFor('3.120', 'x = 134')]).toEqual([5, 4, 3]);
  expect([columnsFor('3.12', 'x = 34', false), columnsFor('3', 'x = far too long to fit')]).toEqual([5, 5]);
});

test('an entry is newly final only if its running server did not know that it was committed', () => {
  const committedTo = (index: number): LogRow => {
    const open = row('n1', 1, 3);
    return { ...open, cells: open.cells.map((cell) => (cell.index <= index ? { ...cell, state: 'applied' } : cell)) };
  };
  const fresh = (now: LogRow, before?: LogRow): readonly number[] =>
    now.cells.filter((cell) => isNewlyFinal(cell, now, before)).map(({ index }) => index);
  expect(fresh(committedTo(2), committedTo(1))).toEqual([2]);
  expect(fresh(committedTo(3), row('n1', 3, 3))).toEqual([3]);
  expect(fresh({ ...committedTo(2), tone: 'down' }, committedTo(1))).toEqual([]);
  expect(fresh(committedTo(2))).toEqual([]);
});

test('a log is compact only if some entry has no command, and shows its newest commands once it folds anyway', () => {
  const widthOf = (length: number, bare: number): number | null => {
    const terms = row('n1', 1, length);
    const log = { ...terms, cells: terms.cells.map((cell) => ({ ...cell, label: cell.index > bare ? 'x = 1' : '' })) };
    return compactCellWidth(400, [log], columnsOf([log]));
  };
  expect([8, 18, 19, 220].map((length) => widthOf(length, 1))).toEqual([50, 22, null, null]);
  expect(widthOf(8, 0)).toBeNull();
});

test('a log whose commands do not fit shows only terms, and shrinks until its indices would not fit', () => {
  const widthOf = (log: LogRow): number | null => compactCellWidth(400, [log], columnsOf([log]));
  expect([6, 7, 12, 50, 5_000].map((length) => widthOf(row('n1', 1, length)))).toEqual([null, 52, 33, 22, 34]);
  const log = row('n1', 1, 12);
  expect(widthOf({ ...log, cells: log.cells.map((cell) => ({ ...cell, epoch: 0 })) })).toBeNull();
});
