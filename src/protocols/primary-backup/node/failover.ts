/**
 * Automatic failover. The monitor, or a replica that calls an election, first checks in a dry run that it can reach a
 * quorum. It then asks the members to move to a new epoch, and promotes the one with the most advanced log.
 */
import { withLast } from '#base/copies.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { lacks } from './corrections.ts';
import { candidateOf, comparePositions, mostAdvanced } from './log.ts';
import type { MessageOf } from './messages.ts';
import { majorityOf } from './presets.ts';
import { resetElectionTimer, VOTES_WAIT_MS } from './replica.ts';
import { follow, isLeaseTaken, promote, sendView, stepDown } from './roles.ts';
import type { Campaign, LogPosition, Policy } from './state.ts';
import { syncAll } from './storage.ts';
import type { ServerTurn } from './turn.ts';

/** A lease is shorter than the monitor's timeout, to allow for clocks that run at different rates. */
export function leaseOf({ failoverTimeout }: Pick<Policy, 'failoverTimeout'>): Millis {
  return Math.floor(failoverTimeout * 0.8);
}

/** The monitor counts a lease as lasting for its whole timeout. */
export function recordLease({ state, clock }: ServerTurn): void {
  if (lacks(state.env, 'one-lease-at-a-time')) return;
  if (state.policy.fencing === 'lease') state.leaseEnds = clock + state.policy.failoverTimeout;
}

function quorumOf(turn: ServerTurn): number {
  const { quorum, failover, members } = turn.state.policy;
  if (turn.obeys('failover-quorum')) return quorum;
  return failover === 'election' ? majorityOf(members) : 1;
}

export function onElectionTimeout(turn: ServerTurn): void {
  const { role, primary, epoch } = turn.state;
  if (role === 'primary') return;
  // Each renewal restarts this timer, so the lease has ended.
  turn.state.leaseEnds = 0;
  turn.note('suspects-primary', { primary, quorum: quorumOf(turn) });
  resetElectionTimer(turn);
  requestVotes(turn, epoch + 1, true);
}

export function startFailover(turn: ServerTurn, epoch: number): void {
  follow(turn, epoch, null);
  turn.note('starts-failover', { epoch, quorum: quorumOf(turn) });
  turn.setTimer('votes', VOTES_WAIT_MS);
  requestVotes(turn, epoch, false);
}

function requestVotes(turn: ServerTurn, epoch: number, dryRun: boolean): void {
  const { role, env, log, policy } = turn.state;
  const votes = role === 'monitor' ? [] : [candidateOf(env.self, log)];
  turn.sendAll(policy.members, { type: 'RequestVote', epoch, dryRun });
  countVotes(turn, { epoch, dryRun, votes, due: false });
}

export function onRequestVote(turn: ServerTurn, to: NodeId, { epoch, dryRun }: MessageOf<'RequestVote'>): void {
  const { state } = turn;
  const { role, link, heard, policy } = state;
  // The replicas trust the monitor even if they can still hear the primary, which is how it can be wrong.
  const hearsPrimary = to !== policy.monitor && link === 'streaming' && turn.clock - heard < policy.failoverTimeout / 2;
  const hasPrimary = role === 'primary' ? dryRun || policy.fencing === 'none' : dryRun && hearsPrimary;
  if (hasPrimary || (!dryRun && epoch <= state.epoch)) {
    turn.note('refuses-vote', { to, why: hasPrimary ? 'has-primary' : 'old-epoch' });
    return sendView(turn, to);
  }
  const last = candidateOf(state.env.self, state.log);
  if (!dryRun) {
    if (role === 'primary' || turn.obeys('reject-old-epoch')) follow(turn, epoch, null);
    else {
      state.epoch = epoch;
      syncAll(turn);
    }
    turn.note('votes', { to, epoch, last: last.index });
  }
  turn.send(to, { type: 'Vote', epoch: state.epoch, dryRun, last });
}

export function onVote(turn: ServerTurn, from: NodeId, { epoch, dryRun, last }: MessageOf<'Vote'>): void {
  const { campaign } = turn.state;
  if (campaign?.dryRun !== dryRun || campaign.votes.some(({ id }) => id === from)) return;
  if (!dryRun && epoch !== campaign.epoch) return;
  const next = dryRun ? Math.max(campaign.epoch, epoch + 1) : epoch;
  countVotes(turn, { ...campaign, epoch: next, votes: withLast(campaign.votes, last) });
}

export function onVotesDue(turn: ServerTurn): void {
  const { campaign } = turn.state;
  if (campaign?.dryRun === false) countVotes(turn, { ...campaign, due: true });
}

function countVotes(turn: ServerTurn, campaign: Campaign): void {
  const { state } = turn;
  const { epoch, dryRun, votes, due } = campaign;
  state.campaign = campaign;
  if (votes.length < quorumOf(turn)) return;
  const { pinned, policy } = state;
  const isComplete = votes.length === policy.members.length;
  // If no member has the pinned entry, a disk has been replaced, and waiting would not bring it back.
  if (pinned !== null && !isComplete && comparePositions(mostAdvanced(votes)!, pinned) < 0)
    return turn.note('awaits-pinned-entry', { index: pinned.index, voters: votes.map(({ id }) => id) });
  if (dryRun) return startFailover(turn, Math.max(epoch, state.epoch + 1));
  if (!due && !isComplete) return;
  // A primary steps down before it votes.
  if (isComplete) state.leaseEnds = 0;
  state.campaign = null;
  const chosen = turn.obeys('promote-most-advanced') ? mostAdvanced(votes)! : votes[0]!;
  turn.note('chooses-primary', { chosen: chosen.id, epoch, last: chosen.index, votes: votes.length });
  if (chosen.id === state.env.self) promote(turn, epoch, 'election');
  else turn.send(chosen.id, { type: 'Promote', epoch });
}

/** Every later primary will have this entry, and so will every log that ends in a later epoch. */
export function pinEntry(turn: ServerTurn, position: LogPosition): void {
  const { state } = turn;
  if (state.pinned !== null && comparePositions(position, state.pinned) <= 0) return;
  state.pinned = position;
  syncAll(turn);
}

/**
 * The sender has the whole log of a primary that has stepped down, so no votes are needed and the lease is free. That
 * holds only if no failover has begun since. If a message of this exchange is lost, the monitor's timeout starts one.
 */
export function onRequestEpoch(turn: ServerTurn, to: NodeId, { epoch }: MessageOf<'RequestEpoch'>): void {
  if (epoch <= turn.state.epoch) {
    turn.note('refuses-vote', { to, why: 'old-epoch' });
    return sendView(turn, to);
  }
  follow(turn, epoch, null);
  turn.state.leaseEnds = 0;
  turn.note('grants-epoch', { to, epoch });
  turn.send(to, { type: 'Promote', epoch });
}

/** A late or duplicated message has no effect, because the server has moved on or has already led this epoch. */
export function onPromote(turn: ServerTurn, { epoch }: MessageOf<'Promote'>): void {
  const { role, env, log, policy } = turn.state;
  if (role === 'replica' && epoch === turn.state.epoch && candidateOf(env.self, log).epoch < epoch)
    promote(turn, epoch, policy.failover);
}

export function onPing(turn: ServerTurn, from: NodeId, { epoch, sent }: MessageOf<'Ping'>): void {
  const { state } = turn;
  if (epoch < state.epoch) return state.policy.fencing === 'none' ? undefined : sendView(turn, from);
  // The operator's `promote` does not ask the monitor, so it can take an epoch that another server has too.
  const isShared = epoch === state.epoch && state.primary !== null && state.primary !== from;
  if (isShared && state.policy.fencing !== 'none' && !lacks(state.env, 'monitor-ends-shared-epoch')) {
    turn.note('epoch-shared', { first: state.primary!, second: from, epoch });
    return startFailover(turn, epoch + 1);
  }
  const mustWait = isLeaseTaken(turn, from);
  follow(turn, epoch, mustWait ? null : from);
  state.campaign = null;
  resetElectionTimer(turn);
  if (mustWait) {
    // A clock that is set back must not prolong the wait.
    state.leaseEnds = Math.min(state.leaseEnds, turn.clock + state.policy.failoverTimeout);
    return turn.note('withholds-lease', { to: from });
  }
  recordLease(turn);
  turn.send(from, { type: 'Pong', epoch, sent });
}

/** The lease counts from when the ping was sent, so it ends before the monitor's timeout does. */
export function onPong({ state }: ServerTurn, { epoch, sent }: MessageOf<'Pong'>): void {
  if (state.role !== 'primary' || epoch !== state.epoch) return;
  if (state.policy.fencing === 'lease') state.leaseEnds = Math.max(state.leaseEnds, sent + leaseOf(state.policy));
  if (state.leaving === null) return;
  const { awaitsMonitor = Infinity, ...answered } = state.leaving;
  if (sent >= awaitsMonitor) state.leaving = answered;
}

/** With elections, a primary steps down if it has not heard from a majority for an election timeout. */
export function checkMajority(turn: ServerTurn): void {
  const { peers, policy, epoch } = turn.state;
  if (policy.failover !== 'election') return;
  const heard = Object.values(peers).filter((peer) => turn.clock - peer.heard < policy.failoverTimeout);
  if (heard.length + 1 >= majorityOf(policy.members)) return;
  stepDown(turn, epoch, 'no-majority');
  follow(turn, epoch, null);
}
