/** English texts of the servers, the messages, the picture and the report. */
import { joinList, plural, quantity } from '#base/english.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { RecoveryItem } from '#model/panels/recovery-chart.ts';
import type { Rejection } from '#protocols/recovery/node/notes.ts';
import type {
  Backup,
  BackupKind,
  Change,
  MessageOf,
  RecoveryProblem,
  Segment,
} from '#protocols/recovery/node/state.ts';
import type { LossCause } from '#protocols/recovery/verify/observed.ts';

export const rows = (count: number): string => (count === 0 ? 'no rows' : quantity(count, 'row'));
export const writes = (count: number): string => quantity(count, 'acknowledged write');
const duration = (time: Millis): string => (time < 1_000 ? `${time} ms` : `${Number((time / 1_000).toFixed(2))} s`);

export const KINDS: { readonly [kind in BackupKind]: string } = {
  full: 'a full backup',
  incremental: 'an incremental backup',
  snapshot: 'a snapshot',
};

export const PROBLEMS: { readonly [problem in RecoveryProblem]: (target: string) => string } = {
  'no-backup': () => 'The archive has no such backup. Take one with basebackup or snapshot.',
  'broken-chain': () => 'The incremental backup depends on a backup that is missing. Choose another with backup=NAME.',
  'no-timeline': () => 'The recovery target timeline does not exist.',
  'not-on-timeline': () => 'The backup is not in the history of the requested timeline. Try timeline=current.',
  'no-delete': () =>
    'The archived log of this timeline has no delete-all. If it is in the open segment, run switch-wal first.',
  'target-not-reached': (target) => `Recovery ended before the configured recovery target (${target}) was reached.`,
  'not-consistent': () =>
    'The requested stop point is before the consistent recovery point, which is the end of the backup.',
  gap: () => 'A segment is missing from the archive, and strict recovery is on.',
  'backup-after-target': (target) => `No backup ends before the target (${target}), and strict recovery is on.`,
};

export const REJECTIONS: { readonly [why in Rejection]: string } = {
  invalid: 'This is not a valid command for a server.',
  'no-archive': 'A single server has no archive. Use at least two servers.',
  'not-primary': 'Only a primary accepts this command.',
  'not-archive': 'Only the archive has files to remove.',
  'is-archive': 'The archive does not run a database. Restore on another server.',
  'backup-in-progress': 'The previous backup has not been stored yet.',
  'no-earlier-backup': 'An incremental backup needs an earlier base backup of this database. Run basebackup first.',
  'segment-empty': 'The open segment is empty, so there is nothing to archive.',
  'no-such-file': 'The archive has no such file.',
  'promotion-in-progress': 'This server is being promoted.',
  'nothing-to-promote': 'Only the replica or a paused recovery can be promoted, and only the replica takes a target.',
  'target-not-received': 'That target is not among the records that the replica has received but not applied.',
};

export const CAUSES: { readonly [cause in LossCause]: string } = {
  target: 'committed after the recovery target',
  'end-of-log': 'not in the archived log',
  gap: 'in or after a missing segment',
  snapshot: 'committed after the snapshot',
  replica: 'not applied by the replica',
  'other-timeline': 'committed on another timeline',
  'two-primaries': 'accepted by the old primary, which is still running',
  'not-replayed': 'after an archived record that recovery did not replay',
  disk: 'no longer on the primary’s disk',
};

const change = (one: Change): string =>
  one.type === 'put' ? one.key : one.type === 'delete' ? `delete ${one.key}` : 'name' in one ? one.name : 'delete all';

const legend = {
  write: 'write',
  exposed: 'write that the archive cannot restore',
  lost: 'lost write',
  mistake: 'mistaken delete',
  point: 'restore point',
  opened: 'start of a timeline',
  backup: 'full backup or snapshot',
  incremental: 'incremental backup',
  removed: 'removed backup',
  archived: 'archived segment',
  pending: 'segment that is not archived',
  missing: 'missing segment or failed recovery',
} satisfies { readonly [kind in RecoveryItem['kind']]?: string };

const chart = {
  title: 'Recovery',
  backups: 'Backups',
  timeline: (timeline: number) => `Timeline ${timeline}`,
  log: 'segments',
  replica: 'Replica',
  recovery: 'Recovery',
  rpo: 'Data loss (RPO)',
  rto: 'Downtime (RTO)',
  exposed: 'Writes at risk',
  lost: 'Writes lost',
  unknown: '–',
  mistake: 'mistake',
  opens: (node: NodeId) => `${node} opens`,
  target: 'target',
  endOfLog: 'replay ends',
  duration,
  change,
  legend,
  backup: (name: string, megabytes: number) => `${name} · ${megabytes} MB`,
  removed: (name: string) => `${name} was removed from the archive`,
  write: (xid: number, one: Change, kind: keyof typeof legend) =>
    one.type === 'restore-point'
      ? `Restore point ${one.name}`
      : `Transaction ${xid}, ${one.type === 'put' ? `${one.key} = ${one.value}` : change(one)}: ${legend[kind]}`,
  fork: (timeline: number, xid: number) => `Timeline ${timeline} branches off after transaction ${xid}`,
  segment: (number: number, kind: 'archived' | 'pending' | 'missing') =>
    `Segment ${number} is ${{ archived: 'archived', pending: 'not archived', missing: 'missing from the archive' }[kind]}`,
  applied: (xid: number) => `The replica has applied the log up to transaction ${xid}`,
  delayed: (count: number) => ({
    label: `${count} delayed`,
    text: `The replica has received ${quantity(count, 'more record')} that it has not applied`,
  }),
  deleted: (xid: number, hasBackup: boolean) =>
    `Transaction ${xid} deleted all rows.${hasBackup ? '' : ' The archive has no backup to restore.'}`,
  down: (node: NodeId) => `${node} is not serving.`,
};

const log = {
  title: 'Log and backup',
  backup: 'Backup',
  storedAt: (name: string, time: Millis) => `${name} at ${duration(time)}`,
  archive: 'Archive',
  noLog: 'no log',
  otherTimelines: (timelines: readonly number[]) =>
    timelines.length > 3
      ? `The archive has ${timelines.length} more timelines.`
      : `The archive also has ${plural(timelines.length, 'timeline')} ${joinList(timelines.map(String))}.`,
  down: 'down',
  lost: 'Lost',
  lostCount: (count: number) => quantity(count, 'write'),
  target: 'restore to here',
  transaction: (xid: number, label: string) => `transaction ${xid}, ${label}`,
  removed: (name: string) => `no ${name}`,
  ownLog: 'in its log',
  missing: 'missing',
  atRisk: 'at risk',
  copied: 'backup',
  replayed: 'replayed',
  skipped: 'skipped',
  delayed: 'delayed',
};

export interface Opened {
  readonly node: NodeId;
  readonly timeline: number;
  readonly rows: number;
  readonly lost: number;
  readonly cause: LossCause;
  readonly keepsMistake: boolean;
  readonly loss: Millis;
  readonly down: Millis;
}

export const englishView = {
  none: 'none',
  rows,
  chart,
  log,
  roles: {
    primary: 'primary',
    replica: 'replica',
    archive: 'archive',
    spare: 'spare',
    recovering: 'recovering',
    paused: 'paused',
  },
  fields: {
    rows: 'rows',
    timeline: 'timeline',
    xid: 'xid',
    segment: 'open segment',
    unarchived: 'segments to archive',
    received: 'records to apply',
    backups: 'backups',
    segments: 'segments',
  },
  labels: {
    WalData: ({ records }: MessageOf<'WalData'>) =>
      records.length === 1 ? `log: ${change(records[0]!.change)}` : `${records.length} records`,
    WalReceived: 'received',
    ArchiveSegment: ({ segment }: MessageOf<'ArchiveSegment'>) => `segment ${segment.number}`,
    SegmentArchived: 'archived',
    StoreBackup: ({ backup }: MessageOf<'StoreBackup'>) => (backup.kind === 'snapshot' ? 'snapshot' : 'backup'),
    BackupStored: ({ name }: MessageOf<'BackupStored'>) => `stored as ${name}`,
    FetchBackup: 'backup?',
    BackupFiles: ({ chain }: MessageOf<'BackupFiles'>) => `backup ${chain.at(-1)!.name}`,
    BackupUnavailable: 'cannot restore',
    FetchSegment: ({ number }: MessageOf<'FetchSegment'>) => `segment ${number}?`,
    SegmentFile: ({ number, segment }: MessageOf<'SegmentFile'>) =>
      segment === null ? 'not found' : `segment ${number}`,
    CreateTimeline: 'new timeline?',
    TimelineCreated: ({ history }: MessageOf<'TimelineCreated'>) => `timeline ${history.at(-1)!.timeline}`,
    FindPrimary: 'find primary',
    NewPrimary: 'new primary',
  },
  legend: {
    leading: 'primary',
    following: 'replica',
    learning: 'recovering',
  },
  panels: {
    recoveries: { title: 'Recoveries', empty: 'No server has been restored or promoted.' },
    files: { title: 'Archive', empty: 'The archive is empty.' },
  },
  columns: { target: 'target', result: 'result', file: 'file', contents: 'contents' },
  file: ({ timeline, number }: Segment) => `segment ${number} of timeline ${timeline}`,
  backup: ({ name, kind, parent }: Backup, megabytes: number) =>
    `${name} is ${KINDS[kind]} of ${megabytes} MB${parent === null ? '' : ` that depends on ${parent.name}`}.`,
  exposure: (hasBackup: boolean, count: number, newTimeline: number | null) =>
    !hasBackup
      ? `There is no usable backup${count === 0 ? '' : `, so the archive cannot restore ${count === 1 ? 'the' : 'any of the'} ${writes(count)}`}.`
      : count === 0
        ? newTimeline === null
          ? 'The archive can restore everything that the primary has acknowledged.'
          : `The archive can restore the current state of timeline ${newTimeline}, which lacks the lost writes.`
        : `A restore from the archive would lose ${writes(count)}.`,
  attempts: {
    running: (node: NodeId) => `${node} is recovering.`,
    paused: (node: NodeId, count: number) =>
      `${node} has paused at the target with ${rows(count)}. Promote it, or restore to another target.`,
    abandoned: (node: NodeId) => `The recovery of ${node} was interrupted or replaced by another.`,
    failed: (node: NodeId, problem: RecoveryProblem, target: string) =>
      `${node} cannot recover. ${PROBLEMS[problem](target)}`,
    opened: ({ node, timeline, rows: count, lost, cause, keepsMistake, loss, down }: Opened) =>
      [
        `${node} opened on timeline ${timeline} with ${rows(count)}.`,
        ...(keepsMistake ? ['Its history includes the delete, so the deleted rows are still gone.'] : []),
        ...(lost > 0 ? [`It lost ${writes(lost)}, ${CAUSES[cause]}.`] : keepsMistake ? [] : ['No write was lost.']),
        ...(keepsMistake ? [] : [`Data loss: ${duration(loss)}. Downtime: ${duration(down)}.`]),
      ].join(' '),
  },
  conclusion: {
    recovered({ node, rows: count, lost, cause, keepsMistake }: Omit<Opened, 'timeline' | 'loss' | 'down'>) {
      const loss = `lost ${writes(lost)} that ${lost === 1 ? 'was' : 'were'} ${CAUSES[cause]}`;
      if (!keepsMistake)
        return `${node} recovered ${rows(count)}${lost > 0 ? ` but ${loss}` : ', and that recovery lost nothing'}.`;
      return `The deleted rows are still gone, because ${node} applied the delete too.${lost > 0 ? ` It also ${loss}.` : ''}`;
    },
    downtime: (time: Millis) => `The data was unavailable for ${duration(time)}.`,
    lost: (count: number) => `The database has lost ${writes(count)}.`,
    down: (node: NodeId) => `The primary, ${node}, is not serving, and no server has taken over.`,
    backedUp: (name: string) => `Backup ${name} is stored in the archive.`,
    doRowsReturn: 'Do the rows come back?',
    serving: (node: NodeId) => `The primary, ${node}, accepts writes.`,
    archiveIsBack: 'The archive is available again.',
    archiveUnavailable: (node: NodeId, why: 'down' | 'paused' | 'cut off') =>
      `Nothing can be archived or restored while the archive, ${node}, is ${why}.`,
    deleted: 'All rows were deleted, and no recovery has brought them back.',
  },
  report: {
    labels: {
      rejected: 'rejected',
      backup: 'backup',
      recovery: 'recovery',
      outage: 'outage',
      archive: 'archive',
    },
    rejected: ({ at, node, command, why }: { at: Millis; node: NodeId; command: string; why: Rejection }) =>
      `${at}ms request ${node} ${command}: ${REJECTIONS[why]}`,
    outage: (since: Millis) => `The data has been unavailable since ${duration(since)}.`,
    lost: (cause: LossCause) => `acknowledged, but ${CAUSES[cause]}`,
  },
  stage: {
    deletedAll: 'deleted all',
    timeline: (timeline: number) => `timeline ${timeline}`,
    backups: (count: number) => quantity(count, 'backup'),
    segments: (count: number) => quantity(count, 'segment'),
  },
};

export type ViewStrings = typeof englishView;
