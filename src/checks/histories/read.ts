/**
 * Reads histories in Jepsen's log, EDN and JSON formats, key-value logs, and JSON lines. The format is detected from
 * the text.
 */
import { runToEnd } from '#base/run-to-end.ts';
import { NEMESIS, type HistoryEvent, type ReadEvents } from './event.ts';
import { independent } from './independent.ts';
import { isLog, readingLog } from './log.ts';
import { readingMaps } from './maps.ts';
import { asTransactions, isLongFork } from './micro-operations.ts';
import { isPorcupine, readingPorcupine } from './porcupine.ts';
import { withoutWrapping } from './wrapping.ts';
import { historyError, historyNote } from './strings/strings.ts';

/**
 * `jepsen-text`: lines such as `INFO jepsen.util - 0 :invoke :read nil`, and `history.txt`. `edn` and `json`: the files
 * of Jepsen, Knossos and elle-cli. `kv`: EDN maps with a :key, for get, put and append. `jsonl`: one object per line.
 * `porcupine`: its page, or its operations as JSON.
 */
export const HISTORY_FORMATS = ['jepsen-text', 'edn', 'json', 'kv', 'jsonl', 'porcupine'] as const;
export type HistoryFormat = (typeof HISTORY_FORMATS)[number];

export interface ReadHistory extends ReadEvents {
  readonly format: HistoryFormat;
  /** Set if the history has the form of Jepsen's long-fork test. */
  readonly isLongFork?: true;
}

/**
 * Reads a history, detecting the format unless one is given. Throws a TextError with the line and what was expected.
 */
export function readHistory(text: string, format?: HistoryFormat): ReadHistory {
  return runToEnd(readingHistory(text, format));
}

/** Like `readHistory`, but yields the number of characters read so far, so that the caller can pause. */
export function* readingHistory(written: string, format?: HistoryFormat): Generator<number, ReadHistory> {
  const text = withoutWrapping(written);
  const found = format ?? recognised(text);
  if (found === null)
    throw historyError(null, (strings) => (text.trim() === '' ? strings.empty : strings.notAHistory(HISTORY_FORMATS)));
  admit(text, found);
  const { events: read, ...about } = yield* readingEvents(text, found);
  const added = withoutBroadcasts(read);
  const isBroadcast = added !== read;
  const renamed = asTransactions(added);
  const events = independent(renamed);
  const notes = [
    ...(about.notes ?? []),
    ...(isBroadcast ? [historyNote((strings) => strings.read.broadcast)] : []),
    ...(renamed === added ? [] : [historyNote((strings) => strings.read.microOperations)]),
    ...(events === renamed ? [] : [historyNote((strings) => strings.read.independentKeys)]),
  ];
  return {
    format: format ?? (found === 'edn' && isKeyValueLog(events) ? 'kv' : found),
    events,
    ...(isBroadcast ? { defaults: { consistency: 'convergent' } } : {}),
    ...about,
    ...(notes.length === 0 ? {} : { notes }),
    ...(renamed !== added && isLongFork(read) ? { isLongFork: true } : {}),
  };
}

/** Renames Maelstrom's `broadcast` to `add`, as its checker does. Returns the same array if there is none. */
export function withoutBroadcasts(events: readonly HistoryEvent[]): readonly HistoryEvent[] {
  const isBroadcast = ({ process, f }: HistoryEvent): boolean => f === 'broadcast' && process !== NEMESIS;
  return events.some(isBroadcast)
    ? events.map((event) => (isBroadcast(event) ? { ...event, f: 'add' } : event))
    : events;
}

function readingEvents(text: string, format: HistoryFormat): Generator<number, ReadEvents> {
  if (format === 'jepsen-text') return readingLog(text);
  return format === 'porcupine' ? readingPorcupine(text) : readingMaps(text, format === 'json' || format === 'jsonl');
}

/** Checking this many operations takes about a minute and two gigabytes. */
export const MOST_OPERATIONS = 500_000;
/** A string that appears once per operation. */
const CALLED: { readonly [format in HistoryFormat]?: string } = { porcupine: '"ClientId"' };

/** Counts the operations before parsing, so that an oversized history is rejected before it fills the memory. */
function admit(text: string, format: HistoryFormat): void {
  const mark = CALLED[format] ?? 'invoke';
  let count = 0;
  for (let at = text.indexOf(mark); at >= 0; at = text.indexOf(mark, at + mark.length)) count += 1;
  if (count > MOST_OPERATIONS) throw historyError(null, (strings) => strings.tooMany(count, MOST_OPERATIONS));
}

/** Looks up a format by name. Throws a TextError that lists the valid names. */
export function historyFormat(name: string): HistoryFormat {
  const found = HISTORY_FORMATS.find((known) => known === name);
  if (found === undefined) throw historyError(null, (strings) => strings.unknownFormat(name, HISTORY_FORMATS));
  return found;
}

/** True if the start of the text contains events. Traces and the lab's own runs do not. */
export function isHistory(written: string): boolean {
  const text = withoutWrapping(written);
  const format = recognised(text);
  return format === 'jepsen-text' || format === 'porcupine' || (format !== null && EVENT.test(text.slice(0, LOOK)));
}

/** The number of characters to examine. */
const LOOK = 20_000;
const EVENT = /:type[\s,]+:(?:invoke|ok|fail|info)\b|":?type"\s*:\s*":?(?:invoke|ok|fail|info)"/;

/** Detects the format from the first characters that are not a comment. Returns null if it is unknown. */
function recognised(text: string): HistoryFormat | null {
  if (isPorcupine(text)) return 'porcupine';
  const begin = text.slice(0, LOOK).replace(/^(?:[\s,]|;.*)+/, '');
  if (/^\[?[\s,]*\{\s*"/.test(begin)) return begin.startsWith('[') ? 'json' : 'jsonl';
  // A log may begin with a prompt or a timestamp in brackets.
  if (/^[[(]\w/.test(begin) && isLog(text)) return 'jepsen-text';
  if (/^(?:[[({]|#[\w._])/.test(begin)) return 'edn';
  return isLog(text) ? 'jepsen-text' : null;
}

function isKeyValueLog(events: readonly HistoryEvent[]): boolean {
  return (
    events.length > 0 &&
    events.every(({ f, key }) => key !== undefined && (f === 'get' || f === 'put' || f === 'append'))
  );
}
