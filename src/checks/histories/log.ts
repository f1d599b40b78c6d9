/**
 * Reads Jepsen's text logs. Events such as `INFO jepsen.util - 0 :invoke :read nil` may be mixed with other output, or
 * stand alone as in `history.txt`. Each has a process, type, f, value and optional error, separated by tabs or spaces.
 */
import { splitLines } from '#base/lines.ts';
import { withoutColours } from '#checks/traces/trace-file.ts';
import type { Plain } from '#model/protocol.ts';
import { NEMESIS, type EventType, type HistoryEvent } from './event.ts';
import { printableText, transactionOf, ValueReader } from './values.ts';
import { historyError } from './strings/strings.ts';

/**
 * The logger's prefix: `INFO  jepsen.util - ` in old logs, `… INFO [jepsen worker 1] jepsen.util: ` in `jepsen.log`, and
 * `INFO […] jepsen worker 1 - jepsen.util ` in a terminal.
 */
const PREFIX = /^.*?\bjepsen\.(?:util|print)(?:\s+-|:)?\s+/;
const TEST_START = /\bjepsen\.core(?:\s+-|:)?\s+Running test\b/;
/** A process followed by a type. No other log output starts like this. */
const BEGIN = /^(\d+|:nemesis)\s+:\w+(?:\s|$)/;
const EVENT = /^(\d+|:nemesis)\s+:(invoke|ok|fail|info)\s+:(\S+)(?:\s+(.*))?$/;
const ANY_EVENT = new RegExp(
  String.raw`(?:${PREFIX.source}|^)(?:\d+|:nemesis)[ \t\xa0]+:(?:invoke|ok|fail|info)[ \t\xa0]+:\S`,
  'm',
);

/** True if any line is an event. */
export function isLog(text: string): boolean {
  return ANY_EVENT.test(withoutColours(text));
}

/** Reads a log's events, and yields the number of characters read so far. Throws a TextError for a malformed event. */
export function* readingLog(
  text: string,
): Generator<number, { readonly events: readonly HistoryEvent[]; readonly lines: readonly number[] }> {
  const events: HistoryEvent[] = [];
  const places: number[] = [];
  const asked = new Map<number | string, Plain>();
  const lines = splitLines(withoutColours(text));
  const chatty = lines.some((line) => PREFIX.test(line));
  let read = 0;
  let nextTest: number | undefined;
  for (const [at, line] of lines.entries()) {
    yield (read += line.length + 1);
    const said = chatty ? saidIn(line) : line.trim();
    if (said === null && events.length > 0 && TEST_START.test(line)) nextTest ??= at + 1;
    if (said === null || said === '') continue;
    if (nextTest !== undefined) throw historyError(nextTest, (strings) => strings.anotherTest);
    const event = eventOf(said, events.length, at + 1, asked);
    if (event.type === 'invoke') asked.set(event.process, event.value);
    events.push(event);
    places.push(at + 1);
  }
  if (events.length === 0) throw historyError(null, (strings) => strings.empty);
  return { events, lines: places };
}

/** Returns the line without the logger's prefix, or null if it is not an event. */
function saidIn(line: string): string | null {
  const said = line.slice(PREFIX.exec(line)?.[0].length ?? 0).trim();
  return BEGIN.test(said) ? said : null;
}

function eventOf(said: string, index: number, line: number, asked: ReadonlyMap<number | string, Plain>): HistoryEvent {
  const [, who, type, f, rest = ''] = EVENT.exec(said) ?? [];
  if (who === undefined) throw historyError(line, (strings) => strings.notALogLine(printableText(said.slice(0, 160))));
  const process = who === ':nemesis' ? NEMESIS : Number(who);
  const head = { index, process, type: type as EventType, f: f! };
  if (process === NEMESIS) return { ...head, value: looseValue(rest) };
  const reader = new ValueReader(rest, false, line);
  // `:info :write :timed-out` has an error in place of the value, which must be taken from the invocation.
  const why = reader.peek() === ':' && type !== 'invoke' && type !== 'ok';
  const data = why ? (asked.get(process) ?? null) : reader.peek() === '' ? null : reader.data();
  const value = f === 'txn' ? transactionOf(data) : data;
  // Only a keyword may follow the value of an invocation: `:write 1 2` must not be read as a write of 1.
  if (type === 'invoke' && !['', ':'].includes(reader.peek()))
    throw historyError(line, (strings) => strings.trailing(reader.rest()));
  const error = reader.peek() === '' ? undefined : type === 'invoke' ? reader.value() : looseValue(reader.remaining());
  if (type === 'invoke' && reader.peek() !== '') throw historyError(line, (strings) => strings.trailing(reader.rest()));
  // A number after a result is more likely a second result than an error.
  if (type === 'ok' && typeof error === 'number') return { ...head, value, extra: { result: error } };
  return { ...head, value, ...(error === undefined ? {} : { error }) };
}

/** Nemesis values and errors are free-form, so anything that does not parse is kept as text. */
function looseValue(text: string): Plain {
  try {
    const reader = new ValueReader(text);
    const value = reader.peek() === '' ? null : reader.value();
    return reader.peek() === '' ? value : text;
  } catch {
    return text;
  }
}
