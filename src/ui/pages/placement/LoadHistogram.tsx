/** A histogram of the servers' requests relative to their fair share, with the theoretical distribution. */
import { curveBasis, line, scaleLinear } from 'd3';
import { useRef } from 'react';
import type { Histogram } from '#placement/lab/stats.ts';
import { useSize } from '#ui/shared/hooks/use-size.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './charts.module.css';
import { placementViewStrings } from './strings/en.ts';

const MARGIN_PX = 20;

/** `all` are the histograms that share the axes. */
export function LoadHistogram({
  histogram,
  all,
}: {
  readonly histogram: Histogram;
  readonly all: readonly Histogram[];
}) {
  const { histogramOf } = useStrings(placementViewStrings).numbers;
  const root = useRef<HTMLDivElement>(null);
  const size = useSize(root);
  const { width, members, expected } = histogram;
  const most = Math.max(1, ...all.flatMap((one) => [...one.members, ...(one.expected?.members ?? [])]));
  const x = scaleLinear(
    [0, members.length * Math.max(...all.map((one) => one.width))],
    [MARGIN_PX, (size?.width ?? 0) - MARGIN_PX],
  );
  const y = scaleLinear([0, most], [(size?.height ?? 0) - MARGIN_PX, MARGIN_PX / 2]);
  const curve = line<number>(
    (_, i) => x((i + 0.5) * width),
    (count) => y(count),
  ).curve(curveBasis);
  return (
    <div ref={root} className={styles.histogram}>
      {size && (
        <svg {...size} role="img" aria-label={histogramOf(members.reduce((sum, count) => sum + count, 0))}>
          {members.map((count, i) => (
            <rect
              key={i}
              x={x(i * width)}
              width={Math.max(1, x(width) - x(0) - 1)}
              y={y(count)}
              height={y(0) - y(count)}
            />
          ))}
          {expected !== null && <path d={curve([...expected.members]) ?? ''} />}
          <line x1={x(0)} x2={size.width - MARGIN_PX} y1={y(0)} y2={y(0)} />
          <line x1={x(1)} x2={x(1)} y1={0} y2={y(0)} strokeDasharray="3 3" />
          <text x={MARGIN_PX / 2} y={y(Math.floor(most)) + 4}>
            {Math.floor(most)}
          </text>
          {x.ticks(4).map((tick) => (
            <text key={tick} x={x(tick)} y={size.height - 4}>
              {tick}×
            </text>
          ))}
        </svg>
      )}
    </div>
  );
}
