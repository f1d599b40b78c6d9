/**
 * Checks every response against those before it, from the clients' side alone. A response names the version of its key,
 * so there is no order to search for. The history is linearizable if no operation returns something older than what was
 * known when it began, and every value comes from one write that has one version.
 */
import { EMPTY_MAP, lookUp, withEntry, type PersistentMap } from '#base/persistent-map.ts';
import {
  EMPTY_SORTED,
  firstValue,
  valueAt,
  valuesOf,
  withoutValue,
  withValue,
  type SortedMap,
} from '#base/sorted-map.ts';
import type { Draft, NodeId, OpId, Outcome } from '#model/protocol.ts';
import type { Item, Operation } from '#protocols/store/node/wire.ts';

export type ResponseProblem =
  | 'stale-read'
  /** A write is ordered before one that was visible when it began. */
  | 'write-out-of-order'
  | 'applied-twice'
  | 'unknown-value'
  | 'refused-write-applied';

export interface Request {
  readonly number: number;
  readonly key: string;
  readonly isWrite: boolean;
  /** The newest item of its key that any response had shown when it began. */
  readonly floor: Item | null;
  /** The event at which it began or, once it has been acknowledged, ended. */
  readonly seq: number;
  /** A write's version, once a response has shown it. */
  readonly version: number | null;
}

/** One client's requests, by number. */
interface Ledger {
  readonly open: SortedMap<Request>;
  /** The writes that were acknowledged after some open request began. Older ones are covered by the floors. */
  readonly acknowledged: SortedMap<Request>;
  /** The writes with an unknown outcome, which may take effect at any time. */
  readonly unknown: SortedMap<Request>;
}

export interface Responses {
  readonly newest: PersistentMap<Item>;
  readonly ledgers: { readonly [client: NodeId]: Ledger };
}

export const NO_RESPONSES: Responses = { newest: EMPTY_MAP, ledgers: {} };
const NEW_LEDGER: Ledger = { open: EMPTY_SORTED, acknowledged: EMPTY_SORTED, unknown: EMPTY_SORTED };
const LISTS = ['open', 'acknowledged', 'unknown'] as const;

const numberOf = (id: OpId): number => Number(id.slice(id.indexOf('.') + 1));

/** A spread that only sees ledgers is faster than the shared one in `withField`. */
function setLedger(all: Draft<Responses>, client: NodeId, ledger: Ledger): void {
  const ledgers = { ...all.ledgers };
  ledgers[client] = ledger;
  all.ledgers = ledgers;
}

/** Two primaries can assign the same version, so the value breaks ties. */
function compare(a: Item | null, b: Item | null): number {
  if (a === b) return 0;
  if (a === null || b === null) return a === null ? -1 : 1;
  return a.version - b.version || (a.value === b.value ? 0 : a.value < b.value ? -1 : 1);
}

/** Returns undefined unless the request is open. */
export function requestOf({ ledgers }: Responses, client: NodeId, id: OpId): Request | undefined {
  return valueAt((ledgers[client] ?? NEW_LEDGER).open, numberOf(id));
}

export function beginRequest(all: Draft<Responses>, client: NodeId, id: OpId, operation: Operation, seq: number): void {
  const { open, acknowledged, unknown } = all.ledgers[client] ?? NEW_LEDGER;
  const { key, op } = operation;
  const number = numberOf(id);
  const request = { number, key, isWrite: op !== 'get', floor: lookUp(all.newest, key) ?? null, seq, version: null };
  setLedger(all, client, { open: withValue(open, number, request), acknowledged, unknown });
}

/** Returns what is wrong with a successful response to an open request, or null. */
export function checkResponse(
  all: Draft<Responses>,
  id: OpId,
  { key, isWrite, floor }: Request,
  item: Item | null,
): ResponseProblem | null {
  if (isWrite && item?.value !== id) return 'unknown-value';
  const order = compare(item, floor);
  if (order === 0) return null;
  if (order < 0 && !isWrite) return 'stale-read';
  const problem = attribute(all, key, item!);
  if (problem !== 'unknown-value' && compare(item, lookUp(all.newest, key) ?? null) > 0)
    all.newest = withEntry(all.newest, key, item!);
  return problem;
}

/** Finds the write that stored the item, and records its version. */
function attribute(all: Draft<Responses>, key: string, item: Item): ResponseProblem | null {
  const [client, number] = [item.value.slice(0, item.value.indexOf('.')), numberOf(item.value)];
  const ledger = all.ledgers[client] ?? NEW_LEDGER;
  for (const list of LISTS) {
    const write = valueAt(ledger[list], number);
    if (write === undefined || !write.isWrite || write.key !== key) continue;
    if (write.version !== null) return write.version === item.version ? null : 'applied-twice';
    const changed: Draft<Ledger> = { open: ledger.open, acknowledged: ledger.acknowledged, unknown: ledger.unknown };
    changed[list] = withValue(ledger[list], number, withVersion(write, write.seq, item.version));
    setLedger(all, client, changed);
    return compare(item, write.floor) > 0 ? null : 'write-out-of-order';
  }
  return 'unknown-value';
}

function withVersion({ number, key, isWrite, floor }: Request, seq: number, version: number | null): Request {
  return { number, key, isWrite, floor, seq, version };
}

/** Closes an open request. A successful one must have been checked first. */
export function endRequest(all: Draft<Responses>, client: NodeId, number: number, outcome: Outcome, seq: number): void {
  let { open, acknowledged, unknown } = all.ledgers[client]!;
  const request = valueAt(open, number)!;
  open = withoutValue(open, number);
  if (request.isWrite && outcome === 'unknown') unknown = withValue(unknown, number, request);
  if (request.isWrite && outcome === 'ok')
    acknowledged = withValue(acknowledged, number, withVersion(request, seq, request.version));
  let oldest = firstValue(open)?.seq ?? Infinity;
  for (const other in all.ledgers)
    if (other !== client) oldest = Math.min(oldest, firstValue(all.ledgers[other]!.open)?.seq ?? Infinity);
  for (
    let first = firstValue(acknowledged);
    first !== undefined && first.seq < oldest;
    first = firstValue(acknowledged)
  )
    acknowledged = withoutValue(acknowledged, first.number);
  setLedger(all, client, { open, acknowledged, unknown });
}

/** The client has crashed, so the outcome of its open requests is unknown. */
export function abandonRequests(all: Draft<Responses>, client: NodeId, seq: number): void {
  for (const { number } of valuesOf(all.ledgers[client]?.open ?? EMPTY_SORTED))
    endRequest(all, client, number, 'unknown', seq);
}
