/** The options of a check, and how those that name fields change the events. */
import { firstItems } from '#base/cut-list.ts';
import type { ReturnedValue } from '#checks/linearizability/models/update-results.ts';
import { versionedKeyValue } from '#checks/linearizability/models/versioned.ts';
import { CONSISTENCIES, INVARIANTS } from '#checks/linearizability/result.ts';
import { CONSISTENCY_MODELS } from '#checks/transactions/consistency-models.ts';
import type { Plain } from '#model/protocol.ts';
import { fieldName, NEMESIS, type HistoryEvent, type ReadEvents } from './event.ts';
import { inOrder } from './event-order.ts';
import { withKeysFromValues } from './independent.ts';
import { historyError, historyNote } from './strings/strings.ts';
import { printableText } from './values.ts';

/** Every consistency that can be checked, for single operations and for transactions. */
export const PROMISES = [...CONSISTENCIES, ...CONSISTENCY_MODELS, ...INVARIANTS] as const;
export type Promised = (typeof PROMISES)[number];

/** Whatever is not given is inferred from the history. Lists of fields are separated by commas. */
export interface Question {
  readonly model?: string | undefined;
  readonly consistency?: Promised | undefined;
  readonly initial?: Plain | undefined;
  /** The fields that say which object an operation uses. */
  readonly key?: string | undefined;
  /** The field by which the events are ordered. */
  readonly time?: string | undefined;
  /** The fields that do not affect the result. */
  readonly ignore?: string | undefined;
  readonly returns?: ReturnedValue | undefined;
}

export function fieldsIn(list: string | undefined): readonly string[] {
  return (list ?? '').split(',').flatMap((name) => (name.trim() === '' ? [] : [name.trim().replace(/^:/, '')]));
}

export function includesField(list: string | undefined, name: string): boolean {
  return fieldsIn(list).some((one) => fieldName(one) === fieldName(name));
}

/** Returns the history as the question wants it read. Throws a TextError if it lacks a field that the question names. */
export function applyQuestion<H extends ReadEvents>(read: H, question: Question): H {
  const reading = readingFor(read, question);
  const startsAsInPage = question.initial === undefined && read.pageResult?.initial !== undefined;
  const history = startsAsInPage
    ? withNote(
        reading,
        historyNote(({ porcupine }) => porcupine.initial),
      )
    : reading;
  const timed = question.time === undefined ? history : withTimeField(history, question.time);
  const keyed = fieldsIn(question.key).reduce(withKeyField, timed);
  if (includesField(question.ignore, 'value') || !namesLocks(keyed.events)) return keyed;
  return withNote(
    { ...keyed, events: withKeysFromValues(keyed.events) },
    historyNote(({ read: notes }) => notes.lockNames),
  );
}

function readingFor<H extends ReadEvents>(read: H, { model, ignore }: Question): H {
  const { versions } = read;
  if (versions === undefined) return read;
  const isWanted =
    model === undefined ? versions.areRead && !includesField(ignore, versions.field) : model === versionedKeyValue.name;
  return isWanted === versions.areRead ? read : { ...read, notes: [], defaults: {}, ...versions.readOtherwise() };
}

function withNote<H extends ReadEvents>(history: H, note: NonNullable<H['notes']>[number]): H {
  return { ...history, notes: [...(history.notes ?? []), note] };
}

/** The name as the events write it. */
function findField(events: readonly HistoryEvent[], typed: string): string {
  const names = [...new Set(events.flatMap(({ extra = {} }) => Object.keys(extra)))];
  const found = names.find((name) => fieldName(name) === fieldName(typed));
  if (found === undefined)
    throw historyError(null, (strings) =>
      strings.noField(printableText(typed), firstItems(names, 8).map(printableText)),
    );
  return found;
}

/** True if `typed` names the usual field, and not another one that is spelled like it, such as `Key`. */
function isUsualField(events: readonly HistoryEvent[], typed: string, usual: string): boolean {
  const isLikeIt = (name: string): boolean => fieldName(name) === usual;
  return isLikeIt(typed) && !events.some(({ extra = {} }) => Object.keys(extra).some(isLikeIt));
}

function without(event: HistoryEvent, name: string): HistoryEvent {
  const { [name]: _, ...extra } = event.extra ?? {};
  return { ...event, extra };
}

function withTimeField<H extends ReadEvents>(history: H, typed: string): H {
  const isUsual = isUsualField(history.events, typed, 'time');
  if (isUsual && history.events.every(({ time }) => time === undefined) && history.hasUnusableTimes !== true)
    return history;
  const name = isUsual ? 'time' : findField(history.events, typed);
  const stamps = history.events.map(({ extra, time }) => ({ index: undefined, time: isUsual ? time : extra?.[name] }));
  const timed = history.events.map((event, place): HistoryEvent => {
    const [{ time: _, ...rest }, { time }] = [without(event, name), stamps[place]!];
    return typeof time === 'number' ? { ...rest, time } : rest;
  });
  const { events, places, isComplete } = inOrder(timed, stamps);
  if (!isComplete) throw historyError(null, (strings) => strings.notATimeField(printableText(name)));
  const { lines } = history;
  const moved = places === undefined || lines === undefined ? {} : { lines: places.map((place) => lines[place]!) };
  return withNote(
    { ...history, ...moved, events, hasUnusableTimes: false },
    historyNote(({ read }) => read.timeField(printableText(name), places !== undefined)),
  );
}

/** If operations already have a key, the object is identified by both. */
function withKeyField<H extends ReadEvents>(history: H, typed: string): H {
  if (isUsualField(history.events, typed, 'key')) return history;
  if (fieldName(typed) === 'value') {
    const note = historyNote(({ read }) => read.keysInValues);
    return withNote({ ...history, events: withKeysFromValues(history.events) }, note);
  }
  const name = findField(
    history.events.filter(({ type }) => type === 'invoke'),
    typed,
  );
  const open = new Map<HistoryEvent['process'], HistoryEvent>();
  const events = history.events.map((event) => {
    if (event.process === NEMESIS) return event;
    if (event.type === 'invoke') open.set(event.process, event);
    const call = open.get(event.process);
    const [own, key] = [event.extra?.[name] ?? call?.extra?.[name] ?? '', event.key ?? call?.key];
    return { ...without(event, name), key: key === undefined ? own : [own, key] };
  });
  return withNote(
    { ...history, events },
    historyNote(({ read }) => read.keyField(printableText(name))),
  );
}

const OWNER = /^:?(?:client|owner|worker|session|node|process|thread|[cnp]-?\d)/i;

/**
 * The value of acquire and release may name the lock, but it may also be its owner or a token. It is taken for the lock's
 * name only if it is a keyword, or if two clients use the same one.
 */
function namesLocks(events: readonly HistoryEvent[]): boolean {
  const isLockCall = ({ process, f, key }: HistoryEvent): boolean =>
    process === NEMESIS || ((f === 'acquire' || f === 'release') && key === undefined);
  if (!events.every(isLockCall)) return false;
  const calls = events.filter(({ process, type }) => process !== NEMESIS && type === 'invoke');
  const isName = (value: Plain): boolean =>
    typeof value === 'number' || (typeof value === 'string' && !OWNER.test(value));
  if (!calls.every(({ value }) => isName(value)) || new Set(calls.map(({ value }) => value)).size < 2) return false;
  if (calls.every(({ value }) => String(value).startsWith(':'))) return true;
  // After an unknown outcome, the same client continues as another process.
  const retired = new Set(events.flatMap(({ process, type }) => (type === 'info' ? [process] : [])));
  const users = new Map<Plain, HistoryEvent['process']>();
  return calls.some(({ process, f, value }) => {
    if (retired.has(process) || f !== 'acquire') return false;
    if (!users.has(value)) users.set(value, process);
    return users.get(value) !== process;
  });
}
