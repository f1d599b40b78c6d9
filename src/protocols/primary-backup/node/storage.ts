/** What the primary and the replicas have in common: the disk, and applying, discarding and compacting entries. */
import type { KeyTable } from '#base/key-table.ts';
import type { Plain } from '#model/protocol.ts';
import { compacted, entriesBetween, lastIndex, truncated } from './log.ts';
import type { ServerNotes } from './notes.ts';
import type { Entry, ServerDurable, ServerState } from './state.ts';
import type { ServerTurn } from './turn.ts';

/** The most commands that `rolledBack` remembers. */
const ROLLED_BACK_LIMIT = 100;

function diskOf(state: ServerState): ServerDurable {
  const { kind, overrides, role, epoch, primary, left, branches, saved, log, applied, majority, rolledBack } = state;
  const { errant, pinned } = state;
  return {
    kind,
    overrides,
    role,
    epoch,
    primary,
    left,
    branches,
    log: saved ?? log,
    applied,
    majority,
    rolledBack,
    errant,
    pinned,
  };
}

/** Syncs the server's role, its epoch and, unless it keeps only snapshots on disk, its whole log. */
export function syncAll(turn: ServerTurn): void {
  const { state } = turn;
  if (state.syncing !== null) turn.cancelTimer('fsync');
  state.syncing = state.fsync = null;
  if (state.saved === null) state.synced = lastIndex(state.log);
  turn.persist(diskOf(state));
}

/** Like `syncAll`, but the entries after `index` stay unsynced. Those that have been applied go to disk with that fact. */
function syncUpTo(turn: ServerTurn, index: number): void {
  const { state } = turn;
  const end = Math.max(index, state.applied);
  state.synced = index;
  turn.persist({ ...diskOf(state), log: truncated(state.log, end), majority: Math.min(state.majority, end) });
}

/** Syncs how far the log has been applied, which does not speed up an fsync that is in progress. */
export function syncApplied(turn: ServerTurn): void {
  if (turn.state.fsync === null) return syncAll(turn);
  syncUpTo(turn, turn.state.synced);
  turn.write(diskOf(turn.state));
}

/** Stores new log entries. If nothing is waiting for them (`isUrgent` is false), the fsync happens later. */
export function storeEntries(turn: ServerTurn, isUrgent: boolean): void {
  const { state } = turn;
  if (state.saved !== null) return;
  if (isUrgent || state.policy.unsynced === 'file') turn.write(diskOf(state));
  if (state.fsync?.began === turn.clock) state.fsync = { ...state.fsync, index: lastIndex(state.log) };
  else if (isUrgent && state.fsync?.isNextUrgent === false) state.fsync = { ...state.fsync, isNextUrgent: true };
  if (state.syncing === 'now' || (state.syncing === 'later' && !isUrgent)) return;
  state.syncing = isUrgent ? 'now' : 'later';
  if (isUrgent && state.policy.strictFsync)
    state.fsync = { index: lastIndex(state.log), began: turn.clock, isNextUrgent: false };
  turn.setTimer('fsync', isUrgent ? state.policy.diskLatency : state.policy.syncInterval);
}

/** Records how far a replica has applied its log, if that decides what a restart keeps. */
export function storeApplied(turn: ServerTurn): void {
  if (turn.state.policy.purgesRelayLog) turn.write(diskOf(turn.state));
}

/** Completes the pending fsync, unless the operator has paused it. The entries that came while it ran need another. */
export function finishSync(turn: ServerTurn): void {
  const { state } = turn;
  if (state.paused.fsync || state.syncing === null) return;
  const { fsync, saved, log } = state;
  if (fsync === null || saved !== null || fsync.index >= lastIndex(log)) syncAll(turn);
  else {
    state.syncing = state.fsync = null;
    syncUpTo(turn, fsync.index);
    storeEntries(turn, fsync.isNextUrgent);
  }
  turn.note('synced', { index: state.synced });
}

/** Applies the entries up to `index` and returns their results. */
export function applyUpTo(turn: ServerTurn, index: number): readonly Plain[] {
  const { state, host } = turn;
  if (index <= state.applied) return [];
  const results = entriesBetween(state.log, state.applied, index).map(({ index: at, epoch, command }) => {
    if (command === null) return null;
    const { state: store, result, events } = host.application.apply(state.store, command, at, state.env);
    state.store = store;
    host.changes?.applied.push({ index: at, epoch, command, result, events });
    return result;
  });
  state.applied = index;
  return results;
}

/** The state that results from applying the entries to `store`. The server's own state does not change. */
export function replay(
  { host, state }: ServerTurn,
  store: KeyTable<string>,
  entries: readonly Entry[],
): KeyTable<string> {
  let next = store;
  for (const { command, index } of entries)
    if (command !== null) next = host.application.apply(next, command, index, state.env).state;
  return next;
}

/** The application's state after the entries up to `index`, which must not be before the base. */
export function storeAt(turn: ServerTurn, index: number): KeyTable<string> {
  const { log, applied, store } = turn.state;
  return index === applied ? store : replay(turn, log.base.store, entriesBetween(log, log.base.index, index));
}

type Discard = ServerNotes['entries-discarded']['how'];

/** Removes the entries after `index`, and undoes those that have been applied. */
export function discardAfter(turn: ServerTurn, index: number, how: Discard): void {
  if (index >= lastIndex(turn.state.log)) return;
  recordDiscarded(turn, index, how);
  truncateTo(turn, index);
}

/** Like `discardAfter`, but without reporting the entries as discarded. */
export function truncateTo(turn: ServerTurn, index: number): void {
  const { state } = turn;
  if (index < state.applied) {
    state.store = storeAt(turn, index);
    state.applied = index;
  }
  state.log = truncated(state.log, index);
  state.synced = Math.min(state.synced, index);
  if (state.fsync !== null && state.fsync.index > index) state.fsync = { ...state.fsync, index };
  state.ripe = Math.min(state.ripe, index);
  state.delayed = state.delayed.map((batch) => ({ ...batch, index: Math.min(batch.index, index) }));
}

/** Reports that the entries after `index` are about to be removed, and keeps their text, like MongoDB's rollback files. */
export function recordDiscarded(turn: ServerTurn, index: number, how: Discard): void {
  const { state, host } = turn;
  const { log } = state;
  const commands = entriesBetween(log, Math.max(index, log.base.index), lastIndex(log)).flatMap(({ command }) =>
    command === null ? [] : [host.application.text(command)],
  );
  state.rolledBack = [...state.rolledBack, ...commands].slice(-ROLLED_BACK_LIMIT);
  state.majority = Math.min(state.majority, index);
  if (index < state.applied && host.changes !== null) host.changes.rolledBackTo = index;
  turn.note('entries-discarded', { after: index, commands, how });
}

/** Replaces the entries up to `index` with a snapshot, as far as they have been applied. */
export function compactTo(turn: ServerTurn, index: number): void {
  const { state } = turn;
  const base = Math.min(index, state.applied);
  if (base > state.log.base.index) state.log = compacted(state.log, base, storeAt(turn, base));
}

/** Writes everything to disk. A server without a log there writes a snapshot, if a restart would read one. */
export function saveAll(turn: ServerTurn): void {
  const { state, host } = turn;
  const { servers, config } = state.env;
  if (state.saved !== null && host.policy({ servers, config: { ...config, ...state.overrides } }).unsynced === 'none') {
    state.saved = truncated(state.log, state.applied);
    state.synced = state.applied;
  }
  syncAll(turn);
}
