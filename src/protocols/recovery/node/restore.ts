/** Point-in-time recovery: copy a backup, replay the archived log up to the target, and open on a new timeline. */
import { keyCount, tableOf } from '#base/key-table.ts';
import { printTarget } from './commands.ts';
import { lacks } from './corrections.ts';
import type { Rejection } from './notes.ts';
import { startPrimary } from './primary.ts';
import { booleanSetting, numberSetting, RESEND_MS } from './settings.ts';
import { TIMERS, type Message, type MessageOf, type Recovery, type RecoveryEnd } from './state.ts';
import type { RecoveryProblem, RestoreOptions, Segment, WalRecord } from './state.ts';
import type { ServerTurn } from './turn.ts';
import { applyRecord, combineBackups, EMPTY_DATABASE, findSegment, megabytesOf } from './wal.ts';
import { stopAt, targetBeforeDelete, timelineOf } from './wal.ts';

function update(turn: ServerTurn, changes: Partial<Recovery>): void {
  turn.state.recovery = { ...turn.state.recovery!, ...changes };
}

/** Sends a request to the archive, and repeats it until it is answered. */
function ask(turn: ServerTurn, phase: Recovery['phase'], request: Message): void {
  update(turn, { phase, request });
  turn.sendToArchive(request);
  turn.setTimer('recovery-step', RESEND_MS);
}

function work(turn: ServerTurn, changes: Partial<Recovery>, duration: number): void {
  update(turn, { ...changes, request: null });
  turn.setTimer('recovery-step', Math.max(1, duration));
}

/** False for a response that is late or duplicated. */
const awaits = ({ state: { recovery } }: ServerTurn, phase: Recovery['phase'], id: string): boolean =>
  recovery?.id === id && recovery.phase === phase;

const rowCount = (turn: ServerTurn): number => keyCount(turn.state.db.rows);

function beginRecovery(turn: ServerTurn, options: RestoreOptions): string {
  const { history } = turn.state.db;
  const id = turn.createJobId();
  turn.state.recovery = {
    id,
    phase: 'requested',
    options,
    chain: [],
    follows: history,
    reads: timelineOf(history),
    isConsistent: true,
    local: [],
    segment: null,
    request: null,
    end: null,
  };
  return id;
}

function discardRestoredData({ state }: ServerTurn): void {
  state.db = { ...EMPTY_DATABASE, unarchived: lacks(state.env, 'kept-wal-stays') ? [] : state.db.unarchived };
}

/** A new restore replaces one that is in progress or paused. */
export function requestRestore(turn: ServerTurn, options: RestoreOptions): Rejection | null {
  const { role, recovery } = turn.state;
  if (role === 'replica' && recovery?.phase === 'promoting') return 'promotion-in-progress';
  if (role === 'spare') discardRestoredData(turn);
  ask(turn, 'requested', { type: 'FetchBackup', id: beginRecovery(turn, options), options });
  return null;
}

export function onBackupUnavailable(turn: ServerTurn, { id, problem }: MessageOf<'BackupUnavailable'>): void {
  if (awaits(turn, 'requested', id)) fail(turn, problem);
}

/** The server erases its data only now, when it knows that there is a backup to restore. */
export function onBackupFiles(turn: ServerTurn, { id, chain, history, target }: MessageOf<'BackupFiles'>): void {
  if (!awaits(turn, 'requested', id)) return;
  const { db, env, recovery } = turn.state;
  const options = { ...recovery!.options, target };
  const { wal, start } = chain.at(-1)!;
  const closed = options.keepsWal ? db.unarchived : [];
  const open = { timeline: timelineOf(db.history), number: db.segment, records: db.open, isOpen: true as const };
  const kept = options.keepsWal && db.open.length > 0 ? [open, ...closed] : closed;
  const unarchived = lacks(env, 'kept-wal-stays') ? closed : kept;
  const local = [...kept, ...wal];
  for (const timer of TIMERS) turn.cancelTimer(timer);
  Object.assign(turn.state, { role: 'spare', db: { ...EMPTY_DATABASE, unarchived }, backup: null, streams: false });
  turn.save();
  const megabytes = megabytesOf(chain);
  turn.note('restore-started', { chain: chain.map(({ name }) => name), megabytes, target: printTarget(target) });
  const plan = { options, chain, follows: history, reads: timelineOf(start.history), local };
  work(turn, { phase: 'copying', ...plan }, megabytes * numberSetting(env, 'copyTime'));
}

export function onRecoveryStep(turn: ServerTurn): void {
  const { recovery } = turn.state;
  if (recovery?.request != null) ask(turn, recovery.phase, recovery.request);
  else if (recovery?.phase === 'copying') installBackup(turn, recovery);
  else if (recovery?.phase === 'replaying') replaySegment(turn, recovery.segment!);
}

/** The copied rows are a mixture of old and new until the log has been replayed to the end of the backup. */
function installBackup(turn: ServerTurn, { chain, options }: Recovery): void {
  const { id, name, kind, start, end, wal, written = {} } = chain.at(-1)!;
  const skipsLog = !turn.follows('replay-backup-log') && wal.length > 0;
  const log = skipsLog ? { ...start, last: end, segment: end.segment + 1 } : start;
  const lastBackup = kind === 'snapshot' ? null : { id, name, lsn: start.last.lsn };
  turn.state.db = { ...turn.state.db, ...log, rows: tableOf(combineBackups(chain)), written, lastBackup };
  update(turn, { isConsistent: log.last.id === end.id });
  turn.note('backup-restored', { rows: rowCount(turn) });
  if (options.target.kind !== 'immediate' || log.last.id !== end.id) fetchSegment(turn, firstSegment(turn));
  else endReplay(turn, kind === 'snapshot' ? 'snapshot' : 'target');
}

/** A timeline that begins at the backup's last record may continue a segment that the backup's timeline had closed. */
function firstSegment({ state: { env, db, recovery } }: ServerTurn): number {
  if (lacks(env, 'replay-from-fork-segment')) return db.segment;
  const forks = recovery!.follows.filter(({ timeline, lsn }) => timeline > recovery!.reads && lsn === db.last.lsn);
  return Math.min(db.segment, ...forks.map(({ segment }) => segment));
}

function fetchSegment(turn: ServerTurn, number = turn.state.db.segment): void {
  const { id } = turn.state.recovery!;
  ask(turn, 'fetching', { type: 'FetchSegment', id, number, history: timelinesAhead(turn) });
}

/** Replay never returns to a timeline that is older than the last segment that it has read. */
function timelinesAhead({ state: { recovery } }: ServerTurn): Recovery['follows'] {
  return recovery!.follows.filter(({ timeline }) => timeline >= recovery!.reads);
}

/** A missing segment looks like the end of the log. PostgreSQL does not look for later ones, and gives no warning. */
export function onSegmentFile(turn: ServerTurn, { id, number, segment, later }: MessageOf<'SegmentFile'>): void {
  const { recovery, env, db } = turn.state;
  if (!awaits(turn, 'fetching', id) || (recovery!.request as MessageOf<'FetchSegment'>).number !== number) return;
  const found = findSegment([...recovery!.local, ...(segment === null ? [] : [segment])], timelinesAhead(turn), number);
  if (found !== null) {
    const duration = recordsToReplay(turn, found).records.length * numberSetting(env, 'replayTime');
    return work(turn, { phase: 'replaying', segment: found }, duration);
  }
  if (number < db.segment) return fetchSegment(turn);
  if (later === null) return endReplay(turn, 'end-of-log');
  if (turn.follows('stop-at-gap')) return endReplay(turn, 'gap');
  turn.note('segment-skipped', { segment: number, later });
  fetchSegment(turn, later);
}

/** The records of the segment that come before the target. `end` is null if replay continues with the next segment. */
function recordsToReplay(
  turn: ServerTurn,
  segment: Pick<Segment, 'records'>,
): { readonly records: readonly WalRecord[]; readonly end: RecoveryEnd | null } {
  const { last } = turn.state.db;
  const { options, chain } = turn.state.recovery!;
  const records = segment.records.filter(({ lsn }) => lsn > last.lsn);
  // As in PostgreSQL, a record that does not point back to the previous one ends the log.
  const continues = records.length > 0 ? records[0]!.prev === last.id : segment.records.at(-1)?.id === last.id;
  if (!continues && turn.follows('stop-at-gap')) return { records: [], end: 'end-of-log' };
  for (const [index, record] of records.entries()) {
    const isReached = options.target.kind === 'immediate' && record.id === chain.at(-1)?.end.id;
    const stop = isReached ? 'after' : stopAt(options.target, record);
    if (stop !== null) return { records: records.slice(0, stop === 'after' ? index + 1 : index), end: 'target' };
  }
  return { records, end: null };
}

function replaySegment(turn: ServerTurn, segment: Segment): void {
  const { records, end } = recordsToReplay(turn, segment);
  const { chain, isConsistent, reads } = turn.state.recovery!;
  const { timeline, number } = segment;
  const { db } = turn.state;
  // A timeline that begins in a reopened segment needs a copy of the records that the backup already had.
  if (number < db.segment && records.length > 0)
    turn.state.db = { ...db, segment: number, open: segment.records.filter(({ lsn }) => lsn <= db.last.lsn) };
  turn.state.db = records.reduce(applyRecord, turn.state.db);
  update(turn, {
    isConsistent: isConsistent || records.some(({ id }) => id === chain.at(-1)!.end.id),
    reads: end === 'end-of-log' ? reads : timeline,
    segment: null,
  });
  turn.note('segment-replayed', { timeline, segment: number, records: records.length });
  if (end !== null || segment.isOpen === true) return endReplay(turn, end ?? 'end-of-log');
  turn.state.db = { ...turn.state.db, segment: number + 1, open: [] };
  fetchSegment(turn);
}

function endReplay(turn: ServerTurn, end: RecoveryEnd): void {
  const { env, db, recovery } = turn.state;
  const { options, isConsistent } = recovery!;
  const ranOut = end === 'gap' || end === 'end-of-log';
  if (end === 'gap' && booleanSetting(env, 'strictRecovery')) return fail(turn, 'gap');
  if (ranOut && options.target.kind !== 'latest') return fail(turn, 'target-not-reached');
  if (!isConsistent) return fail(turn, 'not-consistent');
  update(turn, { end });
  turn.note('replay-ended', { end, xid: db.last.xid, rows: rowCount(turn) });
  const action = options.action ?? env.config['recovery_target_action'];
  if (ranOut || end === 'replica' || action === 'promote') return createTimeline(turn);
  update(turn, { phase: 'paused', request: null });
  turn.cancelTimer('recovery-step');
  turn.note('recovery-paused', { rows: rowCount(turn) });
}

function fail(turn: ServerTurn, problem: RecoveryProblem): void {
  turn.note('recovery-failed', { problem, target: printTarget(turn.state.recovery!.options.target) });
  turn.state.recovery = null;
  if (turn.state.role === 'spare') discardRestoredData(turn);
  turn.cancelTimer('recovery-step');
}

/** Ends a paused recovery, or promotes the replica. Without a target, a replica applies everything, despite its delay. */
export function promote(turn: ServerTurn, options: RestoreOptions): Rejection | null {
  const { role, db, recovery } = turn.state;
  if (recovery?.phase === 'paused' && options.target.kind === 'latest') {
    createTimeline(turn);
    return null;
  }
  if (role !== 'replica' || recovery !== null) return 'nothing-to-promote';
  const target = options.target.kind === 'before-delete' ? targetBeforeDelete(db.received) : options.target;
  const isAhead = (one: WalRecord) => stopAt(target!, one) !== null;
  if (target === null || (!['latest', 'immediate'].includes(target.kind) && !db.received.some(isAhead)))
    return 'target-not-received';
  beginRecovery(turn, { ...options, target });
  const { records } = recordsToReplay(turn, { records: target.kind === 'immediate' ? [] : db.received });
  turn.state.db = { ...records.reduce(applyRecord, db), received: [] };
  turn.cancelTimer('apply-delay');
  endReplay(turn, 'replica');
  return null;
}

function createTimeline(turn: ServerTurn): void {
  const { db, recovery } = turn.state;
  const { id, follows, reads } = recovery!;
  const { lsn } = db.last;
  const parent = follows.filter((fork) => fork.timeline <= reads && fork.lsn <= lsn);
  ask(turn, 'promoting', { type: 'CreateTimeline', id, after: timelineOf(follows), parent, segment: db.segment, lsn });
}

/** The new timeline's first segment starts with a copy of the records that were replayed from the old one. */
export function onTimelineCreated(turn: ServerTurn, { id, history }: MessageOf<'TimelineCreated'>): void {
  if (!awaits(turn, 'promoting', id)) return;
  const { env, db } = turn.state;
  const timeline = timelineOf(history);
  const primary = { node: env.self, timeline };
  const unarchived = db.unarchived.filter(({ isOpen }) => isOpen !== true);
  Object.assign(turn.state, { role: 'primary', db: { ...db, history, unarchived }, recovery: null, primary });
  turn.cancelTimer('recovery-step');
  turn.save();
  turn.note('promoted', { timeline, rows: rowCount(turn) });
  turn.sendAll(env.servers, { type: 'NewPrimary', timeline });
  startPrimary(turn);
}
