/**
 * Transactions over several keys: what they consist of, what executing them does, and what clients were promised:
 * all of it or nothing. Nodes execute their share of it, the checker all of it: one function for both.
 */
import { getOwn, setOwn } from '#base/own.ts';
import { isEmpty } from '#base/table.ts';
import type { Spec } from '#model/spec.ts';
import type { Plain } from '#model/protocol.ts';
import { opOf } from '#protocols/kit/node/command.ts';

/**
 * Types, not interfaces, so that they are Plain. put, get: as ever; add: to the whole number that stands there (0 if
 * there is none), refused below 0; check: refused unless the key holds just that.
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

/** `c1.3`: a transaction has the name of the operation that its client began with it. */
export type TransactionId = string;

export type Store = { readonly [key: string]: string };

/** What stood under the keys that were read, each as of the last `get`. */
export type Reads = { readonly [key: string]: string | null };

/** Why a participant cannot commit: the operation that it may not execute, and what it found. */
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

/** One object for all that are empty: every moment keeps them. */
export const NOTHING: Store = {};

/** Executes operations in order, each on what those before it have written; the store itself stays as it is. */
export function execute(store: Store, ops: readonly Operation[]): Executed {
  const writes: { [key: string]: string } = {};
  const reads: { [key: string]: string | null } = {};
  for (const operation of ops) {
    const { key } = operation;
    const found = getOwn(writes, key) ?? getOwn(store, key) ?? null;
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

/** null: there is no whole number, or the sum would be below 0. */
function sumOf(found: string | null, amount: number): number | null {
  if (found !== null && !/^\d{1,15}$/.test(found)) return null;
  const sum = Number(found ?? 0) + amount;
  return sum < 0 || !Number.isSafeInteger(sum) ? null : sum;
}

/** The store after writes. */
export function applyWrites(store: Store, writes: Store): Store {
  return isEmpty(writes) ? store : { ...store, ...writes };
}

/** The reads of two participants together; most have read nothing. */
export function withReads(reads: Reads, more: Reads): Reads {
  return isEmpty(more) ? reads : { ...reads, ...more };
}

export function isWrite({ op }: Operation): boolean {
  return op === 'put' || op === 'add';
}

/** True if nothing in it writes: then a failure of the executing node loses nothing. */
export function readsOnly(ops: readonly Operation[]): boolean {
  return !ops.some(isWrite);
}

/** The keys of operations, each once, in the order in which they are named. */
export function keysOf(ops: readonly Operation[]): readonly string[] {
  const keys = ops.map(({ key }) => key);
  return keys.length < 2 ? keys : [...new Set(keys)];
}

/**
 * All of a transaction or nothing; the answer is what it read, or null where it is refused (then clients hear `fail`).
 * Any other command (of an operator) leaves the store as it is and answers null.
 */
export const transactionSpec: Spec = {
  initial: {},
  given: storesOn,
  apply(state, command) {
    if (!isTransaction(command)) return [state, null];
    const done = execute(state as Store, command.ops);
    return done.how === 'refused' ? [state, null] : [applyWrites(state as Store, done.writes), done.reads];
  },
  touches: (command) => (isTransaction(command) ? keysOf(command.ops) : []),
  reads: (command) => !isTransaction(command) || readsOnly(command.ops),
};

/** All that is on disks such as `{ store: { x: '10' } }`, as scenarios describe them; numbers stand for their text. */
export function storesOn(disks: { readonly [node: string]: Plain }): Store {
  const pairs = Object.values(disks).flatMap((disk) => {
    const store = disk !== null && typeof disk === 'object' && 'store' in disk ? disk['store'] : null;
    return store === null || typeof store !== 'object' ? [] : Object.entries(store);
  });
  return Object.fromEntries(pairs.map(([key, value]) => [key, String(value)]));
}
