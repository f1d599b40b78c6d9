/** The chart of locks over time. It is the only part of the panel that is redrawn in every frame. */
import { ticks } from 'd3';
import { useRef, type CSSProperties } from 'react';
import { displayWidth } from '#base/display-width.ts';
import type { LockBar, LockLane, LockMark } from '#model/panels/lock-chart.ts';
import type { LockPanel } from '#model/panels/panels.ts';
import { Key } from '#ui/run/panels/kinds/parts/Key.tsx';
import { useRowWeights, type RowContent } from '#ui/run/panels/kinds/parts/row-weights.ts';
import { kindStrings } from '#ui/run/panels/kinds/strings/en.ts';
import { useTextScale } from '#ui/run/panels/spread.ts';
import { useSize } from '#ui/shared/hooks/use-size.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { measureStrings } from '#ui/shared/format/strings/en.ts';
import styles from './Chart.module.css';
import { KeepAlives, LineSample } from './KeepAlives.tsx';
import { colourOf, Sign } from './marks.tsx';
import { extentsOf, placeOf, shownAt, type Extent, type Shown } from './window.ts';

/** Widths in px: the distance between ruler labels, a letter, a digit, and what marks take from their label's room. */
const [FIGURE, LETTER, DIGIT, MARK] = [80, 6.2, 7.2, 20];

/** `width` is the width of the bar area in px. */
type Frame = Shown & { readonly width: number };

/** Renewals and KeepAlives are routine, so they do not count as changes. */
function describeLanes({ lanes, conflicts }: LockPanel): readonly RowContent[] {
  return lanes.map(({ node, rows, outages, failed = [] }) => {
    const bars = [...rows.flatMap((row) => row.bars), ...outages].filter(({ kind }) => kind !== 'margin');
    const marks = rows.flatMap((row) => row.marks).filter(({ kind }) => kind !== 'renewed');
    const items = [...bars.map(({ kind, from, to }) => ({ kind, from, isOpen: to === null })), ...marks];
    const isInvolved = ({ from }: LockBar): boolean =>
      bars.some((bar) => bar.kind === 'believed' && bar.from <= from && from < (bar.to ?? Infinity));
    const damage = [
      ...items.filter(({ kind }) => kind === 'stale' || kind === 'refused' || kind === 'harmful'),
      ...conflicts.filter(isInvolved).map(({ from }) => from),
      ...failed,
    ];
    const isBusy =
      marks.length > 0 || bars.some(({ kind, to }) => to === null && (kind === 'granted' || kind === 'waiting'));
    const isOngoing = bars.some(({ kind, to }) => kind === 'stale' && to === null);
    const hasLoss = marks.some(({ kind }) => kind === 'harmful');
    return { name: node ?? rows[0]!.label, items, damage, hasLoss, isOngoing, isBusy };
  });
}

/** The weights are computed here, because the drawing is rendered in every frame. */
export function Chart({ panel }: { readonly panel: LockPanel }) {
  return <Drawing panel={panel} weights={useRowWeights(panel, describeLanes)} />;
}

interface DrawingProps {
  readonly panel: LockPanel;
  readonly weights: readonly (number | undefined)[];
}

function Drawing({ panel: { title, window, lanes, conflicts }, weights }: DrawingProps) {
  const { duration } = useStrings(measureStrings);
  const area = useRef<HTMLDivElement>(null);
  const frame = {
    ...shownAt(
      window,
      useLabState(({ time }) => time),
    ),
    width: useSize(area)?.width ?? 300,
  };
  const now = placeOf(frame, frame.now);
  return (
    <figure className={styles.chart} aria-label={title} data-conflicts={conflicts.length > 0}>
      <div ref={area} className={styles.area} aria-hidden>
        {ticks(frame.from, frame.to, Math.max(2, frame.width / FIGURE)).map((time) => {
          const left = placeOf(frame, time);
          return (
            <span key={time} className={styles.tick} style={{ left: `${left}%` }}>
              {((100 - left) * frame.width) / 100 > 20 && <span>{time === 0 ? 0 : duration(time)}</span>}
            </span>
          );
        })}
      </div>
      <div className={styles.area}>
        {conflicts.map((bar, index) => (
          <Bar key={index} bar={bar} frame={frame} labelled={index === conflicts.length - 1} />
        ))}
      </div>
      {lanes.map((lane, index) => (
        <Lane key={index} lane={lane} frame={frame} weight={weights[index]} />
      ))}
      <div className={styles.area}>{now <= 100 && <span className={styles.now} style={{ left: `${now}%` }} />}</div>
    </figure>
  );
}

interface LaneProps {
  readonly lane: LockLane;
  readonly frame: Frame;
  readonly weight: number | undefined;
}

function Lane({ lane: { node, rows, outages }, frame, weight }: LaneProps) {
  const lab = useLab();
  return (
    <div
      className={styles.lane}
      style={{ '--rows': rows.length } as CSSProperties}
      data-weight={weight}
      data-single={rows.length === 1}
      data-outages={outages.length > 0}
    >
      <div className={styles.name}>
        {node !== null && (
          <button type="button" onClick={() => lab.select({ type: 'node', node })}>
            {node}
          </button>
        )}
      </div>
      <div className={styles.outages}>
        {outages.map((bar, index) => (
          <Bar key={index} bar={bar} next={outages[index + 1]} frame={frame} labelled />
        ))}
      </div>
      {rows.map(({ label, bars, marks, lines }, row) => (
        <div key={row} className={styles.row} style={{ gridRow: row + 1 }}>
          <span className={styles.label}>{label}</span>
          <div className={styles.track} data-lines={lines !== undefined}>
            {lines !== undefined && <KeepAlives lines={lines} frame={frame} />}
            {bars.map((bar, index) => (
              <Bar key={index} bar={bar} next={bars[index + 1]} frame={frame} labelled />
            ))}
            {marks.map((mark, index) => (
              <Mark key={index} mark={mark} next={marks[index + 1]} frame={frame} />
            ))}
          </div>
        </div>
      ))}
    </div>
  );
}

/** The width in px from `left` to whatever begins at the time `next`, or else to the end of the chart. */
function roomAfter(frame: Frame, left: number, next: number | undefined): number {
  return ((Math.min(100, next === undefined ? 100 : placeOf(frame, next)) - left) * frame.width) / 100;
}

const FAULTS: ReadonlySet<LockBar['kind']> = new Set(['paused', 'down', 'cut', 'clock']);

interface BarProps {
  readonly bar: LockBar;
  readonly next?: LockBar | undefined;
  readonly frame: Frame;
  readonly labelled: boolean;
}

function Bar({ bar, next, frame, labelled }: BarProps) {
  const { kind, client, label, short = label, text } = bar;
  const [past, coming] = extentsOf(frame, bar);
  const letter = LETTER * useTextScale();
  const fits = (extent: Extent | null, said: string) =>
    kind === 'conflict' || ((extent?.width ?? 0) * frame.width) / 100 >= displayWidth(said) * letter + 6;
  const [saying, said] =
    [label, short]
      .flatMap((one) => [[past, one] as const, [coming, one] as const])
      .find(([extent, one]) => labelled && fits(extent, one)) ?? [];
  // A grant or a fault that is too short for its label has the label beside it.
  const last = coming ?? past;
  const room = last === null ? 0 : roomAfter(frame, last.left + last.width, next?.from);
  const isBeside =
    (kind === 'granted' || FAULTS.has(kind)) && said === undefined && room >= displayWidth(short) * letter + 6;
  return [past, coming].map(
    (extent, index) =>
      extent !== null && (
        <span
          key={index}
          className={styles.bar}
          style={{ ...colourOf(client), left: `${extent.left}%`, width: `${extent.width}%` }}
          data-kind={kind}
          data-fault={FAULTS.has(kind) || undefined}
          data-coming={extent === coming || undefined}
          data-conclusion={kind === 'stale' || kind === 'conflict' || undefined}
          data-tip={text}
          {...(extent === (past ?? coming) ? { role: 'img', 'aria-label': text } : { 'aria-hidden': true })}
        >
          {extent === saying && <span>{said}</span>}
          {extent === last && isBeside && <span data-beside>{short}</span>}
        </span>
      ),
  );
}

function Mark({
  mark,
  next,
  frame,
}: {
  readonly mark: LockMark;
  readonly next: LockMark | undefined;
  readonly frame: Frame;
}) {
  const { kind, at, client, label, short = label, verdict, text } = mark;
  const scale = useTextScale();
  const left = placeOf(frame, at);
  if (left < 0 || left > 100) return null;
  const fits = (said: string, letter: number) =>
    roomAfter(frame, left, next?.at) >= displayWidth(said) * letter * scale + MARK;
  return (
    <span
      className={styles.mark}
      style={{ ...colourOf(client), left: `${left}%` }}
      role="img"
      aria-label={text}
      data-tip={text}
    >
      <Sign kind={kind} />
      <span className={styles.said} data-kind={kind}>
        {[label, short].find((said) => fits(said, DIGIT))}
        {verdict !== undefined && <span data-above={!fits(verdict, LETTER)}>{verdict}</span>}
      </span>
    </span>
  );
}

export function Legend({ legend, label }: Pick<LockPanel, 'legend'> & { readonly label: string }) {
  return (
    <ul className={styles.legend} aria-label={label} style={colourOf(0)}>
      {legend.map(({ kind, text }) => (
        <li key={kind} data-conclusion={kind === 'stale' || undefined}>
          <Sample kind={kind} />
          {text}
        </li>
      ))}
    </ul>
  );
}

/** The symbols that the labels of the rows do not explain. */
const IN_KEY: ReadonlySet<string> = new Set(['coming', 'margin', 'keep-alive', 'reply', 'renewed']);

export function ChartKey({ legend, lanes }: Pick<LockPanel, 'legend' | 'lanes'>) {
  const { tokenSign } = useStrings(kindStrings);
  const hasTokens = lanes.some(({ rows }) =>
    rows.some(({ bars }) => bars.some(({ kind, short }) => kind === 'granted' && short?.startsWith('#'))),
  );
  return (
    <Key>
      {legend
        .filter(({ kind }) => IN_KEY.has(kind))
        .map(({ kind, text }) => (
          <span key={kind} className={styles.keyed} style={colourOf(0)}>
            <Sample kind={kind} />
            {text}
          </span>
        ))}
      {hasTokens && <span>{tokenSign}</span>}
    </Key>
  );
}

function Sample({ kind }: Pick<LockPanel['legend'][number], 'kind'>) {
  if (kind === 'renewed' || kind === 'accepted' || kind === 'refused' || kind === 'harmful')
    return <Sign kind={kind} />;
  if (kind === 'keep-alive' || kind === 'reply' || kind === 'unanswered' || kind === 'undelivered')
    return <LineSample kind={kind} />;
  return (
    <span
      className={styles.bar}
      data-kind={kind === 'coming' ? 'granted' : kind}
      data-coming={kind === 'coming' || undefined}
    />
  );
}
