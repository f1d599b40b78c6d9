/** The SVG content of each kind of chart. `x` maps a column number, which may be fractional, to pixels. */
import { area, extent, line, max, maxIndex, range } from 'd3';
import { useId, type ReactNode } from 'react';
import { cutToColumns, displayWidth } from '#base/display-width.ts';
import type { HeatMap, LineChart, RowChart, Series } from '#model/panels/charts.ts';
import styles from './charts.module.css';
import { spreadOf } from './read-out.ts';
import { colourOf, formatNumber, linearAxis, logAxis, MARGIN, type Scale, type ValueAxis } from './scales.ts';

export interface PlotProps<C> {
  readonly chart: C;
  readonly x: Scale;
  readonly height: number;
}

export function Grid({ axis: { y, ticks }, right }: { readonly axis: ValueAxis; readonly right: number }) {
  return ticks.map((tick) => (
    <g key={tick} className={styles.tick} transform={`translate(0 ${Math.round(y(tick)) + 0.5})`}>
      <line x1={MARGIN.left} x2={right} />
      <text x={MARGIN.left - 8} dy="0.32em" textAnchor="end">
        {formatNumber(tick)}
      </text>
    </g>
  ));
}

/** Cuts off the values of the warm-up that are outside the scale. */
export function Clipped({ height, children }: { readonly height: number; readonly children: ReactNode }) {
  const id = useId();
  return (
    <g clipPath={`url(#${id})`}>
      <clipPath id={id}>
        <rect y={-2} width="100%" height={height + 4} />
      </clipPath>
      {children}
    </g>
  );
}

/** Leaves room above the lines for a band's label. */
const HEADROOM = 1.2;

/** The scale covers the columns from `first` on. */
export function Lines({
  chart,
  x,
  height,
  first,
  hasHeadroom,
}: PlotProps<LineChart> & { readonly first: number; readonly hasHeadroom: boolean }) {
  const [low = 1, high = 0] = extent(
    chart.series.flatMap(({ values }) => values.slice(first)),
    (value) => value ?? undefined,
  );
  const axis =
    chart.scale === 'log' ? logAxis(low, high, height) : linearAxis(high * (hasHeadroom ? HEADROOM : 1), height);
  const [y, least] = [axis.y.copy().clamp(false), chart.scale === 'log' ? 1 : 0];
  type Value = Series['values'][number];
  // A line spans the whole of its first and last columns.
  const across = (_: Value, column: number, all: readonly Value[]) =>
    x(column + (all[column - 1] == null ? 0 : column === all.length - 1 ? Math.min(1, x.domain()[1]! - column) : 0.5));
  const up = (value: Value) => y(Math.max(least, value!));
  const isDefined = (value: Value) => value !== null;
  const [stroke, fill] = [line(across, up).defined(isDefined), area(across, height, up).defined(isDefined)];
  return (
    <>
      <Grid axis={axis} right={x.range()[1]!} />
      <Clipped height={height}>
        {chart.series.map(({ label, tone, stroke: kind, values, note }) => {
          const isDrawn = (at: number) =>
            kind === 'bursts' ? values[at] || values[at - 1] || values[at + 1] : kind !== 'area' || at >= first;
          const drawn = values.map((value, at) => (isDrawn(at) ? value : null));
          return (
            <g key={label} style={{ color: colourOf(tone) }}>
              {(kind === 'area' || kind === 'bursts') && (
                <path className={styles.area} data-stroke={kind} d={fill(drawn) ?? ''} />
              )}
              <path className={styles.line} data-stroke={kind} d={stroke(drawn) ?? ''} />
              {note && <Note text={note} values={values} x={x} y={axis.y} />}
            </g>
          );
        })}
      </Clipped>
    </>
  );
}

/** It goes where the peak has fallen to a half, or above the peak if there is no room on the right. */
function Note({
  text,
  values,
  x,
  y,
}: Pick<Series, 'values'> & { readonly text: string; readonly x: Scale; readonly y: Scale }) {
  const peak = maxIndex(values);
  if (!values[peak]) return null;
  const fallen = values.findIndex((value, column) => column > peak && value! < values[peak]! / 2);
  const limit = x.range()[1]! - 7.5 * displayWidth(text);
  const [column, level] = fallen > 0 && x(fallen + 0.5) < limit ? [fallen, values[peak] / 2] : [peak, values[peak]];
  return (
    <text className={styles.note} x={Math.min(x(column + 0.5), limit)} y={Math.max(38, y(level) - 6)}>
      {text}
    </text>
  );
}

const SHADES = 10;

/** A cell's `strength` is between 0 and 1. */
type Cell = { readonly column: number; readonly top: number; readonly bottom: number; readonly strength: number };

function outline({ column, top, bottom }: Omit<Cell, 'strength'>, x: Scale): string {
  return `M${Math.round(x(column))} ${Math.round(top)}H${Math.round(x(column + 1))}V${Math.round(bottom)}H${Math.round(x(column))}Z`;
}

/** Draws one path per shade, because thousands of rectangles would be slow to update. */
function Cells({ cells, x }: { readonly cells: readonly Cell[]; readonly x: Scale }) {
  const paths = range(SHADES).map(() => '');
  for (const cell of cells)
    if (cell.strength > 0) paths[Math.ceil(Math.min(1, cell.strength) * SHADES) - 1] += outline(cell, x);
  return paths.map((path, shade) => (
    <path key={shade} className={styles.cells} d={path} fillOpacity={(shade + 1) / SHADES} />
  ));
}

export function Heat({ chart, x, height }: PlotProps<HeatMap>) {
  const { edges, counts } = chart;
  const axis = logAxis(...(spreadOf(chart) ?? [1, 10]), height);
  const most = max(counts.flat()) ?? 0;
  // The square root keeps the few slow requests visible beside the many fast ones.
  const cells = counts.flatMap((bins, column) =>
    bins.map((count, bin) => ({
      column,
      top: axis.y(edges[bin + 1]!),
      bottom: axis.y(edges[bin]!),
      strength: Math.sqrt(count / most),
    })),
  );
  return (
    <>
      <Grid axis={axis} right={x.range()[1]!} />
      <Cells cells={cells} x={x} />
    </>
  );
}

export function rowsHeight({ rows }: RowChart): number {
  return rows.length * (rows.length > 8 ? 13 : 18);
}

const MAX_LABEL_COLUMNS = 7;

/** `hatch` is the id of the pattern for nodes that are not running. */
export function Rows({ chart, x, height, hatch }: PlotProps<RowChart> & { readonly hatch: string }) {
  const most = chart.max ?? max(chart.rows, ({ values }) => max(values, (value) => value)) ?? 0;
  const pitch = height / chart.rows.length;
  const [left, right] = x.range() as [number, number];
  const cells = chart.rows.flatMap(({ values }, row) =>
    values.map((value, column) => ({
      column,
      top: row * pitch,
      bottom: (row + 1) * pitch - 2,
      strength: (value ?? 0) / most,
      isDown: value === null,
    })),
  );
  return (
    <>
      <pattern id={hatch} width={5} height={5} patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <rect width={1.5} height={5} fill="var(--bad)" />
      </pattern>
      {chart.rows.map(({ label }, row) => (
        <g key={label} className={styles.tick} transform={`translate(0 ${row * pitch})`}>
          <rect x={left} width={right - left} height={pitch - 2} />
          <text x={left - 8} y={pitch / 2 - 1} dy="0.32em" textAnchor="end">
            {cutToColumns(label, MAX_LABEL_COLUMNS)}
          </text>
        </g>
      ))}
      <Cells cells={cells} x={x} />
      <path fill={`url(#${hatch})`} d={cells.map((cell) => (cell.isDown ? outline(cell, x) : '')).join('')} />
    </>
  );
}

export function Swatch({ tone, stroke }: Pick<Series, 'tone' | 'stroke'>) {
  return (
    <svg width={16} height={8} style={{ color: colourOf(tone) }} aria-hidden>
      <path className={styles.line} data-stroke={stroke} d="M1 4H15" />
    </svg>
  );
}
