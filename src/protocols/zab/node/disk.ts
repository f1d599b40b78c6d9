/**
 * A server's log and snapshots. The log is written immediately, synced a little later, and only then acknowledged
 * (SyncRequestProcessor.java). A snapshot taken while transactions continue is fuzzy (ZooKeeper, USENIX ATC 2010,
 * §4.3). It is named after the last transaction delivered before it began, and recovery replays the log from there.
 */
import type { Machine } from '#protocols/shared/client/node/machine.ts';
import { withLastWrites } from './client-order.ts';
import { lacks } from './corrections.ts';
import { appended, countAfter, purgeLog, txnsAfter, type Snapshot } from './history.ts';
import { MAX_OUTSTANDING } from './limits.ts';
import type { ServerTurn } from './server-turn.ts';
import { booleanSetting } from './settings.ts';
import type { ServerDurable } from './state.ts';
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

/** The transactions that were logged while the fsync ran need another. */
export function onSyncTimer(turn: ServerTurn): void {
  const { state } = turn;
  const zxid = isStrictlySyncing(turn)
    ? Math.min(Math.max(state.syncing!.zxid, state.synced), turn.history())
    : turn.history();
  state.syncing = null;
  turn.note('synced', { zxid });
  flush(turn, zxid);
  if (zxid < turn.history()) startSync(turn);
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

/** Sends one ACK per proposal. Observers do not acknowledge proposals. */
export function ackProposals(turn: ServerTurn, txns: readonly Txn[]): void {
  const { env, following, role, synced, lastCommitted } = turn.state;
  if (following === null || role !== 'FOLLOWING' || following.sync?.acked === false) return;
  // A follower that is far behind leaves out the proposals that were committed without it.
  const isFarBehind = txns.length > MAX_OUTSTANDING && !lacks(env, 'bounded-proposals');
  for (const { zxid } of txns) {
    if (isFarBehind && zxid <= (following.sync?.packetsCommitted ?? lastCommitted)) continue;
    if (zxid > synced) turn.note('acked-before-sync', { to: following.leader, zxid });
    turn.send(following.leader, { type: 'ACK', zxid });
  }
}

/** Takes a snapshot after enough delivered transactions. */
export function snapshotIfDue(turn: ServerTurn): void {
  const { env, log, snapshot, lastCommitted: zxid, machine, copying } = turn.state;
  if (copying !== null || countAfter(log, snapshot.zxid) - countAfter(log, zxid) < turn.numberSetting('snapshotEvery'))
    return;
  if (!booleanSetting(env, 'fuzzySnapshots')) return keepSnapshot(turn, { zxid, machine, through: zxid });
  turn.note('snapshot-begun', { zxid, keys: Object.keys(machine.store).length });
  turn.state.copying = { zxid, machine: { store: {}, sessions: machine.sessions }, key: null };
  turn.setTimer('snapshot', turn.numberSetting('snapshotPause'));
}

/**
 * SerializeUtils.serializeSnapshot: copies the sessions first and then one key at a time, each with its current value.
 */
export function onSnapshotTimer(turn: ServerTurn): void {
  const { copying, machine, lastCommitted } = turn.state;
  if (copying === null) return;
  const { zxid, key: last, machine: copy } = copying;
  const key = Object.keys(machine.store)
    .sort()
    .find((next) => last === null || next > last);
  if (key === undefined) {
    turn.state.copying = null;
    return keepSnapshot(turn, { zxid, machine: copy, through: lastCommitted });
  }
  const store = { ...copy.store, [key]: machine.store[key]! };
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

/**
 * ZOOKEEPER-1549: with the rule off, a starting server treats its whole log as committed and takes a snapshot of it.
 */
export function snapshotAtStart(turn: ServerTurn): void {
  const { state } = turn;
  const zxid = turn.history();
  if (turn.ruleOn('snapshot-only-committed') || zxid === state.snapshot.zxid) return;
  turn.note('snapshot-uncommitted', { zxid, lastCommitted: state.lastCommitted });
  state.machine = machineOfAll(state, zxid);
  state.lastCommitted = zxid;
  state.snapshot = withLastWrites(state, { zxid, machine: state.machine, through: zxid });
  turn.force();
}
