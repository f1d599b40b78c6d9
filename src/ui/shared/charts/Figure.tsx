/** One chart with its title and legend. The legend also shows the values under the cursor. */
import { scaleLinear } from 'd3';
import { memo, useId, type ReactNode } from 'react';
import type { Chart, TimeCharts } from '#model/panels/charts.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './charts.module.css';
import { Heat, Lines, Rows, rowsHeight, Swatch } from './plots.tsx';
import { countWarmUpColumns, readColumn, seriesOf, summarise } from './read-out.ts';
import { formatIn, formatValue, MARGIN } from './scales.ts';
import { LayerSwatch, MeanBar, Stack } from './Stack.tsx';
import { chartStrings } from './strings/en.ts';

/** Of more series than this, the legend lists those with the highest values under the cursor. */
const MAX_LEGEND_ENTRIES = 8;

interface PlotProps {
  readonly chart: Chart;
  readonly data: TimeCharts;
  readonly width: number;
  readonly plotHeight: number;
  /** A low frame scrolls to a plot that has a weight. */
  readonly weight?: number | undefined;
}

type FigureProps = PlotProps & { readonly column: number | null };

export function Figure({ column, ...plot }: FigureProps) {
  return (
    <figure className={styles.figure} data-chart={plot.chart.type}>
      <Caption {...plot} column={column} title={<strong>{plot.chart.title}</strong>} />
      <Plot {...plot} />
    </figure>
  );
}

export function Caption({ chart, width, column, title }: FigureProps & { readonly title: ReactNode }) {
  const strings = useStrings(chartStrings);
  const top = chart.type === 'rows' ? chart.max : undefined;
  const values = column === null ? [] : readColumn(chart, column, strings);
  const lines = chart.type === 'lines' ? chart.series : [];
  const layers = chart.type === 'stack' ? chart.layers : [];
  const all = (column === null ? [...lines, ...layers] : values).map(({ label }, index) => ({
    label,
    value: values[index]?.value ?? (layers[index] && formatValue(layers[index].mean, chart.unit)),
    series: lines[index],
    layer: layers[index],
    size: seriesOf(chart)[index]?.values[column ?? -1] ?? 0,
  }));
  const entries =
    all.length <= MAX_LEGEND_ENTRIES ? all : all.toSorted((a, b) => b.size - a.size).slice(0, MAX_LEGEND_ENTRIES);
  return (
    <figcaption>
      {title}
      {chart.type === 'stack' && <MeanBar chart={chart} width={width} />}
      <span className={styles.legend}>
        {entries.map(({ label, value, series, layer }) => (
          <span key={label}>
            {series !== undefined && <Swatch {...series} />}
            {layer !== undefined && <LayerSwatch {...layer} />}
            {label} <b>{value}</b>
          </span>
        ))}
        {(chart.type === 'heat' || chart.type === 'rows') && values.length === 0 && (
          <span aria-hidden>
            {top === undefined ? strings.fewer : 0} <i className={styles.shades} />{' '}
            {top === undefined ? strings.more : formatIn(strings, top, chart.unit)}
          </span>
        )}
      </span>
    </figcaption>
  );
}

/** Memoised, so that moving the cursor does not redraw the plot. */
export const Plot = memo(function Plot({ chart, data, width, plotHeight, weight }: PlotProps) {
  const strings = useStrings(chartStrings);
  const hatch = useId();
  const { from, to, step, marks, bands = [], warmUp = from } = data;
  const first = countWarmUpColumns(chart, data);
  const x = scaleLinear([0, (to - from) / step], [MARGIN.left, width - MARGIN.right]);
  const xAt = (at: number): number => x((at - from) / step);
  const height = chart.type === 'rows' ? rowsHeight(chart) : plotHeight;
  return (
    <svg width={width} height={height} role="img" aria-label={summarise(chart, data, strings)} data-weight={weight}>
      {bands.map((band, index) => (
        <rect
          key={index}
          className={styles.band}
          x={xAt(band.from)}
          width={Math.max(2, xAt(band.to) - xAt(band.from))}
          height={height}
          data-band
        >
          <title>{band.label}</title>
        </rect>
      ))}
      {chart.type === 'lines' && <Lines {...{ chart, x, height, first }} hasHeadroom={bands.length > 0} />}
      {chart.type === 'stack' && <Stack chart={chart} x={x} height={height} first={first} />}
      {chart.type === 'heat' && <Heat chart={chart} x={x} height={height} />}
      {chart.type === 'rows' && <Rows chart={chart} x={x} height={height} hatch={hatch} />}
      {warmUp > from && (
        <rect className={styles.warmUp} x={x(0)} y={-2} width={xAt(warmUp) - x(0)} height={height + 4} />
      )}
      {marks.map(({ at, kind }, index) => {
        const left = Math.round(xAt(at)) + 0.5;
        return <line key={index} className={styles.mark} data-kind={kind} x1={left} x2={left} y2={height} />;
      })}
    </svg>
  );
});
