/**
 * Reads Porcupine's histories (github.com/anishathalye/porcupine): the page that `Visualize` writes, the data in it,
 * and JSON lists of its Go types `Operation` and `Event`. An operation is given either by a description such as
 * `get('x') -> '1'` or by the test's own input and output fields.
 */
import { stringOrJson } from '#base/value-text.ts';
import { sameValue } from '#checks/linearizability/model.ts';
import { versionedKeyValue } from '#checks/linearizability/models/versioned.ts';
import type { Plain } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';
import {
  fieldName,
  isMap,
  isZero,
  READS,
  type EventType,
  type Fields,
  type HistoryEvent,
  type PageResult,
  type ReadEvents,
} from './event.ts';
import { described, isDefaultDescription } from './porcupine-description.ts';
import { findVersions, operationsFromFields, type Exchange } from './porcupine-fields.ts';
import { fieldsOf, INDETERMINATE, type PorcupineOperation } from './porcupine-operation.ts';
import {
  countPartitions,
  explainedOperations,
  findInitialValue,
  readPartitions,
  withPageResult,
  type Partition,
} from './porcupine-result.ts';
import { OBSERVERS } from './unused-values.ts';
import { printableText, ValueReader } from './values.ts';
import { historyError, historyNote } from './strings/strings.ts';

/** Times are integers, which may be too large for a number. */
interface Timing {
  readonly client: number;
  readonly call: bigint;
  /** Null if the operation never returned. */
  readonly return: bigint | null;
}

type Timed = Timing & PorcupineOperation;

/** A test that failed before any client ran, such as one of Raft alone, writes a page without partitions. */
const DRAWN = /"PartialLinearizations"\s*:|"Partitions"\s*:\s*\[\]/;

/** True for Porcupine's page, that page's data, and lists of operations or events. */
export function isPorcupine(text: string): boolean {
  if (/^\s*</.test(text)) return DRAWN.test(text);
  const begin = text.slice(0, 4_000);
  return /^\s*[[{]/.test(begin) && /"ClientI[dD]"\s*:/i.test(begin) && /"(?:Start|Call|Kind)"\s*:/i.test(begin);
}

/**
 * Reads the events, and yields the number of characters read so far. Throws a TextError that says what could not be
 * read.
 */
export function* readingPorcupine(text: string): Generator<number, ReadEvents> {
  const page = /^\s*</.test(text);
  const data = page ? /^\s*(?:const|let|var) data = (.*)$/m.exec(text)?.[1]!.replace(/;\s*$/, '') : text;
  if (data === undefined) throw historyError(null, (strings) => strings.noPorcupineData);
  const found: Plain[] = [];
  for (const { value, at } of new ValueReader(data, true).all()) {
    found.push(value);
    yield at;
  }
  const history = historyIn(found);
  yield data.length;
  return history;
}

function lowered(value: Plain): Fields {
  const fields = fieldsOf(value);
  if (fields === null)
    throw historyError(null, (strings) => strings.notOfPorcupine(printableText(JSON.stringify(value))));
  return fields;
}

function historyIn(found: readonly Plain[]): ReadEvents {
  const all = found.map(lowered);
  const partitions = all.flatMap((one) => (Array.isArray(one['partitions']) ? listed(one['partitions']) : [one]));
  if (partitions.every((one) => Array.isArray(one['history']))) {
    const count = all.flatMap(({ annotations }) => (Array.isArray(annotations) ? annotations : [])).length;
    const notes = count === 0 ? [] : [historyNote(({ read }) => read.annotations(count))];
    const checked = readPartitions(partitions);
    try {
      return drawnHistory(
        partitions.map(({ history }) => listed(history!)),
        checked,
        notes,
      );
    } catch (error) {
      throw checked === null ? error : withPageResult(error, countPartitions(checked));
    }
  }
  if (all.every((one) => 'kind' in one)) return exchangedHistory(pairedEvents(all), []);
  return exchangedHistory(
    all.map((one, at) => ({ ...wholeOperation(one), others: otherFields(found[at] as Fields) })),
    [],
  );
}

const OPERATION_FIELDS = new Set(['clientid', 'input', 'call', 'output', 'return', 'metadata']);

function otherFields(operation: Fields): Fields {
  return Object.fromEntries(Object.entries(operation).filter(([name]) => !OPERATION_FIELDS.has(fieldName(name))));
}

/** `others` are fields beside the input and the output. */
function exchangedHistory(
  exchanges: readonly (Timing & Exchange & { readonly others?: Fields })[],
  pageNotes: readonly Sentence[],
): ReadEvents {
  const read = (withVersions: boolean): ReadEvents => {
    const { operations, notes, ...fields } = operationsFromFields(exchanges, withVersions);
    const timed = exchanges.map(({ client, call, return: end, others }, at): Timed => {
      const operation = operations[at]!;
      return { client, call, return: end, ...operation, otherInput: { ...others, ...operation.otherInput } };
    });
    const defaults = withVersions ? { defaults: { model: versionedKeyValue.name } } : {};
    return { events: eventsOf(timed), notes: [...pageNotes, ...notes], ...fields, ...defaults };
  };
  const versions = findVersions(exchanges);
  if (versions === null) return read(false);
  const { field, areConditions: areRead } = versions;
  return { ...read(areRead), versions: { field, areRead, readOtherwise: () => read(!areRead) } };
}

function listed(value: Plain): readonly Fields[] {
  return (value as readonly Plain[]).map(lowered);
}

function drawnHistory(
  partitions: readonly (readonly Fields[])[],
  checked: readonly Partition[] | null,
  notes: readonly Sentence[],
): ReadEvents {
  const drawn = partitions.flatMap((partition, key) =>
    partition.map(({ clientid = 0, start = null, end = null, originalend = end, description = '' }) => ({
      timing: timingOf(clientid, start, end),
      isEndless: isInfinity(originalend),
      text: stringOrJson(description),
      key,
    })),
  );
  const exchanges = drawn.map(({ text }) => versionedExchange(text));
  if (exchanges.some((one) => one !== null)) {
    const other = drawn[exchanges.indexOf(null)];
    if (other !== undefined) throw historyError(null, (strings) => strings.otherDescription(printableText(other.text)));
    const history = exchangedHistory(
      exchanges.map((one, at) => ({ ...drawn[at]!.timing, ...one! })),
      notes,
    );
    // The course does not check the version that a get returns, so the lab may find an earlier violation than it did.
    return checked === null
      ? history
      : { ...history, pageResult: { ...countPartitions(checked), explained: new Set() } };
  }
  const operations = drawn.map(({ timing, isEndless, text }): Timed => {
    const operation = described(text);
    const hasResult = operation.type === 'ok' && READS.has(operation.f) && !isZero(operation.answered);
    return { ...timing, ...operation, ...(isEndless && !hasResult && { ...INDETERMINATE, return: null }) };
  });
  // A test may partition by a key that its descriptions leave out.
  const lacksKeys = partitions.length > 1 && operations.every(({ key }) => key === undefined);
  return {
    events: eventsOf(lacksKeys ? operations.map((one, at) => ({ ...one, key: drawn[at]!.key })) : operations),
    notes: [
      ...notes,
      ...(lacksKeys ? [historyNote(({ read }) => read.partitionKeys)] : []),
      ...(drawn.some(({ text }) => isDefaultDescription(text))
        ? [historyNote(({ read }) => read.defaultDescriptions)]
        : []),
    ],
    resultField: 'result',
    ...(checked === null ? {} : { pageResult: pageResultOf(checked, operations) }),
  };
}

function pageResultOf(partitions: readonly Partition[], operations: readonly Timed[]): PageResult {
  const returns = operations.map((one) => one.return ?? one.call);
  const explained = new Set(partitions.flatMap((partition) => explainedOperations(partition, returns)));
  const calls = sortEnds(operations).flatMap(({ place, isCall }, index) =>
    isCall && explained.has(place) ? [index] : [],
  );
  return {
    ...countPartitions(partitions),
    explained: new Set(calls),
    initial: findInitialValue(partitions, operations),
  };
}

/** The descriptions of MIT 6.5840 (`models1/kv.go`). Keys and values are not escaped. */
const VERSIONED_GET = /^get\('(.*?)'\) -> \('(.*)', '(\d{1,15})', '([^']*)'\)$/s;
const VERSIONED_PUT = /^put\('(.*?)', '(.*)', '(\d{1,15})'\) -> \('([^']*)'\)$/s;

function versionedExchange(description: string): Exchange | null {
  const get = VERSIONED_GET.exec(description);
  const [, Key, Value = '', version, Err = ''] = get ?? VERSIONED_PUT.exec(description) ?? [];
  if (Key === undefined) return null;
  const Version = Number(version);
  if (get === null) return { input: { Op: 'put', Key, Value, Version }, output: { Err }, isFromCourse: true };
  // The course compares the value of a get whatever its error.
  const output: Fields = Err === 'OK' || Err === 'ErrNoKey' ? { Value, Version, Err } : { Value };
  return { input: { Op: 'get', Key, Version: 0 }, output };
}

function wholeOperation({
  clientid = 0,
  call = null,
  return: end = null,
  input = null,
  output = null,
}: Fields): Timing & Exchange {
  const timing = timingOf(clientid, call, isInfinity(end) && isEmptyOutput(input, output) ? null : end);
  return { ...timing, input, output: timing.return === null ? undefined : output };
}

/** The largest integers of 32 bits and of a double. */
const LARGEST_INTEGERS = [2 ** 31 - 1, 2 ** 32 - 1, Number.MAX_SAFE_INTEGER];
/** Half of the largest 64-bit integer. As Unix time in nanoseconds, this is in the year 2116. */
const FAR_FUTURE = 2 ** 62;

/** Porcupine has no pending operations, so tests let a call that timed out return at the largest possible time. */
function isInfinity(time: Plain): boolean {
  return Number(time) >= FAR_FUTURE || LARGEST_INTEGERS.includes(Number(time));
}

/** True for Go's zero value. An output may repeat fields of its input, such as the key. */
function isEmptyOutput(input: Plain, output: Plain): boolean {
  if (!isMap(input) || !isMap(output)) return isZero(output);
  return Object.entries(output).every(([name, value]) => isZero(value) || sameValue(value, input[name] ?? null));
}

/** Tests mark an operation that never returned with a return time before its call, usually 0 or -1. */
function timingOf(client: Plain, call: Plain, end: Plain): Timing {
  const [begin, returned] = [timeOf(call), end === null ? null : timeOf(end)];
  return { client: clientOf(client), call: begin, return: returned === null || returned < begin ? null : returned };
}

/** `Event`: a call and its return have the same id, and their positions are their times. */
function pairedEvents(found: readonly Fields[]): readonly (Timing & Exchange)[] {
  const byId = new Map<string, Timing & Exchange>();
  for (const [at, { kind = null, id = null, clientid = 0, value = null }] of found.entries()) {
    const name = stringOrJson(id);
    const call = byId.get(name);
    if (isCallKind(kind) ? call !== undefined : call?.return !== null)
      throw historyError(null, (strings) => strings.unpairedId(printableText(name)));
    byId.set(
      name,
      call === undefined
        ? { client: clientOf(clientid), call: BigInt(at), return: null, input: value, output: undefined }
        : { ...call, return: BigInt(at), output: value },
    );
  }
  return [...byId.values()];
}

function isCallKind(kind: Plain): boolean {
  if (/^(?:0|false|call(?:event)?)$/i.test(stringOrJson(kind))) return true;
  if (/^(?:1|true|return(?:event)?)$/i.test(stringOrJson(kind))) return false;
  throw historyError(null, (strings) => strings.notAKind(printableText(stringOrJson(kind))));
}

function clientOf(value: Plain): number {
  if (!/^-?\d{1,20}$/.test(stringOrJson(value)))
    throw historyError(null, (strings) => strings.notAClient(printableText(stringOrJson(value))));
  return Number(value);
}

function timeOf(value: Plain): bigint {
  if (!/^-?\d{1,30}$/.test(stringOrJson(value)))
    throw historyError(null, (strings) => strings.notATime(printableText(stringOrJson(value))));
  return BigInt(stringOrJson(value));
}

/** The call or the return of the operation at `place`. */
interface End {
  readonly one: Timed;
  readonly place: number;
  readonly at: bigint;
  readonly isCall: boolean;
}

/** Orders the events by time. As in Porcupine, calls come before returns at the same time. */
function sortEnds(operations: readonly Timed[]): readonly End[] {
  const ends = operations.flatMap((one, place) => [
    { one, place, at: one.call, isCall: true },
    ...(one.return === null ? [] : [{ one, place, at: one.return, isCall: false }]),
  ]);
  return ends.sort((a, b) => (a.at < b.at ? -1 : a.at > b.at ? 1 : Number(b.isCall) - Number(a.isCall)));
}

function eventsOf(operations: readonly Timed[]): readonly HistoryEvent[] {
  const ends = sortEnds(operations);
  // An update's result is kept only if it is ever more than a zero value.
  const hasResult = ({ asked, answered }: Timed): boolean => answered !== asked && !isZero(answered);
  const returning = new Set([...OBSERVERS, ...operations.filter(hasResult).map(({ f }) => f)]);
  const first = ends[0]?.at ?? 0n;
  const processes = new Processes(operations.reduce((most, { client }) => Math.max(most, client), 0) + 1);
  return ends.map(({ one, place, at, isCall }, index): HistoryEvent => {
    const { f, key, asked, answered } = one;
    const type: EventType = isCall ? 'invoke' : one.type;
    const process = isCall ? processes.begin(one.client, place) : processes.end(one.client, place, type);
    const extra = (isCall ? one.otherInput : one.otherOutput) ?? {};
    return {
      index,
      process,
      type,
      f,
      value: type === 'ok' && returning.has(f) ? answered : asked,
      ...(key === undefined ? {} : { key }),
      time: Number(at - first),
      ...(Object.keys(extra).length === 0 ? {} : { extra }),
      ...(isCall || one.error === undefined ? {} : { error: one.error }),
    };
  });
}

/**
 * A Porcupine client can have concurrent calls, but a process cannot. Each extra call therefore gets another process,
 * as after an unknown outcome.
 */
class Processes {
  private readonly clients: number;
  /** For each client, how many processes it has had, and those of them that are free. */
  private readonly pools = new Map<number, { count: number; readonly free: number[] }>();
  private readonly byPlace = new Map<number, number>();

  constructor(clients: number) {
    this.clients = clients;
  }

  begin(client: number, place: number): number {
    const pool = this.pools.get(client) ?? { count: 0, free: [] };
    this.pools.set(client, pool);
    const process = pool.free.pop() ?? client + this.clients * pool.count++;
    this.byPlace.set(place, process);
    return process;
  }

  end(client: number, place: number, type: EventType): number {
    const process = this.byPlace.get(place)!;
    if (type !== 'info') this.pools.get(client)!.free.push(process);
    return process;
  }
}
