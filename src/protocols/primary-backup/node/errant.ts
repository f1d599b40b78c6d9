/**
 * Errant writes: those that a MySQL or MariaDB replica has applied although the primary does not have them. They stay
 * out of the replica's log, and lie over its data as whole rows, as in row-based replication.
 */
import { valueAt, type KeyTable } from '#base/key-table.ts';
import { differingKeysInOrder } from '#base/key-table-diff.ts';
import { execute, isKeyValue, keyValueText, type KeyValueCommand } from '#protocols/shared/client/node/key-value.ts';
import { addEntry } from './commit.ts';
import { branchAt, entriesBetween, isInSpans, lastIndex, spansAfter } from './log.ts';
import type { Request } from './messages.ts';
import type { Errant, Log, ServerState, Span } from './state.ts';
import { discardAfter, storeAt, syncAll, truncateTo } from './storage.ts';
import type { ServerTurn } from './turn.ts';

const rowOf = (store: KeyTable<string>, key: string): string | null => valueAt(store, key) ?? null;

const commandsFor = (rows: Errant['rows']): readonly KeyValueCommand[] =>
  Object.entries(rows).map(([key, value]) => (value === null ? { op: 'delete', key } : { op: 'put', key, value }));

/** The data that clients see at this server. */
export function dataOf({ store, errant }: Pick<ServerState, 'store' | 'errant'>): KeyTable<string> {
  return commandsFor(errant?.rows ?? {}).reduce((data, command) => execute(data, command)[0], store);
}

/** The keys whose rows differ from the result of the server's log. */
export function errantKeys({ errant }: Pick<ServerState, 'errant'>): readonly string[] {
  return errant === null ? [] : Object.keys(errant.rows);
}

/** Makes `data` what clients see, whatever the log says. */
function keep({ state }: ServerTurn, data: KeyTable<string>, spans: readonly Span[]): readonly string[] {
  const keys = differingKeysInOrder(data, state.store);
  const rows = Object.fromEntries(keys.map((key) => [key, rowOf(data, key)]));
  state.errant = { spans: [...(state.errant?.spans ?? []), ...spans], rows, index: state.applied };
  return keys;
}

/** Takes the log back to `after`, but keeps the data. `base` is needed if the log starts later than that. */
export function keepExtraWrites(turn: ServerTurn, after: number, base: Log['base'] | undefined): void {
  const { state } = turn;
  discardAfter(turn, state.applied, 'rollback');
  const [data, spans] = [dataOf(state), spansAfter(state.log, after)];
  if (base !== undefined)
    state.log = { base, entries: [], history: state.log.history.filter(({ start }) => start <= after) };
  truncateTo(turn, after);
  const keys = keep(turn, data, spans);
  if (keys.length > 0) turn.note('keeps-extra-writes', { primary: state.primary!, keys });
}

/** Commits a client's write on a replica. No other server learns of it. */
export function writeAtReplica(turn: ServerTurn, { client, seq }: Request, command: KeyValueCommand): void {
  const { state, clock } = turn;
  const [data, result] = execute(dataOf(state), command);
  state.branches += 1;
  const [branch, index] = [`${state.env.self}/${state.branches}/${clock}`, state.applied + 1];
  if (result !== false) keep(turn, data, [{ branch, from: index, to: index }]);
  syncAll(turn);
  turn.note('written-at-replica', { client, command: keyValueText(command) });
  const wait = { required: 0, confirmedBy: [], level: 'received', fsync: true, early: null } as const;
  turn.claim('acknowledged', { op: `${client}.${seq}`, index, branch, epoch: state.epoch, ...wait, atReplica: true });
  turn.send(client, { type: 'ClientReply', seq, status: 'ok', result });
}

/**
 * Call this before applying the log up to `upTo`; it returns how far that is possible. An entry replaces an errant row,
 * unless it inserts a row that exists or changes one that does not. That stops the applier, unless `mustApply` is set.
 */
export function reconcile(turn: ServerTurn, upTo: number, mustApply = false): number {
  const { state } = turn;
  const { errant, log } = state;
  if (errant === null || upTo <= errant.index) return upTo;
  const rows = new Map(Object.entries(errant.rows));
  let [store, reached] = [storeAt(turn, errant.index), errant.index];
  for (const { command, index, branch, op } of entriesBetween(log, errant.index, upTo)) {
    if (isKeyValue(command)) {
      const { key } = command;
      const [before, own] = [rowOf(store, key), rows.get(key)];
      [store] = execute(store, command);
      // The primary may have the same write, which the replica then skips.
      const isOwn = isInSpans(errant.spans, index, branch) || (op === null && sharesWrites(errant, log, index));
      const replaces = own !== undefined && !isOwn && rowOf(store, key) !== before;
      if (replaces && (own === null) !== (before === null) && !mustApply) {
        state.paused = { ...state.paused, apply: true };
        turn.note('apply-fails', { index, key, exists: own !== null });
        break;
      }
      if (replaces || own === rowOf(store, key)) rows.delete(key);
    }
    reached = index;
  }
  state.errant = { spans: errant.spans, rows: Object.fromEntries(rows), index: reached };
  return reached;
}

function sharesWrites({ spans }: Errant, log: Log, index: number): boolean {
  return spans.some(({ from, branch }) => isInSpans(branchAt(log, index)?.adopts, from, branch));
}

/** Logs a new primary's first entry, and then its errant rows, which thereby reach the other servers. */
export function openBranch(turn: ServerTurn): void {
  const { state } = turn;
  reconcile(turn, lastIndex(state.log), true);
  const { errant } = state;
  addEntry(turn, null, null, 0, errant?.spans);
  for (const command of commandsFor(errant?.rows ?? {})) addEntry(turn, command, null, keyValueText(command).length);
  state.errant = null;
}
