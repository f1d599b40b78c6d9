/** Writes, backups, the archived log and recoveries on one time axis, under a summary and the measured figures. */
import { ticks } from 'd3';
import { useRef } from 'react';
import { displayWidth } from '#base/display-width.ts';
import type { RecoveryPanel } from '#model/panels/panels.ts';
import type { RecoveryItem } from '#model/panels/recovery-chart.ts';
import { Summary } from '#ui/run/panels/kinds/parts/Lines.tsx';
import { useRowWeights, type RowContent } from '#ui/run/panels/kinds/parts/row-weights.ts';
import { kindStrings } from '#ui/run/panels/kinds/strings/en.ts';
import { measureStrings } from '#ui/shared/format/strings/en.ts';
import { GlossaryLabel } from '#ui/shared/glossary/GlossaryLabel.tsx';
import { useTextScale } from '#ui/run/panels/spread.ts';
import { useSize } from '#ui/shared/hooks/use-size.ts';
import { LaterTip } from '#ui/shared/tips/LaterTip.tsx';
import { useTip } from '#ui/shared/tips/use-tip.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './Recovery.module.css';

/** The distance between the axis labels, the width of one letter, and the room that a mark takes. */
const [TICK_PX, LETTER_PX, MARK_PX] = [80, 6, 14];

interface Axis {
  /** The position of a time, as a percentage of the width. */
  readonly place: (time: number) => number;
  readonly pixelsPerPercent: number;
}

export function Recovery({ panel, explained }: { readonly panel: RecoveryPanel; readonly explained: boolean }) {
  const { legend } = useStrings(kindStrings);
  const tip = useTip();
  return (
    <div className={styles.panel} {...tip.handlers} data-facts data-rows>
      <Summary statement={panel.summary} />
      <Chart panel={panel} />
      <dl className={styles.figures} data-conclusion>
        {panel.figures.map(({ name, value, isBad }) => (
          <div key={name} data-bad={isBad || undefined}>
            <dt>
              <GlossaryLabel label={name} />
            </dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      {explained && panel.legend.length > 0 && (
        <ul className={styles.legend} aria-label={legend}>
          {panel.legend.map((entry) => (
            <li key={entry.kind}>
              <span className={styles.shape} data-kind={entry.kind} />
              {entry.text}
            </li>
          ))}
        </ul>
      )}
      <LaterTip tip={tip} />
    </div>
  );
}

const DAMAGE: ReadonlySet<RecoveryItem['kind']> = new Set(['lost', 'loss', 'missing', 'mistake']);

function describeRows({ rows }: RecoveryPanel): readonly RowContent[] {
  return rows.map(({ label, items: drawn }) => {
    const items = drawn.map(({ kind, from }) => ({ kind, from }));
    const hasLoss = items.some(({ kind }) => kind === 'lost' || kind === 'loss');
    return { name: label, items, damage: items.filter(({ kind }) => DAMAGE.has(kind)), hasLoss };
  });
}

function Chart({ panel }: { readonly panel: RecoveryPanel }) {
  const { title, from, to, rows, lines } = panel;
  const weights = useRowWeights(panel, describeRows);
  const { duration } = useStrings(measureStrings);
  const area = useRef<HTMLDivElement>(null);
  const width = useSize(area)?.width ?? 300;
  const place = (time: number): number => Math.max(0, Math.min(100, (100 * (time - from)) / (to - from)));
  const axis = { place, pixelsPerPercent: width / 100 };
  return (
    <figure className={styles.chart} aria-label={title}>
      <div ref={area} className={styles.area} aria-hidden>
        {ticks(from, to, Math.max(2, width / TICK_PX)).map((time) => (
          <span key={time} className={styles.tick} style={{ left: `${place(time)}%` }}>
            {place(time) < 96 && <span>{time === 0 ? 0 : duration(time)}</span>}
          </span>
        ))}
      </div>
      {rows.map(({ label, continues, items }, row) => (
        <div key={row} className={styles.row} data-continues={continues} data-weight={weights[row]}>
          <span className={styles.name}>{label}</span>
          <div className={styles.track}>
            {items.map((item, index) => (
              <Item key={index} item={item} later={items.slice(index + 1)} axis={axis} />
            ))}
          </div>
        </div>
      ))}
      <div className={styles.area}>
        {lines.map(({ kind, at, label }) => (
          <span key={kind} className={styles.line} data-kind={kind} style={{ left: `${place(at)}%` }}>
            <span>{label}</span>
          </span>
        ))}
      </div>
    </figure>
  );
}

/** A label is shown only if it fits inside its bar, or before the next item. */
function Item({
  item,
  later,
  axis,
}: {
  readonly item: RecoveryItem;
  readonly later: readonly RecoveryItem[];
  readonly axis: Axis;
}) {
  const { kind, from, to, label = '', short = label, text } = item;
  const left = axis.place(from);
  const right = to === undefined ? left : axis.place(to);
  const next = later.find((one) => one.kind !== 'link');
  const letter = LETTER_PX * useTextScale();
  const fits = (words: string, percent: number) =>
    percent * axis.pixelsPerPercent >= displayWidth(words) * letter + (to === undefined ? MARK_PX : 4);
  const isInside = to !== undefined && fits(label, right - left);
  const room = (next === undefined ? 100 : axis.place(next.from)) - right;
  const beside = isInside ? '' : ([label, short].find((words) => fits(words, room)) ?? '');
  return (
    <span
      className={styles.item}
      style={{ left: `${left}%`, width: `${right - left}%` }}
      data-mark={to === undefined || undefined}
      data-tip={text}
      role="img"
      aria-label={text}
    >
      <span className={styles.shape} data-kind={kind}>
        {isInside && label}
      </span>
      {beside !== '' && <span className={styles.label}>{beside}</span>}
    </span>
  );
}
