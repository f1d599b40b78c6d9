/**
 * A server's log and snapshots. The log is written immediately, synced a little later, and only then acknowledged
 * (SyncRequestProcessor.java). A snapshot taken while transactions continue is fuzzy (ZooKeeper, USENIX ATC 2010,
 * §4.3). It is named after the last transaction delivered before it began, and recovery replays the log from there.
 */
import { EMPTY_TABLE, keyCount, valueAt, withValue } from '#base/key-table.ts';
import { keyAfter } from '#base/key-table-scans.ts';
import type { Machine } from '#protocols/shared/client/node/machine.ts';
import { withLastWrites } from './client-order.ts';
import { lacks } from './corrections.ts';
import { appended, countAfter, purgeLog, txnsAfter, type Snapshot } from './history.ts';
import { MAX_OUTSTANDING } from './limits.ts';
import type { ServerTurn } from './server-turn.ts';
import { booleanSetting, LONGEST_SNAPSHOT_INTERVAL } from './settings.ts';
import type { ServerDurable, ServerState } from './state.ts';
import { applyTxn, type Txn } from './txn.ts';
import type { Zxid } from './zxid.ts';

/** Appends transactions to the log and schedules an fsync. */
export function logTxns(turn: ServerTurn, txns: readonly Txn[]): void {
  if (txns.length === 0) return;
  turn.state.log = appended(turn.state.log, txns);
  turn.writeLog();
  if (!turn.ruleOn('fsync-before-ack')) turn.durable = [...turn.durable, ...txns];
  startSync(turn);
}

/** Schedules an fsync unless one is already in progress. */
export function startSync(turn: ServerTurn): void {
  const latency = turn.numberSetting('diskLatency');
  if (latency === 0) return flush(turn);
  const { syncing } = turn.state;
  if (syncing === null || syncing.began === turn.clock)
    turn.state.syncing = { zxid: turn.history(), began: turn.clock };
  if (syncing === null) turn.setTimer('sync', latency);
}

/**
 * An fsync has finished, so the transactions that it covers may be acknowledged. Those that were logged meanwhile need
 * another (SyncRequestProcessor.java, flush).
 */
export function onSyncTimer(turn: ServerTurn): void {
  const { state } = turn;
  // @why synced @as zxid
  const zxid = lastCoveredByFsync(turn);
  state.syncing = null;
  turn.note('synced', { zxid });
  flush(turn, zxid);
  if (zxid < turn.history()) startSync(turn);
}

function lastCoveredByFsync(turn: ServerTurn): Zxid {
  const { syncing, synced } = turn.state;
  return isStrictlySyncing(turn) ? Math.min(Math.max(syncing!.zxid, synced), turn.history()) : turn.history();
}

function isStrictlySyncing({ state }: ServerTurn): boolean {
  return state.syncing !== null && booleanSetting(state.env, 'strictFsync');
}

/** Syncs the log up to `upTo`. The transactions that became durable are acknowledged at the end of the step. */
function flush(turn: ServerTurn, upTo = turn.history()): void {
  const news = txnsAfter(turn.state.log, turn.state.synced).filter(({ zxid }) => zxid <= upTo);
  if (upTo < turn.history()) turn.forceUpTo(upTo);
  else turn.force();
  if (turn.ruleOn('fsync-before-ack')) turn.durable = [...turn.durable, ...news];
}

/** Phase 3: a follower acknowledges each proposal that is on its disk (Zab §IV). Observers acknowledge none. */
export function ackProposals(turn: ServerTurn, txns: readonly Txn[]): void {
  const { following, role, synced } = turn.state;
  if (following === null || role !== 'FOLLOWING' || following.sync?.acked === false) return;
  for (const { zxid } of worthAcknowledging(turn.state, txns)) {
    // @why acked-before-sync @as zxid
    if ((!turn.ruleOn('fsync-before-ack') || !turn.ruleOn('persist-snapshot')) && zxid > synced)
      turn.note('acked-before-sync', { to: following.leader, zxid });
    turn.send(following.leader, { type: 'ACK', zxid });
  }
}

/** A follower that is far behind leaves out the proposals that were committed without it. */
function worthAcknowledging({ env, following, lastCommitted }: ServerState, txns: readonly Txn[]): readonly Txn[] {
  if (lacks(env, 'bounded-proposals')) return txns;
  if (txns.length <= MAX_OUTSTANDING) return txns;
  return txns.filter(({ zxid }) => zxid > (following!.sync?.packetsCommitted ?? lastCommitted));
}

/**
 * After enough transactions, a server takes a snapshot, so that it has less to replay (SyncRequestProcessor.java, run).
 */
export function snapshotIfDue(turn: ServerTurn): void {
  const { env, log, snapshot, lastCommitted: zxid, machine, copying } = turn.state;
  if (copying !== null) return;
  const delivered = countAfter(log, snapshot.zxid) - countAfter(log, zxid);
  // @why snapshot-begun snapshot-taken @as number
  if (delivered < Math.min(turn.numberSetting('snapshotEvery'), LONGEST_SNAPSHOT_INTERVAL)) return;
  if (!booleanSetting(env, 'fuzzySnapshots')) return keepSnapshot(turn, { zxid, machine, through: zxid });
  turn.note('snapshot-begun', { zxid, keys: keyCount(machine.store) });
  turn.state.copying = { zxid, machine: { store: EMPTY_TABLE, sessions: machine.sessions }, key: null };
  turn.setTimer('snapshot', turn.numberSetting('snapshotPause'));
}

/**
 * A fuzzy snapshot copies one key at a time, each with its current value, until none is left. See ZooKeeper (USENIX ATC
 * 2010) §4.3.
 */
export function onSnapshotTimer(turn: ServerTurn): void {
  const { copying, machine, lastCommitted } = turn.state;
  if (copying === null) return;
  const { zxid, key: last, machine: copy } = copying;
  const key = keyAfter(machine.store, last);
  // @why snapshot-taken
  if (key === undefined) {
    turn.state.copying = null;
    return keepSnapshot(turn, { zxid, machine: copy, through: lastCommitted });
  }
  const store = withValue(copy.store, key, valueAt(machine.store, key)!);
  turn.state.copying = { zxid, key, machine: { store, sessions: copy.sessions } };
  turn.setTimer('snapshot', turn.numberSetting('snapshotPause'));
}

/** Stores a snapshot and purges the log up to the previous snapshot. */
function keepSnapshot(turn: ServerTurn, snapshot: Snapshot): void {
  const { state } = turn;
  const { zxid, through } = snapshot;
  const log = purgeLog(state.log, state.snapshot.zxid);
  const gone = state.log.txns.length - log.txns.length;
  turn.note('snapshot-taken', { zxid, through, fuzzy: through > zxid, purged: gone });
  state.snapshot = withLastWrites(state, snapshot);
  state.log = log;
  // Storing a snapshot does not speed up the fsync that is in progress.
  flush(turn, isStrictlySyncing(turn) ? state.synced : turn.history());
}

/** The state machine after applying the history up to `through`, whether or not it is committed. */
export function machineOfAll({ snapshot, log }: Pick<ServerDurable, 'snapshot' | 'log'>, through: Zxid): Machine {
  return log.txns.filter(({ zxid }) => zxid > snapshot.zxid && zxid <= through).reduce(applyTxn, snapshot.machine);
}

/** The bug in ZOOKEEPER-1549: a starting server treats its whole log as committed, and takes a snapshot of it. */
export function snapshotWholeLog(turn: ServerTurn): void {
  const { state } = turn;
  const zxid = turn.history();
  // @why snapshot-uncommitted @as zxid
  if (zxid === state.snapshot.zxid) return;
  turn.note('snapshot-uncommitted', { zxid, lastCommitted: state.lastCommitted });
  state.machine = machineOfAll(state, zxid);
  state.lastCommitted = zxid;
  state.snapshot = withLastWrites(state, { zxid, machine: state.machine, through: zxid });
  turn.force();
}
