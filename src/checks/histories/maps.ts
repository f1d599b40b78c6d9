/**
 * Reads events that are EDN or JSON maps. They can be in a vector, a list or a `history` field, or simply follow each
 * other.
 */
import { guardMemory } from '#base/memory-guard.ts';
import { firstItems } from '#base/cut-list.ts';
import type { Plain } from '#model/protocol.ts';
import { isMap, NEMESIS, READS, type EventType, type Fields, type HistoryEvent, type ReadEvents } from './event.ts';
import { inOrder } from './event-order.ts';
import { isTransaction, printableText, transactionOf, ValueReader, withoutColons } from './values.ts';
import { historyError } from './strings/strings.ts';

interface Found {
  readonly value: Plain;
  readonly at: number;
}

/**
 * Reads the events, and yields the number of characters read so far. Throws a TextError with the line and what was
 * expected.
 */
export function* readingMaps(text: string, json: boolean): Generator<number, ReadEvents> {
  const reader = new ValueReader(text, json);
  if (reader.peek() === '') throw historyError(null, (strings) => strings.empty);
  const read: Found[] = [];
  for (const one of reader.all()) {
    read.push(one);
    yield one.at;
  }
  const inside = unwrapped(read);
  const lines = inside === read ? reader.lines(read.map(({ at }) => at)) : undefined;
  const found = inside.map(({ value, at }) => {
    guardMemory();
    return { value: named(value), at };
  });
  // Elle's examples have a single process and leave out the process field.
  const nameless = found.every(({ value }) => isMap(value) && value['process'] === undefined);
  // Elle looks only at the values of transactions, so their events may lack an f.
  const hasTransactions = found.some(
    ({ value }) =>
      isMap(value) && value['f'] === undefined && (nameless ? Array.isArray : isTransaction)(value['value'] ?? null),
  );
  const events: HistoryEvent[] = [];
  for (const { value, at } of found) {
    guardMemory();
    events.push(eventOf(value, events.length, { nameless, hasTransactions }, () => reader.line(at)));
    yield text.length;
  }
  const maps = found.map(({ value }) => value as Fields);
  requireValues(maps, events);
  const {
    events: ordered,
    places,
    note,
    isUnusable,
  } = inOrder(
    events,
    maps.map(({ index, time }) => ({ index, time })),
  );
  return {
    events: ordered,
    ...(lines === undefined ? {} : { lines: places?.map((place) => lines[place]!) ?? lines }),
    ...(note === undefined ? {} : { notes: [note] }),
    ...(isUnusable === true ? { hasUnusableTimes: true } : {}),
    ...defaultsIn(maps[0] ?? {}),
  };
}

/** The first event of a run that the lab exported may say how the lab checked it. */
function defaultsIn({ 'check-model': model, 'check-consistency': consistency }: Fields): Pick<ReadEvents, 'defaults'> {
  const defaults = {
    ...(typeof model === 'string' ? { model } : {}),
    ...(typeof consistency === 'string' ? { consistency } : {}),
  };
  return Object.keys(defaults).length === 0 ? {} : { defaults };
}

/** Some tools store the history in a field, next to other test data. */
function unwrapped(found: readonly Found[]): readonly Found[] {
  const [{ value, at }] = found.length === 1 ? (found as [Found]) : [{ value: null, at: 0 }];
  const inside = isMap(value) ? named(value)['history'] : undefined;
  return Array.isArray(inside) ? (inside as readonly Plain[]).map((event) => ({ value: event, at })) : found;
}

/** JSON that was converted from EDN has `{":type": ":ok"}`, which means the same as `{"type": "ok"}`. */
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

/** These operations have no argument or result. */
const WITHOUT_VALUES = ['acquire', 'release'];

const READ_FIELDS = new Set(
  'index time type process f key value error final? final check-model check-consistency'.split(' '),
);
/** Those, and the fields of Jepsen that never hold a result. */
const KNOWN_FIELDS = new Set([...READ_FIELDS, 'node', 'exception', 'debug', 'op-index']);
const RESULT_FIELD = /^(?:val|result|res|output|out|ret|return|returned|response|reply|data|got)$/i;
const LISTED_FIELDS = 8;

function otherFields(maps: readonly Fields[]): readonly string[] {
  const fields = new Set<string>();
  for (const map of maps) for (const field in map) if (!KNOWN_FIELDS.has(field)) fields.add(field);
  return [...fields];
}

/** If results are in a field with another name, every read would seem to return nil, which some models always accept. */
function requireValues(maps: readonly Fields[], events: readonly HistoryEvent[]): void {
  if (!events.some(({ type, f }) => type === 'ok' && !WITHOUT_VALUES.includes(f))) return;
  if (maps.every(({ value }) => value === undefined))
    throw historyError(null, (strings) => strings.noValues([...new Set(maps.flatMap((map) => Object.keys(map)))]));
  const readsOf = (wanted: EventType): readonly Fields[] =>
    maps.filter((_, place) => events[place]!.type === wanted && READS.has(events[place]!.f));
  const reads = readsOf('ok');
  if (reads.some(({ value = null }) => value !== null)) return;
  const invoked = new Set(otherFields(readsOf('invoke')));
  const lacksValue = reads.every(({ value }) => value === undefined);
  const fields = otherFields(reads).filter((field) => RESULT_FIELD.test(field) || (lacksValue && !invoked.has(field)));
  const listed = firstItems(fields, LISTED_FIELDS).map(printableText);
  if (listed.length > 0) throw historyError(null, (strings) => strings.resultElsewhere(listed));
}

const TYPES: readonly unknown[] = ['invoke', 'ok', 'fail', 'info'] satisfies readonly EventType[];

interface Defaults {
  readonly nameless: boolean;
  readonly hasTransactions: boolean;
}

function eventOf(map: Plain, index: number, { nameless, hasTransactions }: Defaults, line: () => number): HistoryEvent {
  if (!isMap(map)) throw historyError(line(), (strings) => strings.notAnEvent);
  const { type, f: said, process: who, value = null, key, time, error } = map;
  if (!TYPES.includes(type))
    throw historyError(line(), (strings) =>
      strings.noType(type === undefined ? null : JSON.stringify(type), Object.keys(map)),
    );
  const process = nameless ? 0 : who;
  if (typeof process !== 'string' && !Number.isInteger(process))
    throw historyError(line(), (strings) => strings.noProcess(process === undefined ? null : JSON.stringify(process)));
  const f = said === undefined && hasTransactions ? 'txn' : said;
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
    ...((map['final?'] ?? map['final']) === true ? { final: true } : {}),
    ...(process === NEMESIS ? {} : extraIn(map)),
  };
}

function extraIn(map: Fields): Pick<HistoryEvent, 'extra'> {
  const others = Object.keys(map).filter((name) => !READ_FIELDS.has(name));
  return others.length === 0 ? {} : { extra: Object.fromEntries(others.map((name) => [name, map[name]!])) };
}
