/**
 * Histories of Porcupine (github.com/anishathalye/porcupine): the page that `Visualize` writes and the data in it, and lists
 * of its Go types `Operation` and `Event` as JSON. What was asked is known there by a description such as
 * `get('x') -> '1'`, or by whatever fields a test has given its inputs and outputs.
 */
import type { Plain } from '#model/protocol.ts';
import type { EventType, HistoryEvent } from './event.ts';
import {
  described,
  fieldsOf,
  operationFromFields,
  type Fields,
  type PorcupineOperation,
} from './porcupine-operation.ts';
import { printableText, ValueReader } from './values.ts';
import { historyError } from './strings/strings.ts';

/** One operation; times are whole numbers, perhaps larger than a number can hold. */
interface Timed extends PorcupineOperation {
  readonly client: number;
  readonly call: bigint;
  /** null: it never returned. */
  readonly return: bigint | null;
}

const DRAWN = /"PartialLinearizations"\s*:/;

/** True for its page, for the data of one, and for lists of operations or events. */
export function isPorcupine(text: string): boolean {
  if (/^[\s\ufeff]*</.test(text)) return DRAWN.test(text);
  const begin = text.slice(0, 4_000);
  return /^[\s\ufeff]*[[{]/.test(begin) && /"ClientI[dD]"\s*:/i.test(begin) && /"(?:Start|Call|Kind)"\s*:/i.test(begin);
}

/** The events, yielding the characters read so far. Throws a TextError that says what could not be read. */
export function* readingPorcupine(text: string): Generator<number, { readonly events: readonly HistoryEvent[] }> {
  const page = /^[\s\ufeff]*</.test(text);
  const data = page ? /^\s*(?:const|let|var) data = (.*)$/m.exec(text)?.[1] : text;
  if (data === undefined) throw historyError(null, (strings) => strings.noPorcupineData);
  const found: Plain[] = [];
  for (const { value, at } of new ValueReader(data, true).all()) {
    found.push(value);
    yield at;
  }
  const operations = operationsIn(found.map(lowered));
  yield data.length;
  return { events: eventsOf(operations) };
}

function lowered(value: Plain): Fields {
  const fields = fieldsOf(value);
  if (fields === null)
    throw historyError(null, (strings) => strings.notOfPorcupine(printableText(JSON.stringify(value))));
  return fields;
}

function operationsIn(found: readonly Fields[]): readonly Timed[] {
  const partitions = found.flatMap((one) => (Array.isArray(one['partitions']) ? listed(one['partitions']) : [one]));
  if (partitions.every((one) => Array.isArray(one['history'])))
    return partitions.flatMap(({ history }) => listed(history!)).map(drawnOperation);
  return found.every((one) => 'kind' in one) ? pairedEvents(found) : found.map(wholeOperation);
}

function listed(value: Plain): readonly Fields[] {
  return (value as readonly Plain[]).map(lowered);
}

function drawnOperation({ clientid = 0, start = null, end = null, description = '' }: Fields): Timed {
  return { client: Number(clientid), call: timeOf(start), return: timeOf(end), ...described(String(description)) };
}

function wholeOperation({ clientid = 0, call = null, return: end = null, input = null, output = null }: Fields): Timed {
  const returned = end === null || timeOf(end) < timeOf(call) ? null : timeOf(end);
  return { client: Number(clientid), call: timeOf(call), return: returned, ...operationFromFields(input, output) };
}

/** `Event`: a call and its return have the same id, and their places are their times. */
function pairedEvents(found: readonly Fields[]): readonly Timed[] {
  const returns = new Map<Plain, { readonly at: number; readonly output: Plain }>();
  const isCall = ({ kind = null }: Fields): boolean => kind === 0 || kind === false;
  for (const [at, event] of found.entries())
    if (!isCall(event)) returns.set(event['id'] ?? null, { at, output: event['value'] ?? null });
  return found.flatMap((event, at): readonly Timed[] => {
    if (!isCall(event)) return [];
    const end = returns.get(event['id'] ?? null);
    return [
      {
        client: Number(event['clientid'] ?? 0),
        call: BigInt(at),
        return: end === undefined ? null : BigInt(end.at),
        ...operationFromFields(event['value'] ?? null, end?.output ?? null),
      },
    ];
  });
}

function timeOf(value: Plain): bigint {
  if (!/^-?\d+$/.test(String(value)))
    throw historyError(null, (strings) => strings.notATime(printableText(String(value))));
  return BigInt(String(value));
}

/** In the order of time; at the same time calls come first, as in Porcupine. */
function eventsOf(operations: readonly Timed[]): readonly HistoryEvent[] {
  const ends = operations.flatMap((one, place) => [
    { one, place, at: one.call, isCall: true },
    ...(one.return === null ? [] : [{ one, place, at: one.return, isCall: false }]),
  ]);
  ends.sort((a, b) => (a.at < b.at ? -1 : a.at > b.at ? 1 : Number(b.isCall) - Number(a.isCall)));
  const first = ends[0]?.at ?? 0n;
  const processes = new Processes(Math.max(0, ...operations.map(({ client }) => client)) + 1);
  return ends.map(({ one, place, at, isCall }, index): HistoryEvent => {
    const { f, key, asked, answered } = one;
    const type: EventType = isCall ? 'invoke' : one.type;
    const process = isCall ? processes.begin(one.client, place) : processes.end(place, type);
    return {
      index,
      process,
      type,
      f,
      value: type === 'ok' ? answered : asked,
      ...(key === undefined ? {} : { key }),
      time: Number(at - first),
    };
  });
}

/** Clients of Porcupine may ask several things at once, and processes may not: then another one asks, as after an unknown outcome. */
class Processes {
  private readonly clients: number;
  private readonly busy = new Set<number>();
  private readonly byPlace = new Map<number, number>();

  constructor(clients: number) {
    this.clients = clients;
  }

  begin(client: number, place: number): number {
    let process = client;
    while (this.busy.has(process)) process += this.clients;
    this.busy.add(process);
    this.byPlace.set(place, process);
    return process;
  }

  end(place: number, type: EventType): number {
    const process = this.byPlace.get(place)!;
    if (type !== 'info') this.busy.delete(process);
    return process;
  }
}
