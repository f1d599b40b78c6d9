/** Parts of a whole, stacked over time. Each has its own lightness and pattern, so the chart can be read in greyscale. */
import { area, max, range, sum } from 'd3';
import { useId } from 'react';
import type { Layer, Series, StackChart } from '#model/panels/charts.ts';
import styles from './charts.module.css';
import { Clipped, Grid, type PlotProps } from './plots.tsx';
import { countColumns } from './read-out.ts';
import { colourOf, linearAxis, MARGIN } from './scales.ts';

const TILE_PX = 6;
const RISING = 'M-1 1l2 -2M0 6l6 -6M5 7l2 -2';
const FALLING = 'M-1 5l2 2M0 0l6 6M5 -1l2 2';

/** A fill of this strength, and lines on it in the full colour. */
const TEXTURES: readonly { readonly tone: Series['tone']; readonly strength: number; readonly lines?: string }[] = [
  { tone: 'plain', strength: 0.22 },
  { tone: 1, strength: 1 },
  { tone: 0, strength: 0.5 },
  { tone: 2, strength: 0.14, lines: RISING },
  { tone: 5, strength: 0.45, lines: 'M0 3h6M3 0v6' },
  { tone: 4, strength: 0.14, lines: 'M1 1.5h1.5M4 4.5h1.5' },
  { tone: 3, strength: 0.3, lines: 'M1.5 0v6M4.5 0v6' },
  { tone: 'warn', strength: 0.3, lines: FALLING },
];

function Filled({ texture, path }: Pick<Layer, 'texture'> & { readonly path: string }) {
  const id = useId();
  const { tone, strength, lines } = TEXTURES[texture % TEXTURES.length]!;
  return (
    <g className={styles.layer} style={{ color: colourOf(tone) }}>
      <pattern id={id} width={TILE_PX} height={TILE_PX} patternUnits="userSpaceOnUse">
        <rect width={TILE_PX} height={TILE_PX} fillOpacity={strength} />
        {lines !== undefined && <path d={lines} />}
      </pattern>
      <path d={path} fill={`url(#${id})`} />
    </g>
  );
}

export function LayerSwatch({ texture }: Pick<Layer, 'texture'>) {
  return (
    <svg width={12} height={12} aria-hidden>
      <Filled texture={texture} path="M0 0h12v12H0z" />
    </svg>
  );
}

const BAR_HEIGHT_PX = 14;

/** The means side by side, which stay readable when a spike flattens the rest of the plot. */
export function MeanBar({ chart: { layers, maxMean }, width }: { readonly chart: StackChart; readonly width: number }) {
  const scale = (width - MARGIN.right) / (maxMean || 1);
  const before = (layer: number) => scale * sum(layers.slice(0, layer), ({ mean }) => mean);
  return (
    <svg className={styles.means} width={width} height={BAR_HEIGHT_PX} aria-hidden>
      {layers.map(
        ({ label, texture, mean }, layer) =>
          (mean ?? 0) > 0 && (
            <Filled
              key={label}
              texture={texture}
              path={`M${before(layer)} 0H${before(layer + 1)}V${BAR_HEIGHT_PX}H${before(layer)}z`}
            />
          ),
      )}
    </svg>
  );
}

/** The scale covers the columns from `first` on. */
export function Stack({ chart, x, height, first }: PlotProps<StackChart> & { readonly first: number }) {
  const { layers } = chart;
  const columns = range(countColumns({ charts: [chart] }));
  const below = (layer: number, column: number) => sum(layers.slice(0, layer), ({ values }) => values[column]);
  const highest = max(columns.slice(first), (column) => below(layers.length, column)) ?? 0;
  const axis = linearAxis(Math.max(highest, chart.max), height);
  const band = (layer: number) =>
    area<number>(
      (column) => x(column + 0.5),
      (column) => axis.y(below(layer, column)),
      (column) => axis.y(below(layer + 1, column)),
    ).defined((column) => layers[layer]!.values[column] !== null)(columns);
  return (
    <>
      <Grid axis={axis} right={x.range()[1]!} />
      <Clipped height={height}>
        {/* The lowest layer is drawn last, so that its outline covers that of an empty layer above it. */}
        {layers
          .map(({ label, texture }, layer) => <Filled key={label} texture={texture} path={band(layer) ?? ''} />)
          .toReversed()}
      </Clipped>
    </>
  );
}
