/** Base backups copy one row at a time while writes continue. A snapshot captures all rows at one instant. */
import { EMPTY_TABLE, toObject, valueAt, withValue } from '#base/key-table.ts';
import { lacks } from './corrections.ts';
import type { Rejection } from './notes.ts';
import { closeSegment } from './primary.ts';
import { numberSetting, RESEND_MS } from './settings.ts';
import type { Backup, BackupKind, MessageOf } from './state.ts';
import type { ServerTurn } from './turn.ts';

export function startBackup(turn: ServerTurn, kind: BackupKind): Rejection | null {
  if (turn.state.backup !== null) return 'backup-in-progress';
  const parent = kind === 'incremental' ? turn.state.db.lastBackup : null;
  if (kind === 'incremental' && parent === null) return 'no-earlier-backup';
  if (kind !== 'snapshot') closeSegment(turn, 'backup');
  const { history, last, segment, open, rows, changed, written } = turn.state.db;
  const keys = Object.keys(toObject(rows));
  const toCopy = keys.filter((key) => parent === null || (valueAt(changed, key) ?? 0) > parent.lsn);
  const copy: Backup = {
    id: turn.createJobId(),
    name: '',
    kind,
    parent,
    keys,
    rows: kind === 'snapshot' ? toObject(rows) : {},
    start: { history, last, segment, open },
    end: last,
    wal: [],
    ...(!lacks(turn.state.env, 'logged-writes-run-once') && { written }),
  };
  turn.state.backup = { copy, toCopy, remaining: kind === 'snapshot' ? 0 : toCopy.length, copied: EMPTY_TABLE };
  turn.note('backup-started', { kind, rows: toCopy.length });
  continueBackup(turn);
  return null;
}

export function onBackupStep(turn: ServerTurn): void {
  const { backup, db } = turn.state;
  const key = backup?.toCopy[backup.toCopy.length - backup.remaining];
  if (key !== undefined) {
    if (backup!.remaining === 1) closeSegment(turn, 'backup');
    const { copy, toCopy, remaining, copied: before } = turn.state.backup!;
    const value = valueAt(db.rows, key);
    const copied = value === undefined ? before : withValue(before, key, value);
    const rows = remaining === 1 ? toObject(copied) : copy.rows;
    turn.state.backup = { copy: { ...copy, rows, end: db.last }, toCopy, remaining: remaining - 1, copied };
    if (value !== undefined) turn.note('row-copied', { key });
  }
  if (backup !== null) continueBackup(turn);
}

function continueBackup(turn: ServerTurn): void {
  const { copy, remaining } = turn.state.backup!;
  if (remaining > 0) return turn.setTimer('backup-step', numberSetting(turn.state.env, 'copyTime'));
  turn.sendToArchive({ type: 'StoreBackup', backup: copy });
  turn.setTimer('backup-step', RESEND_MS);
}

export function onBackupStored(turn: ServerTurn, { id, name }: MessageOf<'BackupStored'>): void {
  const copy = turn.state.backup?.copy;
  if (copy?.id !== id) return;
  turn.state.backup = null;
  turn.cancelTimer('backup-step');
  if (copy.kind === 'snapshot') return;
  turn.state.db = { ...turn.state.db, lastBackup: { id, name, lsn: copy.start.last.lsn } };
  turn.save();
}
