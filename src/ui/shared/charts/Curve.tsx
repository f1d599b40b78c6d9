/** Lines and points over a linear horizontal axis and a logarithmic vertical one, such as latency against throughput. */
import { extent, line, max, scaleLinear } from 'd3';
import { useId, useRef } from 'react';
import { joinPhrases, withLabel } from '#base/prose.ts';
import type { Series } from '#model/panels/charts.ts';
import { useSize } from '#ui/shared/hooks/use-size.ts';
import styles from './charts.module.css';
import { Grid } from './plots.tsx';
import { colourOf, formatValue, logAxis, MARGIN } from './scales.ts';

export interface CurveSeries extends Pick<Series, 'label' | 'tone'> {
  /** A `model` is drawn behind the others, and does not stretch the vertical axis. */
  readonly kind: 'model' | 'measured' | 'marker';
  readonly points: readonly (readonly [x: number, y: number])[];
}

interface Props {
  readonly series: readonly CurveSeries[];
  readonly units: readonly [x: string, y: string];
  /** The text alternative. */
  readonly description: string;
}

const [HEIGHT_PX, AXIS_HEIGHT_PX] = [170, 22];

export function Curve({ series, units, description }: Props) {
  const ref = useRef<HTMLDivElement>(null);
  const width = useSize(ref)?.width ?? 0;
  const clip = useId();
  const all = series.flatMap(({ points }) => points);
  const measured = series.flatMap(({ kind, points }) => (kind === 'model' ? points.slice(0, 1) : points));
  const x = scaleLinear([0, max(all, ([across]) => across) || 1], [MARGIN.left, width - MARGIN.right]).nice();
  const [low = 1, high = 1] = extent(measured, ([, up]) => up);
  const axis = logAxis(low, high, HEIGHT_PX);
  const y = axis.y.copy().clamp(false);
  const path = line(
    ([across]) => x(across),
    ([, up]) => y(Math.max(1, up)),
  );
  return (
    <div ref={ref} className={styles.charts} style={{ height: HEIGHT_PX + AXIS_HEIGHT_PX }}>
      {width > 0 && (
        <svg width={width} height={HEIGHT_PX + AXIS_HEIGHT_PX} role="img" aria-label={description}>
          <clipPath id={clip}>
            <rect width={width} height={HEIGHT_PX} />
          </clipPath>
          <Grid axis={axis} right={width - MARGIN.right} />
          <g className={styles.tick}>
            {x.ticks(width / 80).map((tick) => (
              <text key={tick} x={x(tick)} y={HEIGHT_PX + 17} textAnchor="middle">
                {formatValue(tick, units[0])}
              </text>
            ))}
          </g>
          {series.map(({ label, tone, kind, points }, index) => (
            <g key={index} className={styles.curve} data-kind={kind} style={{ color: colourOf(tone) }}>
              <path className={styles.line} clipPath={`url(#${clip})`} d={path(points as [number, number][]) ?? ''} />
              {kind !== 'model' &&
                points.map(([across, up], at) => (
                  <circle key={at} cx={x(across)} cy={axis.y(up)} r={kind === 'marker' ? 5 : 3}>
                    <title>
                      {withLabel(label, joinPhrases([formatValue(up, units[1]), formatValue(across, units[0])]))}
                    </title>
                  </circle>
                ))}
            </g>
          ))}
        </svg>
      )}
    </div>
  );
}
