/** The primary's side of replication: streaming the log, helping replicas catch up, and trimming the log. */
import { withField } from '#base/copies.ts';
import { flattened } from '#base/key-table.ts';
import type { NodeId } from '#model/protocol.ts';
import { addEntry } from './commit.ts';
import { lacks } from './corrections.ts';
import { commonIndex, compacted, entriesBetween, lastIndex, locate, offsetAt } from './log.ts';
import type { MessageOf } from './messages.ts';
import type { ServerNotes } from './notes.ts';
import type { Blocked, Entry, Log, Peer, ServerState } from './state.ts';
import { compactTo, storeAt, syncAll } from './storage.ts';
import type { ServerTurn } from './turn.ts';

/** The log keeps at least this many entries that every replica already has. This only saves the lab's memory. */
const SPARE_ENTRIES = 64;

const NO_ENTRIES: readonly Entry[] = [];

function changePeer({ state }: ServerTurn, id: NodeId, change: Partial<Peer>): void {
  state.peers = withField(state.peers, id, { ...state.peers[id]!, ...change });
}

/** Sends the entries that are ready to all connected replicas. With `always`, it sends a heartbeat if there are none. */
export function stream(turn: ServerTurn, always: boolean): void {
  const { state } = turn;
  const { log, sent, epoch, majority, peers } = state;
  const ready = state.policy.sendsAfterSync ? state.synced : lastIndex(log);
  if (ready <= sent && !always) return;
  const entries = ready > sent ? entriesBetween(log, sent, ready) : NO_ENTRIES;
  state.sent = Math.max(sent, ready);
  const message = { type: 'Append', epoch, entries, base: log.base.index, majority } as const;
  for (const id in peers) if (peers[id]!.connected) turn.send(id, message);
}

/** PostgreSQL ends its log with a checkpoint. A standby that is promoted without it has diverged from this server. */
export function logShutdown(turn: ServerTurn): void {
  const index = addEntry(turn, null, null);
  syncAll(turn);
  turn.note('shutdown-logged', { index });
  stream(turn, false);
}

export function onAck(turn: ServerTurn, from: NodeId, { received, synced, applied }: MessageOf<'Ack'>): void {
  const { state } = turn;
  if (state.peers[from]?.connected !== true) return;
  state.peers = withField(state.peers, from, { connected: true, heard: turn.clock, received, synced, applied });
}

export function loseReplica(turn: ServerTurn, replica: NodeId, timedOut: boolean): void {
  if (turn.state.peers[replica]?.connected !== true) return;
  changePeer(turn, replica, { connected: false });
  turn.note('replica-lost', { replica, timedOut });
}

/** Tells the members that are not connected, and the monitor, that this server is the primary. */
export function announce(turn: ServerTurn): void {
  const { peers, epoch, primary } = turn.state;
  for (const id in peers) if (!peers[id]!.connected) turn.send(id, { type: 'Announce', epoch, primary });
  pingMonitor(turn);
}

export function pingMonitor(turn: ServerTurn): void {
  const { epoch, policy } = turn.state;
  if (policy.monitor !== null) turn.send(policy.monitor, { type: 'Ping', epoch, sent: turn.clock });
}

export function sendHeartbeats(turn: ServerTurn): void {
  const { peers, policy } = turn.state;
  announce(turn);
  for (const id in peers)
    if (turn.clock - peers[id]!.heard >= (policy.senderTimeout ?? Infinity)) loseReplica(turn, id, true);
  stream(turn, true);
  remindClients(turn);
}

/** A client that has missed the promotion would otherwise stay with the old primary. */
function remindClients(turn: ServerTurn): void {
  const { env, epoch, primary } = turn.state;
  if (lacks(env, 'clients-track-primary')) return;
  if (epoch > 1 && turn.host.changes === null) turn.sendAll(env.clients, { type: 'Announce', epoch, primary });
}

type Follow = MessageOf<'Follow'>;
type CopyReason = ServerNotes['sends-snapshot']['why'];

/** Answers a replica that wants to follow: with the missing part of the log, with a full copy, or not at all. */
export function admitReplica(turn: ServerTurn, to: NodeId, follow: Follow): void {
  const { state } = turn;
  const { attempt, history, received } = follow;
  const { log, epoch, primary, sent } = state;
  const after = turn.obeys('check-divergence') ? commonIndex(log, history, received) : Math.min(received, sent);
  const plan = catchUpPlan(state, follow, after);
  if ('reject' in plan) {
    changePeer(turn, to, { connected: false, heard: turn.clock });
    return turn.send(to, { type: 'Reject', epoch, attempt, why: plan.reject, primary });
  }
  if (plan.copy === null) {
    const entries = entriesBetween(log, after, sent);
    const bytes = offsetAt(log, sent) - offsetAt(log, after);
    turn.note('sends-log', { to, after, entries: entries.length, bytes });
    const needsBase = state.policy.rejoin === 'continue' && after < follow.base;
    const base = needsBase && {
      base: { index: after, offset: offsetAt(log, after), store: flattened(storeAt(turn, after)) },
    };
    turn.send(to, { type: 'CatchUp', epoch, attempt, after, entries, bytes, ...base });
  } else sendSnapshot(turn, to, attempt, plan.copy);
  changePeer(turn, to, { connected: true, heard: turn.clock, received: 0, synced: 0, applied: 0 });
}

/** `common` is the last entry that both logs have. A replica can drop later entries easily unless it has applied them. */
function catchUpPlan(
  state: ServerState,
  follow: Follow,
  common: number,
): { readonly reject: Blocked } | { readonly copy: CopyReason | null } {
  const { rejoin, copiesAutomatically, strictRejoin } = state.policy;
  const { repair, base, received, applied } = follow;
  if (repair === 'rebuild' || repair === 'no-position') return { copy: repair };
  if (common < applied && rejoin === 'continue') {
    if (hasForgotten(state, follow)) return { reject: 'diverged' };
  } else if (common < applied) {
    if (rejoin === 'stop' && repair === null) return { reject: 'diverged' };
    if (rejoin === 'stop' && common < base && strictRejoin) return { reject: 'rewind-failed' };
    if (rejoin === 'full-copy' || common < base) return { copy: 'diverged' };
  }
  if (common >= state.log.base.index) return { copy: null };
  if (received === 0 && rejoin !== 'stop' && rejoin !== 'continue') return { copy: 'empty' };
  return copiesAutomatically ? { copy: 'log-removed' } : { reject: 'log-removed' };
}

/** MySQL refuses a replica that has one of this server's own writes which this server no longer has. */
function hasForgotten({ env, log }: ServerState, { history, applied }: Follow): boolean {
  const { id } = history.findLast(({ start }) => start <= applied)!;
  return id.startsWith(`${env.self}/`) && locate(log, applied, id) === null;
}

function sendSnapshot(turn: ServerTurn, to: NodeId, attempt: number, why: CopyReason): void {
  const { state } = turn;
  // The copy includes the whole log, so the stream must continue from its end.
  if (state.sent < lastIndex(state.log)) {
    syncAll(turn);
    stream(turn, false);
  }
  const position = turn.obeys('snapshot-with-position') ? state.applied : state.log.base.index;
  const store = flattened(state.store);
  const log = compacted(state.log, position, store);
  const bytes = JSON.stringify(store).length + offsetAt(log, lastIndex(log)) - log.base.offset;
  turn.note('sends-snapshot', { to, index: position, bytes, why });
  turn.send(to, { type: 'Snapshot', epoch: state.epoch, attempt, log, bytes });
}

/** Removes the entries that exceed the log's limits, even if a replica still needs them. */
export function trimLog(turn: ServerTurn): void {
  const { log, policy, peers, sent } = turn.state;
  const last = lastIndex(log);
  let index = Math.max(last - policy.logLimit, baseWithin(log, policy.backlogBytes ?? Infinity));
  if (log.entries.length >= 2 * SPARE_ENTRIES) {
    const stored = policy.unsynced === 'none' ? 'applied' : 'synced';
    const needed = Math.min(last, ...Object.values(peers).map((peer) => Math.min(peer.applied, peer[stored])));
    if (needed - log.base.index >= 2 * SPARE_ENTRIES) index = Math.max(index, needed - SPARE_ENTRIES);
  }
  compactTo(turn, Math.min(index, sent));
}

/** The earliest base that leaves at most this many bytes in the log. */
export function baseWithin(log: Log, bytes: number): number {
  const end = offsetAt(log, lastIndex(log));
  let index = log.base.index;
  while (end - offsetAt(log, index) > bytes) index += 1;
  return index;
}
