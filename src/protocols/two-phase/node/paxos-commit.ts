/**
 * Paxos Commit (Gray and Lamport 2006, §4). The acceptors run one consensus instance on each participant's vote. Ballot
 * 0 belongs to the participant, so its VOTE is phase 2a. Any server can take over with a higher ballot and find out
 * what a majority of the acceptors may have chosen, so no node depends on a single coordinator.
 */
import { withField } from '#base/copies.ts';
import { mergeOwn } from '#base/own.ts';
import { withKey, withoutKey } from '#base/table.ts';
import type { NodeId } from '#model/protocol.ts';
import { ballotAbove, NO_BALLOT } from '#protocols/shared/ballots/node/ballot.ts';
import type { Reads, TransactionId } from '#protocols/shared/transactions/node/operations.ts';
import { numberIn, requestOf } from '#protocols/shared/transactions/node/placement.ts';
import { answer, decide, onVote, onVotesTimeout, sendDecision, noteWaiting } from './coordinator.ts';
import { lacks } from './corrections.ts';
import { advancedTo, keepAcceptance, mayHaveDroppedVotes, mergeHorizons } from './forgetting.ts';
import { isComplete, lookup } from './recent.ts';
import type { ServerTurn } from './server-turn.ts';
import { acceptorQuorum, acceptorsIn, coordinatorsIn } from './settings.ts';
import type { Acceptance, Decision, MessageOf, Nodes, Request, Takeover } from './state.ts';
import { backOff, restartTimeout, takeoverTimeout } from './takeover-timeout.ts';

const BLANK: Acceptance = { promised: NO_BALLOT, accepted: {}, participants: [] };

/** What this acceptor has promised and accepted for a transaction. */
function acceptanceOf({ state }: ServerTurn, tid: TransactionId): Acceptance {
  return lookup(state.acceptor, tid) ?? BLANK;
}

/** An acceptor that may have dropped its votes must not report that it has none. */
function refuseForgotten(turn: ServerTurn, from: NodeId, tid: TransactionId): void {
  turn.note('acceptor-has-forgotten', { tid, from });
  turn.say(from, { type: 'FORGOTTEN', tid });
}

/** Ends a takeover without a decision, because neither a participant nor the client is waiting for one. */
export function onForgotten(turn: ServerTurn, from: NodeId, { tid }: MessageOf<'FORGOTTEN'>): void {
  const { state } = turn;
  turn.note('takeover-needless', { tid, from });
  state.takeovers = withoutKey(state.takeovers, tid);
  turn.stop('resend', tid);
  if (state.coordinating[tid] === undefined) return;
  state.coordinating = withoutKey(state.coordinating, tid);
  state.confirmed = withoutKey(state.confirmed, tid);
  state.horizon = advancedTo(state.horizon, tid);
  turn.stop('votes', tid);
  turn.record({ kind: 'end', tid }, false);
}

/** The number of acceptors needed for a decision. */
function quorum(turn: ServerTurn): number {
  return turn.on('acceptor-majority') ? acceptorQuorum(turn.state.env) : 1;
}

function readsOf({ state }: ServerTurn, participants: Nodes, votes: Takeover['votes']): Reads {
  const reads = participants.map((node) => votes[node]?.reads ?? {});
  if (lacks(state.env, 'paxos-commit-reads-any-key')) return Object.assign({}, ...reads) as Reads;
  return mergeOwn(reads);
}

/**
 * Votes go to the acceptors. A no vote also goes straight to the coordinator, because nothing else can be chosen after
 * it.
 */
export function onVoteForAcceptors(turn: ServerTurn, from: NodeId, message: MessageOf<'VOTE'>): void {
  const { env, coordinating } = turn.state;
  if (acceptorsIn(env).includes(env.self)) acceptVote(turn, from, message);
  if (message.vote === 'no' && coordinating[message.tid] !== undefined) onVote(turn, from, message);
}

/** §4.1: phase 2b for all participants goes to the coordinator in one message, and needs one forced write. */
function acceptVote(
  turn: ServerTurn,
  from: NodeId,
  { tid, vote, reads, participants, coordinator, settled }: MessageOf<'VOTE'>,
): void {
  const { state } = turn;
  if (settled !== undefined)
    state.settled = withField(state.settled, from, mergeHorizons(state.settled[from], settled));
  if (mayHaveDroppedVotes(state, tid, participants)) return turn.note('acceptor-has-forgotten', { tid, from });
  const known = acceptanceOf(turn, tid);
  const { promised } = known;
  if (promised > NO_BALLOT && turn.on('acceptor-promise'))
    return turn.note('acceptor-refuses-vote', { tid, from, promised });
  if (known.accepted[from] !== undefined && promised === NO_BALLOT) return;
  const accepted = { ...known.accepted, [from]: { ballot: NO_BALLOT, vote, reads } };
  const [count, of] = [Object.keys(accepted).length, participants.length];
  keepAcceptance(turn, tid, { ...known, accepted, participants });
  turn.note('acceptor-takes-vote', { tid, from, vote, count, of });
  if (count < of) return;
  turn.save(true);
  turn.say(coordinator ?? coordinatorsIn(turn.state.env)[0]!, {
    type: 'PHASE_2B',
    tid,
    ballot: NO_BALLOT,
    votes: accepted,
  });
}

/** §4.2, phase 1b: promises to reject lower ballots, and reports everything that it has accepted. */
export function onPhase1a(turn: ServerTurn, from: NodeId, message: MessageOf<'PHASE_1A'>): void {
  const { tid, ballot } = message;
  const known = acceptanceOf(turn, tid);
  const { promised, accepted } = known;
  const participants = message.participants ?? known.participants;
  if (mayHaveDroppedVotes(turn.state, tid, participants)) return refuseForgotten(turn, from, tid);
  const mine = from === turn.state.env.self && ballot === promised;
  if (ballot <= promised && !mine && turn.on('acceptor-promise'))
    return turn.note('acceptor-refuses', { tid, from, ballot, promised });
  keepAcceptance(turn, tid, { ...known, promised: ballot, participants });
  turn.save(true);
  turn.note('acceptor-promises', { tid, from, ballot, known: Object.keys(accepted) });
  turn.say(from, { type: 'PHASE_1B', tid, ballot, accepted, participants });
}

/** §4.2, phase 2b. */
export function onPhase2a(turn: ServerTurn, from: NodeId, message: MessageOf<'PHASE_2A'>): void {
  const { tid, ballot, votes, participants } = message;
  if (mayHaveDroppedVotes(turn.state, tid, participants)) return refuseForgotten(turn, from, tid);
  const { promised } = acceptanceOf(turn, tid);
  if (ballot < promised && turn.on('acceptor-promise'))
    return turn.note('acceptor-refuses', { tid, from, ballot, promised });
  const accepted = Object.fromEntries(Object.entries(votes).map(([node, said]) => [node, { ballot, ...said }]));
  keepAcceptance(turn, tid, { promised: ballot, accepted, participants });
  turn.save(true);
  turn.note('acceptor-accepts', { tid, from, ballot, no: participants.filter((node) => votes[node]?.vote === 'no') });
  turn.say(from, { type: 'PHASE_2B', tid, ballot, votes });
}

/**
 * §4.1: counts phase 2b messages for ballot 0. A value that a majority of the acceptors accepted in one ballot is
 * chosen.
 */
function onVotesAccepted(turn: ServerTurn, from: NodeId, { tid, votes: said }: MessageOf<'PHASE_2B'>): void {
  const { state } = turn;
  const known = state.coordinating[tid];
  if (known?.phase !== 'voting') return turn.note('takeover-ignored', { tid, from, ballot: NO_BALLOT });
  const confirmed = [...(state.confirmed[tid] ?? []).filter((node) => node !== from), from];
  state.confirmed = withKey(state.confirmed, tid, confirmed);
  const { participants } = known;
  const votes = participants.flatMap((node) => (said[node] === undefined ? [] : [[node, said[node].vote] as const]));
  const heard = { ...known, votes, reads: readsOf(turn, participants, said) };
  turn.coordinate(heard);
  turn.note('acceptor-confirmed', { tid, from, count: confirmed.length, of: quorum(turn) });
  if (confirmed.length < quorum(turn)) return;
  const refused = votes.find(([, vote]) => vote === 'no');
  if (refused !== undefined) turn.note('decides-abort-voted-no', { tid, node: refused[0], working: false });
  decide(turn, heard, refused === undefined ? 'commit' : 'abort');
}

/** If votes do not arrive in time, the transaction can be decided only through the acceptors. */
export function onVotesTimeoutWithAcceptors(turn: ServerTurn, tid: TransactionId): void {
  const known = turn.state.coordinating[tid];
  if (known?.phase !== 'voting') return onVotesTimeout(turn, tid);
  turn.start('votes', tid, takeoverTimeout(turn.state, tid));
  takeOver(turn, known);
}

/**
 * Phase 1a, with a ballot higher than any this server knows. The ballot is forced to disk first, so that it is never
 * reused.
 */
function takeOver(
  turn: ServerTurn,
  { tid, client, seq, participants }: Pick<Takeover, 'tid' | 'participants'> & Request,
) {
  const { env, takeovers } = turn.state;
  if (mayHaveDroppedVotes(turn.state, tid, participants)) return turn.say(env.self, { type: 'FORGOTTEN', tid });
  const known = acceptanceOf(turn, tid);
  const acceptors = acceptorsIn(env);
  const ballot = ballotAbove(Math.max(known.promised, takeovers[tid]?.ballot ?? NO_BALLOT), env.self, env.servers);
  keepAcceptance(turn, tid, { ...known, promised: ballot, participants });
  turn.save(true);
  const begun = {
    tid,
    client,
    seq,
    ballot,
    participants,
    phase: 'promising',
    promises: {},
    votes: {},
    accepted: [],
  } as const;
  turn.state.takeovers = withKey(takeovers, tid, begun);
  turn.start('resend', tid, takeoverTimeout(turn.state, tid));
  turn.fact({ type: 'leads', epoch: numberIn(tid) });
  turn.note('takes-over', { tid, ballot, acceptors });
  turn.sayTo(acceptors, { type: 'PHASE_1A', tid, ballot, ...(!lacks(env, 'acceptors-remember') && { participants }) });
}

/** Handles an inquiry in Paxos Commit, where any server can find out the outcome. */
export function onInquiryToAll(turn: ServerTurn, from: NodeId, { tid, participants }: MessageOf<'INQUIRY'>): void {
  const { coordinating, finished, takeovers, log } = turn.state;
  const known = coordinating[tid];
  if (known !== undefined) return noteWaiting(turn, from, known);
  const decision =
    lookup(finished, tid) ??
    log.findLast((record) => record.tid === tid && 'by' in record && record.by === 'coordinator')?.kind;
  if (decision === 'commit' || decision === 'abort') {
    turn.note('inquiry-answered', { tid, from, decision });
    sendDecision(turn, [from], tid, decision);
  } else if (mayReuseBallot(turn, tid)) turn.note('too-old', { tid, from });
  else if (takeovers[tid] === undefined) takeOver(turn, { tid, participants, ...requestOf(tid) });
}

/** A coordinator that may have dropped its ballot leaves the inquiry to the acceptors, which are asked next. */
function mayReuseBallot({ state: { env, acceptor } }: ServerTurn, tid: TransactionId): boolean {
  if (lacks(env, 'acceptors-remember')) return false;
  return !acceptorsIn(env).includes(env.self) && !isComplete(acceptor) && lookup(acceptor, tid) === undefined;
}

/** Abandons a takeover that timed out or was overtaken. The next inquiry may start another ballot. */
export function onTakeoverTimeout(turn: ServerTurn, tid: TransactionId): void {
  turn.state.takeovers = withoutKey(turn.state.takeovers, tid);
}

/** Phase 2a: proposes, for each participant, the vote from the highest reported ballot, or no if none was reported. */
export function onPhase1b(turn: ServerTurn, from: NodeId, { tid, ballot, accepted }: MessageOf<'PHASE_1B'>): void {
  const { env, takeovers } = turn.state;
  const known = takeovers[tid];
  if (known?.ballot !== ballot) backOff(turn, tid, ballot);
  if (known?.ballot !== ballot || known.phase !== 'promising')
    return turn.note('takeover-ignored', { tid, from, ballot });
  const promises = { ...known.promises, [from]: accepted };
  turn.state.takeovers = withKey(takeovers, tid, { ...known, promises });
  if (Object.keys(promises).length < acceptorQuorum(env)) return;
  const { participants } = known;
  const looks = turn.on('backup-checks-committed');
  const free: NodeId[] = [];
  const votes: { [participant: NodeId]: Takeover['votes'][string] } = {};
  for (const node of participants) {
    const said = Object.values(promises).flatMap((all) => all[node] ?? []);
    const [latest] = looks ? said.toSorted((a, b) => b.ballot - a.ballot) : [];
    if (latest === undefined) free.push(node);
    votes[node] = { vote: latest?.vote ?? 'no', reads: latest?.reads ?? {} };
  }
  turn.state.takeovers = withKey(takeovers, tid, { ...known, promises, phase: 'accepting', votes });
  restartTimeout(turn, tid);
  backOff(turn, tid, ballot);
  if (looks) turn.note('chooses-votes', { tid, ballot, from: Object.keys(promises), free });
  else turn.note('chooses-blindly', { tid, ballot });
  turn.sayTo(acceptorsIn(env), { type: 'PHASE_2A', tid, ballot, votes, participants });
}

export function onPhase2b(turn: ServerTurn, from: NodeId, message: MessageOf<'PHASE_2B'>): void {
  const { tid, ballot } = message;
  if (ballot === NO_BALLOT) return onVotesAccepted(turn, from, message);
  const { takeovers } = turn.state;
  const known = takeovers[tid];
  if (known?.ballot !== ballot || known.phase !== 'accepting' || known.accepted.includes(from))
    return turn.note('takeover-ignored', { tid, from, ballot });
  const next = { ...known, accepted: [...known.accepted, from] };
  turn.state.takeovers = withKey(takeovers, tid, next);
  if (next.accepted.length >= quorum(turn)) conclude(turn, next);
}

/** Announces the decision once a majority has accepted it. Any server may do this. */
function conclude(turn: ServerTurn, { tid, client, seq, participants, votes }: Takeover): void {
  const { state } = turn;
  const inFavour = participants.filter((node) => votes[node]?.vote !== 'no');
  const no = participants.filter((node) => !inFavour.includes(node));
  const decision: Decision = no.length === 0 ? 'commit' : 'abort';
  const own = state.coordinating[tid];
  const reads = decision === 'commit' ? readsOf(turn, participants, votes) : {};
  turn.note('takeover-decides', { tid, decision, no });
  // A participant whose missing vote was chosen as no never sent that vote itself, so it has to be informed.
  if (own?.phase === 'voting')
    return decide(turn, { ...own, votes: inFavour.map((node) => [node, votes[node]!.vote]), reads }, decision);
  state.takeovers = withoutKey(state.takeovers, tid);
  turn.stop('resend', tid);
  turn.claim('decides', { tid, decision });
  // A server that takes over does not know how many transactions were decided before, so it reports slot 0.
  turn.fact({ type: 'decides', slot: 0, value: decision, epoch: numberIn(tid) });
  sendDecision(
    turn,
    participants.filter((node) => votes[node]?.vote !== 'readOnly'),
    tid,
    decision,
  );
  answer(turn, { client, seq }, decision, reads);
}
