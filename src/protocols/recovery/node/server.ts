/** Starts a server in its role, and dispatches messages, timers and the operator's commands. */
import { withField } from '#base/copies.ts';
import { keyCount, valueAt } from '#base/key-table.ts';
import { getOwn } from '#base/own.ts';
import type { Env, Input, Millis, NodeId, Step } from '#model/protocol.ts';
import type { ClientCall, Reply } from '#protocols/shared/client/node/wire.ts';
import { handle, type Handlers } from '#protocols/shared/kit/node/handlers.ts';
import * as archive from './archive.ts';
import { onBackupStep, onBackupStored, startBackup } from './backup.ts';
import { parseOperation, type Operation } from './commands.ts';
import { lacks } from './corrections.ts';
import type { Rejection } from './notes.ts';
import * as primary from './primary.ts';
import { isRead, type Query } from './queries.ts';
import { applyReceived, onWalData, onWalReceived, resendWal } from './replication.ts';
import * as restore from './restore.ts';
import { archiveOf, booleanSetting, replicaOf } from './settings.ts';
import type { Change, Database, Message, ServerDurable, ServerState, Timer } from './state.ts';
import { ServerTurn } from './turn.ts';
import { EMPTY_ARCHIVE, EMPTY_DATABASE, timelineOf } from './wal.ts';

type Result = Step<ServerState, Message, ServerDurable>;

/** A database server that starts with an empty disk after the beginning of the run has lost its data, and is a spare. */
function firstRole(env: Env, clock: Millis): ServerDurable['role'] {
  if (env.self === archiveOf(env)) return 'archive';
  const hasRestarted = lacks(env, 'empty-disk-makes-spare') ? clock > 0 : env.restartId !== undefined;
  if (hasRestarted) return 'spare';
  return env.self === env.servers[0] ? 'primary' : env.self === replicaOf(env) ? 'replica' : 'spare';
}

export function bootServer(env: Env, disk: ServerDurable | null, clock: Millis): Result {
  const {
    role,
    db,
    archive: files,
    jobs,
  } = disk ?? { role: firstRole(env, clock), db: EMPTY_DATABASE, archive: EMPTY_ARCHIVE, jobs: 0 };
  const node = role === 'primary' && !lacks(env, 'ask-for-primary') ? env.self : env.servers[0]!;
  const known = { node, timeline: role === 'primary' ? timelineOf(db.history) : 1 };
  const memory = { backup: null, recovery: null, streams: false, primary: known, redirected: [], lastSeq: {} };
  const turn = new ServerTurn({ kind: 'server', env, role, db, archive: files, jobs, ...memory }, clock);
  if (disk === null) turn.save();
  if (role === 'primary') primary.startPrimary(turn);
  if (role === 'replica') applyReceived(turn, db.received);
  return turn.end();
}

const HANDLERS: Handlers<ServerTurn, Message, Timer> = {
  client: onClientCall,
  messages: {
    WalData: onWalData,
    WalReceived: onWalReceived,
    ArchiveSegment: archive.onArchiveSegment,
    SegmentArchived: (turn, _from, message) => primary.onSegmentArchived(turn, message),
    StoreBackup: archive.onStoreBackup,
    BackupStored: (turn, _from, message) => onBackupStored(turn, message),
    FetchBackup: archive.onFetchBackup,
    BackupFiles: (turn, _from, message) => restore.onBackupFiles(turn, message),
    BackupUnavailable: (turn, _from, message) => restore.onBackupUnavailable(turn, message),
    FetchSegment: archive.onFetchSegment,
    SegmentFile: (turn, _from, message) => restore.onSegmentFile(turn, message),
    CreateTimeline: archive.onCreateTimeline,
    TimelineCreated: (turn, _from, message) => restore.onTimelineCreated(turn, message),
    FindPrimary(turn, from) {
      const { role, db } = turn.state;
      if (role === 'primary') turn.send(from, { type: 'NewPrimary', timeline: timelineOf(db.history) });
    },
    NewPrimary({ state }, node, { timeline }) {
      state.redirected = [];
      if (timeline >= state.primary.timeline) state.primary = { node, timeline };
    },
  },
  timers: {
    'archive-timeout'(turn) {
      if (turn.state.db.open.length > 0) primary.closeSegment(turn, 'timeout');
      else primary.restartArchiveTimeout(turn);
    },
    'archive-retry': primary.archiveOldest,
    'wal-retry': resendWal,
    'apply-delay'(turn) {
      applyReceived(turn, turn.state.db.received, 1);
      turn.save();
    },
    'backup-step': onBackupStep,
    'recovery-step': restore.onRecoveryStep,
  },
};

export function stepServer(state: ServerState, input: Input<Message>): Result {
  const turn = new ServerTurn(state, input.clock);
  if (input.type === 'request') {
    const why = operate(turn, parseOperation(input.command, booleanSetting(state.env, 'unquoteNames')));
    if (why !== null) turn.note('command-rejected', { command: input.command, why });
  } else handle(turn, input, HANDLERS);
  return turn.end();
}

function operate(turn: ServerTurn, operation: Operation | null): Rejection | null {
  const { env, role, db } = turn.state;
  if (operation === null || operation.op === 'invalid') return 'invalid';
  if (archiveOf(env) === null) return 'no-archive';
  switch (operation.op) {
    case 'remove':
      return role === 'archive' ? archive.removeFile(turn, operation.removal) : 'not-archive';
    case 'restore':
      return role === 'archive' ? 'is-archive' : restore.requestRestore(turn, operation.options);
    case 'promote':
      return restore.promote(turn, operation.options);
    default:
      if (role !== 'primary') return 'not-primary';
      if (operation.op === 'backup') return startBackup(turn, operation.kind);
      if (operation.op === 'restore-point')
        primary.appendRecord(turn, { type: 'restore-point', name: operation.name }, null);
      else if (db.open.length === 0) return 'segment-empty';
      else primary.closeSegment(turn, 'operator');
      return null;
  }
}

/** The replica and a paused recovery serve reads, like a hot standby. Only a primary accepts writes. */
function onClientCall(turn: ServerTurn, _from: NodeId, call: ClientCall): void {
  if (call.type !== 'ClientRequest') return;
  const { role, db, recovery, lastSeq, env } = turn.state;
  const { client, seq } = call;
  const query = call.command as Query;
  const reply = (answer: Reply) => turn.send(client, { type: 'ClientReply', seq, ...answer });
  if (isRead(query) && (role === 'primary' || role === 'replica' || recovery?.phase === 'paused')) {
    const result = 'key' in query ? (valueAt(db.rows, query.key) ?? null) : keyCount(db.rows);
    return reply({ status: 'ok', result });
  }
  if (role !== 'primary') {
    const { node } = turn.state.primary;
    if (!lacks(env, 'ask-for-primary')) checkPrimary(turn, client);
    if (node !== env.self) return reply({ status: 'redirect', leader: node });
    return reply(recovery === null ? { status: 'redirect', leader: null } : { status: 'busy' });
  }
  const logged = lacks(env, 'logged-writes-run-once') ? 0 : (getOwn(db.written, client) ?? 0);
  const isDuplicate = seq <= Math.max(logged, getOwn(lastSeq, client) ?? 0);
  if (isDuplicate) return;
  turn.state.lastSeq = withField(lastSeq, client, seq);
  primary.appendRecord(turn, changeOf(query, db), `${client}.${seq}`);
  turn.send(client, { type: 'ClientReply', seq, status: 'ok', result: null });
}

/** A client that comes back may be waiting for a server that is no longer the primary. */
function checkPrimary(turn: ServerTurn, client: NodeId): void {
  const { env, redirected } = turn.state;
  if (redirected.includes(client)) turn.sendAll(env.servers, { type: 'FindPrimary' });
  else turn.state.redirected = [...redirected, client];
}

function changeOf(query: Query, { rows }: Database): Change {
  if (!('key' in query)) return { type: 'delete-all' };
  const { key } = query;
  if (!('value' in query)) return { type: 'delete', key };
  return { type: 'put', key, value: (query.op === 'append' ? (valueAt(rows, key) ?? '') : '') + query.value };
}
