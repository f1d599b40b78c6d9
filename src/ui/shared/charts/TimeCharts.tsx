/** Charts on one time axis, with marked events and a cursor that the pointer or the keyboard moves. */
import { scaleLinear } from 'd3';
import { useId, useMemo, useRef, useState, type KeyboardEvent, type MouseEvent, type PointerEvent } from 'react';
import { withLabel } from '#base/prose.ts';
import type { TimeCharts as Data } from '#model/panels/charts.ts';
import type { Millis } from '#model/protocol.ts';
import { useSize } from '#ui/shared/hooks/use-size.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './charts.module.css';
import { Figure } from './Figure.tsx';
import { countColumns, describeColumn, formatSeconds } from './read-out.ts';
import { MARGIN, placeMarks, type Scale } from './scales.ts';
import { chartStrings } from './strings/en.ts';

/** What a click or Enter does. `at` is the start of the column under the cursor. */
interface Action {
  readonly label: string;
  readonly open: (at: Millis) => void;
}

interface Props {
  readonly data: Data;
  readonly plotHeight: number;
  readonly action: Action;
  /** A low frame scrolls to the first chart. */
  readonly revealsFirst?: boolean;
}

export function TimeCharts({ data: given, plotHeight, action, revealsFirst }: Props) {
  const ref = useRef<HTMLDivElement>(null);
  const width = useSize(ref)?.width ?? 0;
  const [wanted, setColumn] = useState<number | null>(null);
  const data = useMemo(
    () => ({ ...given, marks: given.marks.filter(({ at }) => at >= given.from && at <= given.to) }),
    [given],
  );
  const column = wanted !== null && wanted < countColumns(data) ? wanted : null;
  const x = scaleLinear([data.from, data.to], [MARGIN.left, width - MARGIN.right]);
  const leave = ({ pointerType }: PointerEvent): void => {
    if (pointerType === 'mouse') setColumn(null);
  };
  return (
    <div ref={ref} className={styles.charts} onPointerLeave={leave} data-rows={revealsFirst || undefined}>
      {width > 0 && (
        <>
          <Marks data={data} x={x} width={width} />
          {data.charts.map((chart, index) => (
            <Figure
              key={chart.title}
              {...{ chart, data, width, plotHeight, column }}
              weight={revealsFirst && index === 0 ? 1 : undefined}
            />
          ))}
          <Cursor {...{ data, x, column, setColumn, action }} />
          <TimeAxis data={data} x={x} width={width} column={column} action={action} />
        </>
      )}
    </div>
  );
}

interface PartProps {
  readonly data: Data;
  readonly x: Scale;
}

export function Marks({ data, x, width }: PartProps & { readonly width: number }) {
  const strings = useStrings(chartStrings);
  const { from, warmUp = from } = data;
  const start = warmUp > from ? [{ at: from, kind: 'change', label: strings.warmUp } as const] : [];
  const labels = placeMarks([...start, ...data.marks], (at) => Math.max(x(at), MARGIN.left + 26), width);
  if (labels.length === 0) return null;
  return (
    <ul className={styles.marks} aria-label={strings.marks} data-two-rows={labels.some(({ row }) => row === 1)}>
      {labels.map(({ marks, left, length, row }, index) => {
        const { label, kind } = marks[0]!;
        const all = marks.map((mark) => withLabel(strings.seconds(formatSeconds(mark.at)), mark.label)).join('\n');
        return (
          <li key={index} style={{ left, width: length }} data-row={row} data-kind={kind} title={all}>
            <span aria-hidden>{marks.length === 1 ? label : strings.andMore(label, marks.length - 1)}</span>
            <span className={controls.hidden}>{all}</span>
          </li>
        );
      })}
    </ul>
  );
}

type CursorProps = PartProps & { readonly column: number | null; readonly action: Action };

const KEY_STEPS: { readonly [key: string]: number } = {
  ArrowLeft: -1,
  ArrowDown: -1,
  ArrowRight: 1,
  ArrowUp: 1,
  PageDown: -10,
  PageUp: 10,
  Home: -Infinity,
  End: Infinity,
};

/** Covers all plots. For assistive technology it is a slider whose value is the read-out of a column. */
function Cursor({
  data,
  x,
  column,
  setColumn,
  action,
}: CursorProps & { readonly setColumn: (column: number | null) => void }) {
  const strings = useStrings(chartStrings);
  const hint = useId();
  const isTouch = useRef(false);
  const { from, to, step } = data;
  const last = countColumns(data) - 1;
  const columnAt = ({ clientX, currentTarget }: MouseEvent): number => {
    const { left, width } = currentTarget.getBoundingClientRect();
    return Math.max(0, Math.floor((((clientX - left) / width) * (to - from)) / step));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const move = KEY_STEPS[event.key];
    if (last < 0 || event.altKey || event.metaKey || (move === undefined && event.key !== 'Enter')) return;
    event.preventDefault();
    event.stopPropagation();
    if (move === undefined) action.open(from + (column ?? 0) * step);
    else setColumn(Math.max(0, Math.min(last, (column ?? 0) + move)));
  };
  // A finger cannot hover, so a tap only selects a column, and the button on the time axis opens it.
  const onClick = (event: MouseEvent): void => {
    const clicked = columnAt(event);
    setColumn(clicked);
    if (!isTouch.current && clicked <= last) action.open(from + clicked * step);
  };
  const at = from + (column ?? 0) * step;
  return (
    <div
      className={styles.cursor}
      style={{ left: MARGIN.left, right: MARGIN.right }}
      role="slider"
      tabIndex={0}
      aria-label={strings.time}
      aria-describedby={hint}
      aria-valuemin={from}
      aria-valuemax={to}
      aria-valuenow={at}
      aria-valuetext={describeColumn(data, at, column ?? 0, strings)}
      data-active={column !== null}
      onPointerDown={({ pointerType }) => (isTouch.current = pointerType === 'touch')}
      onPointerMove={(event) => setColumn(columnAt(event))}
      onFocus={() => setColumn(column ?? 0)}
      onClick={onClick}
      onKeyDown={onKeyDown}
    >
      {column !== null && <i style={{ left: x(at) - MARGIN.left, width: x(Math.min(to, at + step)) - x(at) }} />}
      <span id={hint} hidden>
        {strings.keys(action.label)}
      </span>
    </div>
  );
}

/** Half the width of the button under the cursor, which must stay inside the charts. */
const BUTTON_REACH_PX = 105;

function TimeAxis({ data, x, width, column, action }: CursorProps & { readonly width: number }) {
  const strings = useStrings(chartStrings);
  const at = column === null ? null : data.from + column * data.step;
  return (
    <div className={styles.axis} data-pinned="bottom">
      <Ticks x={x} width={width} />
      {at !== null && (
        <button
          type="button"
          tabIndex={-1}
          style={{ left: Math.max(BUTTON_REACH_PX, Math.min(x(at + data.step / 2), width - BUTTON_REACH_PX)) }}
          onClick={() => action.open(at)}
        >
          <b>{strings.interval(formatSeconds(at), formatSeconds(at + data.step))}</b> {action.label}
        </button>
      )}
    </div>
  );
}

/** Leaves out the labels that are close to the time `except`. */
export function Ticks({ x, width, except }: { readonly except?: Millis; readonly x: Scale; readonly width: number }) {
  const { seconds } = useStrings(chartStrings);
  return (
    <svg width={width} height={20} className={styles.tick} aria-hidden>
      {x
        .ticks(Math.max(2, width / 90))
        .filter((tick) => except === undefined || Math.abs(x(tick) - x(except)) > 44)
        .map((tick) => (
          <text key={tick} x={x(tick)} y={15} textAnchor="middle">
            {seconds(formatSeconds(tick))}
          </text>
        ))}
    </svg>
  );
}
