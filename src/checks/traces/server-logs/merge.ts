/** Merges the logs of several servers by timestamp. Each server's lines keep the order that they have in their file. */
import type { Execution, LogClock, TraceEvent } from '#checks/traces/trace.ts';
import type { TraceNote } from '#checks/traces/trace-note.ts';
import { secondsOf, UNIX_EPOCH_SECONDS, type Timestamp } from './timestamps.ts';

export interface LogEvent extends Pick<TraceEvent, 'title' | 'fields' | 'line'> {
  readonly host: string;
  /** The index of its file. */
  readonly file: number;
  readonly time: Timestamp | null;
  /** Whether the time is the collector's, which may be in another zone than the server's. */
  readonly isCollectorTime: boolean;
}

interface Instant {
  readonly seconds: number;
  readonly nanos: number;
}

/** How to complete timestamps that lack a zone, a year or a date. */
interface Assumptions {
  readonly offsetMinutes: number;
  readonly near: number;
}

const NEVER: Instant = { seconds: Number.MAX_VALUE, nanos: 0 };

export function mergeEvents(
  name: string,
  events: readonly LogEvent[],
): { readonly execution: Execution; readonly notes: readonly TraceNote[] } {
  const lanes = [...new Set(events.map(({ host }) => host))];
  const laneOf = new Map(lanes.map((host, lane) => [host, lane]));
  const { ordered, notes, clock } = orderByTime(events);
  const placed = ordered.map(({ host, title, fields, line }, at) => ({
    lane: laneOf.get(host)!,
    at,
    title,
    fields,
    line,
  }));
  return { execution: { name, lanes, events: placed, arrows: [], states: [], ...(clock && { clock }) }, notes };
}

interface Order {
  readonly ordered: readonly LogEvent[];
  readonly notes: readonly TraceNote[];
  readonly clock?: LogClock;
}

/** If more of the lines than this have a timestamp that goes back, a time axis would misplace too many. */
const MOST_DISPLACED_SHARE = 0.25;

function orderByTime(events: readonly LogEvent[]): Order {
  const streams = Map.groupBy(events, ({ file, host }) => `${file} ${host}`);
  const times = events.flatMap(({ time }) => time ?? []);
  if (times.length === 0) return { ordered: events, notes: streams.size < 2 ? [] : [{ kind: 'no-time' }] };
  const { assumptions, notes } = assumptionsFor(times);
  const instants = new Map<LogEvent, Instant>();
  const untimed = new Set<string>();
  let displaced = 0;
  for (const stream of streams.values()) {
    if (stream.every(({ time }) => time === null)) untimed.add(stream[0]!.host);
    else {
      const back = placeStream(stream, assumptions, instants);
      displaced += back.length;
      if (back[0] !== undefined) notes.push({ kind: 'clock-back', host: back[0].host, line: back[0].line });
    }
  }
  if (untimed.size > 0) notes.push({ kind: 'hosts-without-time', hosts: [...untimed] });
  if (hasAmbiguousSecond(instants)) notes.push({ kind: 'whole-seconds' });
  placeUntimed(events, instants);
  const timed = events.map((event) => ({ event, instant: instants.get(event)! }));
  const ordered = timed.sort((a, b) => compare(a.instant, b.instant)).map(({ event }) => event);
  const hasAxis =
    2 * times.length >= events.length &&
    displaced <= MOST_DISPLACED_SHARE * times.length &&
    !times.some((time) => time.isCounter);
  return {
    ordered,
    notes: streams.size < 2 ? notes.filter(({ kind }) => kind === 'clock-back') : notes,
    ...(hasAxis && { clock: buildClock(ordered, instants, assumptions) }),
  };
}

function buildClock(
  ordered: readonly LogEvent[],
  instants: ReadonlyMap<LogEvent, Instant>,
  { offsetMinutes }: Assumptions,
): LogClock {
  const known = ordered.map((event) => instants.get(event)!).filter((instant) => instant !== NEVER);
  const first = known[0]!;
  const fractionMs = Math.floor(first.nanos / 1e6);
  const since = ({ seconds, nanos }: Instant): number => 1_000 * (seconds - first.seconds) + nanos / 1e6 - fractionMs;
  return {
    times: ordered.map((_, index) => since(known[index] ?? known.at(-1)!)),
    isCoarse: ordered.map(({ time }) => time?.isWholeSecond ?? true),
    originMs: 1_000 * (first.seconds - UNIX_EPOCH_SECONDS + 60 * offsetMinutes) + fractionMs,
    offsetMinutes: ordered.some(({ time }) => time?.offsetMinutes != null) ? offsetMinutes : null,
    hasDate: ordered.some(({ time }) => time?.month != null),
  };
}

function hasAmbiguousSecond(instants: ReadonlyMap<LogEvent, Instant>): boolean {
  const hosts = new Map<number, string>();
  for (const [{ time, host }, { seconds }] of instants) if (time?.isWholeSecond === true) hosts.set(seconds, host);
  for (const [{ host }, { seconds }] of instants) if ((hosts.get(seconds) ?? host) !== host) return true;
  return false;
}

function assumptionsFor(times: readonly Timestamp[]): { assumptions: Assumptions; notes: TraceNote[] } {
  const zones = [...new Set(times.flatMap(({ offsetMinutes }) => offsetMinutes ?? []))];
  const offsetMinutes = zones.length === 1 ? zones[0]! : 0;
  const fullest = times.find(({ year }) => year !== null) ?? times.find(({ month }) => month !== null) ?? times[0]!;
  const notes: TraceNote[] = [{ kind: 'by-time' }];
  const assumed = zones.length === 0 ? null : offsetMinutes;
  const names = [...new Set(times.flatMap(({ unreadZone }) => unreadZone ?? []))];
  // The offset does not matter if all timestamps are in the same zone.
  if (names.length > 0 && times.some(({ unreadZone }) => unreadZone !== names[0]))
    notes.push({ kind: 'unread-zones', names, offsetMinutes: assumed });
  if (times.some((time) => time.offsetMinutes === null && time.unreadZone === undefined))
    notes.push({ kind: 'no-zone', offsetMinutes: assumed });
  if (times.some(({ year, month }) => year === null && month !== null)) notes.push({ kind: 'no-year' });
  if (times.some(({ month }) => month === null)) notes.push({ kind: 'no-date' });
  return { assumptions: { offsetMinutes, near: secondsOf(fullest, offsetMinutes, null) }, notes };
}

/**
 * Gives every event of one server an instant, such that the instants never decrease. Returns the events whose
 * timestamp goes back by more than a second.
 */
function placeStream(
  stream: readonly LogEvent[],
  { offsetMinutes, near }: Assumptions,
  instants: Map<LogEvent, Instant>,
): readonly LogEvent[] {
  const main = mainClock(stream);
  let previous = near;
  const own = stream.map((event): Instant | null => {
    if (event.time === null) return null;
    const seconds = secondsOf(event.time, offsetMinutes, previous);
    if (clockOf(event) === main) previous = seconds;
    return { seconds, nanos: event.time.nanos };
  });
  // A line from another logger may be in another zone. It must not push the lines after it into the future.
  let next = NEVER;
  for (let index = stream.length - 1; index >= 0; index -= 1) {
    const instant = own[index]!;
    if (instant === null) continue;
    if (clockOf(stream[index]!) === main) next = instant;
    else if (compare(instant, next) > 0) own[index] = next;
  }
  let latest = own.find((instant) => instant !== null)!;
  const back: LogEvent[] = [];
  for (const [index, event] of stream.entries()) {
    const instant = own[index] ?? latest;
    if (compare(instant, latest) > 0) latest = instant;
    else if (instant.seconds < latest.seconds - 1 && clockOf(event) === main) back.push(event);
    instants.set(event, latest);
  }
  return back;
}

/** Timestamps of the same kind in one log are taken to come from the same logger. */
function clockOf({ time, isCollectorTime }: LogEvent): number {
  return time === null ? -1 : (isCollectorTime ? 2 : 0) + (time.offsetMinutes === null ? 1 : 0);
}

function mainClock(stream: readonly LogEvent[]): number {
  const counts = [0, 1, 2, 3].map((clock) => stream.filter((event) => clockOf(event) === clock).length);
  return counts.indexOf(Math.max(...counts));
}

/** A server without timestamps follows its neighbours in the same file. A file without any comes last. */
function placeUntimed(events: readonly LogEvent[], instants: Map<LogEvent, Instant>): void {
  const latest = new Map<number, Instant>();
  for (const event of events) {
    const instant = instants.get(event);
    if (instant !== undefined && !latest.has(event.file)) latest.set(event.file, instant);
  }
  for (const event of events) {
    const [instant, before = NEVER] = [instants.get(event), latest.get(event.file)];
    if (instant === undefined) instants.set(event, before);
    else if (compare(instant, before) > 0) latest.set(event.file, instant);
  }
}

function compare(a: Instant, b: Instant): number {
  return a.seconds - b.seconds || a.nanos - b.nanos;
}
