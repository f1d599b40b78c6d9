/** The layout of lanes: rows for overlapping items, space for labels, and positions that keep marks apart. */
import { cutToColumns, displayWidth } from '#base/display-width.ts';
import type { Millis } from '#model/protocol.ts';
import type { Lane, LaneMark, LanesPanel } from '#model/panels/panels.ts';

/** Sizes in px. */
export const MARKS = 17;
export const LOCK = 15;
/** The range of a bar's height. */
const LOWEST_BAR = 18;
const HIGHEST_BAR = 58;
/** The minimum distance between the centres of two marks. */
export const MIN_DISTANCE = 13;
/** A generous estimate of the width of a letter in the smallest font. */
const LETTER_PX = 6.4;
export const LARGE_LETTER_PX = 8.2;
/** The space on both sides of a bar's label together. */
const LABEL_MARGIN = 12;
/** The least distance between two different times on the axis of phases. */
const STEP_PX = 6;
/** A truncated label with this many columns or fewer is omitted. */
const FEWEST = 7;

/** Assigns each lock to the first row in which it does not overlap an earlier lock. */
export function lockRows(locks: Lane['locks'], to: Millis): readonly number[] {
  const ends: Millis[] = [];
  return locks.map(({ from, to: until }) => {
    const free = ends.findIndex((end) => end <= from);
    const row = free < 0 ? ends.length : free;
    ends[row] = until ?? to;
    return row;
  });
}

/** Returns the end of the drawn range: the panel's end time, or that of a later item. */
export function endOf({ to, lanes, decision }: Pick<LanesPanel, 'to' | 'lanes' | 'decision'>): Millis {
  const times = lanes.flatMap(({ spans, locks, marks }) => [
    ...[...spans, ...locks].map((span) => span.to ?? span.from),
    ...marks.map(({ at }) => at),
  ]);
  return Math.max(to, decision?.at ?? to, ...times);
}

/**
 * Returns which ruler labels fit, given their centres and widths. Labels must stay within the width and clear of the
 * line.
 */
export function roomOnRuler(
  places: readonly number[],
  lengths: readonly number[],
  width: number,
  line: number | null,
): readonly boolean[] {
  let free = -Infinity;
  return places.map((at, index) => {
    const half = lengths[index]! / 2;
    const left = Math.min(Math.max(0, at - half), width - 2 * half);
    if (left < free || (line !== null && line > left - 2 && line < left + 2 * half + 2)) return false;
    free = left + 2 * half + 6;
    return true;
  });
}

export interface LaneLayout {
  /** The distance from the top of the first lane, in px. */
  readonly top: number;
  readonly height: number;
  /** The distance of the bar from the top of the lane. */
  readonly bar: number;
  readonly barHeight: number;
  readonly locks: readonly number[];
}

/**
 * The bars share the height that the marks and locks leave of `room`. Each lane keeps space for one lock if any lane has
 * one, so that the lanes do not move as the locks are taken. `headings` has the height to keep free at the top of each lane.
 */
export function layoutLanes(
  lanes: readonly Lane[],
  to: Millis,
  room: number,
  headings: readonly number[] = [],
): readonly LaneLayout[] {
  const fewestLocks = lanes.some(({ locks }) => locks.length > 0) || room > lanes.length * HIGHEST_BAR ? 1 : 0;
  const parts = lanes.map((lane, index) => {
    const locks = lockRows(lane.locks, to);
    const above = (headings[index] ?? 0) + (lane.marks.length > 0 ? MARKS : 0);
    return { locks, above, below: LOCK * Math.max(fewestLocks, ...locks.map((row) => row + 1)) };
  });
  const share = Math.floor((room - parts.reduce((sum, { above, below }) => sum + above + below, 0)) / lanes.length);
  const barHeight = Math.max(LOWEST_BAR, Math.min(HIGHEST_BAR, Math.floor(share * 0.82)));
  const gap = Math.max(0, Math.min(LOWEST_BAR, share - barHeight));
  let top = 0;
  return parts.map(({ locks, above, below }) => {
    const placed = { top, height: gap + above + barHeight + below, bar: gap / 2 + above, barHeight, locks };
    top += placed.height;
    return placed;
  });
}

/** The heights that a stack of charts needs, in px. */
const STACK = { heading: 22, decision: 16 };
/** The share of the picture that is left by the footer, which grows with it. */
const STACK_SHARE = 0.8;

/**
 * The charts of the main picture. If `room` is short, the companions keep only the lanes that hold or await a lock. If
 * that is not enough, so does a main chart that waits for one, and the companions without locks are left out.
 */
export function fitStack(main: LanesPanel, companions: readonly LanesPanel[], room: number): readonly LanesPanel[] {
  const heightOfChart = ({ lanes, decision }: LanesPanel): number =>
    STACK.heading + (decision ? STACK.decision : 0) + lanes.length * LOWEST_BAR;
  const fits = (stack: readonly LanesPanel[]): boolean =>
    stack.reduce((sum, chart) => sum + heightOfChart(chart), 0) <= STACK_SHARE * room;
  if (companions.length === 0 || fits([main, ...companions])) return [main, ...companions];
  const short = companions.map(shorten);
  if (fits([main, ...short])) return [main, ...short];
  const isWaiting = main.lanes.some(({ spans }) => spans.at(-1)?.lock === 'waiting');
  return [isWaiting ? shorten(main) : main, ...short.filter(({ lanes }) => lanes.some(hasOpenLock))];
}

/** The other charts that share this one's axis. A wait for a lock makes sense only beside what its holder did meanwhile. */
export function rivalsOf(chart: LanesPanel, stack: readonly LanesPanel[]): readonly LanesPanel[] {
  const locks = stack.flatMap(({ lanes }) => lanes.flatMap((lane) => lane.locks));
  return locks.some(({ state }) => state === 'waiting') ? stack.filter((other) => other !== chart) : [];
}

const hasOpenLock = ({ locks }: Lane): boolean => locks.some(({ to }) => to === null);

function shorten(panel: LanesPanel): LanesPanel {
  const contended = panel.lanes.filter(({ spans }) => spans.at(-1)?.lock !== undefined);
  const active = panel.lanes.filter(({ spans }) => spans.length > 0).slice(-1);
  const lanes = [contended, panel.lanes.filter(hasOpenLock)].find(({ length }) => length > 0) ?? active;
  return { ...panel, lanes, decision: null };
}

export const heightOf = (places: readonly LaneLayout[]): number => places.reduce((sum, { height }) => sum + height, 0);

/** Moves overlapping marks apart, keeping them in time order and within the width. */
export function spread(wanted: readonly number[], width: number): readonly number[] {
  const places: number[] = [];
  for (const at of wanted) places.push(Math.max(at, (places.at(-1) ?? -Infinity) + MIN_DISTANCE));
  for (let i = places.length - 1, limit = width - 7; i >= 0 && places[i]! > limit; i--, limit -= MIN_DISTANCE)
    places[i] = limit;
  return places;
}

/** Truncates a label to fit. Returns '' if too little would remain. */
export function truncated(text: string, room: number, letter = LETTER_PX): string {
  const columns = Math.floor(room / letter);
  return columns <= FEWEST && displayWidth(text) > columns ? '' : cutToColumns(text, columns);
}

/** The wider of the two parts into which a line divides a bar, or the whole bar if the line misses it. */
export function clearOf(left: number, right: number, line: number | null): readonly [number, number] {
  if (line === null || line <= left || line >= right) return [left, right];
  return line - left > right - line ? [left, line] : [line, right];
}

/** Picks the first text that fits a bar of this width, or truncates the last one. */
export function labelIn(width: number, texts: readonly string[], letter = LETTER_PX): string {
  const room = width - LABEL_MARGIN;
  return texts.find((text) => truncated(text, room, letter) === text) ?? truncated(texts.at(-1)!, room, letter);
}

/**
 * An axis on which every span has room for its label, however short it was. It keeps the order of events, and shares the
 * remaining width by duration. `line` is the time of the vertical line. Returns the times and their positions in px. The
 * last position is where the spans that are in progress end.
 */
export function phaseAxis(
  { from, to, lanes }: Pick<LanesPanel, 'from' | 'to' | 'lanes'>,
  line: Millis | null,
  width: number,
): { readonly times: readonly Millis[]; readonly places: readonly number[] } {
  const spans = lanes.flatMap((lane) => lane.spans);
  const changes = [from, line ?? from, ...spans.flatMap((span) => [span.from, span.to ?? from])];
  const end = Math.max(to, Math.max(...changes) + 1);
  const times = [...new Set([...changes, end])].toSorted((a, b) => a - b);
  const needs = spans.map(({ from: start, to: until, label }) => ({
    part: clearOf(start, until ?? end, line),
    px: displayWidth(label) * LARGE_LETTER_PX + LABEL_MARGIN + 1,
  }));
  const least = new Map<Millis, number>();
  let reached = -STEP_PX;
  for (const time of times) {
    const ending = needs.filter(({ part }) => part[1] === time && part[0] < time);
    reached = Math.max(reached + STEP_PX, ...ending.map(({ part, px }) => least.get(part[0])! + px));
    least.set(time, reached);
  }
  const [shrink, spare] = [Math.min(1, width / reached), Math.max(0, width - reached)];
  const share = (time: Millis): number => (time - times[0]!) / (end - times[0]!);
  return { times, places: times.map((time) => least.get(time)! * shrink + spare * share(time)) };
}

/** Returns the labels of marks at these positions, each truncated to end before the next mark. */
export function markLabels(marks: readonly LaneMark[], places: readonly number[], width: number): readonly string[] {
  return marks.map(({ label }, index) => truncated(label, (places[index + 1] ?? width + 4) - 8 - (places[index]! + 8)));
}

export function lengthOf(text: string): number {
  return displayWidth(text) * LETTER_PX;
}
