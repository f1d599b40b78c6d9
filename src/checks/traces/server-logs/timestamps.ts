/** Finds and parses the timestamps that loggers write. Many of them lack the time zone, the year or the whole date. */
import { offsetOfZone, ZONE_NAMES } from './zones.ts';

export interface Timestamp {
  readonly text: string;
  readonly year: number | null;
  /** From 1. It is null if the timestamp has no date. */
  readonly month: number | null;
  readonly day: number;
  /** Whole seconds since the start of that day. */
  readonly seconds: number;
  readonly nanos: number;
  /** True if the logger wrote no fraction of a second. */
  readonly isWholeSecond: boolean;
  /** Minutes ahead of UTC, or null if the timestamp has no zone. */
  readonly offsetMinutes: number | null;
  /** The name of its zone, if that does not determine the offset. */
  readonly unreadZone?: string;
  /** Set for a number whose unit is unknown. */
  readonly isCounter?: true;
}

/** A timestamp at the start of a line, and the line without it. */
export interface StampedLine {
  readonly time: Timestamp;
  readonly rest: string;
}

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
const MONTH_NAME = `(?<name>${MONTHS.join('|')})`;
const WEEKDAY = '(?:(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun),? )?';
const ZONE = String.raw`Z\b| ?(?:UTC|GMT)(?:[+-]\d\d?(?::?[0-5]\d)?)?\b|\{(?:UTC|GMT)\}| ?[+-](?:0\d|1[0-4]):?[0-5]\d\b| ?[+-](?:0\d|1[0-4])(?=[ \]]|$)| (?:${ZONE_NAMES.join('|')})\b`;
const TIME_OF_DAY = new RegExp(
  String.raw`(?<!\d)([01]?\d|2[0-3]):([0-5]\d):([0-6]\d)(?:(?:[.,]|:(?=\d{3}\b))(\d+))?(?: ([AP]M)\b)?(${ZONE})?`,
);

/** Each of these matches the end of the text that precedes the time of day. */
const DATES: readonly RegExp[] = [
  // ISO 8601, log4j, Go's log package
  new RegExp(String.raw`${WEEKDAY}(?<year>\d{4})[-/.](?<month>\d\d)[-/.](?<day>\d\d)[T _-] ?$`),
  // glog and klog, with or without the year
  /(?<=^[IWEF])(?<year>\d{4}|\d\d)?(?<month>\d\d)(?<day>\d\d) $/,
  /(?<!\d)(?<year>\d{4})(?<month>\d\d)(?<day>\d\d)[T ]$/,
  // Redis
  new RegExp(String.raw`${WEEKDAY}(?<!\d)(?<day>\d\d?)[ /-]${MONTH_NAME}(?:[ /-](?<year>\d{4}))?[ :]$`),
  // syslog, java.util.logging
  new RegExp(String.raw`${WEEKDAY}${MONTH_NAME} {1,2}(?<day>\d\d?),? (?:(?<year>\d{4}) )?$`),
];

/** Unix time in seconds, milliseconds, microseconds or nanoseconds. */
const UNIX_TIME = String.raw`([12]\d{9})(?:\.(\d+)|((?:\d{3}){1,3}))?`;
const LEADING_UNIX_TIME = new RegExp(String.raw`^([A-Z]+ +|\d+:signal-handler \(|\[)?${UNIX_TIME}(?=[\s\]):])`);
const WHOLE_UNIX_TIME = new RegExp(`^${UNIX_TIME}$`);

export const LEVEL = /^(?:trace|debug|info|notice|warn|warning|error|err|fatal|panic|critical|severe|[IWEFD])$/i;

/** A line's own timestamp must be within this many characters of its start. */
const HEAD_LENGTH = 200;

/** Finds the time at which a line was logged. A time that the message only mentions does not count. */
export function findTimestamp(line: string): StampedLine | null {
  const head = line.slice(0, HEAD_LENGTH);
  const unix = LEADING_UNIX_TIME.exec(head);
  if (unix !== null) {
    const [whole, lead = '', seconds, fraction, digits] = unix;
    return cutOut(line, lead.length, unixTime(whole.slice(lead.length), seconds!, fraction ?? digits));
  }
  const found = findCalendarTime(head);
  if (found === null || !isLoggerPrefix(head.slice(0, found.start), found.time.month !== null)) return null;
  return cutOut(line, found.start, found.time);
}

/** Parses a value that is known to be a timestamp, such as a JSON field. */
export function parseTimestamp(text: string): Timestamp | null {
  const head = text.slice(0, HEAD_LENGTH).trim();
  const unix = WHOLE_UNIX_TIME.exec(head);
  return unix === null ? (findCalendarTime(head)?.time ?? null) : unixTime(head, unix[1]!, unix[2] ?? unix[3]);
}

/** Parses a number whose unit is unknown. Only the order of such timestamps is meaningful. */
export function parseCounter(text: string): Timestamp | null {
  const [, whole, fraction = '0'] = /^(\d+)(?:\.(\d+))?$/.exec(text) ?? [];
  if (whole === undefined) return null;
  // A double cannot hold nanoseconds since 1970, so the last nine digits are kept apart.
  const nanos = Number(`${whole.slice(-9)}.${fraction}`);
  return { ...unixTime(text, whole.slice(0, -9), undefined), nanos, isWholeSecond: false, isCounter: true };
}

function unixTime(text: string, seconds: string, fraction: string | undefined): Timestamp {
  return {
    text,
    year: 1970,
    month: 1,
    day: 1,
    seconds: Number(seconds),
    nanos: nanosOf(fraction),
    isWholeSecond: fraction === undefined,
    offsetMinutes: 0,
  };
}

function findCalendarTime(head: string): { readonly time: Timestamp; readonly start: number } | null {
  const clock = TIME_OF_DAY.exec(head);
  if (clock === null) return null;
  const [whole, hours, minutes, seconds, fraction, half, zone] = clock;
  const { start, ...date } = findDate(head.slice(0, clock.index));
  const hour = half === undefined ? Number(hours) : (Number(hours) % 12) + (half === 'PM' ? 12 : 0);
  const time: Timestamp = {
    text: head.slice(start, clock.index + whole.length),
    ...date,
    seconds: (hour * 60 + Number(minutes)) * 60 + Number(seconds),
    nanos: nanosOf(fraction),
    isWholeSecond: fraction === undefined,
    ...zoneOf(zone?.trim()),
  };
  return { time, start };
}

/** A date such as 03/04/2024 is ambiguous, so it is not read. */
function findDate(before: string): Pick<Timestamp, 'year' | 'month' | 'day'> & { readonly start: number } {
  for (const pattern of DATES) {
    const match = pattern.exec(before);
    if (match === null) continue;
    const { year, month, name, day } = match.groups!;
    return {
      year: year === undefined ? null : Number(year.padStart(4, '20')),
      month: name === undefined ? Number(month) : MONTHS.indexOf(name) + 1,
      day: Number(day),
      start: match.index,
    };
  }
  return { year: null, month: null, day: 1, start: before.length };
}

function nanosOf(fraction = ''): number {
  return Number(fraction.slice(0, 9).padEnd(9, '0'));
}

function zoneOf(zone: string | undefined): Pick<Timestamp, 'offsetMinutes' | 'unreadZone'> {
  if (zone === undefined) return { offsetMinutes: null };
  const offsetMinutes = ZONE_NAMES.includes(zone) ? offsetOfZone(zone) : offsetOf(zone);
  return offsetMinutes === null ? { offsetMinutes, unreadZone: zone } : { offsetMinutes };
}

function offsetOf(zone: string): number {
  const [, sign, hours = 0, minutes = 0] = /([+-])(\d\d?):?(\d\d)?$/.exec(zone) ?? [];
  const offset = Number(hours) * 60 + Number(minutes);
  return sign === '-' ? 0 - offset : offset;
}

/** Loggers put a level, a process ID or bracketed names before the time, and before a full date also one name. */
function isLoggerPrefix(prefix: string, hasDate: boolean): boolean {
  if (/[#{"]/.test(prefix.replace(/\[[^\]]*\]/g, ''))) return false;
  const words = prefix.replace(/\[[^\]]*\]/g, ' ').split(/[\s[(|:<>,]+/);
  return words.filter((word) => /[a-z]/.test(word) && !LEVEL.test(word)).length <= (hasDate ? 1 : 0);
}

/** Removes the timestamp, and the brackets if they enclose nothing else. */
function cutOut(line: string, start: number, time: Timestamp): StampedLine {
  const [before, after] = [line.slice(0, start), line.slice(start + time.text.length)];
  const isEnclosed = /[[(]$/.test(before) && /^[\])]/.test(after);
  const rest = isEnclosed
    ? `${before.slice(0, -1).trimEnd()} ${after.slice(1).trimStart()}`
    : `${before.trimEnd()} ${after.trimStart()}`;
  return { time, rest: rest.trim() };
}

const DAY_SECONDS = 86_400;
const YEAR_SECONDS = 365.2425 * DAY_SECONDS;
/** A leap year, so that 29 February exists in logs without years. */
const ANY_YEAR = 2000;

/**
 * Converts a timestamp to whole seconds since a fixed day. A missing year or date is chosen so that the result is as
 * close as possible to `near`, which also handles logs that pass midnight or New Year.
 */
export function secondsOf(time: Timestamp, assumedOffsetMinutes: number, near: number | null): number {
  const seconds = time.seconds - 60 * (time.offsetMinutes ?? assumedOffsetMinutes);
  const inYear = (year: number): number => daysBefore(year, time.month ?? 1, time.day) * DAY_SECONDS + seconds;
  const guess = inYear(time.year ?? ANY_YEAR);
  if (time.year !== null || near === null) return guess;
  if (time.month === null) return guess + DAY_SECONDS * Math.round((near - guess) / DAY_SECONDS);
  return inYear(ANY_YEAR + Math.round((near - guess) / YEAR_SECONDS));
}

/** What `secondsOf` returns for the start of 1970. */
export const UNIX_EPOCH_SECONDS = daysBefore(1970, 1, 1) * DAY_SECONDS;

/** Counts years from March, so that a leap day is the last day of its year. */
function daysBefore(year: number, month: number, day: number): number {
  const [years, months] = month > 2 ? [year, month - 3] : [year - 1, month + 9];
  const leaps = Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400);
  return years * 365 + leaps + Math.floor((153 * months + 2) / 5) + day;
}
