/** Everything that any primary has committed, as a tree, and what can be concluded from it. */
import type { KeyTable } from '#base/key-table.ts';
import { at, items, type Sequence } from '#base/sequence.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Archive, History, Segment, WalRecord } from '#protocols/recovery/node/state.ts';
import { chainOf, findSegment, isBackupOn, isOnHistory, timelineOf } from '#protocols/recovery/node/wal.ts';

export interface Entry {
  readonly record: WalRecord;
  /** The index of the previous record's entry, or -1. */
  readonly parent: number;
  /** The rows that the database must have after this record. */
  readonly rows: KeyTable<string>;
  readonly timeline: number;
  /** The virtual time of the commit, which may differ from the primary's clock. */
  readonly at: Millis;
  readonly node: NodeId;
  /** How many times the primary had been replaced by then. */
  readonly era: number;
  readonly acknowledged: boolean;
}

export type Entries = Sequence<Entry>;

/** Returns -1 if no entry matches. */
export function findEntry(entries: Entries, matches: (entry: Entry) => boolean): number {
  let index = entries.length - 1;
  while (index >= 0 && !matches(at(entries, index)!)) index -= 1;
  return index;
}

export const indexOfRecord = (entries: Entries, id: number): number =>
  findEntry(entries, ({ record }) => record.id === id);

/** The entries that lead to `tip`, oldest first. */
export function pathTo(entries: Entries, tip: number): readonly Entry[] {
  const path: Entry[] = [];
  for (let entry = at(entries, tip); entry !== undefined; entry = at(entries, entry.parent)) path.push(entry);
  return path.reverse();
}

export const isMistake = ({ record }: Entry): boolean => record.change.type === 'delete-all';

/** Undoing the mistake is the purpose of a recovery, so that does not count as a loss. */
export const mustSurvive = (entry: Entry): boolean => entry.acknowledged && !isMistake(entry);

/** The acknowledged writes among `candidates` that do not lead to `tip`. */
export function missingFrom(entries: Entries, tip: number, candidates = items(entries)): readonly Entry[] {
  const kept = new Set(pathTo(entries, tip).map(({ record }) => record.op));
  return candidates.filter((entry) => mustSurvive(entry) && !kept.has(entry.record.op));
}

/** The position up to which the archive can restore this history, or null if it has no usable backup. */
export function restorableLsn(archive: Archive, history: History): number | null {
  const backup = archive.backups.findLast(
    (one) => isBackupOn(history, one) && chainOf(archive, one)[0]!.parent === null,
  );
  if (backup === undefined) return null;
  const segments = [...backup.wal, ...archive.segments];
  let last = backup.start.last;
  const forks = history.filter((fork) => fork.timeline > timelineOf(backup.start.history) && fork.lsn === last.lsn);
  for (let number = Math.min(backup.start.segment, ...forks.map(({ segment }) => segment)); ; number++) {
    const { timeline, records } = findSegment(segments, history, number) ?? { timeline: 0, records: [] };
    for (const record of records)
      if (record.prev === last.id && isOnHistory(history, timeline, record.lsn)) last = record;
    if (number >= backup.start.segment && records.at(-1)?.id !== last.id) return last.lsn;
  }
}

/** True if the segment before this one is missing, although the archive has an older backup or segment. */
export function followsGap({ segments, backups }: Archive, { number, records }: Segment): boolean {
  const { prev, lsn } = records[0]!;
  if (segments.findLast((one) => one.number === number - 1 && one.records.at(-1)!.id === prev)) return false;
  return segments.some((one) => one.number < number - 1) || backups.some(({ end }) => end.lsn < lsn - 1);
}
