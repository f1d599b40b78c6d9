/** Client settings, command semantics and the workload for the commit protocols. */
import type { NodeId, Setting } from '#model/protocol.ts';
import type { CommandSemantics } from '#protocols/shared/client/node/service.ts';
import { add, isTransaction, readsOnly, type Operation, type Transaction } from './operations.ts';

/**
 * Like the clients' `TIMEOUT_SETTINGS`, but longer, because a transaction may have to wait for locks and retries are
 * meant for lost requests.
 */
export const TRANSACTION_TIMEOUTS = [
  { key: 'retryAfter', kind: 'number', value: 1_000, min: 1, max: 60_000, unit: 'ms', expiry: { timer: 'retry' } },
  {
    key: 'giveUpAfter',
    kind: 'number',
    value: 5_000,
    min: 1,
    max: 600_000,
    unit: 'ms',
    replyWithin: 1,
    expiry: { timer: 'deadline' },
  },
] as const satisfies readonly Setting[];

/** Retries are idempotent, because a transaction is named after its operation and the coordinator recognises it. */
export const transactionSemantics: CommandSemantics = {
  effect: (command) => (isTransaction(command) && readsOnly(command.ops) ? 'none' : 'idempotent'),
  workload: workloadTransaction,
};

const KEYS = ['x', 'y', 'z'] as const;

const get = (each: string): Operation => ({ op: 'get', key: each });
const key = (n: number) => KEYS[((n % KEYS.length) + KEYS.length) % KEYS.length]!;

/**
 * The nth transaction of a client's workload. It cycles through deposits, transfers, reads and an overdraft that makes
 * a participant vote no. Clients start at different keys, so they conflict only occasionally.
 */
export function workloadTransaction(client: NodeId, n: number): Transaction {
  const place = n + (Number.parseInt(client.replace(/\D/g, ''), 10) || 0) - 1;
  const [from, to] = [key(place), key(place + 1)];
  return { op: 'txn', ops: KINDS[n % KINDS.length]!(from, to, `${client}.${n}`) };
}

const KINDS: readonly ((from: string, to: string, value: string) => readonly Operation[])[] = [
  (from, to) => [add(from, 5), add(to, 5)],
  (from, to) => [add(from, -2), add(to, 2)],
  () => KEYS.map(get),
  (from, _to, value) => {
    const third = key(KEYS.indexOf(from as 'x') + 2);
    return [add(from, 3), { op: 'put', key: `${from}${from}`, value }, add(third, 3)];
  },
  (from, to) => [add(to, 1), get(from)],
  (from, to) => [add(from, -1_000), add(to, 1_000)],
  (from, to) => [get(from), get(to)],
];
