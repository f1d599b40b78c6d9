/**
 * The contents of one lane: time spans, with locks below and marks above. Each item has a tooltip and can take the
 * focus.
 */
import { Lock as Padlock } from 'lucide-react';
import type { Millis } from '#model/protocol.ts';
import type { Lane, LaneMark, Span } from '#model/panels/panels.ts';
import { spanColumn } from '#model/story/story.ts';
import { measureStrings } from '#ui/shared/format/strings/en.ts';
import { kindStrings } from '#ui/run/panels/kinds/strings/en.ts';
import { useExplained } from '#ui/run/use-explained.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import { LaneGlyph } from './LaneGlyph.tsx';
import styles from './Lanes.module.css';
import { clearOf, labelIn, LARGE_LETTER_PX, lengthOf, LOCK, markLabels, spread, type LaneLayout } from './layout.ts';

/** The position of a time, in px. Null stands for the end of something that is in progress. */
export type Scale = (time: Millis | null) => number;

interface Props {
  readonly panelId: string;
  readonly lane: Lane;
  readonly number: number;
  readonly place: LaneLayout;
  readonly top: number;
  readonly to: Millis;
  readonly x: Scale;
  readonly width: number;
  /** The same lane before the current round. */
  readonly before: Lane | undefined;
  /** The tab stop, as `lane:item`. */
  readonly active: string;
  /** The position of the vertical line, in px. */
  readonly line: number | null;
}

export function LaneMarks({ panelId, lane, number, place, top, to, x, width, before, active, line }: Props) {
  const { node, role, spans, locks, marks } = lane;
  const { lanes: strings } = useStrings(kindStrings);
  const explained = useExplained(node);
  const places = spread(
    marks.map(({ at }) => x(at)),
    width,
  );
  const labels = markLabels(marks, places, width);
  const stop = (index: number) => ({
    'data-item': `${number}:${index}`,
    tabIndex: active === `${number}:${index}` ? 0 : -1,
  });
  return (
    <g transform={`translate(0 ${top})`} role="list" aria-label={strings.lane(node, role)} data-lane={number}>
      {spans.map((span, index) => (
        <Stretch
          key={`${span.from} ${span.kind} ${index}`}
          node={node}
          span={span}
          to={to}
          x={x}
          y={place.bar}
          height={place.barHeight}
          fresh={span.kind === 'committed' && before?.spans.every(({ kind }) => kind !== 'committed') === true}
          explained={
            span === spans.findLast(({ kind }) => kind === span.kind) &&
            explained(spanColumn(panelId, span.kind)) === true
          }
          line={line}
          stop={stop(index)}
        />
      ))}
      {locks.map((lock, index) => (
        <Lock
          key={`${lock.from} ${lock.label} ${lock.state}`}
          node={node}
          lock={lock}
          to={to}
          x={x}
          y={place.bar + place.barHeight + 1 + LOCK * place.locks[index]!}
          line={line}
          stop={stop(spans.length + index)}
        />
      ))}
      {marks.map((mark, index) => (
        <Mark
          key={`${mark.at} ${mark.kind} ${index}`}
          node={node}
          mark={mark}
          at={x(mark.at)}
          place={places[index]!}
          y={place.bar}
          label={labels[index]!}
          stop={stop(spans.length + locks.length + index)}
        />
      ))}
    </g>
  );
}

interface Stop {
  readonly 'data-item': string;
  readonly tabIndex: number;
}

interface StretchProps {
  readonly node: string;
  readonly span: Span;
  readonly to: Millis;
  readonly x: Scale;
  readonly y: number;
  readonly height: number;
  /** It became final in this round. */
  readonly fresh: boolean;
  /** The open answer to Why? speaks of it. */
  readonly explained: boolean;
  readonly line: number | null;
  readonly stop: Stop;
}

/** A bar this high has large text, if its label fits. */
const TALL_BAR_PX = 34;

function Stretch({ node, span, to, x, y, height, fresh, explained, line, stop }: StretchProps) {
  const { from, to: until, kind, label, text } = span;
  const { lanes: strings } = useStrings(kindStrings);
  const { duration } = useStrings(measureStrings);
  const end = until ?? to;
  const [left, right] = [x(from), Math.max(x(from) + 2, x(until))];
  const took = duration(end - from);
  const said = strings.stretch(
    node,
    label === '' ? strings.spans[kind] : label,
    duration(from),
    took,
    until !== null,
    text,
  );
  const texts = kind === 'inDoubt' && end > from && !span.lock ? [`${label} ${took}`, label] : [label];
  const [start, finish] = clearOf(left, right, line);
  const isLarge = height >= TALL_BAR_PX && labelIn(finish - start, [label], LARGE_LETTER_PX) === label;
  const shown = labelIn(finish - start, texts, isLarge ? LARGE_LETTER_PX : undefined);
  const width = Math.max(2, right - left - 4);
  return (
    <g className={styles.item} role="listitem" aria-label={said} data-tip={said} {...stop}>
      <rect
        className={styles.span}
        data-kind={kind}
        data-lock={span.lock}
        data-explained={explained || undefined}
        data-fresh={fresh || undefined}
        {...{ x: left + 2, y: y + 1, width, height: height - 2, rx: Math.min(8, height / 4, width / 2) }}
      />
      {shown !== '' && (
        <text
          className={styles.label}
          data-large={isLarge || undefined}
          x={(start + finish) / 2}
          y={y + height / 2}
          textAnchor="middle"
        >
          {shown}
        </text>
      )}
    </g>
  );
}

interface LockProps {
  readonly node: string;
  readonly lock: Lane['locks'][number];
  readonly to: Millis;
  readonly x: Scale;
  readonly y: number;
  readonly line: number | null;
  readonly stop: Stop;
}

/** The width of the padlock and the space around it. */
const ICON_PX = 17;

function Lock({ node, lock: { from, to: until, state, label, text }, to, x, y, line, stop }: LockProps) {
  const { lanes: strings } = useStrings(kindStrings);
  const { duration } = useStrings(measureStrings);
  const end = until ?? to;
  const [left, right] = [x(from), Math.max(x(from) + 2, x(until))];
  const said = strings.stretch(
    node,
    `${strings.locks[state]} ${label}`,
    duration(from),
    duration(end - from),
    until !== null,
    text,
  );
  const full = strings.lockLabels[state](label);
  const at = line !== null && line > left && line < left + ICON_PX + lengthOf(full) ? line + 2 : left;
  const name = [full, label].find((one) => at + ICON_PX + lengthOf(one) <= right) ?? '';
  const resumes = name === '' ? at : at + ICON_PX + lengthOf(name) * 0.9;
  return (
    <g className={styles.item} role="listitem" aria-label={said} data-tip={said} {...stop}>
      <rect x={left} y={y} width={right - left} height={LOCK - 1} fill="transparent" />
      <path
        className={styles.lock}
        data-state={state}
        d={`M${left} ${y + 7}H${Math.min(at, right)}M${Math.min(resumes, right)} ${y + 7}H${right}`}
      />
      {name !== '' && (
        <g className={styles.lockLabel}>
          <Padlock x={at + 2} y={y + 1} size={11} aria-hidden />
          <text x={at + ICON_PX} y={y + 11}>
            {name}
          </text>
        </g>
      )}
    </g>
  );
}

interface MarkProps {
  readonly node: string;
  readonly mark: LaneMark;
  /** The position of the mark's exact time, and the position at which it is drawn, in px. */
  readonly at: number;
  readonly place: number;
  /** The vertical position of the bar. */
  readonly y: number;
  readonly label: string;
  readonly stop: Stop;
}

function Mark({ node, mark: { at: time, kind, label: full, text }, at, place, y, label, stop }: MarkProps) {
  const { lanes: strings } = useStrings(kindStrings);
  const { duration } = useStrings(measureStrings);
  const named = strings.marks[kind];
  const said = strings.point(node, named.includes(full) ? named : `${named} ${full}`, duration(time), text);
  return (
    <g className={styles.item} role="listitem" aria-label={said} data-tip={said} {...stop}>
      <path className={styles.stem} d={`M${place} ${y - 7}L${at} ${y}V${y + 5}`} fill="none" />
      <g transform={`translate(${place} ${y - 8})`}>
        <circle r={7} fill="transparent" />
        <LaneGlyph kind={kind} />
      </g>
      {label !== '' && (
        <text className={styles.markLabel} x={place + 8} y={y - 4.5}>
          {label}
        </text>
      )}
    </g>
  );
}
