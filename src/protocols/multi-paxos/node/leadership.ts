/**
 * Leadership: following a leader, yielding to a larger ballot, the election timeout (PMMC; PML §4.1), rounds of
 * heartbeats, and master leases (PML §5.2): acceptors that have just heard from their leader promise nothing to others,
 * so that the leader can answer reads alone.
 */
import { ruleOn, type Millis, type NodeId } from '#model/protocol.ts';
import { ballotAbove, proposerOf, type Ballot } from '#protocols/ballots/node/ballot.ts';
import { isQuorum, mayCampaign, membersNow } from './configuration.ts';
import { numberSetting, hasLeader, booleanSetting } from './settings.ts';
import type { ClientValue, ServerState, ServerTurn } from './state.ts';

/**
 * M1: drawn from T to 2T each time, so that two candidates soon separate. A server that decides nothing never starts an
 * election.
 */
export function resetElectionTimer(turn: ServerTurn): void {
  const { state } = turn;
  if (!hasLeader(state.env) || state.role === 'leading') return;
  if (!mayCampaign(state)) return turn.cancelTimer('election');
  const timeout = numberSetting(state.env, 'electionTimeout');
  // Former members wait longer, so that the current ones go first.
  const shortest = membersNow(state).includes(state.env.self) ? timeout : 3 * timeout;
  turn.setTimer('election', shortest, shortest + timeout - 1);
}

/** The leader that this server follows; null: none. */
export function knownLeader({ leader, env, role }: ServerState): NodeId | null {
  return role === 'leading' ? env.self : otherProposer(env, leader);
}

/** The owner of the ballot, if it is another server. */
function otherProposer({ servers, self }: ServerState['env'], ballot: Ballot): NodeId | null {
  const node = proposerOf(ballot, servers);
  return node === self ? null : node;
}

/** A message from the leader of that ballot. */
export function followLeader(turn: ServerTurn, ballot: Ballot): void {
  const { state } = turn;
  if (ballot < state.leader) return;
  yieldToBallot(turn, ballot);
  if (ballot === state.ballot && state.role === 'leading') return;
  state.leader = ballot;
  state.heardAt = turn.clock;
  resetElectionTimer(turn);
}

/** M7: a server that prepares or leads yields to a larger ballot. */
export function yieldToBallot(turn: ServerTurn, by: Ballot): void {
  const { role, ballot } = turn.state;
  if (role === 'follower' || by <= ballot) return;
  turn.note('preempted', { ballot, by, role });
  stepDown(turn, by);
}

/** Becomes a follower again. Waiting clients are redirected; open proposals may still be decided by the next leader. */
export function stepDown(turn: ServerTurn, ballot: Ballot): void {
  const { state } = turn;
  const { queue, reads, env } = state;
  const nothing = { proposals: {}, prepared: [], refused: [], reported: {}, maxReported: 0, queue: [], reads: [] };
  Object.assign(state, { role: 'follower', ...nothing });
  dropLease(turn);
  turn.cancelTimer('heartbeat');
  resetElectionTimer(turn);
  const leader = otherProposer(env, ballot);
  const waiting = [...queue.map((value) => ({ client: value.client, seq: seqOf(value) })), ...reads];
  for (const { client, seq } of waiting) turn.send(client, { type: 'ClientReply', seq, status: 'redirect', leader });
}

export function seqOf(value: ClientValue): number {
  return value.kind === 'register' ? 0 : value.seq;
}

/** P1a: above every ballot used or seen, so that none is used twice, even after a restart. */
export function nextBallot({ env, round, bootRound, seen, promised }: ServerState): Ballot {
  const again = bootRound !== 0 && round === bootRound && promised <= bootRound;
  if (again && !ruleOn(env, 'fresh-ballot-after-restart')) return bootRound;
  return ballotAbove(Math.max(round, seen, promised), env.self, env.servers);
}

/** Unanswered heartbeats are dropped, oldest first. */
const BEATS = 64;

/** A numbered heartbeat to every server: also those that decide nothing learn from it. */
export function sendHeartbeat(turn: ServerTurn): void {
  const { state } = turn;
  const { env, ballot, commitUpTo } = state;
  const beat = state.beat + 1;
  state.beat = beat;
  if (booleanSetting(env, 'lease')) state.beatsAt = [...state.beatsAt, { beat, at: turn.clock }].slice(-BEATS);
  turn.sendAll(env.servers, { type: 'Heartbeat', ballot, commitUpTo, beat });
  scheduleHeartbeat(turn);
  extendLease(turn);
}

export function scheduleHeartbeat(turn: ServerTurn): void {
  const interval = numberSetting(turn.state.env, 'heartbeat');
  turn.setTimer('heartbeat', interval, interval);
}

/**
 * A quorum of the next slot's members answered this heartbeat in the own ballot, so no other leader had one before it.
 */
export function heartbeatConfirmed(state: ServerState, beat: number): boolean {
  const { env, beats } = state;
  const answered = Object.keys(beats).filter((id) => beats[id]! >= beat);
  return isQuorum(env, membersNow(state), [...answered, env.self]);
}

/** PML §5.2: "replicas refuse to process Paxos messages from any other replica until the lease times out". */
export function refusesDuringLease(turn: ServerTurn, ballot: Ballot): boolean {
  const { env, leader } = turn.state;
  if (!booleanSetting(env, 'lease') || !ruleOn(env, 'lease-holds-promises')) return false;
  const mayBeNewer = leader !== 0 && proposerOf(leader, env.servers) === proposerOf(ballot, env.servers);
  return !mayBeNewer && leaseLeft(turn) > 0;
}

/**
 * How long this server still refuses other ballots, by its own clock. A leader does so for as long as others promised
 * it the same.
 */
export function leaseLeft({ state, clock }: ServerTurn): Millis {
  const since = state.role === 'leading' ? state.leaseFrom : state.heardAt;
  return since === null ? 0 : since + numberSetting(state.env, 'electionTimeout') - clock;
}

/** A heartbeat that a quorum answered extends the lease, from the time when it was sent. */
export function extendLease({ state }: ServerTurn): void {
  const answered = state.beatsAt.findLast(({ beat }) => heartbeatConfirmed(state, beat));
  if (answered === undefined) return;
  state.leaseFrom = answered.at;
  state.beatsAt = state.beatsAt.filter(({ beat }) => beat > answered.beat);
}

/**
 * When the lease ends by the own clock: earlier than the others' timeouts, by as much as clocks may differ. null: no
 * lease.
 */
export function leaseUntil({ env, leaseFrom }: ServerState): Millis | null {
  return leaseFrom === null
    ? null
    : leaseFrom + Math.floor(numberSetting(env, 'electionTimeout') / numberSetting(env, 'leaseDrift'));
}

/** The lease is over: another server leads, or other members decide now, which have promised nothing. */
export function dropLease({ state }: ServerTurn): void {
  state.leaseFrom = null;
  state.beatsAt = [];
}
