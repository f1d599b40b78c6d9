/** Events that are maps: EDN or JSON, in a vector, in a list, in a field `history`, or one after another. */
import type { Plain } from '#model/protocol.ts';
import { NEMESIS, type EventType, type HistoryEvent } from './event.ts';
import { transactionOf, ValueReader, withoutColons } from './values.ts';
import { historyError } from './strings/strings.ts';

interface Maps {
  readonly events: readonly HistoryEvent[];
  /** In which line of the text each begins; absent where they stand inside another value. */
  readonly lines?: readonly number[];
  /** They stood in another order than their own numbers say. */
  readonly sorted?: true;
}

interface Found {
  readonly value: Plain;
  readonly at: number;
}

type Fields = { readonly [field: string]: Plain };

/** The events, yielding the characters read so far. Throws a TextError that says in which line what was expected. */
export function* readingMaps(text: string, json: boolean): Generator<number, Maps> {
  const reader = new ValueReader(text, json);
  if (reader.peek() === '') throw historyError(null, (strings) => strings.empty);
  const read: Found[] = [];
  for (const one of reader.all()) {
    read.push(one);
    yield one.at;
  }
  const inside = unwrapped(read);
  const lines = inside === read ? reader.lines(read.map(({ at }) => at)) : undefined;
  const found = inside.map(({ value, at }) => ({ value: named(value), at }));
  // Elle's examples are of one process and say only what was asked.
  const nameless = found.every(({ value }) => isMap(value) && value['process'] === undefined);
  const events: HistoryEvent[] = [];
  for (const { value, at } of found) {
    events.push(eventOf(value, events.length, nameless, () => reader.line(at)));
    yield text.length;
  }
  requireValues(found, events);
  return { ...(lines === undefined ? {} : { lines }), ...numbered(found, events, lines) };
}

/** Some tools keep a history beside what else they know of the test. */
function unwrapped(found: readonly Found[]): readonly Found[] {
  const [{ value, at }] = found.length === 1 ? (found as [Found]) : [{ value: null, at: 0 }];
  const inside = isMap(value) ? named(value)['history'] : undefined;
  return Array.isArray(inside) ? (inside as readonly Plain[]).map((event) => ({ value: event, at })) : found;
}

/** `{":type": ":ok"}`, as JSON made of EDN has it, says the same as `{"type": "ok"}`. */
function named<V extends Plain>(value: V): V {
  if (!isMap(value) || !Object.keys(value).some((key) => key.startsWith(':'))) return value;
  const plain = (text: Plain): Plain => (typeof text === 'string' && text.startsWith(':') ? text.slice(1) : text);
  return Object.fromEntries(
    Object.entries(value).map(([key, inside]) => [
      plain(key),
      ['value', ':value'].includes(key) ? inside : plain(inside),
    ]),
  ) as V;
}

/** These have no request and no answer. */
const WITHOUT_VALUES = ['acquire', 'release'];

/** If values have another name, every read would have returned nothing, and nothing is always right. */
function requireValues(found: readonly Found[], events: readonly HistoryEvent[]): void {
  if (!events.some(({ type, f }) => type === 'ok' && !WITHOUT_VALUES.includes(f))) return;
  const fields = new Set(found.flatMap(({ value }) => (isMap(value) ? Object.keys(value) : [])));
  if (!fields.has('value')) throw historyError(null, (strings) => strings.noValues([...fields]));
}

/** Where all events have a number of their own, these are their names and their order: files are sorted and joined. */
function numbered(found: readonly Found[], events: readonly HistoryEvent[], lines: Maps['lines']): Maps {
  const numbers = found.map(({ value }) => (isMap(value) ? value['index'] : undefined));
  if (!numbers.every((number) => Number.isInteger(number)) || new Set(numbers).size < numbers.length) return { events };
  const named = events.map((event, place) => ({ ...event, index: numbers[place] as number }));
  const inOrder = named.every(({ index }, place) => place === 0 || named[place - 1]!.index < index);
  if (inOrder) return { events: named };
  const order = [...named.keys()].sort((a, b) => named[a]!.index - named[b]!.index);
  return {
    events: order.map((place) => named[place]!),
    ...(lines === undefined ? {} : { lines: order.map((place) => lines[place]!) }),
    sorted: true,
  };
}

const TYPES: readonly unknown[] = ['invoke', 'ok', 'fail', 'info'] satisfies readonly EventType[];

function isMap(value: Plain): value is Fields {
  return value !== null && typeof value === 'object' && !Array.isArray(value);
}

function eventOf(map: Plain, index: number, nameless: boolean, line: () => number): HistoryEvent {
  if (!isMap(map)) throw historyError(line(), (strings) => strings.notAnEvent);
  const { type, f: said, process: who, value = null, key, time, error } = map;
  if (!TYPES.includes(type))
    throw historyError(line(), (strings) =>
      strings.noType(type === undefined ? null : JSON.stringify(type), Object.keys(map)),
    );
  const process = nameless ? 0 : who;
  if (typeof process !== 'string' && !Number.isInteger(process))
    throw historyError(line(), (strings) => strings.noProcess(process === undefined ? null : JSON.stringify(process)));
  const f = said === undefined && nameless && Array.isArray(value) ? 'txn' : said;
  if (typeof f !== 'string') throw historyError(line(), (strings) => strings.noFunction);
  return {
    index,
    process: process as number | string,
    type: type as EventType,
    f,
    value: process === NEMESIS ? withoutColons(value) : f === 'txn' ? transactionOf(value) : value,
    ...(key === undefined ? {} : { key }),
    ...(typeof time === 'number' ? { time } : {}),
    ...(error === undefined ? {} : { error }),
  };
}
