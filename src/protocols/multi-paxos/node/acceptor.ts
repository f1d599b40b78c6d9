/**
 * The acceptor (PMMC; "Paxos Made Simple" §2.2, P1b and P2b): when it promises, accepts or rejects, and what it stores.
 */
import type { NodeId } from '#model/protocol.ts';
import type { Ballot } from '#protocols/shared/ballots/node/ballot.ts';
import { serialised } from '#protocols/shared/client/node/machine.ts';
import { hasMissedMembers } from './configuration.ts';
import { yieldToBallot, followLeader, refusesDuringLease, leaseLeft, resetElectionTimer } from './leadership.ts';
import { learnUpTo } from './replica.ts';
import { ruleOn } from './rules.ts';
import { hasLeader, isPerSlot } from './settings.ts';
import { inSlot, knownSlots, lastSlot, withSlot } from './slots.ts';
import type { MessageOf, ReportedVote, SlotRange, ServerState, ServerTurn, Value } from './state.ts';
import { namedValue, valueText } from './value-text.ts';

/**
 * P1b, M2: promises a higher ballot for all slots at once and reports its votes in them. A repeated Prepare gets the
 * same reply.
 */
export function onPrepare(turn: ServerTurn, from: NodeId, prepare: MessageOf<'Prepare'>): void {
  const { state } = turn;
  const { env, accepted, leader, commitUpTo } = state;
  const { ballot, fromSlot, toSlot } = prepare;
  const promised = Math.max(state.promised, ...knownSlots(state.promises, fromSlot, toSlot).map(([, each]) => each));
  state.seen = Math.max(state.seen, ballot);
  if (ballot < promised) {
    turn.note('prepare-refused', { from, ballot, promised, slot: toSlot });
    return turn.send(from, { type: 'Nack', ballot, slot: toSlot, promised, lease: false });
  }
  if (toSlot === null && refusesDuringLease(turn, ballot)) {
    turn.note('prepare-refused-lease', { from, ballot, leader, left: leaseLeft(turn) });
    return turn.send(from, { type: 'Nack', ballot, slot: toSlot, promised, lease: true });
  }
  promise(turn, prepare);
  const votes = reportsOf(state, fromSlot, toSlot);
  const reports = ruleOn(env, 'report-truncation');
  const needsSnapshot = reports && (accepted.base >= fromSlot || hasMissedMembers(state, fromSlot));
  const snapshot = needsSnapshot ? serialised(state.snapshot) : null;
  const reported = votes.map(({ slot, ballot: at, value }) => [slot, at, valueText(value)] as const);
  const upTo = snapshot?.upTo ?? 0;
  turn.note('promised', { to: from, ballot, before: promised, fromSlot, toSlot, votes: reported, snapshot: upTo });
  turn.send(from, { type: 'PrepareReply', ballot, toSlot, votes, commitUpTo: reports ? commitUpTo : 0, snapshot });
}

/**
 * P2b, M4: accepts a proposal unless it is below the promise. Accepting also promises the ballot, and both are on disk
 * before the reply.
 */
export function onAccept(
  turn: ServerTurn,
  from: NodeId,
  { ballot, slot, value, commitUpTo }: MessageOf<'Accept'>,
): void {
  const { state } = turn;
  const { env } = state;
  const promised = promisedAt(state, slot);
  state.seen = Math.max(state.seen, ballot);
  if (ballot < promised && ruleOn(env, 'accept-not-below-promise')) {
    turn.note('accept-refused', { from, ballot, slot, promised });
    return turn.send(from, { type: 'Nack', ballot, slot, promised, lease: false });
  }
  if (hasLeader(env)) followLeader(turn, ballot);
  if (slot <= state.accepted.base && ruleOn(env, 'report-truncation')) {
    turn.note('accept-compacted', { from, slot, upTo: state.snapshot.upTo });
    return turn.send(from, { type: 'InstallSnapshot', snapshot: serialised(state.snapshot) });
  }
  vote(turn, slot, ballot, value);
  turn.claim('votes', { slot, ballot, ...namedValue(value) });
  turn.note('accepted', { from, ballot, slot, value: valueText(value), promised });
  turn.send(from, { type: 'AcceptReply', ballot, slot });
  if (!isPerSlot(env)) learnUpTo(turn, ballot, commitUpTo);
}

/** Returns the highest ballot promised for a slot, either for that slot alone or for all slots. */
export function promisedAt({ promised, promises }: Pick<ServerState, 'promised' | 'promises'>, slot: number): Ballot {
  return Math.max(promised, inSlot(promises, slot) ?? 0);
}

/** Records a promise. A proposer also calls this for its own ballot before it asks the others. */
export function promise(turn: ServerTurn, { ballot, fromSlot, toSlot }: SlotRange): void {
  const { state } = turn;
  if (toSlot !== null) return promiseSlot(turn, toSlot, ballot);
  if (ruleOn(state.env, 'promise-covers-all-slots')) state.promised = Math.max(state.promised, ballot);
  else for (let slot = fromSlot; slot <= lastSlot(state.accepted); slot += 1) promiseSlot(turn, slot, ballot);
  yieldToBallot(turn, ballot);
  if (turn.state.role === 'follower') resetElectionTimer(turn);
}

function promiseSlot({ state }: ServerTurn, slot: number, ballot: Ballot): void {
  if (ballot > (inSlot(state.promises, slot) ?? 0)) state.promises = withSlot(state.promises, slot, ballot);
}

/** Returns the votes in the given slots, which the proposer must not contradict. */
export function reportsOf(
  { env, accepted }: ServerState,
  fromSlot: number,
  toSlot: number | null,
): readonly ReportedVote[] {
  if (!ruleOn(env, 'report-votes')) return [];
  return knownSlots(accepted, fromSlot, toSlot).map(([slot, { ballot, value }]) => ({ slot, ballot, value }));
}

/** One atomic write of the vote and the promise. */
export function vote(turn: ServerTurn, slot: number, ballot: Ballot, value: Value): void {
  const { state } = turn;
  const { env } = state;
  state.accepted = withSlot(state.accepted, slot, { ballot, value });
  if (!ruleOn(env, 'accept-raises-promise')) return;
  if (isPerSlot(env) || !ruleOn(env, 'promise-covers-all-slots')) promiseSlot(turn, slot, ballot);
  else state.promised = Math.max(state.promised, ballot);
}
