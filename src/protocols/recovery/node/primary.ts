/** The primary commits writes, fills segments and hands the closed ones to the archive. */
import { withLast } from '#base/copies.ts';
import { keyCount } from '#base/key-table.ts';
import type { OpId } from '#model/protocol.ts';
import type { NoteParams } from './notes.ts';
import { keepForReplica, resendWal, sendWal } from './replication.ts';
import { archiveOf, booleanSetting, numberSetting, replicaOf, RESEND_MS } from './settings.ts';
import type { Change, MessageOf } from './state.ts';
import type { ServerTurn } from './turn.ts';
import { applyRecord, nextRecord, timelineOf } from './wal.ts';

/** Resumes archiving and streaming, after a restart or a promotion. Only the first server streams to the replica. */
export function startPrimary(turn: ServerTurn): void {
  const { env, db } = turn.state;
  turn.fact({ type: 'leads', epoch: timelineOf(db.history) });
  turn.state.streams = env.self === env.servers[0] && replicaOf(env) !== null;
  resendWal(turn);
  archiveOldest(turn);
  restartArchiveTimeout(turn);
}

/** `op` is null for a restore point. */
export function appendRecord(turn: ServerTurn, change: Change, op: OpId | null): void {
  const { env, db, streams } = turn.state;
  const record = nextRecord(db, change, op, turn.clock);
  const { xid, segment } = record;
  const next = applyRecord(db, record);
  if (streams) next.unreplicated = keepForReplica(db, record);
  turn.state.db = next;
  turn.save();
  if (change.type === 'restore-point') turn.note('restore-point-created', { name: change.name });
  else if (change.type === 'delete-all') turn.note('all-rows-deleted', { xid, rows: keyCount(db.rows) });
  else turn.note('committed', { xid, segment });
  if (streams) sendWal(turn, record);
  if (turn.state.db.open.length >= numberSetting(env, 'wal_segment_size')) closeSegment(turn, 'full');
}

const archives = ({ state: { env } }: ServerTurn): boolean =>
  booleanSetting(env, 'archive_mode') && archiveOf(env) !== null;

/** Only closed segments are archived. Like `pg_switch_wal()`, this does nothing if the segment is empty. */
export function closeSegment(turn: ServerTurn, why: NoteParams['segment-closed']['why']): void {
  const { db, backup } = turn.state;
  if (db.open.length === 0) return;
  const segment = { timeline: timelineOf(db.history), number: db.segment, records: db.open };
  const unarchived = archives(turn) ? withLast(db.unarchived, segment) : db.unarchived;
  turn.state.db = { ...db, segment: db.segment + 1, open: [], unarchived };
  if (backup !== null && backup.remaining > 0)
    turn.state.backup = { ...backup, copy: { ...backup.copy, wal: withLast(backup.copy.wal, segment) } };
  turn.save();
  turn.note('segment-closed', { timeline: segment.timeline, segment: segment.number, why });
  restartArchiveTimeout(turn);
  if (unarchived.length === 1) archiveOldest(turn);
}

export function restartArchiveTimeout(turn: ServerTurn): void {
  const timeout = numberSetting(turn.state.env, 'archive_timeout');
  if (timeout > 0 && archives(turn)) turn.setTimer('archive-timeout', timeout);
}

/** Segments are archived in order, and each is retried until the archive confirms it. */
export function archiveOldest(turn: ServerTurn): void {
  const [segment] = turn.state.db.unarchived;
  if (segment === undefined) return turn.cancelTimer('archive-retry');
  turn.sendToArchive({ type: 'ArchiveSegment', segment });
  if (turn.follows('archive-before-recycle')) turn.setTimer('archive-retry', RESEND_MS);
  else recycleOldest(turn);
}

export function onSegmentArchived(turn: ServerTurn, { timeline, number }: MessageOf<'SegmentArchived'>): void {
  const [oldest] = turn.state.db.unarchived;
  if (turn.state.role === 'primary' && oldest?.timeline === timeline && oldest.number === number) recycleOldest(turn);
}

function recycleOldest(turn: ServerTurn): void {
  const { db } = turn.state;
  const { timeline, number } = db.unarchived[0]!;
  turn.state.db = { ...db, unarchived: db.unarchived.slice(1) };
  turn.save();
  turn.note('segment-recycled', { timeline, segment: number });
  archiveOldest(turn);
}
