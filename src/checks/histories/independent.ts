/** Histories of many objects, as jepsen.independent writes them: each value is a pair of a key and a value, `[3 nil]` or `[3 [1 2]]`. */
import { guardMemory } from '#base/memory-guard.ts';
import { sameValue } from '#checks/linearizability/model.ts';
import { isPair } from '#checks/linearizability/models/registers.ts';
import { quote } from '#checks/linearizability/strings/strings.ts';
import type { Plain } from '#model/protocol.ts';
import { NEMESIS, READS, type HistoryEvent } from './event.ts';
import { historyError } from './strings/strings.ts';
import { isTransaction } from './values.ts';

type Keyed = readonly [key: Plain, value: Plain];

/**
 * Moves the keys into `key`. Returns the same array if the history has no such pairs. Throws a TextError if one operation
 * proves that it has, and another one has no key.
 */
export function independent(events: readonly HistoryEvent[]): readonly HistoryEvent[] {
  const clients = events.filter(({ process }) => process !== NEMESIS);
  if (clients.some(({ key }) => key !== undefined)) return events;
  const calls = clients.filter(({ type }) => type === 'invoke');
  const allFit = (): boolean => calls.every((call) => split(call) !== null || isBareRead(call));
  const proof = calls.find(provesKeys) ?? (calls.some(suggestsKeys) && allFit() ? calls.find(suggestsKeys) : undefined);
  return proof === undefined ? events : withKeys(events, split, proof.index);
}

/** For values that are known to hold the key. An operation without an argument may be invoked with the key alone. */
export function withKeysFromValues(events: readonly HistoryEvent[]): readonly HistoryEvent[] {
  const isKeyAlone = ({ type, f, value }: HistoryEvent): boolean =>
    typeof value !== 'object' && type === 'invoke' && (READS.has(f) || ['acquire', 'release', 'delete'].includes(f));
  return withKeys(events, (event) => (isKeyAlone(event) ? [event.value, null] : split(event)), null);
}

/** `proof` is the event that shows that there are keys, if the user did not say so. */
function withKeys(
  events: readonly HistoryEvent[],
  keyedOf: (event: HistoryEvent) => Keyed | null,
  proof: number | null,
): readonly HistoryEvent[] {
  const open = new Map<HistoryEvent['process'], Keyed | null>();
  return events.map((event) => {
    guardMemory();
    if (event.process === NEMESIS) return event;
    const own = keyedOf(event);
    if (event.type === 'invoke') open.set(event.process, own);
    const asked = open.get(event.process) ?? null;
    if (own !== null && (asked === null || event.type === 'ok' || sameValue(own[0], asked[0])))
      return { ...event, key: own[0], value: own[1] };
    // A completion may leave out the key, or have an error in place of the pair.
    if (asked !== null) return { ...event, key: asked[0], value: event.type === 'ok' ? event.value : asked[1] };
    if (event.type === 'fail' || event.type === 'info' || (event.type === 'invoke' && isBareRead(event))) return event;
    throw historyError(null, (strings) => strings.notKeyed(event.index, quote(event.value), proof));
  });
}

/** A single object is read with nil, and a single store takes a transaction without a key before it. */
function provesKeys({ f, value }: HistoryEvent): boolean {
  if (!isPair(value)) return false;
  if (f === 'txn') return isTransaction(value[1]);
  // A versioned register is read with `[nil nil]`.
  const [key, asked] = value;
  const isEmpty = asked === null || sameValue(asked, [null, null]);
  return key !== null && isEmpty && (READS.has(f) || f === 'acquire' || f === 'release');
}

/** `[key [expected new]]` or `[key expected new]`. */
function suggestsKeys({ f, value }: HistoryEvent): boolean {
  if (f !== 'cas' || !Array.isArray(value) || typeof value[0] === 'object') return false;
  return value.length === 3 || (isPair(value as Plain) && isPair(value[1] as Plain));
}

/** A read whose key appears only in its result. */
function isBareRead({ f, value }: HistoryEvent): boolean {
  return READS.has(f) && value === null;
}

function split({ f, value }: HistoryEvent): Keyed | null {
  if (isPair(value)) return value;
  return f === 'cas' && Array.isArray(value) && value.length === 3
    ? [value[0] as Plain, value.slice(1) as Plain]
    : null;
}
