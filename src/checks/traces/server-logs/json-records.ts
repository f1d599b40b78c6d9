/** Finds JSON records that are not alone on their lines: behind an unknown prefix, in an array, or indented as by `jq`. */
import { readWriter } from '#checks/traces/leaders/reports.ts';
import type { CollectedLine } from './collectors.ts';
import { parseMessage, type Message } from './messages.ts';
import { LEVEL } from './timestamps.ts';

interface Wrapped {
  readonly payload: string;
  /** The text around the record. */
  readonly wrapper: string;
  readonly names: readonly string[];
  readonly id: string | undefined;
}

/** Other JSON is data that a message quotes. */
function parseTimedRecord(text: string): Message | null {
  const message = parseMessage(text);
  return message.time !== null && message.title !== text ? message : null;
}

const NAME = /^(?:\p{L}[\p{L}\d_./@-]*|\d+(?:\.\d+){3})$/u;
const NOT_A_NAME =
  /^(?:std(?:out|err)|[AP]M|Mon|Tue|Wed|Thu|Fri|Sat|Sun|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)$/;
const LONGEST_PREFIX = 1_000;

function namesIn(prefix: string): readonly string[] {
  const words = prefix.slice(0, LONGEST_PREFIX).split(/[\s,;:=|"'<>()[\]{}]+/);
  return words.filter((word) => NAME.test(word) && !NOT_A_NAME.test(word) && !(word.length > 1 && LEVEL.test(word)));
}

function unwrap(line: string): Wrapped | null {
  if (line.trimStart().startsWith('{"')) return null;
  const start = line.search(/\{ ?"/);
  const end = line.lastIndexOf('}') + 1;
  if (start < 0 || end < start) return null;
  const json = line.slice(start, end);
  // CSV doubles its quotation marks.
  const payload = json.startsWith('{""') ? json.replaceAll('""', '"') : json;
  const message = parseTimedRecord(payload);
  if (message === null) return null;
  const wrapper = `${line.slice(0, start)}${line.slice(end)}`.trim();
  return { payload, wrapper, names: namesIn(wrapper), id: readWriter(message) };
}

/** The place of the word that names the server, or -1. It must agree with the member ids, if the records have any. */
function findNameColumn(records: readonly Wrapped[]): number {
  const identified = records.filter(({ id }) => id !== undefined);
  const members = Map.groupBy(identified, ({ id }) => id).size;
  const counts = records[0]!.names.map((_, column) => {
    const names = Map.groupBy(records, (record) => record.names[column]);
    const pairs = Map.groupBy(identified, (record) => `${record.names[column]} ${record.id}`).size;
    const agrees = pairs === members && Map.groupBy(identified, (record) => record.names[column]).size === members;
    const recurs = names.size < records.length || names.size === members;
    return agrees && recurs && !names.has(undefined) ? names.size : 0;
  });
  const varying = counts.findIndex((count) => count > 1);
  return varying >= 0
    ? varying
    : records[0]!.names.findIndex((name, column) => counts[column] === 1 && /\d/.test(name));
}

/** Returns null unless at least half of the lines have a record with other text around it. `collected` has what a known collector read. */
export function unwrapRecords(
  texts: readonly string[],
  collected: readonly (CollectedLine | null)[],
): readonly (CollectedLine | null)[] | null {
  const payloads = texts.map((text, index) => collected[index]?.payload ?? text);
  const wrapped = payloads.map(unwrap);
  const records = wrapped.filter((record) => record !== null);
  if (records.length === 0) return null;
  const others = [...payloads.keys()].filter((index) => wrapped[index] === null && payloads[index]!.trim() !== '');
  const timed = others.filter((index) => collected[index]?.time != null || parseMessage(payloads[index]!).isRecord);
  // A stack trace has the prefix too, and can be longer than the rest of the log.
  const hasStackTrace = others.some((index) => /goroutine \d+ \[/.test(payloads[index]!));
  if ((hasStackTrace ? timed : others).length > records.length) return null;
  const column = findNameColumn(records);
  const hosts = new Set(records.map(({ names }) => names[column]));
  return payloads.map((text, index) => {
    const { payload, wrapper, names } = wrapped[index] ?? { payload: text, wrapper: '', names: namesIn(text) };
    const outer = collected[index] ?? null;
    const host = outer?.host ?? (hosts.has(names[column]) ? (names[column] ?? null) : null);
    if (host === null && wrapper === '') return outer;
    return { time: null, tag: '', ...outer, host, payload, wrapper };
  });
}

/**
 * Puts each record of an array or of indented JSON on one line, and gives the lines on which they begin. Text between or
 * after the records is kept. Returns null for any other text.
 */
export function splitRecords(
  all: readonly string[],
): { readonly texts: readonly string[]; readonly lines: readonly number[] } | null {
  if (!/^\s*(?:\[\s*\{|\{\n)/.test(all.slice(0, 5).join('\n'))) return null;
  const texts: string[] = [];
  const lines: number[] = [];
  let depth = 0;
  for (const [index, line] of all.entries()) {
    for (const [token] of line.trim().matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"?|[{}]|[^"{}]+/g)) {
      if (depth > 0) texts[texts.length - 1] += token;
      else if (/[^\s,[\]]/.test(token)) {
        texts.push(token);
        lines.push(index + 1);
      }
      if (token === '{') depth += 1;
      else if (token === '}' && depth > 0) depth -= 1;
    }
  }
  return parseTimedRecord(texts[0]!) === null ? null : { texts, lines };
}
