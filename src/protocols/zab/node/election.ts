/** Fast leader election (FastLeaderElection.java, lookForLeader): rounds of votes until a quorum agrees. F1 to F4. */
import { ruleOn, type Env, type NodeId } from '#model/protocol.ts';
import { isObserver, isQuorum, isVoter, votersOf } from './settings.ts';
import type { ServerTurn } from './server-turn.ts';
import type { Ballot, Electing, Notification, ServerState, Vote } from './state.ts';

/** minNotificationInterval, where it is not the setting finalizeWait. */
const LEAST_WAIT = 200;

type Summary = Pick<Vote, 'peerEpoch' | 'zxid'>;

/** StateSummary.java, isMoreRecentThan: the later epoch, then the longer history. */
export function isMoreRecent(env: Env, a: Summary, b: Summary): boolean {
  if (a.peerEpoch !== b.peerEpoch && ruleOn(env, 'vote-compares-epoch')) return a.peerEpoch > b.peerEpoch;
  return a.zxid > b.zxid;
}

/** FastLeaderElection.java, totalOrderPredicate: (peerEpoch, zxid, leader), lexicographically. Is the first better? */
function isBetter(env: Env, a: Vote, b: Vote): boolean {
  if (isVoter(env, a.leader) !== isVoter(env, b.leader)) return isVoter(env, a.leader);
  if (isMoreRecent(env, a, b) || isMoreRecent(env, b, a)) return isMoreRecent(env, a, b);
  return env.servers.indexOf(a.leader) > env.servers.indexOf(b.leader);
}

/**
 * Vote.java, equals. Between servers that follow or lead already, only the leader and the epoch count: round and zxid
 * are those of elections that may have been different ones (ZOOKEEPER-1732).
 */
function agrees(env: Env, a: Ballot, b: Ballot): boolean {
  if (a.leader !== b.leader || a.peerEpoch !== b.peerEpoch) return false;
  const decided = a.state !== 'LOOKING' && b.state !== 'LOOKING';
  return (
    (decided && ruleOn(env, 'compare-leader-and-epoch-only')) ||
    (a.zxid === b.zxid && a.electionEpoch === b.electionEpoch)
  );
}

function supporters(env: Env, votes: Electing['recvset'], vote: Ballot): readonly NodeId[] {
  return env.servers.filter((id) => votes[id] !== undefined && agrees(env, votes[id], vote));
}

/** Who agrees with the own vote. */
function agreeing({ state }: ServerTurn): readonly NodeId[] {
  return supporters(state.env, state.electing!.recvset, { ...state.vote, state: 'LOOKING' });
}

/** The vote for oneself with which an election begins. An observer's loses against everyone's. */
function ownVote({ env, lastProcessed, currentEpoch, round }: ServerState): Vote {
  const [zxid, peerEpoch] = isObserver(env, env.self) ? [-1, -1] : [lastProcessed, currentEpoch];
  return { leader: env.self, zxid, peerEpoch, electionEpoch: round };
}

/** F1: a new round, with a vote for oneself. */
export function lookForLeader(turn: ServerTurn): void {
  const { state } = turn;
  state.role = 'LOOKING';
  state.phase = 'ELECTION';
  state.round += 1;
  const notTimeout = turn.numberSetting('finalizeWait') || LEAST_WAIT;
  state.electing = { recvset: {}, outofelection: {}, notTimeout, finalizing: false };
  begin(turn, ownVote(state));
  turn.note('looks-for-leader', { round: state.round, zxid: state.vote.zxid, peerEpoch: state.vote.peerEpoch });
  sendVote(turn);
  resetNotifyTimer(turn);
  conclude(turn);
}

/** A vote in a new round. What it could have been made of is for the properties. */
function begin(turn: ServerTurn, vote: Vote): void {
  const { state } = turn;
  const own = ownVote(state);
  turn.claim('looks', { round: state.round, peerEpoch: state.currentEpoch, zxid: turn.history() });
  propose(turn, isBetter(state.env, vote, own) ? vote : own);
}

/** updateProposal: the vote changes, and with it what the own entry among the received votes says. Any wait for a better one begins anew. */
function propose(turn: ServerTurn, { leader, zxid, peerEpoch }: Vote): void {
  const { state } = turn;
  if (state.electing!.finalizing) cancelFinalizing(turn);
  const { self } = state.env;
  state.vote = { leader, zxid, peerEpoch, electionEpoch: state.round };
  if (isVoter(state.env, self)) record(turn, 'recvset', self, { ...state.vote, state: 'LOOKING' });
}

function record(turn: ServerTurn, set: 'recvset' | 'outofelection', from: NodeId, ballot: Ballot): void {
  const { leader, zxid, peerEpoch, electionEpoch, state } = ballot;
  const electing = turn.state.electing!;
  const votes = { ...electing[set], [from]: { leader, zxid, peerEpoch, electionEpoch, state } };
  turn.state.electing = { ...electing, [set]: votes };
}

function sendVote(turn: ServerTurn): void {
  turn.sendAll(votersOf(turn.state.env), notification(turn));
}

function notification({ state: { vote, role } }: ServerTurn): Notification {
  return { type: 'Notification', ...vote, state: role };
}

/** F1: no messages for a while; the own vote may have been lost. */
export function onNotifyTimer(turn: ServerTurn): void {
  const { electing, round, vote } = turn.state;
  if (electing === null) return;
  const known = electing.notTimeout;
  const notTimeout = Math.min(2 * known, Math.max(known, turn.numberSetting('notificationMax')));
  turn.state.electing = { ...electing, notTimeout };
  turn.note('notifies-again', { round, leader: vote.leader, next: notTimeout });
  sendVote(turn);
  turn.setTimer('notify', notTimeout);
}

export function onNotification(turn: ServerTurn, from: NodeId, n: Notification): void {
  const { env, role } = turn.state;
  const ignore = () => turn.note('notification-ignored', { from, state: n.state, role });
  // F4: servers that follow or lead answer with their leader. Observers do not vote, so they do not answer.
  if (role !== 'LOOKING' && (n.state !== 'LOOKING' || isObserver(env, env.self))) return ignore();
  if (role !== 'LOOKING' || !isVoter(env, from)) return answer(turn, from);
  resetNotifyTimer(turn);
  if (n.state === 'LOOKING') return isVoter(env, n.leader) ? onLookingVote(turn, from, n) : ignore();
  return n.state === 'FOLLOWING' || n.state === 'LEADING' ? onEstablishedVote(turn, from, n) : ignore();
}

/** Each word that comes begins the wait for the next one anew. */
function resetNotifyTimer(turn: ServerTurn): void {
  const { notTimeout, finalizing } = turn.state.electing!;
  if (!finalizing) turn.setTimer('notify', notTimeout);
}

function answer(turn: ServerTurn, to: NodeId): void {
  const { vote, role } = turn.state;
  turn.note('answers-looking', { to, leader: vote.leader, round: vote.electionEpoch, state: role });
  turn.send(to, notification(turn));
}

const voted = (from: NodeId, { leader, zxid, peerEpoch, electionEpoch }: Vote) =>
  ({ from, leader, zxid, peerEpoch, round: electionEpoch }) as const;

/** F2: a vote from a server that is also looking. */
function onLookingVote(turn: ServerTurn, from: NodeId, n: Notification): void {
  const { state } = turn;
  const { env, round: ownRound, vote } = state;
  if (n.electionEpoch < ownRound) {
    turn.note('older-round', { ...voted(from, n), ownRound });
    // Nobody is helped by an observer's round, and voters answer observers at once: the two would talk for ever.
    if (isVoter(env, env.self)) turn.send(from, notification(turn));
    return;
  }
  if (n.electionEpoch > ownRound) {
    state.round = n.electionEpoch;
    state.electing = { ...state.electing!, recvset: {} };
    begin(turn, n);
    turn.note('newer-round', { ...voted(from, n), ownRound, adopts: state.vote.leader === n.leader });
    sendVote(turn);
  } else if (isBetter(env, n, vote)) {
    propose(turn, n);
    const own = { ownLeader: vote.leader, ownZxid: vote.zxid, ownPeerEpoch: vote.peerEpoch };
    turn.note('better-vote', { ...voted(from, n), ...own });
    sendVote(turn);
  }
  record(turn, 'recvset', from, n);
  turn.note('vote-recorded', { ...voted(from, n), ownLeader: state.vote.leader, supporters: agreeing(turn) });
  conclude(turn);
}

/** A quorum agrees with the own vote: wait a little for a better one, then decide. */
function conclude(turn: ServerTurn): void {
  const { env, vote, electing } = turn.state;
  const { finalizing } = electing!;
  const about = { leader: vote.leader, supporters: agreeing(turn) };
  if (!isVoter(env, vote.leader) || !isQuorum(env, about.supporters)) {
    if (!finalizing) return;
    turn.note('wait-over-no-quorum', about);
    return cancelFinalizing(turn);
  }
  if (!turn.ruleOn('finalize-wait')) return elect(turn);
  if (finalizing) return;
  const wait = turn.numberSetting('finalizeWait');
  turn.note('waits-for-better-vote', { ...about, wait });
  turn.state.electing = { ...electing!, finalizing: true };
  turn.cancelTimer('notify');
  turn.setTimer('finalize', wait);
}

function cancelFinalizing(turn: ServerTurn): void {
  turn.state.electing = { ...turn.state.electing!, finalizing: false };
  turn.cancelTimer('finalize');
  resetNotifyTimer(turn);
}

/** No better vote has come. */
export function onFinalizeTimer(turn: ServerTurn): void {
  if (turn.state.electing?.finalizing === true) elect(turn);
}

function elect(turn: ServerTurn): void {
  const { vote, round, electing } = turn.state;
  const { leader, zxid, peerEpoch } = vote;
  const who = agreeing(turn);
  turn.note('elected', { leader, zxid, peerEpoch, round, supporters: who });
  // A server that follows already may have joined late, and its vote may be older than its leader: it took no part in
  // the election.
  const electors = who.filter((id) => electing!.recvset[id]!.state === 'LOOKING');
  turn.claim('elects', { leader, zxid, peerEpoch, round, supporters: electors });
  leave(turn);
}

/**
 * F3: a vote from a server that follows or leads. In this round it counts like any other; otherwise a quorum of such
 * votes must agree.
 */
function onEstablishedVote(turn: ServerTurn, from: NodeId, n: Notification): void {
  const { state } = turn;
  if (n.electionEpoch === state.round) {
    record(turn, 'recvset', from, n);
    if (joins(turn, state.electing!.recvset, n)) return;
  }
  record(turn, 'outofelection', from, n);
  const { outofelection } = state.electing!;
  if (joins(turn, outofelection, n)) return;
  const leading = leaderConfirms(turn, outofelection, n);
  const who = supporters(state.env, outofelection, n);
  turn.note('established-vote-recorded', { ...voted(from, n), state: n.state, supporters: who, leading });
}

/** F3, checkLeader: the leader itself must have said that it leads; what others say is not enough. */
function leaderConfirms({ state }: ServerTurn, votes: Electing['recvset'], { leader, electionEpoch }: Vote): boolean {
  return leader === state.env.self ? state.round === electionEpoch : votes[leader]?.state === 'LEADING';
}

function joins(turn: ServerTurn, votes: Electing['recvset'], ballot: Ballot): boolean {
  const { state } = turn;
  const { leader, zxid, peerEpoch, electionEpoch } = ballot;
  const who = supporters(state.env, votes, ballot);
  if (!isQuorum(state.env, who) || !leaderConfirms(turn, votes, ballot)) return false;
  turn.note('joins-ensemble', { leader, peerEpoch, round: electionEpoch, ownRound: state.round, supporters: who });
  state.round = electionEpoch;
  state.vote = { leader, zxid, peerEpoch, electionEpoch };
  leave(turn);
  return true;
}

function leave(turn: ServerTurn): void {
  turn.elected = turn.state.vote.leader;
  turn.state.electing = null;
  turn.cancelTimer('notify');
  turn.cancelTimer('finalize');
}
