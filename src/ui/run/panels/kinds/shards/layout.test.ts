import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ShardCell, ShardRow, ShardsPanel } from '#model/panels/shards-panel.ts';
import { fitCell, layoutGrid } from './layout.ts';

const cellOf = (...texts: readonly string[]): ShardCell => ({
  state: 'served',
  keys: texts.map((text) => ({ text, state: 'stored' })),
  remark: null,
  text: '',
});

function gridOf(cells: readonly ShardCell[], groups: number): ShardsPanel {
  const rows = cells.map((cell, shard): ShardRow => ({
    label: `shard ${shard}`,
    cells: Array<ShardCell>(groups).fill(cell),
    move: null,
  }));
  const columns = Array.from({ length: groups }, () => ({
    name: '',
    label: '',
    config: { text: '', short: '' },
    epoch: 1,
    node: 'n1',
    remark: null,
  }));
  return { type: 'shards', id: '', title: '', empty: '', groups: columns, rows, transaction: null };
}

const LAPTOP = { width: 480, height: 410 };
const PHONE = { width: 350, height: 104 };

test('ten shards of three groups fit a laptop, with two keys in a cell', () => {
  const cell = cellOf('h = 8', 'j = 10');
  const layout = layoutGrid(gridOf(Array<ShardCell>(10).fill(cell), 3), LAPTOP);
  expect(10 * (layout.cell.height + layout.gap.height)).toBeLessThan(LAPTOP.height - 30);
  expect(fitCell(cell, layout)).toMatchObject({ lines: [cell.keys], more: 0 });
});

test('a phone leaves out empty shards at rest, unless all are empty', () => {
  const labels = (...cells: ShardCell[]) => layoutGrid(gridOf(cells, 2), PHONE).panel.rows.map(({ label }) => label);
  expect(labels(cellOf(), cellOf('a = 1'), { ...cellOf(), state: 'moving' })).toEqual(['shard 1', 'shard 2']);
  expect(labels(cellOf(), cellOf())).toEqual(['shard 0', 'shard 1']);
});

test('a cell shows its first keys, and counts the others', async () => {
  const texts = fc.array(fc.string({ minLength: 1, maxLength: 30 }), { minLength: 1, maxLength: 40 });
  await fc.assert(
    fc.property(texts, fc.constantFrom(LAPTOP, PHONE), fc.integer({ min: 1, max: 4 }), (keys, size, groups) => {
      const cell = cellOf(...keys);
      const { lines, more } = fitCell(cell, layoutGrid(gridOf([cell], groups), size));
      expect(more).toBeLessThan(keys.length);
      expect(lines.flat()).toEqual(cell.keys.slice(0, keys.length - more));
    }),
  );
  const many = cellOf(...Array<string>(5).fill('key = 100'));
  expect(fitCell(many, layoutGrid(gridOf(Array<ShardCell>(4).fill(many), 3), PHONE)).more).toBe(4);
});

test('a warning that does not fit beside the keys gets an extra line', () => {
  const placeOf = (mood: 'warn' | 'muted') => {
    const cell: ShardCell = { ...cellOf('a = 5'), state: 'moving', remark: { text: 'not served', mood } };
    return fitCell(cell, layoutGrid(gridOf(Array<ShardCell>(4).fill(cell), 3), PHONE)).remark;
  };
  expect([placeOf('warn'), placeOf('muted')]).toEqual(['extra', 'none']);
});
