/** Pure functions on logs, timelines and backups, shared by the servers, the checks and the picture. */
import { withField, withLast } from '#base/copies.ts';
import { EMPTY_TABLE, withoutValue, withValue, type KeyTable } from '#base/key-table.ts';
import { getOwn } from '#base/own.ts';
import type { Draft, Millis, OpId } from '#model/protocol.ts';
import type { Store } from '#protocols/shared/client/node/key-value.ts';
import type { Archive, Backup, Change, Database, History, Log, Segment, Target, WalRecord } from './state.ts';

/** Stands before the first record of every log. */
export const ORIGIN: WalRecord = {
  lsn: 0,
  id: 0,
  prev: -1,
  segment: 0,
  xid: 0,
  op: null,
  at: 0,
  change: { type: 'restore-point', name: '' },
};

export const FIRST_HISTORY: History = [{ timeline: 1, segment: 1, lsn: 0 }];

export const EMPTY_DATABASE: Database = {
  history: FIRST_HISTORY,
  last: ORIGIN,
  segment: 1,
  open: [],
  rows: EMPTY_TABLE,
  changed: EMPTY_TABLE,
  written: {},
  unarchived: [],
  unreplicated: [],
  received: [],
  lastBackup: null,
};

export const EMPTY_ARCHIVE: Archive = { backups: [], segments: [], histories: [], backupsTaken: 0 };

export const timelineOf = (history: History): number => history.at(-1)!.timeline;

export function nextRecord({ last, segment }: Log, change: Change, op: OpId | null, at: Millis): WalRecord {
  const lsn = last.lsn + 1;
  const id = lsn * CHECKSUMS + checksum(op ?? JSON.stringify(change), last.id ^ Math.imul(at, 0x9e3779b1) ^ segment);
  return { lsn, id, prev: last.id, segment, xid: op === null ? last.xid : last.xid + 1, op, at, change };
}

const CHECKSUMS = 2 ** 30;

/** FNV-1a, reduced to a number below `CHECKSUMS`. */
function checksum(text: string, seed: number): number {
  let sum = seed;
  for (let i = 0; i < text.length; i++) sum = Math.imul(sum ^ text.charCodeAt(i), 0x01000193);
  return sum >>> 2;
}

/** Like `withField`, but safe for any key that a user may type. */
function withKey<T>(record: { readonly [key: string]: T }, key: string, value: T): { readonly [key: string]: T } {
  return key === '__proto__' ? { ...record, [key]: value } : withField(record, key, value);
}

export function applyChange(rows: KeyTable<string>, change: Change): KeyTable<string> {
  if (change.type === 'put') return withValue(rows, change.key, change.value);
  if (change.type === 'delete') return withoutValue(rows, change.key);
  return change.type === 'delete-all' ? EMPTY_TABLE : rows;
}

function withWrite(written: Database['written'], op: OpId): Database['written'] {
  const dot = op.lastIndexOf('.');
  return withKey(written, op.slice(0, dot), Number(op.slice(dot + 1)));
}

/** This runs for every write, so it lists the fields instead of spreading them. */
export function applyRecord(db: Database, record: WalRecord): Draft<Database> {
  const { change, segment, lsn, op } = record;
  return {
    history: db.history,
    last: record,
    segment,
    open: segment === db.segment ? withLast(db.open, record) : [record],
    rows: applyChange(db.rows, change),
    changed: change.type === 'put' ? withValue(db.changed, change.key, lsn) : db.changed,
    written: op === null ? db.written : withWrite(db.written, op),
    unarchived: db.unarchived,
    unreplicated: db.unreplicated,
    received: db.received,
    lastBackup: db.lastBackup,
  };
}

/** Whether the record at `lsn` of that timeline leads to the last timeline of the history. */
export function isOnHistory(history: History, timeline: number, lsn: number): boolean {
  const index = history.findIndex((fork) => fork.timeline === timeline);
  return index >= 0 && lsn <= (history[index + 1]?.lsn ?? Infinity);
}

export const isBackupOn = (history: History, { start, end }: Backup): boolean =>
  isOnHistory(history, timelineOf(start.history), end.lsn);

/**
 * Looks for a segment as PostgreSQL does, from the newest timeline that had begun by then to the oldest. If a timeline's
 * first segment is missing, this finds its parent's, and replay continues past the fork on the parent.
 */
export function findSegment(segments: readonly Segment[], history: History, number: number): Segment | null {
  for (const { timeline, segment } of history.toReversed()) {
    const found = segment <= number && segments.findLast((one) => one.number === number && one.timeline === timeline);
    if (found) return found;
  }
  return null;
}

/** The backup and those that it depends on, oldest first. If one is missing, the first still has a `parent`. */
export function chainOf({ backups }: Archive, backup: Backup): readonly Backup[] {
  const chain = [backup];
  for (;;) {
    const parent = backups.find(({ id }) => id === chain[0]!.parent?.id);
    if (parent === undefined) return chain;
    chain.unshift(parent);
  }
}

/** Combines a chain into one set of rows, as `pg_combinebackup` does. */
export function combineBackups(chain: readonly Backup[]): Store {
  return chain.reduce<Store>(
    (older, { keys, rows }) =>
      Object.fromEntries(
        keys.flatMap((key) => {
          const value = getOwn(rows, key) ?? getOwn(older, key);
          return value === undefined ? [] : [[key, value]];
        }),
      ),
    {},
  );
}

/** Every row and every log record counts as 1 MB. */
export function megabytesOf(backups: readonly Backup[]): number {
  return backups.reduce((sum, { rows, start, end }) => sum + Object.keys(rows).length + end.lsn - start.last.lsn, 0);
}

/** Whether replay ends before or after this record. A time is only reached when a later commit is read. */
export function stopAt(target: Target, { op, at, xid, lsn, change }: WalRecord): 'before' | 'after' | null {
  switch (target.kind) {
    case 'time':
      return op !== null && (target.inclusive ? at > target.value : at >= target.value) ? 'before' : null;
    case 'xid':
      return op === null || xid !== target.value ? null : target.inclusive ? 'after' : 'before';
    case 'lsn':
      return lsn < target.value ? null : target.inclusive ? 'after' : 'before';
    case 'name':
      return change.type === 'restore-point' && change.name === target.name ? 'after' : null;
    default:
      return null;
  }
}

/** The target just before the last `delete-all` among these records, or null if there is none. */
export function targetBeforeDelete(records: readonly WalRecord[]): Target | null {
  const found = records.findLast(({ change }) => change.type === 'delete-all');
  return found === undefined ? null : { kind: 'xid', value: found.xid, inclusive: false };
}
