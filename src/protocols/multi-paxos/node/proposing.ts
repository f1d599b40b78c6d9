/** Phase 2 (PMMC, commander, and the leader's loop): which value goes into which slot, and when it is chosen. */
import { withoutKey } from '#base/table.ts';
import type { NodeId } from '#model/protocol.ts';
import { vote } from './acceptor.ts';
import { inForceFrom, isQuorum, membersAt } from './configuration.ts';
import { lacks } from './corrections.ts';
import { learn } from './replica.ts';
import { ruleOn } from './rules.ts';
import { announcesDecisions, hasLeader, windowSize, booleanSetting } from './settings.ts';
import { inSlot } from './slots.ts';
import type { MessageOf, Proposal, SlotRange, ServerState, ServerTurn, Value } from './state.ts';
import { namedValue, NO_OP, valueText } from './value-text.ts';

/** Limits the number of open slots even when the window rule is off. */
const NO_WINDOW = 50;

/** Phase 1a: asks all members of these slots. */
export function askForPromises(turn: ServerTurn, scope: SlotRange, members: readonly NodeId[]): void {
  const asked = members.filter((id) => id !== turn.state.env.self);
  turn.note('prepares', { ...scope, asked });
  turn.claim('prepares', scope);
  turn.sendAll(asked, { type: 'Prepare', ...scope });
}

/**
 * M3: proposes reported values and fills the gaps between them, then proposes clients' values, in as many slots as the
 * window allows.
 */
export function propose(turn: ServerTurn): void {
  const { state } = turn;
  const fresh: Proposal[] = [];
  while (state.role === 'leading') {
    let slot = Math.max(state.nextSlot, state.commitUpTo + 1);
    while (inSlot(state.decided, slot) !== null) slot += 1;
    state.nextSlot = slot;
    const next = valueFor(state, slot);
    if (next === null && slot > state.maxReported) break;
    if (next !== null) {
      if (mustWait(turn, slot) || !turn.mayTakeUp()) break;
      fresh.push(open(turn, slot, ...next));
    }
    state.nextSlot = slot + 1;
  }
  voteForOwnProposals(turn, fresh);
}

/**
 * Why a value is proposed. `adopted`: it was reported. `hole`: it fills a gap before a reported slot. `new`: it comes
 * from a client. `fill`: it pads the slots before a reconfiguration takes effect.
 */
type Why = 'adopted' | 'hole' | 'new' | 'fill';

/** Returns null if there is nothing to propose in the slot. */
function valueFor(state: ServerState, slot: number): readonly [value: Value, why: Why] | null {
  const { env, reported, maxReported, queue, configs, proposals } = state;
  const known = reported[slot];
  if (known !== undefined) return [known.value, 'adopted'];
  if (slot <= maxReported) return ruleOn(env, 'fill-holes') ? [NO_OP, 'hole'] : null;
  if (queue.length > 0) return [queue[0]!, 'new'];
  // A reconfiguration takes effect a window later: no-ops fill these slots, so that it need not wait for commands.
  const changes = Object.values(proposals).filter(({ value }) => value?.kind === 'config');
  const waiting = Math.max(configs.at(-1)!.from, ...changes.map((change) => inForceFrom(env, change.slot)));
  return slot < waiting ? [NO_OP, 'fill'] : null;
}

/** True if the slot is beyond the window (PMMC, replica: WINDOW) or its members have not promised yet. */
function mustWait(turn: ServerTurn, slot: number): boolean {
  const { env, commitUpTo, configs, prepared } = turn.state;
  const window = ruleOn(env, 'window-enforced') ? windowSize(env) : NO_WINDOW;
  const members = membersAt(configs, slot);
  if (slot > commitUpTo + window) turn.note('window-full', { slot, commitUpTo, window });
  else if (isQuorum(env, members, prepared)) return false;
  else turn.note('waits-for-members', { slot, members, prepared });
  return true;
}

/** P2a: one value per slot and ballot. */
function open(turn: ServerTurn, slot: number, value: Value, why: Why): Proposal {
  const { state } = turn;
  if (why === 'new') {
    state.own = { ...state.own, [slot]: state.queue[0]! };
    state.queue = state.queue.slice(1);
  }
  const reported = state.reported[slot] ?? null;
  const proposal: Proposal = { ...NEW_PROPOSAL, slot, ballot: state.ballot, phase: 2, value, reported };
  sendToMembers(turn, proposal, why);
  return proposal;
}

/** The initial state of a proposal. */
export const NEW_PROPOSAL = { phase: 1, value: null, promises: [], reported: null, acks: [], late: false } as const;

/**
 * Sends the proposal to every other member. With `thrifty`, it goes only to a quorum, preferring the servers that
 * replied most recently or, without a leader, those that have promised.
 */
export function sendToMembers(turn: ServerTurn, proposal: Proposal, why: Why): void {
  const { state } = turn;
  const { env, configs, beats } = state;
  const { slot, ballot, value, reported } = proposal;
  state.proposals = { ...state.proposals, [slot]: proposal };
  turn.note('proposes', { slot, ballot, value: valueText(value!), why, reported: reported?.ballot ?? 0 });
  const members = membersAt(configs, slot);
  const others = members.filter((id) => id !== env.self);
  const needed = Math.floor(members.length / 2) + (members.includes(env.self) ? 0 : 1);
  // Without a leader there are no heartbeats, so only a promise shows that a server is running.
  const usesPromises = !hasLeader(env) && !lacks(env, 'thrifty-follows-promises');
  const rank = (id: NodeId) => (usesPromises ? Number(proposal.promises.includes(id)) : (beats[id] ?? 0));
  const fewest = () => others.toSorted((a, b) => rank(b) - rank(a)).slice(0, needed);
  sendAccept(turn, proposal, booleanSetting(env, 'thrifty') ? fewest() : others);
}

export function sendAccept(turn: ServerTurn, { slot, ballot, value }: Proposal, to: readonly NodeId[]): void {
  turn.sendAll(to, { type: 'Accept', ballot, slot, value: value!, commitUpTo: turn.state.commitUpTo });
}

/** Casts the proposer's own votes after the proposals are sent, with one fsync for all new slots. */
export function voteForOwnProposals(turn: ServerTurn, fresh: readonly Proposal[]): void {
  const { state } = turn;
  const { self } = state.env;
  const decides = (slot: number) => membersAt(state.configs, slot).includes(self);
  for (const { slot, ballot, value } of fresh) if (decides(slot)) vote(turn, slot, ballot, value!);
  for (const { slot, ballot, value } of fresh) {
    const params = { slot, ballot, ...namedValue(value!) };
    turn.claim('proposes', params);
    if (!decides(slot)) continue;
    turn.claim('votes', params);
    countAck(turn, self, slot);
  }
}

/** M5: counts acceptances of this slot in this ballot. */
export function onAcceptReply(turn: ServerTurn, from: NodeId, { ballot, slot }: MessageOf<'AcceptReply'>): void {
  const proposal = turn.state.proposals[slot];
  if (proposal === undefined || proposal.phase === 1) return turn.note('ack-not-needed', { from, ballot, slot });
  if (ballot !== proposal.ballot && ruleOn(turn.state.env, 'count-own-ballot'))
    return turn.note('ack-not-counted', { from, ballot, slot, own: proposal.ballot });
  countAck(turn, from, slot);
}

function countAck(turn: ServerTurn, from: NodeId, slot: number): void {
  const { state } = turn;
  const proposal = state.proposals[slot];
  if (proposal === undefined || proposal.acks.includes(from)) return;
  const acks = [...proposal.acks, from];
  state.proposals = { ...state.proposals, [slot]: { ...proposal, acks } };
  const members = membersAt(state.configs, slot);
  if (isQuorum(state.env, members, acks)) choose(turn, { ...proposal, acks }, members);
}

/** "Paxos Made Simple" §2.3: a value that a majority has accepted is chosen and can never change. */
function choose(turn: ServerTurn, { slot, ballot, value, acks }: Proposal, members: readonly NodeId[]): void {
  const { state } = turn;
  const { env } = state;
  turn.note('chosen', { slot, ballot, value: valueText(value!), acks, commitUpTo: state.commitUpTo });
  turn.claim('chosen', { slot, ballot, ...namedValue(value!), acks, members });
  state.proposals = withoutKey(state.proposals, String(slot));
  learn(turn, slot, value!, env.self, ballot);
  if (!announcesDecisions(env)) return;
  turn.sendAll(env.servers, { type: 'Commit', ballot, slot, commitUpTo: state.commitUpTo });
}
