/**
 * The `basic` and `leader` variants, which run both phases of Paxos for every slot ("Paxos Made Simple" §2; PMMC calls
 * this the synod protocol). In `basic`, all servers may propose and compete. In `leader`, only one proposes, but it
 * still runs phase 1.
 */
import { withoutKey } from '#base/table.ts';
import type { NodeId } from '#model/protocol.ts';
import { ballotAbove, type Ballot } from '#protocols/shared/ballots/node/ballot.ts';
import { mutates } from '#protocols/shared/client/node/key-value.ts';
import { promise, promisedAt } from './acceptor.ts';
import { isQuorum, membersAt } from './configuration.ts';
import { lacks } from './corrections.ts';
import { yieldToBallot } from './leadership.ts';
import { askForPromises, sendToMembers, NEW_PROPOSAL, voteForOwnProposals } from './proposing.ts';
import { hasBacklog, installSnapshot } from './replica.ts';
import { ruleOn } from './rules.ts';
import { numberSetting, hasLeader } from './settings.ts';
import { inSlot } from './slots.ts';
import type { MessageOf, Proposal, ServerState, ServerTurn, Vote } from './state.ts';
import { NO_OP, valueText } from './value-text.ts';

/** The maximum number of times that the back-off is doubled. */
const DOUBLINGS = 5;
/** The same for an attempt's timeout. A longer one would delay the recovery from an outage. */
const TIMEOUT_DOUBLINGS = 3;

/** Starts the next slot if there is something to propose and nothing in progress. */
export function startNextSlot(turn: ServerTurn): void {
  const { env, role, failures, proposals } = turn.state;
  const mayPropose = hasLeader(env) ? role === 'leading' : failures === 0;
  if (!mayPropose || !needsSlot(turn.state) || Object.keys(proposals).length > 0 || !turn.mayTakeUp()) return;
  attempt(turn);
}

/** True if a command is waiting, or a reconfiguration that takes effect only after more slots. */
function needsSlot(state: ServerState): boolean {
  if (hasBacklog(state)) return false;
  return state.queue.length > 0 || awaitsMembers(state);
}

function awaitsMembers({ env, configs, commitUpTo }: ServerState): boolean {
  return configs.at(-1)!.from > commitUpTo + 1 && !lacks(env, 'fill-window-per-slot');
}

/** P1a: starts phase 1 for the first slot that is not known to be decided. */
function attempt(turn: ServerTurn, timeouts = 0): void {
  const { state } = turn;
  const { env, configs, accepted, seen } = state;
  const slot = state.commitUpTo + 1;
  const members = membersAt(configs, slot);
  const promised = promisedAt(state, slot);
  // A leader uses one ballot for all slots. Without a leader, each slot gets its own ballot, above any seen in that
  // slot.
  const ballot = hasLeader(env) ? state.ballot : ballotAbove(Math.max(seen, promised), env.self, env.servers);
  if (promised > ballot) return yieldToBallot(turn, promised);
  state.seen = Math.max(seen, ballot);
  const scope = { ballot, fromSlot: slot, toSlot: slot };
  promise(turn, scope);
  const promises = members.includes(env.self) ? [env.self] : [];
  const proposal = { ...NEW_PROPOSAL, slot, ballot, promises, reported: inSlot(accepted, slot) };
  state.proposals = { [slot]: timeouts === 0 ? proposal : { ...proposal, timeouts } };
  state.nextSlot = slot;
  askForPromises(turn, scope, members);
  const unit = numberSetting(env, 'backOff') * 2 ** timeouts;
  if (!hasLeader(env)) turn.setTimer('retry', 2 * unit, 4 * unit);
  settlePhase1(turn, slot);
}

/** P2a: counts promises for this ballot and slot. The reported vote with the highest ballot determines the value. */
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

/** P2a: picks the value once a quorum has promised, provided that the proposer's own promise still holds. */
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
  const [first] = queue;
  if (reported === null && first?.kind === 'command' && first.session === null && mutates(first.command))
    state.unprotectedSlot = slot;
  sendToMembers(
    turn,
    chosen,
    reported !== null ? 'adopted' : queue.length === 0 && awaitsMembers(state) ? 'fill' : 'new',
  );
  voteForOwnProposals(turn, [chosen]);
}

/** P2b, applied locally: after promising another proposer, the server can no longer vote for its own attempt. */
export function yieldSlot(turn: ServerTurn, slot: number, ballot: Ballot): void {
  const { proposals, env } = turn.state;
  const open = proposals[slot];
  if (open === undefined || open.ballot >= ballot) return;
  if (hasLeader(env)) yieldToBallot(turn, ballot);
  else abandon(turn, open, ballot);
}

/** Gives up on seeing a higher ballot, and retries after a back-off that grows each time ("Paxos Made Simple" §2.4). */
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

/** Retries with a higher ballot after a back-off or a timeout. */
export function onRetry(turn: ServerTurn): void {
  const { state } = turn;
  if (hasLeader(state.env)) return;
  const open = Object.values(state.proposals)[0];
  if (open === undefined && !needsSlot(state)) {
    state.failures = 0;
    return;
  }
  if (open !== undefined) {
    const { slot, ballot, value } = open;
    turn.note('tries-again', { slot, ballot, value: value === null ? '' : valueText(value) });
  }
  state.proposals = {};
  const waitsLonger = open !== undefined && !lacks(state.env, 'attempts-wait-longer');
  attempt(turn, waitsLonger ? Math.min((open.timeouts ?? 0) + 1, TIMEOUT_DOUBLINGS) : 0);
}
