/** Merges the logs of several servers by timestamp. Each server's lines keep the order that they have in their file. */
import type { Execution, TraceEvent } from '#checks/traces/trace.ts';
import type { TraceNote } from '#checks/traces/trace-note.ts';
import { secondsOf, type Timestamp } from './timestamps.ts';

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
  const { ordered, notes } = orderByTime(events);
  const placed = ordered.map(({ host, title, fields, line }, at) => ({
    lane: laneOf.get(host)!,
    at,
    title,
    fields,
    line,
  }));
  return { execution: { name, lanes, events: placed, arrows: [], states: [] }, notes };
}

function orderByTime(events: readonly LogEvent[]): { ordered: readonly LogEvent[]; notes: readonly TraceNote[] } {
  const streams = new Map<string, LogEvent[]>();
  for (const event of events) {
    const key = `${event.file} ${event.host}`;
    if (!streams.has(key)) streams.set(key, []);
    streams.get(key)!.push(event);
  }
  if (streams.size < 2) return { ordered: events, notes: [] };
  const times = events.flatMap(({ time }) => time ?? []);
  if (times.length === 0) return { ordered: events, notes: [{ kind: 'no-time' }] };
  const { assumptions, notes } = assumptionsFor(times);
  const instants = new Map<LogEvent, Instant>();
  const untimed = new Set<string>();
  for (const stream of streams.values()) {
    if (stream.every(({ time }) => time === null)) untimed.add(stream[0]!.host);
    else {
      const back = placeStream(stream, assumptions, instants);
      if (back !== null) notes.push({ kind: 'clock-back', host: back.host, line: back.line });
    }
  }
  if (untimed.size > 0) notes.push({ kind: 'hosts-without-time', hosts: [...untimed] });
  if (hasAmbiguousSecond(instants)) notes.push({ kind: 'whole-seconds' });
  placeUntimed(events, instants);
  const timed = events.map((event) => ({ event, instant: instants.get(event)! }));
  return { ordered: timed.sort((a, b) => compare(a.instant, b.instant)).map(({ event }) => event), notes };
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
 * Gives every event of one server an instant, such that the instants never decrease. Returns the first event whose
 * timestamp goes back by more than a second, if any.
 */
function placeStream(
  stream: readonly LogEvent[],
  { offsetMinutes, near }: Assumptions,
  instants: Map<LogEvent, Instant>,
): LogEvent | null {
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
  let back: LogEvent | null = null;
  for (const [index, event] of stream.entries()) {
    const instant = own[index] ?? latest;
    if (compare(instant, latest) > 0) latest = instant;
    else if (instant.seconds < latest.seconds - 1 && clockOf(event) === main) back ??= event;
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
