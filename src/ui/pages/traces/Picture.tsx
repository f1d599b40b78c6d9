/** The diagram's canvas, with an event slider and a tooltip. */
import { useEffect, useImperativeHandle, useRef, useState, type KeyboardEvent, type Ref } from 'react';
import type { Execution } from '#app/tool-pages/traces/trace.ts';
import { Tooltip, type Hover } from '#ui/shared/drawing/Tooltip.tsx';
import diagram from '#ui/shared/tool/diagram.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { singleKeyOf } from '#ui/shared/keyboard/layout.ts';
import { TraceChart } from './chart.ts';
import type { Fold } from './fold.ts';
import styles from './traces.module.css';
import { nextMark, type Direction } from './navigation.ts';
import { traceViewStrings } from './strings/en.ts';

/** The diagram's methods that a parent component can call. */
export type PictureHandle = Pick<TraceChart, 'zoom' | 'fit' | 'reveal'>;

export interface PictureProps {
  readonly handle: Ref<PictureHandle>;
  readonly execution: Execution;
  readonly fold: Fold;
  /** The index of the selected event, or null. */
  readonly selected: number | null;
  readonly found: ReadonlySet<number> | null;
  readonly select: (event: number | null) => void;
  readonly search: () => void;
  readonly toFound: (direction: 1 | -1) => void;
  readonly toggle: () => void;
  readonly apart: () => void;
}

export function Picture(props: PictureProps) {
  const { handle, execution, fold, selected, found, select } = props;
  const strings = useStrings(traceViewStrings);
  const language = useLabState((state) => state.language);
  const isTimed = execution.clock !== undefined;
  const root = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const walker = useRef<HTMLDivElement>(null);
  const chart = useRef<TraceChart | null>(null);
  const chosen = useRef(select);
  const [hover, setHover] = useState<Hover | null>(null);
  const mark = selected === null ? null : fold.markOf[selected]!;
  useEffect(() => {
    chosen.current = select;
  }, [select]);
  useEffect(() => {
    const choose = (event: number | null): void => {
      chosen.current(event);
      walker.current?.focus({ preventScroll: true });
    };
    const made = new TraceChart({ root: root.current!, canvas: canvas.current! }, { choose, hover: setHover }, isTimed);
    chart.current = made;
    return () => made.dispose();
  }, [isTimed]);
  useEffect(
    () => chart.current?.show({ execution, fold, selected: mark, found, language }),
    [execution, fold, mark, found, language],
  );
  useImperativeHandle(
    handle,
    () => ({
      zoom: (factor) => chart.current?.zoom(factor),
      fit: () => chart.current?.fit(),
      reveal: (event) => chart.current?.reveal(event),
    }),
    [],
  );
  const go = (way: Direction): void => {
    const next = nextMark(fold, mark, way);
    if (next === null) return;
    const event = fold.marks[next]!.events[0]!;
    select(event);
    chart.current?.reveal(event);
  };
  return (
    <div ref={root} className={`${diagram.chart} ${styles.chart}`}>
      <canvas
        ref={canvas}
        className={diagram.canvas}
        role="img"
        aria-label={strings.picture(execution.events.length, execution.lanes)}
      />
      <div
        ref={walker}
        className={styles.walker}
        role="slider"
        tabIndex={0}
        aria-label={strings.walk}
        aria-description={strings.keys}
        aria-valuemin={0}
        aria-valuemax={fold.marks.length}
        aria-valuenow={mark === null ? 0 : mark + 1}
        aria-valuetext={mark === null ? strings.nothing : spoken(execution, fold, mark)}
        onKeyDown={(event) => obey(event, go, chart.current, props)}
      />
      {hover !== null && <Tooltip hover={hover} className={styles.tooltip} />}
    </div>
  );
}

function spoken(execution: Execution, fold: Fold, mark: number): string {
  const { lane, events } = fold.marks[mark]!;
  return `${fold.lanes[lane]!}: ${execution.events[events[0]!]!.title}`;
}

const WAYS: { readonly [key: string]: readonly [wide: Direction, narrow: Direction] } = {
  ArrowRight: ['next', 'down'],
  ArrowLeft: ['previous', 'up'],
  ArrowDown: ['down', 'next'],
  ArrowUp: ['up', 'previous'],
  Home: ['first', 'first'],
  End: ['last', 'last'],
  '[': ['cause', 'cause'],
  ']': ['effect', 'effect'],
};

function obey(
  event: KeyboardEvent,
  go: (way: Direction) => void,
  chart: TraceChart | null,
  { search, toFound, toggle, apart }: PictureProps,
): void {
  const key = singleKeyOf(event);
  const way = WAYS[key];
  if (way !== undefined) go(way[matchMedia('(width < 700px)').matches ? 1 : 0]);
  else {
    const others: { readonly [key: string]: () => void } = {
      '+': () => chart?.zoom(1.5),
      '=': () => chart?.zoom(1.5),
      '-': () => chart?.zoom(1 / 1.5),
      f: () => chart?.fit(),
      c: toggle,
      '/': search,
      Enter: apart,
      n: () => toFound(event.shiftKey ? -1 : 1),
    };
    const act = others[key];
    if (act === undefined) return;
    act();
  }
  event.preventDefault();
  event.stopPropagation();
}
