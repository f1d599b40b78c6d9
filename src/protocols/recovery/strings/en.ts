/** English strings for backups and recovery. */
import { joinList, quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import { clientEnglish } from '#protocols/shared/client/strings/en.ts';
import type { StringsOf, ValueOf } from '#protocols/shared/kit/strings/protocol-strings.ts';
import {
  allOn,
  asTyped,
  noteTexts,
  propertyTexts,
  scenarioTexts,
  titledTexts,
} from '#protocols/shared/kit/strings/texts.ts';
import type { NoteParams, RecoveryRule } from '#protocols/recovery/node/notes.ts';
import type { RECOVERY_SETTINGS } from '#protocols/recovery/node/settings.ts';
import type { Timer } from '#protocols/recovery/node/state.ts';
import type { ScenarioId } from '#protocols/recovery/scenarios/scenarios.ts';
import type { PropertyParams } from '#protocols/recovery/verify/properties.ts';
import { CAUSES, englishView, KINDS, PROBLEMS, REJECTIONS, rows, writes, type ViewStrings } from './en-view.ts';

export type RecoveryStrings = StringsOf<{
  rules: RecoveryRule;
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: (typeof RECOVERY_SETTINGS)[number]['key'];
  values: ValueOf<typeof RECOVERY_SETTINGS>;
  timers: Timer;
  view: ViewStrings;
}>;

const CLOSED = {
  full: 'The segment is full.',
  timeout: 'archive_timeout has passed.',
  operator: 'The operator has asked for a switch, as with pg_switch_wal().',
  backup: 'A base backup begins and ends with a switch to a new segment.',
};

const ENDS = {
  target: 'It has reached the recovery target.',
  'end-of-log': 'There is no more log to replay.',
  gap: 'The next segment is missing. That looks like the end of the log, so PostgreSQL gives no warning.',
  snapshot: 'The snapshot is restored without any later log.',
  replica: 'A promoted replica applies what it has received, up to the target if there is one. It ignores its delay.',
};

const notes = noteTexts<NoteParams, RecoveryRule>({
  committed: ({ xid, segment }, node) => `${node} commits transaction ${xid}
    Its record is on disk, in segment ${segment}. It reaches the archive only after that segment is closed.`,
  'all-rows-deleted': ({ xid, rows: count }, node) => `${node} deletes all rows
    Transaction ${xid} removes ${rows(count)}. It is committed and replicated like any other.`,
  'restore-point-created': ({ name }, node) => `${node} creates the restore point ${name}
    A recovery can stop here with name=${name}.`,
  'segment-closed': ({ segment, why }, node) => `${node} closes segment ${segment}
    ${CLOSED[why]}`,
  'segment-archived': (
    { timeline, segment, records },
    node,
  ) => `${node} archives segment ${segment} of timeline ${timeline}
    It contains ${quantity(records, 'record')}.`,
  'segment-recycled': ({ segment }, node, off) => `${node} recycles segment ${segment}
    ${allOn(off, 'archive-before-recycle') ? 'The archive has confirmed its copy.' : 'It does not wait for the archive to confirm its copy.'}`,
  'backup-started': ({ kind, rows: count }, node) => `${node} takes ${KINDS[kind]}
    ${kind === 'snapshot' ? `It captures ${rows(count)} at one instant.` : `It has ${rows(count)} to copy, and writes continue meanwhile.`}`,
  'row-copied': ({ key }, node) => `${node} copies the row ${key}
    If the row changes now, only the log has the new value.`,
  'backup-stored': ({ name, kind, megabytes, parent }, node) => `${node} stores ${name}
    It is ${KINDS[kind]} of ${megabytes} MB${parent === null ? '' : `, and cannot be restored without ${parent}`}.`,
  'file-removed': (
    { what, name },
    node,
  ) => `${node} removes ${what === 'history' ? 'the history file of timeline' : what} ${name}
    No server notices this until a recovery needs the file.`,
  'replica-applied': ({ xid, deletesAll }, node) => `${node} applies transaction ${xid}
    ${deletesAll ? 'It deletes all its rows too. A replica cannot tell a mistake from any other write.' : 'A replica repeats every change of the primary.'}`,
  'replica-delays': ({ xid, wait }, node) => `${node} delays transaction ${xid}
    The record is on its disk, but recovery_min_apply_delay holds it back for another ${wait} ms.`,
  'replica-cannot-follow': ({ replica }, node) => `${node} stops streaming to ${replica}
    ${replica} is no longer a replica, or its log does not lead to the records that ${node} has.`,
  'restore-started': ({ chain, megabytes, target }, node) => `${node} restores ${joinList(chain)}
    It erases its own data and copies ${megabytes} MB from the archive. The recovery target is ${target}.`,
  'backup-restored': ({ rows: count }, node) => `${node} has copied the backup
    It now has ${rows(count)}.`,
  'segment-replayed': (
    { timeline, segment, records },
    node,
  ) => `${node} replays segment ${segment} of timeline ${timeline}
    It applies ${quantity(records, 'record')}.`,
  'segment-skipped': ({ segment, later }, node) => `${node} skips the missing segment ${segment}
    It continues with segment ${later}, without the changes in between.`,
  'replay-ended': ({ end, xid, rows: count }, node) => `${node} stops after transaction ${xid}, with ${rows(count)}
    ${ENDS[end]}`,
  'recovery-paused': ({ rows: count }, node) => `${node} pauses at the target, with ${rows(count)}
    It serves reads, so that you can check the data. Promote it, or restore to another target.`,
  'recovery-failed': ({ problem, target }, node) => `${node} cannot recover
    ${PROBLEMS[problem](target)}`,
  promoted: ({ timeline, rows: count }, node, off) => `${node} opens as a primary on timeline ${timeline}
    It has ${rows(count)}. ${allOn(off, 'new-timeline') ? 'Its segments carry the new timeline’s number, so they replace no older ones.' : 'It keeps the old timeline, so its segments reuse the names of archived ones.'}`,
  'command-rejected': ({ command, why }, node) => `${node} rejects “${command.replaceAll('\n', ' ')}”
    ${REJECTIONS[why]}`,
});

const valueText = (key: string, value: string | null): string =>
  value === null ? `no row ${key}` : `${key} = ${value}`;

const properties = propertyTexts<PropertyParams>(
  {
    AcknowledgedWritesSurvive: `Acknowledged writes survive
      Every write that was acknowledged to a client still exists somewhere, and the newest primary has it, except for a mistaken delete-all.`,
    MistakeUndone: `The mistake is undone
      After a delete-all, a server is restored or promoted that does not have the delete in its history.`,
    RecoverySucceeds: `Recovery succeeds
      A restore finds a backup or a snapshot to start from, and reaches its target.`,
    RestoredStateExisted: `The restored state existed
      After a recovery, the rows are exactly those that the primary had when it committed the last replayed transaction. Every read is compared with the primary’s rows in the same way.`,
    NoArchiveGap: `No gap in the archive
      No segment is missing between the oldest file in the archive and the newest.`,
    ArchiveNeverOverwritten: `Archived segments never change
      No segment in the archive is replaced by one with other records.`,
    Recovered: `A server recovered
      A restored server or the replica opened as a primary.`,
    WriteAcknowledged: `A write was acknowledged
      A client received the response to a write.`,
  },
  {
    AcknowledgedWritesSurvive: ({ node, count, ops, cause }) =>
      `${node} lacks ${writes(count)} (${ops.join(', ')}${count > ops.length ? ', …' : ''}), ${CAUSES[cause]}.`,
    MistakeUndone: ({ node, xid }) => `${node} has applied transaction ${xid}, which deleted all rows.`,
    RecoverySucceeds: ({ node, problem, target }) => englishView.attempts.failed(node, problem, target),
    RestoredStateExisted: ({ node, xid, key, found, expected }) =>
      `${node} has ${valueText(key, found)}, but after transaction ${xid} the primary had ${valueText(key, expected)}.`,
    NoArchiveGap: ({ segment }) => `Segment ${segment} is missing from the archive, which has the one after it.`,
    ArchiveNeverOverwritten: ({ timeline, segment }) =>
      `Segment ${segment} of timeline ${timeline} was replaced by one with other records.`,
    Recovered: ({ node }) => `${node} opened as a primary.`,
    WriteAcknowledged: () => 'A write was acknowledged.',
  },
);

const english: RecoveryStrings = {
  name: 'Backup and recovery',
  system: 'PostgreSQL',
  epoch: 'timeline',
  epochText: String,
  leaderLabel: (node) => `${node} opens`,
  promise:
    'A base backup and an unbroken archive of the log can restore the database as it was at any later commit in that log.',
  survives: [
    'a mistaken delete: restore a backup and replay the log up to just before it',
    'the loss of every database server, as long as the archive survives',
    'a mistake that you notice before a delayed replica applies it',
    'an archive that is down for a while: the primary keeps its segments and retries',
  ],
  fails: [
    'a replica alone: it applies a mistake within milliseconds',
    'writes in the open segment, which has not been archived',
    'writes after the restored snapshot or the recovery target',
    'a missing segment: recovery ends there without a warning',
    'an incremental backup whose chain is broken',
  ],
  differences: [
    'archive_mode is on by default, and timeline history files are stored even if it is off. The value always is read as on, so the replica archives nothing.',
    'Backups copy rows instead of pages, and every row and log record counts as 1 MB.',
    'A missing backup, chain or timeline is found before the server erases its data.',
    'A server that crashes during recovery is empty afterwards. PostgreSQL resumes the recovery.',
    'recovery_target_action cannot be shutdown.',
    'A promotion waits for the archive, which assigns the timeline’s number. PostgreSQL goes ahead, and may reuse a number.',
    'The replica follows only the first server, and follows a new timeline only if its log ends exactly at the fork.',
    'A replica rejects a recovery target that it has not received. PostgreSQL waits for it.',
    'Restoring a snapshot without the log starts a new timeline. PostgreSQL stays on the old one.',
  ],
  cluster: ({ servers: [primary, ...others] }) =>
    others.length === 0
      ? `${primary} is the primary, and there is no archive`
      : others.length === 1
        ? `${primary} starts as the primary, and ${others[0]} is the archive`
        : `${primary} starts as the primary, ${others[0]} as the replica, and ${others[1]} is the archive${others.length > 2 ? `; spare: ${others.slice(2).join(', ')}` : ''}`,
  failures: {
    AcknowledgedWritesSurvive: { what: 'Acknowledged writes were lost.', guarantee: 'durability' },
    MistakeUndone: {
      what: 'The mistaken delete is still in effect.',
      guarantee: 'that a mistake is undone',
      short: 'that the rows come back',
    },
    RecoverySucceeds: { what: 'A recovery failed.', guarantee: 'a successful recovery', short: 'success' },
    ArchiveNeverOverwritten: { what: 'An archived segment was overwritten.', guarantee: 'unique segment names' },
    NoArchiveGap: { what: 'The archive has a gap.', guarantee: 'a complete archive' },
  },
  conditions: {
    'loss-target': () => 'for writes after the recovery target',
    'loss-end-of-log': () => 'for writes that were not archived',
    'loss-gap': () => 'when a segment is missing from the archive',
    'loss-snapshot': () => 'for writes after the restored snapshot',
    'loss-replica': () => 'when an asynchronous replica is promoted',
    'loss-other-timeline': () => 'when recovery follows another timeline',
    'loss-two-primaries': () => 'while the old primary keeps accepting writes',
    'replica-promoted': () => 'when a replica is promoted',
    'not-recovered': () => 'unless a recovery stops before the delete',
    'late-target': () => 'unless the backup and the recovery target come before the delete',
    'unreachable-target': () => 'without a usable backup and a complete log up to the target',
    'removed-file': () => 'after a file is removed from the archive',
    'unarchived-parent': () => 'when a timeline branches off from a segment that was not archived',
    'no-archiving': () => 'with archive_mode off',
  },
  rules: titledTexts({
    'archive-before-recycle': `Archive before recycling
      The primary keeps a closed segment, and sends it again, until the archive has confirmed it. Without this rule, it acts like an archive_command that always reports success.`,
    'sync-archive': `Sync the archive
      The archive syncs a file to disk before it confirms it. Without this rule, a power failure loses segments that the primary has already recycled.`,
    'replay-backup-log': `Replay the backup’s log
      A base backup is copied while rows change, so recovery replays the log from the start of the backup to its end. Without this rule, the copy is used as it is.`,
    'check-backup-chain': `Check the backup chain
      An incremental backup is restored only if every backup that it depends on exists.`,
    'stop-at-gap': `Stop at a gap
      Replay ends at the first missing segment. Without this rule, it continues with the next one that it finds.`,
    'new-timeline': `Start a new timeline
      Every recovery opens on a new timeline, whose segments have their own names in the archive.`,
  }),
  properties,
  notes,
  scenarios: scenarioTexts({
    'point-in-time': `Point-in-time recovery
      A client deletes all rows. The operator restores a backup and replays the log up to just before the delete.`,
    'replica-is-not-a-backup': `A replica is not a backup
      The replica applies a mistaken delete 10 ms after the primary, so a failover brings nothing back.`,
    'inclusive-target': `Restoring to a transaction ID
      The operator restores a spare server and names the delete as the target. A target is inclusive by default.`,
    'unarchived-log': `A disaster loses the open segment
      Both database servers are lost. The archive has only the segments that were closed.`,
    'archive-gap': `A gap in the archive
      One segment is missing. Recovery ends there, and the server opens without a warning.`,
    'broken-chain': `A broken chain of incremental backups
      Incremental backups are small, but each one needs all the backups before it.`,
    'delayed-replica': `A delayed replica
      The replica applies each write a second late, so it still has the deleted rows. A plain promotion applies the delete.`,
    'snapshot-loop': `Restoring snapshots in a loop
      A job takes a snapshot every second and then restores it. Each restore erases the writes in between.`,
    'fuzzy-backup': `A backup without its log
      Rows change while they are being copied. Without its log, the backup has a state that never existed.`,
    'reused-timeline': `Recovery without a new timeline
      The restored server overwrites an archived segment, so a second attempt cannot return to the original history.`,
  }),
  settings: {
    ...titledTexts({
      archive_mode: `archive_mode
      Whether closed segments are copied to the archive. PostgreSQL’s default is off, which leaves only the backups.`,
      archive_timeout: `archive_timeout
      Closes the open segment after this long, which limits how much a disaster can lose. 0 means never, as in PostgreSQL. With --set and in files, a bare number means seconds.`,
      wal_segment_size: `wal_segment_size
      The size at which a segment is closed. Here every record and every row counts as 1 MB.`,
      recovery_target_action: `recovery_target_action
      What a server does at the recovery target. pause, PostgreSQL’s default, serves reads until you promote it. Without a target, it always opens.`,
      recovery_min_apply_delay: `recovery_min_apply_delay
      How long after its commit the replica applies a transaction.`,
      strictRecovery: `Strict recovery
      Refuses to open if the archive has segments after a gap, or if no backup ends before the target. PostgreSQL has no such check, so it is off by default.`,
      unquoteNames: `Unquote names
      Whether the quotes around the name of a restore point or a backup are removed, as in PostgreSQL. Older saved runs keep them as part of the name.`,
      copyTime: `Time to copy 1 MB
      How long it takes to copy one row into a backup, or 1 MB out of one.`,
      replayTime: `Time to replay a record
      How long recovery takes for each record of the log.`,
    }),
    retryAfter: clientEnglish.settings.retryAfter,
    rotateServers: clientEnglish.settings.rotateServers,
    giveUpAfter: clientEnglish.settings.giveUpAfter,
  },
  values: asTyped('pause', 'promote', 'MB'),
  timers: {
    'archive-timeout': 'archive_timeout',
    'archive-retry': 'archiving retry',
    'wal-retry': 'streaming retry',
    'apply-delay': 'apply delay',
    'backup-step': 'next backup step',
    'recovery-step': 'next recovery step',
  },
  client: clientEnglish,
  view: englishView,
};

export const recoveryStrings = defineStrings('recovery', english);
