/**
 * The variants `basic` and `leader`: one Paxos for each slot, with both phases ("Paxos Made Simple" §2; PMMC calls it
 * the synod for a slot). In `basic` all servers may propose and compete; in `leader` one does, but phase 1 remains.
 */
import { withoutKey } from '#base/table.ts';
import { ruleOn, type NodeId } from '#model/protocol.ts';
import { ballotAbove, type Ballot } from '#protocols/ballots/node/ballot.ts';
import { promise, promisedAt } from './acceptor.ts';
import { isQuorum, membersAt } from './configuration.ts';
import { yieldToBallot } from './leadership.ts';
import { askForPromises, sendToMembers, NEW_PROPOSAL, voteForOwnProposals } from './proposing.ts';
import { installSnapshot } from './replica.ts';
import { numberSetting, hasLeader } from './settings.ts';
import { inSlot } from './slots.ts';
import type { MessageOf, Proposal, ServerTurn, Vote } from './state.ts';
import { NO_OP, valueText } from './value-text.ts';

/** Doubled at each failure, at most this often. */
const DOUBLINGS = 5;

/** Starts the next slot if there is something to propose and nothing in progress. */
export function startNextSlot(turn: ServerTurn): void {
  const { env, role, failures, queue, proposals } = turn.state;
  const mayPropose = hasLeader(env) ? role === 'leading' : failures === 0;
  if (!mayPropose || queue.length === 0 || Object.keys(proposals).length > 0 || !turn.mayTakeUp()) return;
  attempt(turn);
}

/** P1a for one slot: the first that is not known to be decided. */
function attempt(turn: ServerTurn): void {
  const { state } = turn;
  const { env, configs, accepted, seen } = state;
  const slot = state.commitUpTo + 1;
  const members = membersAt(configs, slot);
  const promised = promisedAt(state, slot);
  // A leader has one ballot for all slots; without a leader each slot has its own, above every ballot seen there.
  const ballot = hasLeader(env) ? state.ballot : ballotAbove(Math.max(seen, promised), env.self, env.servers);
  if (promised > ballot) return yieldToBallot(turn, promised);
  state.seen = Math.max(seen, ballot);
  const scope = { ballot, fromSlot: slot, toSlot: slot };
  promise(turn, scope);
  const promises = members.includes(env.self) ? [env.self] : [];
  state.proposals = { [slot]: { ...NEW_PROPOSAL, slot, ballot, promises, reported: inSlot(accepted, slot) } };
  state.nextSlot = slot;
  askForPromises(turn, scope, members);
  if (!hasLeader(env)) turn.setTimer('retry', 2 * numberSetting(env, 'backOff'), 4 * numberSetting(env, 'backOff'));
  settlePhase1(turn, slot);
}

/** P2a: promises of this ballot for this slot; the reported vote with the highest ballot determines the value. */
export function onSlotPromise(turn: ServerTurn, from: NodeId, reply: MessageOf<'PrepareReply'>): void {
  const { state } = turn;
  const { env, role } = state;
  const { ballot, toSlot, votes, snapshot } = reply;
  const slot = toSlot!;
  // The other server has compacted the slot, so it is decided, and there are no votes to report.
  if (snapshot !== null) return installSnapshot(turn, from, snapshot);
  const proposal = state.proposals[slot];
  const counts = proposal?.ballot === ballot || !ruleOn(env, 'count-own-promises');
  if (proposal?.phase !== 1 || !counts || proposal.promises.includes(from))
    return turn.note('promise-not-counted', { from, ballot, own: proposal?.ballot ?? 0, role });
  const promises = [...proposal.promises, from];
  const highest = ruleOn(env, 'adopt-highest');
  const reported = votes.reduce<Vote | null>(
    (best, vote) => (best === null || highest === vote.ballot > best.ballot ? vote : best),
    proposal.reported,
  );
  state.proposals = { ...state.proposals, [slot]: { ...proposal, promises, reported } };
  turn.note('promise-counted', { from, ballot, promises, votes: votes.length });
  settlePhase1(turn, slot);
}

/** P2a: with the promises of a quorum, and its own still valid, the proposer chooses the value. */
function settlePhase1(turn: ServerTurn, slot: number): void {
  const { state } = turn;
  const { env, configs, queue } = state;
  const proposal = state.proposals[slot]!;
  if (proposal.phase === 2 || !isQuorum(env, membersAt(configs, slot), proposal.promises)) return;
  const reported = ruleOn(env, 'adopt-reported') ? proposal.reported : null;
  const chosen: Proposal = {
    ...proposal,
    phase: 2,
    value: reported?.value ?? queue[0] ?? NO_OP,
    reported,
    late: false,
  };
  state.nextSlot = slot + 1;
  sendToMembers(turn, chosen, reported !== null ? 'adopted' : 'new');
  voteForOwnProposals(turn, [chosen]);
}

/** P2b locally: after a promise to another proposer the own attempt has no vote from this server. */
export function yieldSlot(turn: ServerTurn, slot: number, ballot: Ballot): void {
  const { proposals, env } = turn.state;
  const open = proposals[slot];
  if (open === undefined || open.ballot >= ballot) return;
  if (hasLeader(env)) yieldToBallot(turn, ballot);
  else abandon(turn, open, ballot);
}

/** There is a larger ballot: gives up and tries again after a pause, longer each time ("Paxos Made Simple" §2.4). */
function abandon(turn: ServerTurn, { slot, ballot }: Proposal, by: Ballot): void {
  const { state } = turn;
  const { env } = state;
  const failures = state.failures + 1;
  const proposals = withoutKey(state.proposals, String(slot));
  Object.assign(state, { proposals, failures, seen: Math.max(state.seen, by) });
  const waits = ruleOn(env, 'back-off');
  const pause = waits ? numberSetting(env, 'backOff') * 2 ** Math.min(failures - 1, DOUBLINGS) : 0;
  turn.note('abandons', { slot, ballot, by, failures, pause });
  if (waits) turn.setTimer('retry', Math.ceil(pause / 2), pause);
  else attempt(turn);
}

export function onSlotNack(turn: ServerTurn, from: NodeId, { ballot, slot, promised, lease }: MessageOf<'Nack'>): void {
  const own = turn.state.proposals[slot!]?.ballot ?? 0;
  if (own !== ballot) return turn.note('nack-ignored', { from, ballot, own, promised });
  turn.note('nacked', { from, ballot, promised, lease });
  yieldSlot(turn, slot!, promised);
}

/** The pause is over, or there was no answer: tries again with a larger ballot. */
export function onRetry(turn: ServerTurn): void {
  const { state } = turn;
  if (hasLeader(state.env)) return;
  const open = Object.values(state.proposals)[0];
  if (open === undefined && state.queue.length === 0) {
    state.failures = 0;
    return;
  }
  if (open !== undefined) {
    const { slot, ballot, value } = open;
    turn.note('tries-again', { slot, ballot, value: value === null ? '' : valueText(value) });
  }
  state.proposals = {};
  attempt(turn);
}
