/** Follows the servers' disks and recoveries. It reads disks, not notes, because a crash can come between the two. */
import { withLast } from '#base/copies.ts';
import { EMPTY_TABLE } from '#base/key-table.ts';
import { append, at, replace, sequence } from '#base/sequence.ts';
import { diskFaultIn } from '#model/cause.ts';
import type { Observer } from '#model/property.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';
import { mayRemoveCopy } from '#protocols/shared/kit/verify/copies.ts';
import { memoryOf, recordChange, writtenOf } from '#protocols/shared/kit/verify/records.ts';
import { parseOperation } from '#protocols/recovery/node/commands.ts';
import type { NoteParams } from '#protocols/recovery/node/notes.ts';
import { isRead } from '#protocols/recovery/node/queries.ts';
import { booleanSetting } from '#protocols/recovery/node/settings.ts';
import type {
  Archive,
  Backup,
  Database,
  Durable,
  Message,
  Recovery,
  RestoreOptions,
  Segment,
  ServerDurable,
  ServerState,
  State,
} from '#protocols/recovery/node/state.ts';
import { applyChange, isOnHistory, timelineOf } from '#protocols/recovery/node/wal.ts';
import { writesWithoutCopy } from './copies.ts';
import { findEntry, followsGap, indexOfRecord, isMistake, missingFrom, pathTo, type Entry } from './history.ts';
import type { Attempt, LossCause, News, Observed } from './observed.ts';
import { isAtTarget, mayLackBackup } from './targets.ts';

type Event = Moment<State, Message, Durable>;
type Cluster = World<State, Message, Durable>;

export const recoveryObserver: Observer<State, Message, Durable, Observed> = {
  initial: ({ servers }) => ({
    entries: sequence(),
    primary: servers[0]!,
    tip: -1,
    era: 0,
    downSince: null,
    mistakeAt: null,
    attempts: [],
    erased: null,
    gone: [],
    backups: [],
    removed: { segments: [], history: false },
    rejected: sequence(),
    news: null,
  }),
  observe(before, moment, was) {
    let observed = before.news === null ? before : { ...before, news: null };
    const change = recordChange(moment, was);
    if (change === null) observed = observeReplies(observed, moment, was);
    else {
      observed = observeRecovery(observed, moment, was);
      const [old, disk] = [writtenOf(change.before), writtenOf(change.after)];
      if (old !== null && old !== disk) observed = observeDisk(observed, moment, old, disk);
    }
    observed = observeCopies(observeFetch(observed, moment, was), moment);
    const rejection = moment.choice?.type === 'deliver' ? undefined : noteIn(moment, 'command-rejected');
    const { nodes, now } = moment.world;
    if (rejection !== undefined)
      observed = { ...observed, rejected: append(observed.rejected, { ...rejection, node: moment.node!, at: now }) };
    const primary = nodes[observed.primary]!;
    const isServing = primary.boots === 0 || (primary.status === 'up' && memoryOf(primary)?.role === 'primary');
    return isServing === (observed.downSince === null) ? observed : { ...observed, downSince: isServing ? null : now };
  },
};

function noteIn<N extends keyof NoteParams>({ effects }: Event, name: N): NoteParams[N] | undefined {
  const effect = effects.find((one) => one.type === 'note' && one.note === name);
  return effect?.type === 'note' ? (effect.with as unknown as NoteParams[N]) : undefined;
}

const withNews = (observed: Observed, news: News): Observed => ({ ...observed, news: { ...observed.news, ...news } });

function findAttempt({ attempts }: Observed, id: string): Attempt | undefined {
  return attempts.findLast((one) => one.id === id);
}

function withAttempt(observed: Observed, attempt: Attempt): Observed {
  const index = observed.attempts.findLastIndex(({ id }) => id === attempt.id);
  const attempts = index < 0 ? withLast(observed.attempts, attempt) : observed.attempts.with(index, attempt);
  return { ...observed, attempts };
}

/** A write can already be lost when its acknowledgement arrives, or be acknowledged by a primary that was replaced. */
function observeReplies(observed: Observed, { node, effects }: Event, was: Cluster): Observed {
  const reply = effects.find((effect) => effect.type === 'reply');
  const client = reply?.outcome === 'ok' ? was.nodes[node!]!.state : null;
  if (client?.kind !== 'client' || isRead(client.current!.command)) return observed;
  const index = findEntry(observed.entries, ({ record }) => record.op === reply!.op);
  if (index < 0) return withNews(observed, { unlogged: reply!.op });
  const entry = { ...at(observed.entries, index)!, acknowledged: true };
  const next = { ...observed, entries: replace(observed.entries, index, entry), news: { acknowledged: true as const } };
  const isRecent = entry.era === observed.era;
  if ((isRecent && entry.node === observed.primary) || missingFrom(next.entries, next.tip, [entry]).length === 0)
    return next;
  const attempt = observed.attempts.findLast(({ opened }) => opened !== null);
  const opened = attempt?.opened ?? null;
  const cause = entry.node !== observed.primary && isRecent ? 'two-primaries' : (opened?.cause ?? 'disk');
  const lost = withNews(next, { loss: { node: observed.primary, writes: [entry], cause } });
  if (opened === null) return lost;
  const first = opened.lost.length === 0 ? cause : opened.cause;
  return withAttempt(lost, { ...attempt!, opened: { ...opened, cause: first, lost: append(opened.lost, entry) } });
}

function observeRecovery(before: Observed, moment: Event, was: Cluster): Observed {
  const { node, world } = moment;
  const state = memoryOf(world.nodes[node!]);
  const [old, recovery] = [memoryOf(was.nodes[node!])?.recovery ?? null, state?.recovery ?? null];
  if (old === recovery) return before;
  let observed = before;
  if (old !== null && old.id !== recovery?.id) {
    const problem = noteIn(moment, 'recovery-failed')?.problem ?? null;
    const ended: Attempt = {
      ...findAttempt(observed, old.id)!,
      endedAt: world.now,
      problem,
      result: problem ? 'failed' : 'abandoned',
    };
    const disk = writtenOf(world.nodes[node!]);
    if (old.phase === 'promoting' && disk?.role === 'primary') return observeOpening(observed, ended, disk.db);
    const isAvoidable = problem !== null && couldContinue(observed, ended, moment, memoryOf(was.nodes[node!])!);
    observed = withAttempt(problem === null ? observed : withNews(observed, { finished: ended, isAvoidable }), ended);
  }
  return recovery === null ? observed : observeProgress(observed, moment, state!, recovery);
}

/** Records a recovery that has begun or advanced. */
function observeProgress(observed: Observed, moment: Event, state: ServerState, recovery: Recovery): Observed {
  const { node, world } = moment;
  const { id, options, chain, phase, end } = recovery;
  const known = findAttempt(observed, id);
  const { last, rows } = state.db;
  const archived = known?.archived ?? segmentsIn(world);
  const asked = known?.asked ?? optionsIn(moment, state) ?? options;
  const isPremature = () =>
    end === 'end-of-log' || end === 'gap'
      ? hasNextRecord(archived, moment, recovery, state.db)
      : chain.length > 0 && !isAtTarget(observed.entries, { asked, chain }, indexOfRecord(observed.entries, last.id));
  const attempt: Attempt = {
    ...(known ?? { id, node: node!, archived, startedAt: world.now, endedAt: null, problem: null, opened: null }),
    asked,
    stored: known?.stored ?? backupsIn(world),
    target: options.target,
    chain,
    result: phase === 'paused' ? 'paused' : 'running',
    reached:
      known?.reached ??
      (end === null ? null : { tip: indexOfRecord(observed.entries, last.id), rows, end, isPremature: isPremature() }),
  };
  if (attempt.reached === (known?.reached ?? null)) return withAttempt(observed, attempt);
  const paused = phase === 'paused' ? { finished: attempt } : {};
  return withNews(withAttempt(observed, attempt), { replayed: attempt, ...paused, ...mistakeNews(observed, attempt) });
}

function optionsIn({ choice }: Event, { env }: ServerState): RestoreOptions | null {
  const operation =
    choice?.type === 'request' ? parseOperation(choice.command, booleanSetting(env, 'unquoteNames')) : null;
  return operation?.op === 'restore' ? operation.options : null;
}

/** `state` is the server's state before the recovery failed. */
function couldContinue({ backups }: Observed, failed: Attempt, moment: Event, { recovery, db }: ServerState): boolean {
  if (recovery!.phase === 'fetching')
    return failed.problem !== 'not-consistent' && hasNextRecord(failed.archived, moment, recovery!, db);
  const kept = backupsIn(moment.world).filter(({ id }) => failed.stored.some((one) => one.id === id));
  return !mayLackBackup(
    failed,
    failed.problem!,
    kept,
    backups.map(({ backup }) => backup),
  );
}

const backupsIn = ({ nodes }: Cluster): readonly Backup[] =>
  Object.values(nodes).flatMap((record) => writtenOf(record)?.archive.backups ?? []);

const segmentsIn = ({ nodes }: Cluster): readonly Segment[] =>
  Object.values(nodes).flatMap((record) => writtenOf(record)?.archive.segments ?? []);

/** Whether the recovery has just received the next record of its timeline, or could have had it from the archive. */
function hasNextRecord(
  archived: readonly Segment[],
  { packet, world }: Event,
  { follows }: Recovery,
  db: Database,
): boolean {
  // After a history file is removed, a later timeline reuses its number, but not its earlier segments.
  const fork = follows.at(-1)!;
  // Replay goes back to a closed segment only if the history leaves the backup's timeline there.
  const leavesTimeline = !isOnHistory(follows, timelineOf(db.history), db.last.lsn + 1);
  const isNext = ({ timeline, number, records }: Segment) =>
    timeline === fork.timeline &&
    number >= fork.segment &&
    (number === db.segment || (number < db.segment && leavesTimeline)) &&
    records.some(({ prev }) => prev === db.last.id);
  const received = packet?.message.type === 'SegmentFile' ? packet.message.segment : null;
  if (received !== null && isNext(received)) return true;
  return archived.some(isNext) && segmentsIn(world).some(isNext);
}

function mistakeNews({ entries, mistakeAt }: Observed, { node, reached }: Attempt): News {
  const xid = pathTo(entries, reached!.tip).find(isMistake)?.record.xid ?? null;
  return xid === null && mistakeAt === null ? {} : { mistake: { node, xid, isReplica: reached!.end === 'replica' } };
}

/** Continues the history at another entry, and returns the acknowledged writes that this drops. */
function moveTip(observed: Observed, primary: NodeId, tip: number): readonly [Observed, readonly Entry[]] {
  const { entries, era } = observed;
  const mistakeAt = pathTo(entries, tip).find(isMistake)?.at ?? null;
  return [
    { ...observed, primary, tip, era: era + 1, mistakeAt, erased: null },
    missingFrom(entries, tip, pathTo(entries, observed.tip)),
  ];
}

const isArchived = ({ archived }: Attempt, write: Entry | undefined): boolean =>
  archived.some(({ records }) => records.some(({ id }) => id === write?.record.id));

function observeOpening(before: Observed, ended: Attempt, db: Database): Observed {
  const { node, reached } = ended;
  const { tip, end, isPremature } = reached!;
  const [observed, writes] = moveTip(before, node, tip);
  const isElsewhere = tip >= 0 && !pathTo(before.entries, before.tip).includes(at(before.entries, tip)!);
  // With a reused timeline number, the archive can have the next write on a timeline to which the backup does not lead.
  const isUnreachable = end === 'end-of-log' && !isPremature && before.removed.history && isArchived(ended, writes[0]);
  const cause: LossCause = isElsewhere || isUnreachable ? 'other-timeline' : isPremature ? 'not-replayed' : end;
  const incidents = [before.downSince, before.mistakeAt].filter((time) => time !== null);
  const opened = {
    timeline: timelineOf(db.history),
    incidentAt: incidents.length === 0 ? null : Math.min(...incidents),
    stoppedAt: before.downSince ?? ended.endedAt!,
    lost: writes.reduce(append<Entry>, sequence<Entry>()),
    cause,
    keepsMistake: observed.mistakeAt !== null,
  };
  const finished: Attempt = { ...ended, result: 'opened', opened };
  return withNews(withAttempt(observed, finished), {
    finished,
    ...(writes.length === 0 ? {} : { loss: { node, writes, cause } }),
  });
}

function observeDisk(observed: Observed, moment: Event, old: ServerDurable, disk: ServerDurable | null): Observed {
  const node = moment.node!;
  if (old.role === 'archive')
    return disk === null || disk.archive === old.archive
      ? observed
      : observeArchive(observed, moment, old.archive, disk.archive);
  if (old.role !== 'primary') return observed;
  if (disk?.role !== 'primary')
    return node === observed.primary ? { ...observed, erased: diskFaultIn(moment) } : observed;
  const { last, history } = disk.db;
  if (last.id === old.db.last.id) return observed;
  if (last.prev !== old.db.last.id || !moment.effects.some(({ type }) => type === 'persist' || type === 'write')) {
    if (node !== observed.primary) return observed;
    const [next, writes] = moveTip(observed, node, indexOfRecord(observed.entries, last.id));
    return writes.length === 0 ? next : withNews(next, { loss: { node, writes, cause: 'disk' } });
  }
  const { entries, era, mistakeAt } = observed;
  const parent = indexOfRecord(entries, last.prev);
  const rows = applyChange(at(entries, parent)?.rows ?? EMPTY_TABLE, last.change);
  const { now } = moment.world;
  const entry = { record: last, parent, rows, timeline: timelineOf(history), at: now, node, era, acknowledged: false };
  const next = append(entries, entry);
  if (node !== observed.primary) return { ...observed, entries: next };
  return { ...observed, entries: next, tip: entries.length, mistakeAt: mistakeAt ?? (isMistake(entry) ? now : null) };
}

/** The primary's disk has all its writes. Once that disk is erased or restored over, any event can remove the last copy. */
function observeCopies(observed: Observed, moment: Event): Observed {
  const { primary, erased, gone, news } = observed;
  const record = moment.world.nodes[primary]!;
  if (writtenOf(record)?.role === 'primary' || !mayRemoveCopy(moment)) return observed;
  const writes = writesWithoutCopy(observed, moment.world).filter(
    (entry) => !gone.some(({ op }) => op === entry.record.op),
  );
  if (writes.length === 0) return observed;
  const fault = diskFaultIn(moment) ?? erased;
  const cause = fault === null ? 'end-of-log' : 'disk';
  const next: Observed = {
    ...observed,
    gone: [...gone, ...writes.map((entry) => ({ op: entry.record.op!, cause }) as const)],
  };
  return news?.loss === undefined ? withNews(next, { loss: { node: primary, writes, cause, fault } }) : next;
}

/** A recovery cannot be blamed for a segment that was missing when it asked, even if that is archived again later. */
function observeFetch(observed: Observed, { packet }: Event, was: Cluster): Observed {
  const request = packet?.message;
  if (request?.type !== 'FetchSegment') return observed;
  const attempt = findAttempt(observed, request.id);
  if (attempt?.endedAt !== null) return observed;
  const isAvailable = ({ timeline, number }: Segment): boolean =>
    number !== request.number || segmentsIn(was).some((one) => one.timeline === timeline && one.number === number);
  return withAttempt(observed, { ...attempt, archived: attempt.archived.filter(isAvailable) });
}

function observeArchive(before: Observed, { choice, effects, world }: Event, old: Archive, archive: Archive): Observed {
  const isRemoval = choice?.type !== 'deliver' && choice?.type !== 'restart' && effects.length > 0;
  let observed = before;
  if (archive.backupsTaken > old.backupsTaken && archive.backups.length > old.backups.length)
    observed = { ...observed, backups: withLast(observed.backups, { backup: archive.backups.at(-1)!, at: world.now }) };
  if (isRemoval && archive.histories !== old.histories)
    observed = { ...observed, removed: { ...observed.removed, history: true } };
  if (archive.segments === old.segments) return observed;
  if (isRemoval) {
    const { number } = old.segments.find((segment, index) => segment !== archive.segments[index])!;
    observed = { ...observed, removed: { ...observed.removed, segments: withLast(observed.removed.segments, number) } };
    const leavesGap = archive.segments.some((one) => one.number === number + 1 && followsGap(archive, one));
    return leavesGap
      ? withNews(observed, { archived: true, gap: { segment: number, cause: 'removed-file' } })
      : observed;
  }
  if (choice?.type !== 'deliver') return observed;
  const added = archive.segments.at(-1)!;
  const { timeline, number } = added;
  if (archive.segments.length === old.segments.length)
    return withNews(observed, { archived: true, overwritten: { timeline, segment: number } });
  if (!followsGap(archive, added)) return withNews(observed, { archived: true });
  const isFirst = timeline > 1 && !old.segments.some((one) => one.timeline === timeline && one.number < number);
  const wasRemoved = observed.removed.segments.includes(number - 1) || observed.removed.history;
  const cause = wasRemoved ? 'removed-file' : isFirst ? 'unarchived-parent' : null;
  return withNews(observed, { archived: true, gap: { segment: number - 1, cause } });
}
