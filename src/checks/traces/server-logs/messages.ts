/** Splits one line that a server wrote into its time, its message and other fields. */
import { fieldText, isJsonObject, tryParseObject, type Json } from '#checks/traces/json.ts';
import { findTimestamp, parseTimestamp, type Timestamp } from './timestamps.ts';

export type Field = readonly [name: string, value: string];

export interface Message {
  readonly title: string;
  readonly fields: readonly Field[];
  readonly time: Timestamp | null;
  /** Whether a logger wrote this line as a record: it has a timestamp, or it is JSON or logfmt with a message. */
  readonly isRecord: boolean;
}

/** In order of preference. */
const TIME_KEYS = ['ts', 'time', 'timestamp', '@timestamp', 't', 'T', 'asctime', 'date', '__REALTIME_TIMESTAMP'];
const MESSAGE_KEYS = ['msg', 'message', '@message', 'MESSAGE', 'M', 'log', 'event', 'fields.message'];

/** What well-known loggers put before the message. They are matched after the timestamp has been removed. */
const HEADERS: readonly RegExp[] = [
  // glog, klog and braft
  /^(?<level>[IWEF]) (?<thread>\d+(?: +\d+)?) +(?<source>[^[\]]{1,200})\] ?/,
  // Redis
  /^(?<pid>\d+):(?<role>[MSCX]) (?<level>[.*#-]) /,
  // ZooKeeper
  /^\[myid:(?<myid>\d*)\] - (?<level>[A-Z]+) +\[(?<source>.{1,300}?)\] - /,
];

const LOGFMT_START = /^(?:ts?|time|timestamp|level|lvl)=/;
const LOGFMT_PAIR = /\s*([^\s="]+)=("[^"\\]*(?:\\.[^"\\]*)*"|\S*)/gy;

export function parseMessage(line: string): Message {
  const title = line.trim();
  const record = parseRecord(title);
  if (record !== null) return record;
  const stamped = findTimestamp(line);
  if (stamped === null) return { title, fields: [], time: null, isRecord: false };
  const { time, rest } = stamped;
  for (const pattern of HEADERS) {
    const header = pattern.exec(rest);
    if (header === null) continue;
    const fields = Object.entries(header.groups!).filter(([, value]) => value !== '');
    return { title: rest.slice(header[0].length), fields, time, isRecord: true };
  }
  return { title: rest.replace(/^[|:-] +/, ''), fields: [], time, isRecord: true };
}

function parseRecord(line: string): Message | null {
  const fields = line.startsWith('{') && line.endsWith('}') ? jsonFields(line) : logfmtFields(line);
  if (fields === null) return null;
  const values = new Map(fields);
  // In HashiCorp's records, `time` is a duration in nanoseconds that can look like a Unix time.
  const timeKeys = values.has('@message') ? ['@timestamp', ...TIME_KEYS] : TIME_KEYS;
  const timeKey = timeKeys.find((key) => values.has(key) && parseTimestamp(values.get(key)!) !== null);
  const messageKey = MESSAGE_KEYS.find((key) => values.has(key));
  if (timeKey === undefined && messageKey === undefined) return null;
  return {
    title: messageKey === undefined ? line : values.get(messageKey)!.trim(),
    fields: fields.filter(([key]) => key !== timeKey && key !== messageKey),
    time: timeKey === undefined ? null : parseTimestamp(values.get(timeKey)!),
    isRecord: true,
  };
}

function jsonFields(line: string): readonly Field[] | null {
  const object = tryParseObject(line);
  return object === null ? null : Object.entries(object).flatMap(([key, value]) => flatten(key, value));
}

/** Rust's `tracing` nests the message under `fields`. Other nested values stay JSON. */
function flatten(key: string, value: Json): readonly Field[] {
  if (key !== 'fields' || !isJsonObject(value)) return [[key, fieldText(value)]];
  return Object.entries(value).map(([name, item]) => [`${key}.${name}`, fieldText(item)]);
}

function logfmtFields(line: string): readonly Field[] | null {
  if (!LOGFMT_START.test(line)) return null;
  const fields: Field[] = [];
  let length = 0;
  for (const [pair, key, value] of line.matchAll(LOGFMT_PAIR)) {
    fields.push([key!, /^".*"$/s.test(value!) ? value!.slice(1, -1).replace(/\\(["\\])/g, '$1') : value!]);
    length += pair.length;
  }
  return length === line.length ? fields : null;
}

const CONTINUATION =
  /^(?:[}\])]|#011|Caused by: |\.\.\. \d+ |at [\w$./<>]+\(|[\w$.]+(?:Exception|Error|Throwable)(?::|$)|goroutine \d+ \[|created by |\[signal )/;
const GO_FRAME = /^(?:panic|[\w-]+[./]\S*)\(/;
const CRASH =
  /^(?:panic: |fatal error: |Exception in thread |thread '.*' panicked|\*\*\* Aborted|=== REDIS BUG REPORT START)/;
/** These patterns only look at this many characters. */
const HEAD_LENGTH = 300;

/** Whether the line is part of a stack trace or closes a bracket, whatever precedes it. */
export function isContinuation(line: string): boolean {
  return CONTINUATION.test(line.slice(0, HEAD_LENGTH));
}

/** Whether the line could be a function call in a Go stack trace. These are not indented. */
export function isGoFrame(line: string): boolean {
  return line.endsWith(')') && GO_FRAME.test(line.slice(0, HEAD_LENGTH));
}

/** Whether the line begins a crash report. It has no timestamp, but it deserves its own event. */
export function isCrash(line: string): boolean {
  return CRASH.test(line.slice(0, HEAD_LENGTH));
}

/** Whether the line could begin an event, as far as the line alone shows. */
export function couldBeginEvent(line: string): boolean {
  return /^\S/.test(line) && !isContinuation(line) && !isGoFrame(line);
}
