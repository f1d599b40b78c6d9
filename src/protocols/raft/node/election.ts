/**
 * Leader election: votes and timers (§3.4), the election restriction (§3.6.1), pre-vote (§9.6) and disruptive servers
 * (§4.2.3). The leader's own behaviour is in `leader.ts`.
 */
import type { Env, NodeId } from '#model/protocol.ts';
import { isElected, cannotWin, isVoter, mayCampaign, votersOf } from './configuration.ts';
import { lastIndex, lastTerm } from './log.ts';
import { ruleOn } from './rules.ts';
import type { ServerTurn } from './server-turn.ts';
import { numberSetting, booleanSetting } from './settings.ts';
import type { MessageOf, ServerMessage, ServerState } from './state.ts';

/** §3.4: the server has not heard from a leader in time. A non-voter does not start an election (§4.2.2). */
export function onElectionTimeout(turn: ServerTurn): void {
  const { role, env, currentTerm } = turn.state;
  if (role === 'leader') return;
  if (!mayCampaign(turn.state)) return turn.note('timeout-ignored-not-a-voter', { term: currentTerm });
  if (usesPreVotes(env)) startPreVote(turn);
  else campaign(turn, false);
}

export function usesPreVotes(env: Env): boolean {
  return booleanSetting(env, 'preVote') && ruleOn(env, 'pre-vote');
}

/**
 * Whether servers take a live leader into account. §9.6 makes that part of pre-vote, whereas etcd does it only with
 * check-quorum.
 */
export function heedsLeader(env: Env): boolean {
  return booleanSetting(env, 'checkQuorum') || (usesPreVotes(env) && booleanSetting(env, 'strictPreVote'));
}

/** §9.6: asks for pre-votes before raising the term, so that a server that cannot win does not disrupt the cluster. */
export function startPreVote(turn: ServerTurn): void {
  becomeCandidate(turn, 'preCandidate');
  const term = turn.state.currentTerm + 1;
  const { voters, end } = campaignParams(turn.state);
  turn.note('asks-for-pre-votes', { term, voters, ...end });
  turn.sendAll(voters, { type: 'PreVote', term, ...end });
  countVotes(turn);
}

/** §3.4: starts a new term, votes for itself and requests votes from every other voter. */
export function campaign(turn: ServerTurn, force: boolean): void {
  const { state } = turn;
  const { self } = state.env;
  state.currentTerm += 1;
  state.votedFor = self;
  becomeCandidate(turn, 'candidate');
  const term = state.currentTerm;
  const { voters, end } = campaignParams(state);
  turn.note('asks-for-votes', { term, voters, force, ...end });
  turn.claim('votes', { term, for: self });
  turn.sendAll(voters, { type: 'RequestVote', term, ...end, force });
}

function becomeCandidate(turn: ServerTurn, role: 'preCandidate' | 'candidate'): void {
  const { state } = turn;
  state.role = role;
  state.votes = { granted: [state.env.self], refused: [] };
  forgetLeader(turn);
  resetElectionTimer(turn);
}

/** Returns the other voters and the end of the candidate's log. */
function campaignParams({ config, env, log }: ServerState) {
  return {
    voters: votersOf(config).filter((id) => id !== env.self),
    end: { lastLogIndex: lastIndex(log), lastLogTerm: lastTerm(log) },
  };
}

/**
 * §4.2.3: a leader counts as alive if it is this server, or was heard within the minimum election timeout.
 * Returns that leader and the time since its last message, or null if the server knows of no live leader.
 */
function leaderAlive({
  state,
  clock,
}: ServerTurn): { readonly leader: NodeId | null; readonly silence: number } | null {
  const { role, env, leaderId, heardAt } = state;
  if (!heedsLeader(env) || !ruleOn(env, 'stickiness')) return null;
  if (role === 'leader') return { leader: env.self, silence: 0 };
  const silence = heardAt === null ? Infinity : clock - heardAt;
  return silence < numberSetting(env, 'electionTimeout') ? { leader: leaderId, silence } : null;
}

/**
 * §4.2.3: true if the request is ignored, including its term. A request from a leadership transfer is never ignored.
 */
export function dropsVoteRequest(turn: ServerTurn, candidate: NodeId, message: MessageOf<'RequestVote'>): boolean {
  const { term, force } = message;
  const { currentTerm, leaderId, env } = turn.state;
  if (!booleanSetting(env, 'checkQuorum')) return false;
  // Another message may already have raised the term while the leader of an earlier term is still alive.
  const entered = term === currentTerm && leaderId === null && ruleOn(env, 'stickiness-across-terms');
  const alive = !force && (term > currentTerm || entered) ? leaderAlive(turn) : null;
  if (alive !== null) turn.note('vote-ignored-leader-alive', { candidate, term, ...alive });
  return alive !== null;
}

/** Handles RequestVote (figure 3.1): one vote per term, first come, first served. */
export function onRequestVote(turn: ServerTurn, candidate: NodeId, message: MessageOf<'RequestVote'>): void {
  const { state } = turn;
  const granted = mayVoteFor(turn, candidate, message);
  if (granted) {
    const { votedFor: earlier, currentTerm: term } = state;
    state.votedFor = candidate;
    const twice = earlier === null || earlier === candidate ? {} : { earlier };
    turn.note('vote-granted', { candidate, term: message.term, ...comparison(state, message), ...twice });
    turn.claim('votes', { term, for: candidate });
  }
  if (granted || !ruleOn(state.env, 'timer-reset-only-on-grant')) resetElectionTimer(turn);
  turn.send(candidate, { type: 'RequestVoteResponse', term: state.currentTerm, granted });
}

/** Figure 3.1, RequestVote. The server has already adopted the candidate's term if it is newer (`observeTerm`). */
function mayVoteFor(turn: ServerTurn, candidate: NodeId, message: MessageOf<'RequestVote'>): boolean {
  const { currentTerm, votedFor, env } = turn.state;
  const { term } = message;
  if (term < currentTerm) turn.note('vote-refused-old-term', { candidate, term, currentTerm });
  else if (votedFor !== null && votedFor !== candidate && ruleOn(env, 'vote-once'))
    turn.note('vote-refused-already-voted', { candidate, term, votedFor });
  else if (!isUpToDate(turn.state, message))
    turn.note('vote-refused-log-behind', { candidate, term, ...comparison(turn.state, message) });
  else return true;
  return false;
}

/**
 * §9.6: grants a pre-vote if the real vote would be granted and no leader is alive. The server's state does not change.
 */
export function onPreVote(turn: ServerTurn, candidate: NodeId, message: MessageOf<'PreVote'>): void {
  const { currentTerm, env } = turn.state;
  const granted = mayPreVoteFor(turn, candidate, message);
  if (granted) turn.note('pre-vote-granted', { candidate, term: message.term, currentTerm });
  if (!ruleOn(env, 'timer-reset-only-on-grant')) resetElectionTimer(turn);
  turn.send(candidate, { type: 'PreVoteResponse', term: granted ? message.term : currentTerm, granted });
}

/** A pre-vote is also refused while a leader is alive, because the server has not adopted the candidate's term. */
function mayPreVoteFor(turn: ServerTurn, candidate: NodeId, message: MessageOf<'PreVote'>): boolean {
  const { currentTerm, votedFor, env, votes, leaderId } = turn.state;
  const { term } = message;
  const alive = ruleOn(env, 'pre-vote-heeds-leader') ? leaderAlive(turn) : null;
  if (term < currentTerm) turn.note('pre-vote-refused-old-term', { candidate, term, currentTerm });
  else if (alive !== null) turn.note('pre-vote-refused-leader-alive', { candidate, term, ...alive });
  else if (term === currentTerm && votedFor !== null && votedFor !== candidate)
    turn.note('pre-vote-refused-already-voted', { candidate, term, votedFor });
  // The next two refusals are published bugs, which happen only if their rules are switched off.
  else if (votes !== null && !ruleOn(env, 'candidates-answer-pre-votes'))
    turn.note('pre-vote-refused-standing', { candidate, term });
  else if (leaderId === candidate && !ruleOn(env, 'pre-vote-for-last-leader'))
    turn.note('pre-vote-refused-last-leader', { candidate, term });
  else if (ruleOn(env, 'pre-vote-checks-log') && !isUpToDate(turn.state, message))
    turn.note('pre-vote-refused-log-behind', { candidate, term, ...comparison(turn.state, message) });
  else return true;
  return false;
}

type VoteRequest = MessageOf<'RequestVote' | 'PreVote'>;
type VoteResponse = MessageOf<'RequestVoteResponse' | 'PreVoteResponse'>;

/** §3.6.1: true if the candidate's log has a higher last term, or the same last term and at least the same length. */
function isUpToDate({ log, env }: ServerState, { lastLogIndex, lastLogTerm }: VoteRequest): boolean {
  if (!ruleOn(env, 'up-to-date')) return true;
  const longEnough = lastLogIndex >= lastIndex(log) || !ruleOn(env, 'up-to-date-length');
  if (!ruleOn(env, 'up-to-date-term')) return longEnough;
  return lastLogTerm > lastTerm(log) || (lastLogTerm === lastTerm(log) && longEnough);
}

function comparison({ log }: ServerState, { lastLogIndex, lastLogTerm }: VoteRequest) {
  return { lastLogTerm, lastLogIndex, ownLastTerm: lastTerm(log), ownLastIndex: lastIndex(log) };
}

/** §3.4: counts only votes from the current term, and each voter only once. */
export function onVoteResponse(turn: ServerTurn, from: NodeId, { type, term, granted }: VoteResponse): void {
  const { role, currentTerm, env, votes, config } = turn.state;
  const pre = type === 'PreVoteResponse';
  const due = pre && granted ? currentTerm + 1 : currentTerm;
  const fresh = term === due || !ruleOn(env, 'count-own-term-votes');
  if (role !== (pre ? 'preCandidate' : 'candidate') || !fresh || !isVoter(config, from) || votes === null)
    return turn.note('vote-not-counted', { from, term, currentTerm, role });
  const list = granted ? 'granted' : 'refused';
  const known = votes[list].includes(from) && ruleOn(env, 'count-each-vote-once');
  if (!known) turn.state.votes = { ...votes, [list]: [...votes[list], from] };
  turn.note('vote-counted', { from, term, granted, votes: turn.state.votes!.granted });
  countVotes(turn);
}

/**
 * An election is lost once a majority is impossible. After a successful pre-vote, the server asks for real votes
 * (§9.6). `hasWon` detects a successful election.
 */
function countVotes(turn: ServerTurn): void {
  const { config, env, currentTerm, role, votes } = turn.state;
  const { granted, refused } = votes!;
  const pre = role === 'preCandidate';
  const term = pre ? currentTerm + 1 : currentTerm;
  if (isElected(env, config, granted)) {
    if (!pre) return;
    turn.note('pre-vote-won', { term, votes: granted });
    campaign(turn, false);
  } else if (cannotWin(env, config, refused)) {
    turn.note(pre ? 'pre-vote-lost' : 'election-lost', { term, refused });
    becomeFollower(turn);
  }
}

/** §3.4: true for a candidate that has votes from a majority. */
export function hasWon({ role, votes, env, config }: ServerState): boolean {
  return role === 'candidate' && isElected(env, config, votes!.granted);
}

/**
 * §3.4: picks a new random timeout between T and 2T on every reset, so that split votes are rare. Non-voters have no
 * election timer.
 */
export function resetElectionTimer(turn: ServerTurn): void {
  if (!mayCampaign(turn.state)) return;
  const timeout = numberSetting(turn.state.env, 'electionTimeout');
  turn.setTimer('election', timeout, 2 * timeout - 1);
}

/** §3.4: handles a message from the leader of the current term. If `counts` is true, it resets the election timer. */
export function followLeader(turn: ServerTurn, leader: NodeId, counts = true): void {
  const { state } = turn;
  const { role, currentTerm: term, env } = state;
  if (role !== 'follower') {
    turn.note('steps-down-for-leader', { leader, term, role });
    becomeFollower(turn);
  }
  state.leaderId = leader;
  if (!counts) return;
  if (heedsLeader(env)) state.heardAt = turn.clock;
  resetElectionTimer(turn);
}

/**
 * §3.3: a server that sees a newer term becomes a follower and clears its vote. Pre-votes are exempt, because they
 * carry a term that no server has entered yet (§9.6).
 */
export function observeTerm(turn: ServerTurn, from: NodeId, message: ServerMessage): void {
  const { state } = turn;
  const { currentTerm, role } = state;
  const { type, term } = message;
  if (term <= currentTerm || type === 'PreVote' || (type === 'PreVoteResponse' && message.granted)) return;
  turn.note('newer-term', { from, term, currentTerm, role });
  becomeFollower(turn);
  state.currentTerm = term;
  state.votedFor = null;
  forgetLeader(turn);
}

/** Becomes a follower in this or a newer term, keeping the vote for the term (§3.4). Waiting clients are redirected. */
export function becomeFollower(turn: ServerTurn): void {
  const { state } = turn;
  const { role, env, reads, leading } = state;
  if (role === 'follower') return;
  state.role = 'follower';
  state.votes = null;
  state.leading = null;
  state.reads = [];
  forgetLeader(turn);
  if (!ruleOn(env, 'keep-vote-on-step-down')) state.votedFor = null;
  for (const read of reads) turn.answer(read, { status: 'redirect', leader: null });
  if (leading === null) return;
  const { transfer, change } = leading;
  turn.cancelTimer('heartbeat');
  turn.cancelTimer('quorum');
  if (transfer !== null) {
    turn.cancelTimer('transfer');
    turn.answer(transfer.asked, { status: 'redirect', leader: transfer.sent ? transfer.to : null });
  }
  if (change !== null) turn.answer(change, { status: 'redirect', leader: null });
  resetElectionTimer(turn);
}

/** §6.4.1: the old leader's lease may depend on this server's last reply, so `heardAt` survives a change of term. */
function forgetLeader({ state }: ServerTurn): void {
  state.leaderId = null;
  if (!ruleOn(state.env, 'stickiness-across-terms')) state.heardAt = null;
}
