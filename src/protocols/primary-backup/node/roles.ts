/** Changes of role: becoming the primary, following another one, and learning of a later epoch. */
import type { NodeId } from '#model/protocol.ts';
import { failWait, waitsPerStep } from './commit.ts';
import { lacks } from './corrections.ts';
import { openBranch } from './errant.ts';
import { beforeEpochMarks, branchAt, lastIndex } from './log.ts';
import type { MessageOf } from './messages.ts';
import type { ServerNotes } from './notes.ts';
import { ownReadOnly } from './presets.ts';
import { admitReplica, announce, logShutdown } from './primary.ts';
import { block, connect, isAwaited, resetElectionTimer } from './replica.ts';
import type { Policy, Repair, ServerState } from './state.ts';
import { applyUpTo, discardAfter, syncAll } from './storage.ts';
import type { ServerTurn } from './turn.ts';

/** Starts a new branch of the log. The clock makes its name unique even if the server has lost its disk. */
export function lead(turn: ServerTurn, connected: boolean): void {
  const { state, clock } = turn;
  const { self } = state.env;
  const peer = { connected, heard: clock, received: 0, synced: 0, applied: 0 };
  state.role = 'primary';
  state.primary = self;
  state.branches += 1;
  state.branch = `${self}/${state.branches}/${clock}`;
  state.peers = Object.fromEntries(state.policy.members.filter((id) => id !== self).map((id) => [id, peer]));
  state.sent = lastIndex(state.log);
}

/** Makes this replica the primary of the epoch. Its first entry is empty and marks the start of the epoch. */
export function promote(turn: ServerTurn, epoch: number, by: Policy['failover']): void {
  const { state } = turn;
  const applies = turn.obeys('apply-before-promotion') && (by !== 'operator' || state.policy.promotionApplies);
  if (!applies) discardAfter(turn, state.applied, 'promotion');
  const last = lastIndex(state.log);
  Object.assign(state, {
    epoch,
    link: 'closed',
    blocked: null,
    repair: null,
    campaign: null,
    delayed: [],
    leaseEnds: 0,
  });
  state.paused = { ...state.paused, apply: false };
  turn.cancelTimer('election');
  lead(turn, false);
  if (ownReadOnly(state) === true) state.unsaved = { ...state.unsaved, read_only: 'OFF' };
  openBranch(turn);
  applyUpTo(turn, lastIndex(state.log));
  syncAll(turn);
  turn.note('promoted', { epoch, last, by });
  turn.fact({ type: 'leads', epoch });
  turn.claim('promoted', { epoch, index: last, by });
  announce(turn);
  if (turn.host.changes === null) turn.sendAll(state.clients, { type: 'HelloReply', epoch, primary: state.primary });
}

/** The waiting writes stay in the log and become visible, because they are committed locally. */
export function stepDown(turn: ServerTurn, epoch: number, why: ServerNotes['steps-down']['why']): void {
  const { state } = turn;
  const { leaving, policy } = state;
  turn.note('steps-down', { epoch, why });
  // A PostgreSQL primary can become a standby only by shutting down and starting again.
  if (leaving === null && policy.shutdown.isFinalEntryLogged && policy.strictRejoin) logShutdown(turn);
  if (leaving?.kind === 'switchover') state.leaving = null;
  // A group's waits have no client, so those beyond the limit only go without a note.
  for (const waiter of state.waiting.slice(0, waitsPerStep(state))) failWait(turn, waiter, state.policy.demotedError);
  turn.cancelTimer('wait');
  const ripe = lastIndex(state.log);
  Object.assign(state, { role: 'replica', peers: {}, waiting: [], alarm: null, degraded: false, ripe });
  applyUpTo(turn, ripe);
}

/** Moves to the epoch and follows its primary, if there is one. The connection to the previous primary is closed. */
export function follow(turn: ServerTurn, epoch: number, primary: NodeId | null): void {
  const { state } = turn;
  if (state.role === 'primary') stepDown(turn, epoch, 'new-epoch');
  const isNews = epoch !== state.epoch || primary !== state.primary;
  if (state.link !== 'stopped') state.link = 'closed';
  if (isNews) {
    Object.assign(state, { epoch, primary, blocked: null, campaign: null });
    syncAll(turn);
    resetElectionTimer(turn);
    if (primary !== null) turn.note('follows', { primary, epoch });
  }
  if (state.role === 'replica') connect(turn);
}

/** The primary that this server can vouch for. */
export function knownPrimary({ role, link, primary }: ServerState): NodeId | null {
  return role !== 'replica' || link === 'streaming' ? primary : null;
}

export function sendView(turn: ServerTurn, to: NodeId): void {
  turn.send(to, { type: 'Announce', epoch: turn.state.epoch, primary: knownPrimary(turn.state) });
}

export function onWatch(turn: ServerTurn, client: NodeId): void {
  const { state } = turn;
  if (!state.clients.includes(client)) state.clients = [...state.clients, client];
  sendView(turn, client);
}

/** Whether this is a monitor that cannot accept the primary yet, because another server may still have its lease. */
export function isLeaseTaken({ state, clock }: ServerTurn, primary: NodeId | null): boolean {
  return state.role === 'monitor' && primary !== state.primary && clock < state.leaseEnds;
}

/** Without fencing, a primary ignores news of later epochs, and nobody sends it any. */
export function onAnnounce(
  turn: ServerTurn,
  from: NodeId,
  message: Pick<MessageOf<'Announce'>, 'epoch' | 'primary'>,
): void {
  const { role, epoch, policy, env, link, blocked, left, primary: known } = turn.state;
  const primary = message.primary === env.self || isLeaseTaken(turn, message.primary) ? null : message.primary;
  const isFenced = policy.fencing !== 'none';
  if (message.epoch < epoch) return isFenced ? sendView(turn, from) : undefined;
  const stays = !policy.repoints || (left?.epoch === message.epoch && left.primary === primary);
  if (role === 'primary' ? !isFenced : stays && primary !== known) return;
  const isIdle = role === 'replica' && link === 'closed' && primary !== null && (primary !== known || blocked === null);
  if (message.epoch > epoch || isIdle) follow(turn, message.epoch, primary);
}

/** Without automatic failover, a replica that the operator repairs gives up its epoch together with its extra data. */
function givesUpEpoch({ env, policy }: ServerState, { repair }: MessageOf<'Follow'>): boolean {
  if (lacks(env, 'failback-abandons-epoch')) return false;
  return policy.failover === 'operator' && (repair === 'rewind' || repair === 'rebuild');
}

export function onFollow(turn: ServerTurn, from: NodeId, message: MessageOf<'Follow'>): void {
  const { state } = turn;
  const isLater = message.epoch > state.epoch && !givesUpEpoch(state, message);
  if (state.role === 'primary' && !isLater) return admitReplica(turn, from, message);
  if (state.role === 'primary' && state.policy.fencing !== 'none') follow(turn, message.epoch, null);
  const why = state.role === 'primary' ? 'old-epoch' : 'not-primary';
  turn.send(from, { type: 'Reject', epoch: state.epoch, attempt: message.attempt, why, primary: knownPrimary(state) });
}

export function onReject(turn: ServerTurn, from: NodeId, message: MessageOf<'Reject'>): void {
  const { state } = turn;
  if (!isAwaited(state, from, message.attempt)) return;
  state.link = 'closed';
  if (message.why !== 'not-primary' && message.why !== 'old-epoch') block(turn, from, message.why);
  else if (message.why === 'old-epoch' && state.policy.failover === 'operator') block(turn, from, 'diverged');
  else if (message.epoch > state.epoch) onAnnounce(turn, from, message);
  else if (message.why === 'old-epoch') reportEpoch(turn);
}

/** A voter cannot return to an earlier epoch, so it needs a failover. The monitor may not have heard of its epoch. */
function reportEpoch(turn: ServerTurn): void {
  const { env, policy } = turn.state;
  if (lacks(env, 'failback-abandons-epoch')) return;
  if (policy.monitor !== null) sendView(turn, policy.monitor);
}

/** Follows the server that the operator has named. With the link `stopped`, it does not connect yet. */
export function repoint(
  turn: ServerTurn,
  source: NodeId,
  repair: Repair | null,
  link: 'closed' | 'stopped' = 'closed',
): void {
  const { state } = turn;
  const { epoch, primary } = state;
  if (state.role === 'primary') stepDown(turn, epoch, 'operator');
  state.link = link;
  state.repair = repair;
  if (state.policy.failover !== 'operator' || source === primary) return follow(turn, epoch, source);
  state.left = { epoch, primary };
  follow(turn, epochOfData(state), source);
}

/** A server forgets the epochs from which it keeps no data, so the operator can send it back to an earlier primary. */
function epochOfData({ repair, policy, log, applied, epoch }: ServerState): number {
  if (repair !== null || policy.rejoin === 'full-copy' || policy.rejoin === 'continue') return 1;
  return policy.promotionForks ? epoch : (branchAt(log, beforeEpochMarks(log, applied))?.epoch ?? 1);
}
