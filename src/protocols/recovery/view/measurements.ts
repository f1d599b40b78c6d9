/** Data loss (RPO) and downtime (RTO) as measured in the run, for the picture, the command line and the library. */
import { keyCount, toObject } from '#base/key-table.ts';
import { joinSentences } from '#base/prose.ts';
import { items } from '#base/sequence.ts';
import type { Tone } from '#model/panels/panels.ts';
import type { Measurements } from '#model/plugin.ts';
import type { Millis, OpId, Plain } from '#model/protocol.ts';
import { isLinkOpen } from '#model/reach.ts';
import type { NodeRecord, World } from '#model/world.ts';
import { latestOf, writtenOf } from '#protocols/shared/kit/verify/records.ts';
import { printTarget } from '#protocols/recovery/node/commands.ts';
import type { Archive, Durable, Message, ServerDurable, ServerState, State } from '#protocols/recovery/node/state.ts';
import { EMPTY_ARCHIVE, megabytesOf, timelineOf } from '#protocols/recovery/node/wal.ts';
import type { ViewStrings } from '#protocols/recovery/strings/en-view.ts';
import { missingFrom, mustSurvive, pathTo, restorableLsn, type Entry } from '#protocols/recovery/verify/history.ts';
import type { Attempt, LossCause, Observed } from '#protocols/recovery/verify/observed.ts';

export type Cluster = World<State, Message, Durable>;

const BYTES_PER_MB = 2 ** 20;

export function diskWithRole({ nodes }: Cluster, role: ServerDurable['role']): ServerDurable | undefined {
  return Object.values(nodes)
    .flatMap((record) => writtenOf(record) ?? [])
    .find((disk) => disk.role === role);
}

export const archiveIn = (world: Cluster): Archive => diskWithRole(world, 'archive')?.archive ?? EMPTY_ARCHIVE;

/** The acknowledged writes that the archive alone could not restore now. */
export function exposedWrites({ entries, tip, attempts }: Observed, world: Cluster) {
  const path = pathTo(entries, tip);
  const timeline = attempts.findLast(({ opened }) => opened !== null)?.opened!.timeline ?? 1;
  const history = path.flatMap((entry, index) =>
    entry.timeline === path[index - 1]?.timeline
      ? []
      : [{ timeline: entry.timeline, segment: entry.record.segment, lsn: index }],
  );
  const archive = archiveIn(world);
  const file = archive.histories.find((one) => timelineOf(one.history) === timeline)?.history;
  const lsn = restorableLsn(archive, file ?? (history.length > 0 ? history : [{ timeline, segment: 1, lsn: 0 }]));
  // After a loss, the current timeline is not everything that was ever acknowledged.
  const newTimeline = missingFrom(entries, tip).length > 0 ? timeline : null;
  return { hasBackup: lsn !== null, writes: path.slice(lsn ?? 0).filter(mustSurvive), newTimeline };
}

/** What the archive could restore. Its disk is of use only while another server can fetch from it. */
export function describeArchive(
  { hasBackup, writes, newTimeline }: ReturnType<typeof exposedWrites>,
  world: Cluster,
  strings: ViewStrings,
): { readonly isAvailable: boolean; readonly sentences: readonly string[] } {
  const exposure = strings.exposure(hasBackup, writes.length, newTimeline);
  const servers = Object.keys(world.nodes).filter((node) => latestOf(world.nodes[node]) !== null);
  const archive = servers.find((node) => latestOf(world.nodes[node])!.role === 'archive');
  if (archive === undefined) return { isAvailable: true, sentences: [exposure] };
  const { status } = world.nodes[archive]!;
  const isConnected = servers.some(
    (node) => node !== archive && isLinkOpen(world, node, archive) && isLinkOpen(world, archive, node),
  );
  if (status === 'up' && isConnected) return { isAvailable: true, sentences: [exposure] };
  const obstacle = strings.conclusion.archiveUnavailable(archive, status === 'up' ? 'cut off' : status);
  return { isAvailable: false, sentences: hasBackup && writes.length === 0 ? [obstacle] : [obstacle, exposure] };
}

export type Period = readonly [from: Millis, to: Millis];

export const lengthOf = (period: Period | null): Millis => (period === null ? 0 : period[1] - period[0]);

/**
 * From the recovery point until the old primary stopped, or null if no acknowledged write was lost. The recovery point is
 * the target time, or else just before the first change that was undone. Less than one tick of the clock counts as 1 ms.
 */
export function lossPeriod({ opened, target }: Attempt): Period | null {
  if (opened === null || opened.lost.length === 0) return null;
  const { lost, stoppedAt, incidentAt, keepsMistake } = opened;
  const times = [...items(lost).map((entry) => entry.at), stoppedAt];
  if (incidentAt !== null && !keepsMistake) times.push(incidentAt);
  const from = times.reduce((a, b) => Math.min(a, b), target.kind === 'time' ? target.value : Infinity);
  return [from, times.reduce((a, b) => Math.max(a, b), from + 1)];
}

/** From the crash or the mistake until a server accepts writes again, or null if service was not interrupted. */
export function downPeriod({ opened, endedAt }: Attempt): Period | null {
  return opened?.incidentAt == null ? null : [opened.incidentAt, endedAt!];
}

/** When the outage that is still in progress began. */
export function outageSince({ downSince, mistakeAt }: Observed): Millis | null {
  return downSince === null || mistakeAt === null ? (downSince ?? mistakeAt) : Math.min(downSince, mistakeAt);
}

/** Both figures are null until a server has opened without the mistake. */
export function costOf(attempt: Attempt | undefined) {
  if (attempt?.opened?.keepsMistake !== false) return { rpoMs: null, rtoMs: null };
  return { rpoMs: lengthOf(lossPeriod(attempt)), rtoMs: lengthOf(downPeriod(attempt)) };
}

export function describeAttempt(attempt: Attempt, strings: ViewStrings): string {
  const { node, result, opened, reached, problem } = attempt;
  const rows = keyCount(reached?.rows);
  if (opened === null)
    return result === 'failed'
      ? strings.attempts.failed(node, problem!, printTarget(attempt.target))
      : strings.attempts[result as 'running' | 'paused' | 'abandoned'](node, rows);
  const [loss, down] = [lengthOf(lossPeriod(attempt)), lengthOf(downPeriod(attempt))];
  return strings.attempts.opened({ node, rows, ...opened, lost: opened.lost.length, loss, down });
}

const opsOf = (writes: readonly Entry[]): readonly string[] => writes.map(({ record }) => record.op!);

/** The acknowledged writes that have no copy left or that the newest primary lacks, each with the cause of its latest loss. */
export function lostWrites({ entries, tip, era, attempts, gone }: Observed): readonly { op: OpId; cause: LossCause }[] {
  if (era === 0) return gone;
  const causes = new Map(
    attempts.flatMap(({ opened }) =>
      opened === null ? [] : opsOf(items(opened.lost)).map((op) => [op, opened.cause]),
    ),
  );
  const newest = attempts.findLast(({ opened }) => opened !== null)?.node;
  const missing = missingFrom(entries, tip).map(({ record, node, era: since }) => {
    const isSplit = since === era && node !== newest;
    return { op: record.op!, cause: isSplit ? 'two-primaries' : (causes.get(record.op!) ?? 'disk') } as const;
  });
  return [...missing, ...gone.filter(({ op }) => !missing.some((one) => one.op === op))];
}

/** The records of `lostWrites`, for the pictures. */
export function lostEntries(observed: Observed): readonly Entry[] {
  const ops = new Set(lostWrites(observed).map(({ op }) => op));
  return items(observed.entries).filter(({ acknowledged, record }) => acknowledged && ops.has(record.op!));
}

function attemptValues(attempt: Attempt): Plain {
  const { node, target, chain, result, problem, startedAt, endedAt, reached, opened } = attempt;
  return {
    server: node,
    target: printTarget(target),
    backups: chain.map(({ name }) => name),
    bytes: megabytesOf(chain) * BYTES_PER_MB,
    result,
    problem,
    startedAt,
    endedAt,
    rows: reached === null ? null : toObject(reached.rows),
    timeline: opened?.timeline ?? null,
    lostWrites: opened && opsOf(items(opened.lost)),
    lossCause: opened !== null && opened.lost.length > 0 ? opened.cause : null,
    ...costOf(attempt),
  };
}

export function measure(observed: Observed, world: Cluster, strings: ViewStrings): Measurements {
  const { attempts } = observed;
  const { backups, segments } = archiveIn(world);
  const latest = attempts.findLast(({ opened }) => opened !== null);
  const exposed = exposedWrites(observed, world);
  const rejected = items(observed.rejected);
  const since = outageSince(observed);
  const { labels } = strings.report;
  return {
    values: {
      ...costOf(latest),
      outageSince: since,
      unrestorableWrites: opsOf(exposed.writes),
      recoveries: attempts.map(attemptValues),
      backups: backups.map((backup) => {
        const { name, kind, parent } = backup;
        return { name, kind, parent: parent?.name ?? null, bytes: megabytesOf([backup]) * BYTES_PER_MB };
      }),
      segments: segments.map(({ timeline, number, records }) => ({ timeline, number, records: records.length })),
      rejectedCommands: rejected.map(({ at: time, node, command, why }) => ({ at: time, server: node, command, why })),
    },
    lines: [
      ...rejected.map((one) => ({ label: labels.rejected, text: strings.report.rejected(one) })),
      ...backups.map((one) => ({ label: labels.backup, text: strings.backup(one, megabytesOf([one])) })),
      ...attempts.map((one) => ({ label: labels.recovery, text: describeAttempt(one, strings) })),
      ...(since === null ? [] : [{ label: labels.outage, text: strings.report.outage(since) }]),
      { label: labels.archive, text: joinSentences(describeArchive(exposed, world, strings).sentences) },
    ],
  };
}

export type Role = ServerDurable['role'] | 'recovering' | 'paused';

export const TONES: { readonly [role in Role]: Tone } = {
  primary: 'leading',
  replica: 'following',
  archive: 'idle',
  spare: 'idle',
  recovering: 'learning',
  paused: 'blocked',
};

export function roleOf(server: ServerState | ServerDurable | null): Role {
  const recovery = server !== null && 'recovery' in server ? server.recovery : null;
  if (server?.role !== 'spare' || recovery === null) return server?.role ?? 'spare';
  return recovery.phase === 'paused' ? 'paused' : 'recovering';
}

export function recoveryReport(record: NodeRecord<State, Durable>): { readonly [field: string]: Plain } {
  const server = latestOf(record);
  if (server === null) return { status: record.status };
  const { db, archive } = server;
  const role = roleOf(server);
  if (role === 'spare') return { role };
  if (role === 'archive') return { role, backups: archive.backups.length, segments: archive.segments.length };
  return { role, timeline: timelineOf(db.history), xid: db.last.xid, segment: db.segment, rows: toObject(db.rows) };
}
