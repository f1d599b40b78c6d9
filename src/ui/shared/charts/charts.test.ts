import { expect, test } from 'vitest';
import type { Chart, TimeMark } from '#model/panels/charts.ts';
import { countColumns, readColumn, summarise } from './read-out.ts';
import { formatValue, logAxis, placeMarks } from './scales.ts';
import { chartStrings } from './strings/en.ts';

const strings = chartStrings.en;
const axis = { from: 1000, step: 500 };
const lines: Chart = {
  type: 'lines',
  title: 'Latency',
  unit: 'ms',
  series: [{ label: 'p99', tone: 'bad', values: [12, null, 1500] }],
};
const heat: Chart = { type: 'heat', title: 'All', unit: 'ms', edges: [1, 2, 4, 8], counts: [[0, 5, 1], []] };

test('values have three significant digits and their unit', () => {
  expect([formatValue(1234.5, '/s'), formatValue(12.345, 'ms'), formatValue(0, ''), formatValue(null, 'ms')]).toEqual([
    '1,235/s',
    '12.3 ms',
    '0',
    '–',
  ]);
});

test('a logarithmic axis covers its values and accepts a latency of zero', () => {
  expect(logAxis(12, 1500, 100).y.domain()).toEqual([10, 2000]);
  expect(logAxis(0, 0, 100).y(0)).toBe(100);
});

test('the text alternative gives the range of each series and the time of its peak', () => {
  expect(summarise(lines, axis, strings)).toBe('p99 ranges from 12 ms to 1,500 ms, with its peak at 2 s.');
  expect(summarise(heat, axis, strings)).toBe('The values range from 2 ms to 8 ms.');
  expect(summarise({ ...lines, series: [] }, axis, strings)).toBe('No data yet.');
});

test('a low logarithmic axis has a label above its highest value', () => {
  expect(logAxis(12, 348, 76).ticks).toEqual([10, 100, 500]);
});

test('the peak of a chart is not in its warm-up, unless it has no later values', () => {
  const chart: Chart = { ...lines, series: [{ label: 'p99', tone: 'bad', values: [300, 20, 90] }] };
  expect(summarise(chart, { ...axis, warmUp: 1500 }, strings)).toMatch(/20 ms to 90 ms, with its peak at 2 s/);
  expect(summarise(chart, { ...axis, warmUp: 2500 }, strings)).toMatch(/to 300 ms, with its peak at 1 s/);
});

test('the read-out shows gaps, the fullest bin and nodes that are not running', () => {
  const rows: Chart = { type: 'rows', title: 'Busy', unit: '%', rows: [{ label: 's1', values: [null] }] };
  expect(countColumns({ charts: [lines, heat, rows] })).toBe(3);
  expect(readColumn(lines, 1, strings)).toEqual([{ label: 'p99', value: '–' }]);
  expect(readColumn(heat, 0, strings)).toEqual([{ label: 'most common', value: '2–4 ms' }]);
  expect(readColumn(heat, 1, strings)).toEqual([]);
  expect(readColumn(rows, 0, strings)).toEqual([{ label: 's1', value: 'not running' }]);
});

test('marks share a label if they have the same time or no room of their own', () => {
  const marks = [100, 100, 110, 120, 400].map((at): TimeMark => ({ at, kind: 'fault', label: 'crash s1' }));
  const labels = placeMarks(marks, (at) => at, 600);
  expect(labels.map(({ marks: shared, row }) => [shared.length, row])).toEqual([
    [2, 0],
    [2, 1],
    [1, 0],
  ]);
});
