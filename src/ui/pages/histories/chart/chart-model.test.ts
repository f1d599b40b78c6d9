import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { openHistory, type OpenedHistory } from '#app/tool-pages/histories/open-history.ts';
import { scrolledTo } from '#ui/shared/drawing/pane-layout.ts';
import { chartLayout, rowAt } from './chart-layout.ts';
import { chartOf, hasTimes, keysOf, textOf } from './chart-model.ts';
import { operationText, valueText } from '#ui/pages/histories/operation-text.ts';
import { foundIn } from '#ui/pages/histories/search.ts';

const check = (text: string): Promise<OpenedHistory> =>
  openHistory(text, {}, new AbortController().signal, () => undefined);

const STALE = `
{:process 0, :type :invoke, :f :write, :value 1, :time 1000000}
{:process 0, :type :ok, :f :write, :value 1, :time 3000000}
{:process :nemesis, :type :info, :f :start, :value "cut", :time 4000000}
{:process 1, :type :invoke, :f :cas, :value [1 2], :time 5000000}
{:process 0, :type :invoke, :f :write, :value 2, :time 5000000}
{:process 0, :type :ok, :f :write, :value 2, :time 6000000}
{:process 1, :type :info, :f :cas, :value [1 2], :time 9000000}
{:process 2, :type :invoke, :f :read, :value nil, :time 10000000}
{:process 2, :type :ok, :f :read, :value 1, :time 11000000}`;

describe('chartOf', () => {
  test('each process gets a row and each operation a bar, which is open-ended if the outcome is unknown', async () => {
    const model = chartOf(await check(STALE), [], 'order', null);
    const { rows, bars, wrong, end } = model;
    expect(rows).toEqual(['0', '1', '2']);
    expect(bars.map((bar) => [bar.row, bar.from, bar.to, textOf(model, bar)])).toEqual([
      [0, 0, 1, 'write 1'],
      [1, 3, null, 'cas 1 → 2'],
      [0, 4, 5, 'write 2'],
      [2, 7, 8, 'read → 1'],
    ]);
    expect([
      textOf(
        model,
        bars.find(({ id }) => id === wrong)!,
      ),
      end,
    ]).toEqual(['read → 1', 9]);
  });

  test('a failed operation is drawn with its arguments, although it does not affect the verdict', async () => {
    const opened = await check(
      `${STALE}\n{:process 0, :type :invoke, :f :cas, :value [7 8]}\n{:process 0, :type :fail, :f :cas, :value [7 8]}`,
    );
    expect(opened.checkResult.operations).toHaveLength(4);
    const model = chartOf(opened, [], 'order', null);
    const { bars, operations } = model;
    const failed = bars.filter((bar) => bar.failed);
    expect(failed.map((bar) => [bar.id, bar.row, bar.from, bar.to, textOf(model, bar)])).toEqual([
      [4, 0, 9, 10, 'cas 7 → 8'],
    ]);
    expect(bars.map(({ id }) => operations[id]!.call)).toEqual([0, 3, 4, 7, 9]);
  });

  test('on the time axis, bars are placed in milliseconds from the first event', async () => {
    const opened = await check(STALE);
    expect(hasTimes(opened.events)).toBe(true);
    const { bars, end } = chartOf(opened, [], 'time', null);
    expect(bars.map(({ from, to }) => [from, to])).toEqual([
      [0, 2],
      [4, null],
      [4, 5],
      [9, 10],
    ]);
    expect(end).toBe(10);
  });

  test('a fault band lasts until the fault is repaired or the history ends', async () => {
    const opened = await check(STALE);
    expect(
      chartOf(
        opened,
        [
          { f: 'start', from: 2, to: null },
          { f: 'kill', from: 3, to: 6 },
        ],
        'time',
        null,
      ).bands,
    ).toEqual([
      { name: 'start', from: 3, to: 10 },
      { name: 'kill', from: 4, to: 8 },
    ]);
  });

  test('the order is a line from bar to bar that never goes backwards', async () => {
    const opened = await check(STALE.replace(':read, :value 1', ':read, :value 2'));
    const model = chartOf(opened, [], 'order', null);
    const { stops, bars, wrong } = model;
    expect(wrong).toBeNull();
    expect(
      stops
        .map(({ id }) =>
          textOf(
            model,
            bars.find((bar) => bar.id === id)!,
          ),
        )
        .filter((text) => !text.startsWith('cas')),
    ).toEqual(['write 1', 'write 2', 'read → 2']);
    expect(stops.every(({ at }, index) => at >= (stops[index - 1]?.at ?? 0))).toBe(true);
  });

  test('filtering by key shows only that key’s operations and its part of the order', async () => {
    const opened = await check(`
{:process 0, :type :invoke, :f :put, :key "x", :value "1"}
{:process 0, :type :ok, :f :put, :key "x", :value "1"}
{:process 1, :type :invoke, :f :get, :key "y", :value nil}
{:process 1, :type :ok, :f :get, :key "y", :value ""}`);
    expect(keysOf(opened.checkResult)).toEqual(['x', 'y']);
    const model = chartOf(opened, [], 'order', 'y');
    const { rows, bars, stops } = model;
    expect([rows, bars.map((bar) => textOf(model, bar)), stops.length]).toEqual([['1'], ['get → “”'], 1]);
  });
});

test('operations and values of any kind get short labels', () => {
  expect(operationText({ f: 'get', key: 'x', value: 'a b', return: 3 }, true)).toBe('get x → “a b”');
  expect(operationText({ f: 'read', value: null, return: null }, true)).toBe('read → ?');
  expect(operationText({ f: 'acquire', value: null, return: 3 }, true)).toBe('acquire');
  expect(
    operationText(
      {
        f: 'txn',
        value: [
          ['r', 'x', null],
          ['w', 'y', 2],
        ],
        return: 3,
      },
      true,
    ),
  ).toBe('x = nil, y ← 2');
  expect(valueText({ x: '1', y: null })).toBe('x=“1” y=nil');
  expect([1, '1', null, 'nil', true, 'true', [1], '[1]', 'a'].map(valueText).join(' ')).toBe(
    '1 “1” nil “nil” true “true” [1] “[1]” a',
  );
  expect(valueText('long'.repeat(40)).length).toBeLessThan(70);
});

test('a search matches processes and word prefixes', async () => {
  const model = chartOf(await check(STALE), [], 'order', null);
  const texts = (query: string) =>
    model.bars.filter(({ id }) => foundIn(model, query)?.has(id)).map((bar) => textOf(model, bar));
  expect(texts('p0')).toEqual(['write 1', 'write 2']);
  expect(texts('wri 2')).toEqual(['write 2']);
  expect(texts('ｗｒｉ\u3000２')).toEqual(['write 2']);
  expect(texts('rite')).toEqual([]);
  expect(foundIn(model, '  ')).toBeNull();
});

test('rows share the available height and scroll if they do not fit', () => {
  const [few, many] = [chartLayout(800, 600, 3, 20), chartLayout(800, 600, 200, 20)];
  expect([few.pitch, few.across]).toEqual([186, 0]);
  expect(many.pitch * 200).toBeGreaterThan(600);
  for (const row of [0, 40, 199]) {
    const scrolled = scrolledTo(many, row, 500);
    expect(rowAt(many, row, scrolled)).toBeGreaterThan(many.top);
    expect(rowAt(many, row, scrolled)).toBeLessThan(many.height);
  }
  expect(scrolledTo(few, 2, 0)).toBe(0);
});

const etcd = '../shared/histories/porcupine/etcd-jepsen/etcd_000.log';

test.skipIf(!existsSync(etcd))(
  'a published history is drawn in full, and its first wrong operation matches the published one (skipped without ../shared)',
  async () => {
    const opened = await check(readFileSync(etcd, 'utf8'));
    const model = chartOf(opened, [], 'order', null);
    const { bars, rows, wrong } = model;
    expect([bars.length, bars.filter(({ failed }) => !failed).length, rows.length]).toEqual([
      85,
      opened.checkResult.operations.length,
      19,
    ]);
    const bar = bars.find(({ id }) => id === wrong)!;
    expect([rows[bar.row], textOf(model, bar), opened.checkResult.operations[bar.id]!.return]).toEqual([
      '11',
      'read → 2',
      85,
    ]);
  },
);
