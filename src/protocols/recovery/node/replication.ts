/** Asynchronous streaming from the first server to the replica, which may delay what it applies. */
import { withLast } from '#base/copies.ts';
import type { NodeId } from '#model/protocol.ts';
import { lacks } from './corrections.ts';
import { numberSetting, replicaOf, RESEND_MS } from './settings.ts';
import type { Database, MessageOf, WalRecord } from './state.ts';
import type { ServerTurn } from './turn.ts';
import { applyRecord, timelineOf } from './wal.ts';

/** A replica that misses more records than this cannot catch up. */
export const MAX_UNREPLICATED = 256;

export function keepForReplica({ unreplicated }: Database, record: WalRecord): readonly WalRecord[] {
  return withLast(unreplicated.length < MAX_UNREPLICATED ? unreplicated : unreplicated.slice(1), record);
}

export function sendWal(turn: ServerTurn, record: WalRecord): void {
  const { env, db } = turn.state;
  turn.send(replicaOf(env)!, { type: 'WalData', history: db.history, records: [record], resent: false });
  if (db.unreplicated.length === 1) turn.setTimer('wal-retry', RESEND_MS);
}

export function resendWal(turn: ServerTurn): void {
  const { env, db, streams } = turn.state;
  if (!streams || db.unreplicated.length === 0) return;
  turn.send(replicaOf(env)!, { type: 'WalData', history: db.history, records: db.unreplicated, resent: true });
  turn.setTimer('wal-retry', RESEND_MS);
}

export function onWalReceived(turn: ServerTurn, from: NodeId, reply: MessageOf<'WalReceived'>): void {
  const { db, streams } = turn.state;
  if (!streams || reply.timeline !== timelineOf(db.history)) return;
  const confirmed = reply.follows ? db.unreplicated.findIndex(({ id }) => id === reply.id) + 1 : Infinity;
  if (confirmed > 0) turn.state.db = { ...db, unreplicated: db.unreplicated.slice(confirmed) };
  if (turn.state.db.unreplicated.length === 0) turn.cancelTimer('wal-retry');
  if (reply.follows) return;
  turn.state.streams = false;
  turn.note('replica-cannot-follow', { replica: from });
}

export function onWalData(turn: ServerTurn, from: NodeId, { history, records, resent }: MessageOf<'WalData'>): void {
  const { env, db, role, recovery } = turn.state;
  const timeline = timelineOf(history);
  const last = db.received.at(-1) ?? db.last;
  const reply = (id: number, follows: boolean) => turn.send(from, { type: 'WalReceived', timeline, id, follows });
  if (role !== 'replica') return reply(last.id, false);
  // A crash would cancel the promotion, so the primary must keep its records and send them again.
  if (recovery?.phase === 'promoting') return lacks(env, 'promotion-keeps-stream') ? reply(last.id, false) : undefined;
  const first = records.findIndex(({ prev }) => prev === last.id);
  // Either the new timeline has left the replica's log, or the primary no longer has the records that it needs.
  const isCutOff = timeline > timelineOf(db.history) || records[0]!.lsn > last.lsn + 1;
  if (first < 0) return reply(last.id, !(resent && isCutOff));
  if (timeline !== timelineOf(db.history)) turn.state.db = { ...db, history };
  if (db.received.length === 0) applyReceived(turn, first === 0 ? records : records.slice(first));
  else turn.state.db = { ...turn.state.db, received: [...db.received, ...records.slice(first)] };
  turn.save();
  reply(records.at(-1)!.id, true);
}

/** Applies the records whose `recovery_min_apply_delay` has passed. `due` is the number whose timer has fired. */
export function applyReceived(turn: ServerTurn, received: readonly WalRecord[], due = 0): void {
  const delay = numberSetting(turn.state.env, 'recovery_min_apply_delay');
  let applied = 0;
  for (const record of received) {
    const wait = delay === 0 || applied < due ? 0 : Math.ceil(record.at + delay - turn.clock);
    if (wait > 0) {
      turn.note('replica-delays', { xid: record.xid, wait });
      turn.setTimer('apply-delay', wait);
      break;
    }
    applied += 1;
    turn.state.db = applyRecord(turn.state.db, record);
    // A long catch-up would exceed the limit on effects.
    if (record.op !== null && applied <= MAX_UNREPLICATED)
      turn.note('replica-applied', { xid: record.xid, deletesAll: record.change.type === 'delete-all' });
  }
  if (applied < received.length || turn.state.db.received.length > 0)
    turn.state.db = { ...turn.state.db, received: received.slice(applied) };
}
