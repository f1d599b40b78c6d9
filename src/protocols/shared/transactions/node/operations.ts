/**
 * Multi-key transactions: their operations, how they execute, and their all-or-nothing specification. Nodes use the
 * same function for their share of a transaction as the checker uses for the whole.
 */
import { tableOf, valueAt, withValue, type KeyTable } from '#base/key-table.ts';
import { getOwn, setOwn } from '#base/own.ts';
import { isEmpty } from '#base/table.ts';
import type { Spec } from '#model/spec.ts';
import type { Plain } from '#model/protocol.ts';
import { opOf } from '#protocols/shared/kit/node/command.ts';

/**
 * An operation in a transaction. `add` adds to the integer at the key (0 if unset) and is refused if the result would
 * be negative. `check` is refused unless the key has exactly that value. These are types rather than interfaces so that
 * they are assignable to Plain.
 */
export type Operation =
  | { readonly op: 'get'; readonly key: string }
  | { readonly op: 'put'; readonly key: string; readonly value: string }
  | { readonly op: 'add'; readonly key: string; readonly amount: number }
  | { readonly op: 'check'; readonly key: string; readonly value: string };

export function add(key: string, amount: number): Operation {
  return { op: 'add', key, amount };
}

export type Transaction = { readonly op: 'txn'; readonly ops: readonly Operation[] };

/** A transaction is named after the client operation that started it, for example `c1.3`. */
export type TransactionId = string;

export type Store = { readonly [key: string]: string };

/** The value of each key that was read, as of its last `get`. */
export type Reads = { readonly [key: string]: string | null };

/** Why a participant cannot commit: the refused operation and the value that it found. */
export interface Refusal {
  readonly operation: Operation;
  readonly found: string | null;
}

export type Executed =
  | { readonly how: 'executed'; readonly writes: Store; readonly reads: Reads }
  | { readonly how: 'refused'; readonly refusal: Refusal };

export function isTransaction(command: Plain): command is Transaction {
  return opOf(command) === 'txn';
}

/** A shared empty store. It saves memory, because every event is kept. */
export const NOTHING: Store = {};

/** Executes operations in order, each seeing the writes of earlier ones. The store is not modified. */
export function execute(store: KeyTable<string>, ops: readonly Operation[]): Executed {
  const writes: { [key: string]: string } = {};
  const reads: { [key: string]: string | null } = {};
  for (const operation of ops) {
    const { key } = operation;
    const found = getOwn(writes, key) ?? valueAt(store, key) ?? null;
    if (operation.op === 'get') setOwn(reads, key, found);
    else if (operation.op === 'put') setOwn(writes, key, operation.value);
    else {
      const sum = operation.op === 'add' ? sumOf(found, operation.amount) : null;
      if (operation.op === 'add' ? sum === null : found !== operation.value)
        return { how: 'refused', refusal: { operation, found } };
      if (sum !== null) setOwn(writes, key, String(sum));
    }
  }
  return { how: 'executed', writes: isEmpty(writes) ? NOTHING : writes, reads: isEmpty(reads) ? NOTHING : reads };
}

/** Returns null if the value is not an integer or the sum would be negative. */
function sumOf(found: string | null, amount: number): number | null {
  if (found !== null && !/^\d{1,15}$/.test(found)) return null;
  const sum = Number(found ?? 0) + amount;
  return sum < 0 || !Number.isSafeInteger(sum) ? null : sum;
}

/** Returns the store with the writes applied. */
export function applyWrites(store: KeyTable<string>, writes: Store): KeyTable<string> {
  let next = store;
  for (const key in writes) next = withValue(next, key, writes[key]!);
  return next;
}

/** Merges the reads of two participants. Most participants read nothing, so that case avoids a copy. */
export function withReads(reads: Reads, more: Reads): Reads {
  return isEmpty(more) ? reads : { ...reads, ...more };
}

export function isWrite({ op }: Operation): boolean {
  return op === 'put' || op === 'add';
}

/** True if no operation writes, so a failure of the executing node loses nothing. */
export function readsOnly(ops: readonly Operation[]): boolean {
  return !ops.some(isWrite);
}

/** The distinct keys of the operations, in order of first use. */
export function keysOf(ops: readonly Operation[]): readonly string[] {
  const keys = ops.map(({ key }) => key);
  return keys.length < 2 ? keys : [...new Set(keys)];
}

/**
 * The sequential specification: a transaction is applied entirely or not at all. The result is what it read, or null if
 * it is refused (the client then sees `fail`). Operator commands leave the store unchanged and return null.
 */
export const transactionSpec: Spec = {
  initial: {},
  given: storesOn,
  apply(state, command) {
    if (!isTransaction(command)) return [state, null];
    const store = state as Store;
    const done = execute(tableOf(store), command.ops);
    if (done.how === 'refused') return [store, null];
    return [isEmpty(done.writes) ? store : { ...store, ...done.writes }, done.reads];
  },
  touches: (command) => (isTransaction(command) ? keysOf(command.ops) : []),
  reads: (command) => !isTransaction(command) || readsOnly(command.ops),
};

/**
 * Merges the stores on a scenario's starting disks, such as `{ store: { x: '10' } }`. Numbers are converted to strings.
 */
export function storesOn(disks: { readonly [node: string]: Plain }): Store {
  const pairs = Object.values(disks).flatMap((disk) => {
    const store = disk !== null && typeof disk === 'object' && 'store' in disk ? disk['store'] : null;
    return store === null || typeof store !== 'object' ? [] : Object.entries(store);
  });
  return Object.fromEntries(pairs.map(([key, value]) => [key, String(value)]));
}
