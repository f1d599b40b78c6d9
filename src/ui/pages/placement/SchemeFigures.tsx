/** A scheme's cost and key movement, compared with the minimum, with hash mod N and with theory. */
import { area, curveBasis, scaleLinear } from 'd3';
import { joinSentences } from '#base/prose.ts';
import type { PlacementStats } from '#placement/lab/stats.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './placement.module.css';
import { placementViewStrings } from './strings/en.ts';

export function SchemeFigures({ stats }: { readonly stats: PlacementStats }) {
  const strings = useStrings(placementViewStrings);
  const { balance, histogram, bytes, probes, times } = stats;
  return (
    <div className={styles.numbers}>
      <Moved stats={stats} />
      <dl className={styles.figures}>
        <Figure name={strings.numbers.max} value={strings.decimal(balance.maxOverMean, 3)} />
        <Figure
          name={strings.numbers.cv}
          value={strings.decimal(balance.cv, 3)}
          more={histogram.expected === null ? null : strings.numbers.theory(strings.decimal(histogram.expected.cv, 3))}
        />
        <Figure name={strings.numbers.memory} value={strings.bytes(bytes)} />
        <Figure name={strings.numbers.probes} value={strings.decimal(probes, probes < 100 ? 1 : 0)} />
        <Figure
          name={strings.numbers.times}
          value={strings.numbers.timesOf(strings.milliseconds(times.build), strings.milliseconds(times.assign))}
        />
      </dl>
      <HistogramChart stats={stats} />
    </div>
  );
}

function Figure({
  name,
  value,
  more = null,
}: {
  readonly name: string;
  readonly value: string;
  readonly more?: string | null;
}) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>
        {value}
        {more !== null && <small>{more}</small>}
      </dd>
    </div>
  );
}

function Moved({ stats: { moves } }: { readonly stats: PlacementStats }) {
  const strings = useStrings(placementViewStrings);
  if (moves === null) return <p className={styles.soft}>{strings.numbers.nothingYet}</p>;
  return (
    <div className={styles.moved} role="group" aria-label={strings.numbers.moved}>
      <Share name={strings.numbers.moved} share={moves.share} kind="this" />
      <Share name={strings.numbers.least} share={moves.least} kind="least" />
      <Share name={strings.numbers.modulo} share={moves.modulo} kind="modulo" />
      <p className={styles.soft}>
        {joinSentences([
          strings.numbers.movedOf(moves.moved, moves.keys),
          strings.numbers.needless(moves.needless),
          strings.numbers.leastOf(moves.even),
        ])}
      </p>
    </div>
  );
}

function Share({ name, share, kind }: { readonly name: string; readonly share: number; readonly kind: string }) {
  const strings = useStrings(placementViewStrings);
  return (
    <div className={styles.share} data-kind={kind}>
      <span>{name}</span>
      <i aria-hidden>
        <b style={{ width: `${Math.min(100, 100 * share)}%` }} />
      </i>
      <output>{strings.percent(share)}</output>
    </div>
  );
}

const SIZE = { width: 260, height: 84, left: 6, bottom: 16, top: 6 } as const;

/** A histogram of node load relative to fair share, with the theoretical distribution. */
function HistogramChart({
  stats: {
    histogram: { width, members, expected },
  },
}: {
  readonly stats: PlacementStats;
}) {
  const strings = useStrings(placementViewStrings).numbers;
  const total = members.reduce((sum, count) => sum + count, 0);
  if (total < 2) return null;
  const most = Math.max(...members, ...(expected?.members ?? []));
  const x = scaleLinear([0, members.length * width], [SIZE.left, SIZE.width - SIZE.left]);
  const y = scaleLinear([0, most], [SIZE.height - SIZE.bottom, SIZE.top]);
  const curve = area<number>()
    .x((_, i) => x((i + 0.5) * width))
    .y0(y(0))
    .y1((count) => y(count))
    .curve(curveBasis);
  return (
    <figure className={styles.histogram}>
      <figcaption>
        {strings.histogram}
        <small>{expected === null ? '' : ` — ${strings.expected}`}</small>
      </figcaption>
      <svg viewBox={`0 0 ${SIZE.width} ${SIZE.height}`} role="img" aria-label={strings.histogramOf(total)}>
        {expected !== null && <path className={styles.theory} d={curve([...expected.members]) ?? ''} />}
        {members.map(
          (count, i) =>
            count > 0 && (
              <rect
                key={i}
                className={styles.bin}
                x={x(i * width) + 0.5}
                width={Math.max(1, x(width) - x(0) - 1)}
                y={y(count)}
                height={y(0) - y(count)}
              />
            ),
        )}
        <line className={styles.axis} x1={SIZE.left} x2={SIZE.width - SIZE.left} y1={y(0)} y2={y(0)} />
        {x.ticks(5).map((tick) => (
          <text key={tick} className={styles.tick} x={x(tick)} y={SIZE.height - 4} textAnchor="middle">
            {tick}
          </text>
        ))}
        <line className={styles.mean} x1={x(1)} x2={x(1)} y1={SIZE.top} y2={y(0)} />
      </svg>
      <small>{strings.axis}</small>
    </figure>
  );
}
