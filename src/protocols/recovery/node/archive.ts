/** The archive stores backups, segments and timeline history files, and serves them to a server that recovers. */
import { withLast } from '#base/copies.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Removal } from './commands.ts';
import { lacks } from './corrections.ts';
import type { Rejection } from './notes.ts';
import { booleanSetting } from './settings.ts';
import type { Archive, Backup, History, MessageOf, RecoveryProblem, RestoreOptions, Target } from './state.ts';
import type { WalRecord } from './state.ts';
import { isEarlierJob, type ServerTurn } from './turn.ts';
import { chainOf, findSegment, FIRST_HISTORY, isBackupOn, isOnHistory, megabytesOf } from './wal.ts';
import { stopAt, targetBeforeDelete, timelineOf } from './wal.ts';

function store(turn: ServerTurn, files: Partial<Archive>): void {
  turn.state.archive = { ...turn.state.archive, ...files };
  turn.save(turn.follows('sync-archive'));
}

/** Like a plain `cp`, this replaces a file that has the same name. */
export function onArchiveSegment(turn: ServerTurn, from: NodeId, { segment }: MessageOf<'ArchiveSegment'>): void {
  const { segments } = turn.state.archive;
  const { timeline, number, records } = segment;
  const old = segments.findLastIndex((one) => one.number === number && one.timeline === timeline);
  if (segments[old]?.records.at(-1)!.id !== records.at(-1)!.id) {
    store(turn, { segments: withLast(old < 0 ? segments : segments.toSpliced(old, 1), segment) });
    turn.note('segment-archived', { timeline, segment: number, records: records.length });
  }
  turn.send(from, { type: 'SegmentArchived', timeline, number });
}

/** A server runs one backup and one recovery at a time, so a file from a later job means that it has given this one up. */
function isAbandoned({ state: { env } }: ServerTurn, id: string, files: readonly { readonly id: string }[]): boolean {
  return !lacks(env, 'abandoned-jobs-ignored') && files.some((file) => isEarlierJob(id, file.id));
}

export function onStoreBackup(turn: ServerTurn, from: NodeId, { backup }: MessageOf<'StoreBackup'>): void {
  const { backups, backupsTaken } = turn.state.archive;
  const { id, kind, parent } = backup;
  const known = backups.find((one) => one.id === id);
  const name = known?.name ?? `b${backupsTaken + 1}`;
  if (known === undefined) {
    if (isAbandoned(turn, id, backups)) return;
    store(turn, { backups: withLast(backups, { ...backup, name }), backupsTaken: backupsTaken + 1 });
    turn.note('backup-stored', { name, kind, megabytes: megabytesOf([backup]), parent: parent?.name ?? null });
  }
  turn.send(from, { type: 'BackupStored', id, name });
}

export function removeFile(turn: ServerTurn, removal: Removal): Rejection | null {
  const { archive } = turn.state;
  const without = <T>(files: readonly T[], matches: (file: T) => boolean): readonly T[] | null => {
    const index = files.findLastIndex(matches);
    return index < 0 ? null : files.toSpliced(index, 1);
  };
  let name: string | number;
  let files: { readonly [K in keyof Archive]?: Archive[K] | null };
  if (removal.what === 'backup') {
    name = removal.name;
    files = { backups: without(archive.backups, (one) => one.name === name) };
  } else if (removal.what === 'history') {
    name = removal.timeline;
    files = { histories: without(archive.histories, ({ history }) => timelineOf(history) === name) };
  } else {
    name = removal.number;
    const { timeline } = removal;
    files = {
      segments: without(archive.segments, (one) => one.number === name && (timeline ?? one.timeline) === one.timeline),
    };
  }
  if (Object.values(files).includes(null)) return 'no-such-file';
  store(turn, files as Partial<Archive>);
  turn.note('file-removed', { what: removal.what, name: String(name) });
  return null;
}

function historyFile({ histories }: Archive, timeline: number): History | null {
  if (timeline === 1) return FIRST_HISTORY;
  return histories.find(({ history }) => timelineOf(history) === timeline)?.history ?? null;
}

/** PostgreSQL probes for one history file after another, so a missing file hides all later timelines. */
function newestTimeline(archive: Archive, from: number): number {
  let timeline = from;
  while (historyFile(archive, timeline + 1) !== null) timeline += 1;
  return timeline;
}

export function onCreateTimeline(turn: ServerTurn, from: NodeId, request: MessageOf<'CreateTimeline'>): void {
  const { archive } = turn.state;
  const { id, after, parent, segment, lsn } = request;
  let history = turn.follows('new-timeline') ? archive.histories.find((one) => one.id === id)?.history : parent;
  if (history === undefined) {
    if (isAbandoned(turn, id, archive.histories)) return;
    history = [...parent, { timeline: newestTimeline(archive, after) + 1, segment, lsn }];
    store(turn, { histories: withLast(archive.histories, { id, history }) });
  }
  turn.send(from, { type: 'TimelineCreated', id, history });
}

export function onFetchSegment(turn: ServerTurn, from: NodeId, request: MessageOf<'FetchSegment'>): void {
  const { segments } = turn.state.archive;
  const { id, number, history } = request;
  const segment = findSegment(segments, history, number);
  const isLater = ({ timeline, records }: (typeof segments)[number]) =>
    records[0]!.segment > number && isOnHistory(history, timeline, records[0]!.lsn);
  const later = segment === null ? segments.filter(isLater).map((one) => one.number) : [];
  turn.send(from, { type: 'SegmentFile', id, number, segment, later: later.length > 0 ? Math.min(...later) : null });
}

export function onFetchBackup(turn: ServerTurn, from: NodeId, { id, options }: MessageOf<'FetchBackup'>): void {
  const files = selectFiles(turn, options);
  if (typeof files === 'string') turn.send(from, { type: 'BackupUnavailable', id, problem: files });
  else turn.send(from, { type: 'BackupFiles', id, ...files });
}

/** PostgreSQL leaves the choice of a backup to the operator. Here the default is the newest one before the target. */
function selectFiles(
  turn: ServerTurn,
  options: RestoreOptions,
): Omit<MessageOf<'BackupFiles'>, 'type' | 'id'> | RecoveryProblem {
  const { archive, env } = turn.state;
  const wanted = options.backup;
  const named = archive.backups.filter(({ name, kind }) => wanted === null || wanted === name || wanted === kind);
  const own = named.at(-1)?.start.history;
  if (own === undefined) return 'no-backup';
  const { timeline: asked } = options;
  const timeline =
    asked === 'latest' ? newestTimeline(archive, timelineOf(own)) : asked === 'current' ? timelineOf(own) : asked;
  const history = timeline === timelineOf(own) ? own : historyFile(archive, timeline);
  if (history === null) return 'no-timeline';
  const usable = named.filter((backup) => isBackupOn(history, backup));
  if (usable.length === 0) return 'not-on-timeline';
  const records = archive.segments
    .flatMap((segment) => segment.records.filter(({ lsn }) => isOnHistory(history, segment.timeline, lsn)))
    .toSorted((a, b) => a.lsn - b.lsn);
  const target = options.target.kind === 'before-delete' ? targetBeforeDelete(records) : options.target;
  if (target === null) return 'no-delete';
  const fitting = usable.findLast((backup) => endsBefore(backup, target, records));
  if (fitting === undefined && booleanSetting(env, 'strictRecovery')) return 'backup-after-target';
  const chain = chainOf(archive, fitting ?? usable[0]!);
  return chain[0]!.parent !== null && turn.follows('check-backup-chain') ? 'broken-chain' : { chain, history, target };
}

function endsBefore({ end }: Backup, target: Target, records: readonly WalRecord[]): boolean {
  if (target.kind === 'name') return end.lsn < (records.find((one) => stopAt(target, one) !== null)?.lsn ?? Infinity);
  if (!('value' in target)) return true;
  return target.kind === 'time'
    ? stopAt(target, end) === null && end.at <= target.value
    : end[target.kind] < target.value;
}
