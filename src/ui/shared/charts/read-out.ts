/** What a chart says in words: its values in one column, and a summary for people who cannot see it. */
import { extent, maxIndex } from 'd3';
import { joinPhrases, joinSentences, withLabel } from '#base/prose.ts';
import type { Chart, HeatMap, Series, TimeCharts } from '#model/panels/charts.ts';
import type { Millis } from '#model/protocol.ts';
import { formatIn, formatNumber, formatValue } from './scales.ts';
import type { chartStrings } from './strings/en.ts';

type Strings = typeof chartStrings.en;

export function seriesOf(chart: Chart): readonly Pick<Series, 'label' | 'values'>[] {
  if (chart.type === 'stack') return chart.layers;
  return chart.type === 'lines' ? chart.series : chart.type === 'rows' ? chart.rows : [];
}

export function countColumns({ charts }: Pick<TimeCharts, 'charts'>): number {
  const lengths = charts.flatMap((chart) =>
    chart.type === 'heat' ? chart.counts.length : seriesOf(chart).map(({ values }) => values.length),
  );
  return Math.max(0, ...lengths);
}

type Axis = Pick<TimeCharts, 'from' | 'step' | 'warmUp'>;

/** The number of columns that lie within the warm-up. It is 0 as long as there are no others. */
export function countWarmUpColumns(chart: Chart, { from, step, warmUp = from }: Axis): number {
  const count = Math.floor((warmUp - from) / step);
  const hasLater = seriesOf(chart).some(({ values }) =>
    values.some((value, column) => column >= count && value !== null),
  );
  return hasLater ? count : 0;
}

export const formatSeconds = (ms: number): string => String(Math.round(ms) / 1000);

/** The lower edge of the first bin with values and the upper edge of the last one, or null if there are no values. */
export function spreadOf({ edges, counts }: HeatMap): readonly [low: number, high: number] | null {
  const used = edges.flatMap((_, bin) => (counts.some((column) => (column[bin] ?? 0) > 0) ? [bin] : []));
  return used.length === 0 ? null : [edges[used[0]!]!, edges[used.at(-1)! + 1]!];
}

export function readColumn(
  chart: Chart,
  column: number,
  strings: Strings,
): readonly { readonly label: string; readonly value: string }[] {
  if (chart.type !== 'heat')
    return seriesOf(chart).map(({ label, values: { [column]: value } }) => ({
      label,
      value: chart.type === 'rows' && value === null ? strings.notRunning : formatIn(strings, value, chart.unit),
    }));
  const counts = chart.counts[column] ?? [];
  const bin = maxIndex(counts);
  if (!(counts[bin]! > 0)) return [];
  const value = `${formatNumber(chart.edges[bin]!)}–${formatValue(chart.edges[bin + 1], chart.unit)}`;
  return [{ label: strings.mostCommon, value }];
}

export function describeColumn({ charts }: TimeCharts, at: Millis, column: number, strings: Strings): string {
  const values = charts.map((chart) =>
    withLabel(chart.title, joinPhrases(readColumn(chart, column, strings).map((one) => `${one.label} ${one.value}`))),
  );
  return [strings.seconds(formatSeconds(at)), ...values].join('. ');
}

export function summarise(chart: Chart, axis: Axis, strings: Strings): string {
  const { from, step } = axis;
  const first = countWarmUpColumns(chart, axis);
  const text = (value: number | undefined) => formatIn(strings, value, chart.unit);
  const spread = chart.type === 'heat' ? spreadOf(chart) : null;
  if (spread !== null) return strings.spread(text(spread[0]), text(spread[1]));
  const sentences = seriesOf(chart).flatMap(({ label, values }) => {
    const [low, high] = extent(values.slice(first), (value) => value ?? undefined);
    if (high === undefined) return [];
    const peak = strings.seconds(formatSeconds(from + values.indexOf(high, first) * step));
    return [strings.range(label, text(low), text(high), peak)];
  });
  return joinSentences(sentences) || strings.noData;
}
