/**
 * Turns a trace's events into marks. Consecutive local events, which neither send nor receive, can be collapsed into
 * one mark.
 */
import type { Arrow, Execution } from '#app/tool-pages/traces/trace.ts';

export interface Mark {
  readonly lane: number;
  /** The position along the lane, in steps or a log's milliseconds. A collapsed trace needs fewer positions. */
  readonly at: number;
  /** Indices of events, at least one. */
  readonly events: readonly number[];
}

export interface Fold {
  readonly lanes: readonly string[];
  /** The lane names without their common prefix and suffix, if those are long. */
  readonly short: readonly string[];
  /** Each mark comes after its causes. */
  readonly marks: readonly Mark[];
  /** The arrows, with marks as their endpoints. */
  readonly arrows: readonly Arrow[];
  /** The index of each event's mark. */
  readonly markOf: Int32Array;
  /** The marks on each lane, in order. */
  readonly onLane: readonly (readonly number[])[];
  /** The last position. */
  readonly end: number;
}

/** The smallest group of events that is worth collapsing. */
const LEAST = 3;

/** `open` contains the first event of each group that the user has expanded. */
export function folded({ lanes, events, arrows, clock }: Execution, fold: boolean, open: ReadonlySet<number>): Fold {
  const busy = new Uint8Array(events.length);
  for (const { from, to } of arrows) busy[from] = busy[to] = 1;
  const onLane = lanes.map((): number[] => []);
  for (const [index, { lane }] of events.entries()) onLane[lane]!.push(index);
  const groups = onLane.flatMap((own) => runsOf(own, fold ? busy : null, open)).toSorted((a, b) => a[0]! - b[0]!);
  const markOf = new Int32Array(events.length);
  for (const [mark, group] of groups.entries()) for (const event of group) markOf[event] = mark;
  const between = arrows.map(({ from, to }): Arrow => ({ from: markOf[from]!, to: markOf[to]! }));
  const marks = groups.map((group): Mark => ({
    lane: events[group[0]!]!.lane,
    at: clock?.times[group[0]!] ?? events[group[0]!]!.at,
    events: group,
  }));
  const shown = fold ? packed(marks, between, lanes.length) : marks;
  const marksOn = lanes.map((): number[] => []);
  for (const [index, { lane }] of shown.entries()) marksOn[lane]!.push(index);
  return {
    lanes,
    short: shortened(lanes),
    marks: shown,
    arrows: between,
    markOf,
    end: shown.reduce((end, { at }) => Math.max(end, at), 0),
    onLane: marksOn,
  };
}

/** The minimum length of a common prefix or suffix that is worth removing. */
const SHARED = 7;

function shortened(names: readonly string[]): readonly string[] {
  const [first = ''] = names;
  const shared = (same: (length: number) => boolean): number => {
    let length = 0;
    while (length < first.length && same(length + 1)) length++;
    return length >= SHARED && names.length > 1 ? length : 0;
  };
  const head = shared((length) =>
    names.every((name) => name.length > length && name.startsWith(first.slice(0, length))),
  );
  const tail = shared((length) =>
    names.every((name) => name.length > head + length && name.endsWith(first.slice(-length))),
  );
  return names.map((name) => `${head > 0 ? '…' : ''}${name.slice(head, name.length - tail)}${tail > 0 ? '…' : ''}`);
}

/** Groups consecutive local events on one lane. */
function runsOf(own: readonly number[], busy: Uint8Array | null, open: ReadonlySet<number>): number[][] {
  if (busy === null) return own.map((event) => [event]);
  const runs: number[][] = [];
  for (const event of own) {
    const last = runs.at(-1);
    if (last !== undefined && busy[event] === 0 && busy[last[0]!] === 0) last.push(event);
    else runs.push([event]);
  }
  return runs.flatMap((run) => (run.length < LEAST || open.has(run[0]!) ? run.map((event) => [event]) : [run]));
}

/**
 * Places each mark one position after its latest predecessor. A collapsed group has no arrows, so its first event
 * represents it.
 */
function packed(marks: readonly Mark[], arrows: readonly Arrow[], lanes: number): Mark[] {
  const at = new Int32Array(marks.length);
  const latest = new Int32Array(lanes).fill(-1);
  const causes = new Map<number, number[]>();
  for (const { from, to } of arrows) causes.set(to, [...(causes.get(to) ?? []), from]);
  return marks.map((mark, index) => {
    at[index] = (causes.get(index) ?? []).reduce((last, cause) => Math.max(last, at[cause]!), latest[mark.lane]!) + 1;
    latest[mark.lane] = at[index];
    return { ...mark, at: at[index] };
  });
}
