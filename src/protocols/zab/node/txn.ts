/**
 * Commands become idempotent transactions, because a recovering server may replay the end of its log over a snapshot
 * that already contains it (ZooKeeper, USENIX ATC 2010, §4.1 and §4.3).
 */
import { tableOf, toObject, valueAt, withoutValue, withValue, type KeyTable } from '#base/key-table.ts';
import type { NodeId, Plain } from '#model/protocol.ts';
import {
  execute,
  isKeyValue,
  keyValueLabel,
  keyValueText,
  type Store,
} from '#protocols/shared/client/node/key-value.ts';
import { withSession, type Executor, type Machine } from '#protocols/shared/client/node/machine.ts';
import { ruleOn } from './rules.ts';
import { zxidText, type Zxid } from './zxid.ts';

/**
 * An idempotent state change. The leader turns a client's command into its effect, for example `append x 2` into set x
 * ← 12. Each transaction includes the reply, so that every server learns it along with the change.
 */
export type Txn = { readonly zxid: Zxid } & (
  | ({ readonly kind: 'set'; readonly key: string; readonly value: string } & AnsweredRequest)
  | ({ readonly kind: 'delete'; readonly key: string } & AnsweredRequest)
  /** Nothing changes (for example, a failed cas), but the client still needs a reply. */
  | ({ readonly kind: 'error' } & AnsweredRequest)
  /** The command itself, which every server executes. It is used only if the rule `idempotent-txns` is off. */
  | ({ readonly kind: 'command' } & AnsweredRequest)
  /**
   * Used in a group: the top-level state fields that changed or were removed, the application's events, and the
   * command's text.
   */
  | ({
      readonly kind: 'change';
      readonly fields: Store;
      readonly removed: readonly string[];
      readonly events: readonly unknown[];
      readonly text: string;
    } & AnsweredRequest)
  /** Opens a session whose id is this zxid, and ends the sessions in `expired`. */
  | { readonly kind: 'session'; readonly client: NodeId; readonly expired: readonly number[] }
);

/**
 * A client request. If `session` is null, nothing prevents it from executing twice. If `command` is null, it asks for a
 * session.
 */
export type Request<Client = NodeId> = {
  readonly client: Client;
  readonly session: number | null;
  readonly seq: number;
  readonly command: Plain;
};

/** A request with its result. `client` is null if it came from a scenario's starting disk. */
export type AnsweredRequest = Request<NodeId | null> & { readonly result: Plain };

/** Computes a command's effect on the state after all earlier proposals (PrepRequestProcessor.java). */
export function prepareTxn(
  { application, state: { env } }: Executor,
  machine: Machine,
  zxid: Zxid,
  { client, session, seq, command }: Request<NodeId | null>,
): Txn {
  const { state: after, result } = application.apply(machine.store, command, zxid, env);
  const request: AnsweredRequest = { command, client, session, seq, result };
  if (!ruleOn(env, 'idempotent-txns')) return { zxid, kind: 'command', ...request };
  if (!isKeyValue(command) || command.op === 'get' || result === false) return { zxid, kind: 'error', ...request };
  const { op, key } = command;
  if (op === 'delete') return { zxid, kind: op, key, ...request };
  return { zxid, kind: 'set', key, value: valueAt(after, key)!, ...request };
}

/** The transaction that opens a session and evicts the least recently used ones. */
export function sessionTxn(machine: Machine, zxid: Zxid, client: NodeId, limit: number) {
  const [, evicted] = withSession(machine, zxid, client, limit);
  return { zxid, kind: 'session', client, expired: evicted.map(([session]) => session) } as const satisfies Txn;
}

/** FinalRequestProcessor: applies a transaction. Applying it twice gives the same result as applying it once. */
export function applyTxn({ store, sessions }: Machine, txn: Txn): Machine {
  if (txn.kind === 'session') {
    const { zxid, client, expired } = txn;
    const opened = { ...sessions, [zxid]: { client, seq: 0, result: null, used: zxid } };
    for (const session of expired) delete opened[session];
    return { store, sessions: opened };
  }
  const [after, result] = changed(store, txn);
  const { zxid, session, client, seq } = txn;
  if (session === null || client === null) return { store: after, sessions };
  return { store: after, sessions: { ...sessions, [session]: { client, seq, result, used: zxid } } };
}

/** The store after a transaction, and the result for its client. */
function changed(
  store: KeyTable<string>,
  txn: Exclude<Txn, { readonly kind: 'session' }>,
): readonly [KeyTable<string>, Plain] {
  if (txn.kind === 'command') return isKeyValue(txn.command) ? execute(store, txn.command) : [store, null];
  if (txn.kind === 'set') return [withValue(store, txn.key, txn.value), txn.result];
  if (txn.kind === 'error') return [store, txn.result];
  if (txn.kind === 'change') {
    const after = { ...toObject(store), ...txn.fields };
    for (const key of txn.removed) delete after[key];
    return [tableOf(after), txn.result];
  }
  return [withoutValue(store, txn.key), txn.result];
}

/** Formats a transaction for notes, panels and reports: `x ← 12`, `x ⌫`, `session c1` or `error: cas x 1 2`. */
export function txnText(txn: Txn): string {
  if (txn.kind === 'change') return txn.text;
  if (txn.kind === 'set') return `${txn.key} ← ${txn.value}`;
  if (txn.kind === 'delete') return `${txn.key} ⌫`;
  if (txn.kind === 'session') return `session ${txn.client}`;
  return txn.kind === 'error' ? `error: ${keyValueText(txn.command)}` : keyValueText(txn.command);
}

/** Whether a scenario gave only the zxid. The value was then made up (see `text/format.ts`), and is not shown. */
export function isPlaceholder(txn: Txn): boolean {
  return txn.kind === 'set' && txn.client === null && txn.value === zxidText(txn.zxid);
}

/** Like `txnText`, but short enough for a cell. */
export function txnLabel(txn: Txn): string {
  if (txn.kind === 'set') return `${txn.key} = ${txn.value}`;
  if (txn.kind === 'delete') return `${txn.key}⌫`;
  if (txn.kind === 'session') return `+${txn.client}`;
  return txn.kind === 'error' || !isKeyValue(txn.command) ? '=' : keyValueLabel(txn.command);
}

/** Formats a range of transactions as `1.2 … 1.5` or `1.2`. Returns an empty string for an empty list. */
export function spanText(txns: readonly Txn[]): string {
  const [first, last] = [txns[0], txns.at(-1)];
  if (first === undefined || last === undefined) return '';
  return first === last ? zxidText(first.zxid) : `${zxidText(first.zxid)} … ${zxidText(last.zxid)}`;
}

/** Like `isPlaceholder`, for the result of `txnText`. */
export const isPlaceholderText = (zxid: Zxid, text: string): boolean => text === `x ← ${zxidText(zxid)}`;
