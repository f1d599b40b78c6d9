/**
 * Reads that bypass the log (§6.4): by a round of heartbeats that proves that this leader still leads, or by a lease
 * that an earlier round left. And the local read, which proves nothing.
 */
import { ruleOn, type NodeId, type Plain } from '#model/protocol.ts';
import { execute, type KeyValueCommand, type ReadMode } from '#protocols/client/node/key-value.ts';
import { isQuorum } from './configuration.ts';
import { sendToPeers } from './replication.ts';
import type { ServerTurn } from './server-turn.ts';
import { numberSetting } from './settings.ts';
import type { MessageOf, PendingRead, ServerState } from './state.ts';

/** What is asked: the client, its number for it, and the command. */
export type ReadRequest = Pick<PendingRead, 'client' | 'seq' | 'command' | 'mode'>;

/** No rule of the paper allows it: whatever this server happens to know. */
export function readLocally(turn: ServerTurn, client: NodeId, seq: number, command: Plain): void {
  const { lastApplied: index, role } = turn.state;
  turn.note('read-local', { client, index, role });
  serve(turn, { client, seq, command }, 'local', index);
}

/** §6.4, at the leader. `via`: the follower that will read, if it is not this server. */
export function readAtLeader(turn: ServerTurn, question: ReadRequest, via: NodeId | null): void {
  const { client, seq, mode } = question;
  const { reads, commitIndex, leading } = turn.state;
  if (reads.some((read) => read.client === client && read.seq === seq)) return;
  turn.state.reads = [...reads, { ...question, via, index: null, round: null }];
  if (isTooEarly(turn.state))
    turn.note('read-waits-for-own-term', { asker: client, termStart: leading!.termStart, commitIndex });
  if (mode === 'lease' && !leading!.leasing) turn.lead({ leasing: true });
}

/** §6.4, at a follower: the leader says up to where to apply before reading here. A client waits for one read at a time. */
export function readThroughLeader(turn: ServerTurn, leader: NodeId, question: ReadRequest): void {
  const { client, seq, mode } = question;
  const others = turn.state.reads.filter((read) => read.client !== client);
  turn.note('read-asks-leader', { client, leader });
  turn.state.reads = [...others, { ...question, via: null, index: null, round: null }];
  turn.send(leader, { type: 'ReadIndex', term: turn.state.currentTerm, client, seq, mode });
}

/** At the leader: a follower wants to know the index. */
export function onReadIndex(turn: ServerTurn, via: NodeId, message: MessageOf<'ReadIndex'>): void {
  if (turn.state.role === 'leader') readAtLeader(turn, { ...message, command: null }, via);
}

/** The leader's word has come: the index is confirmed. */
export function onReadIndexResponse(turn: ServerTurn, _leader: NodeId, message: MessageOf<'ReadIndexResponse'>): void {
  const { client, seq, index } = message;
  const { reads, role, lastApplied } = turn.state;
  if (role !== 'follower') return;
  if (index > lastApplied) turn.note('read-waits-to-apply', { asker: client, index, lastApplied });
  turn.state.reads = reads.map((read) => (read.client === client && read.seq === seq ? { ...read, index } : read));
}

/** At the leader: brings every waiting read as far as it can go, whenever something was learned. */
export function progressReads(turn: ServerTurn): void {
  if (turn.state.reads.length === 0) return;
  const begun = turn.state.reads.map((read) => (read.index === null ? begin(turn, read) : read));
  const started = begun.some(({ round }, at) => round !== turn.state.reads[at]!.round);
  const delay = numberSetting(turn.state.env, 'answerAfter');
  if (delay > 0 && begun.some(isChecked) && !turn.state.reads.some(isChecked)) turn.setTimer('answer', delay);
  const isDone = (read: PendingRead) =>
    isChecked(read) ? delay === 0 : read.round !== null && isAnswered(turn.state, read.round);
  turn.state.reads = begun.filter((read) => !isDone(read));
  for (const read of begun.filter(isDone)) finish(turn, read);
  if (started) sendToPeers(turn);
}

/** By lease: there is nothing more to wait for. */
function isChecked({ index, round }: PendingRead): boolean {
  return index !== null && round === null;
}

/** Time has passed since the lease was checked, and more than was meant if the server stood still: is it still the leader's? */
export function answerByLease(turn: ServerTurn): void {
  const { reads, env, currentTerm: term } = turn.state;
  const again = ruleOn(env, 'lease-checked-again');
  const late = again ? reads.filter((read) => isChecked(read) && !holdsLease(turn, read.client)) : [];
  const due = reads.filter((read) => isChecked(read) && !late.includes(read));
  turn.state.reads = reads
    .filter((read) => !due.includes(read))
    .map((read) => (late.includes(read) ? { ...read, index: null } : read));
  if (!again) turn.claim('leases', { term });
  for (const read of due) finish(turn, read);
}

/** What earlier terms committed is known only once an entry of the own term is committed. */
function isTooEarly({ env, commitIndex, leading }: ServerState): boolean {
  return commitIndex < leading!.termStart && ruleOn(env, 'read-own-term');
}

/** §6.4 steps 1 to 3: not before an entry of the own term is committed; then the commit index, and a round or a lease. */
function begin(turn: ServerTurn, read: PendingRead): PendingRead {
  const { client: asker, mode } = read;
  const { env, commitIndex: index } = turn.state;
  if (isTooEarly(turn.state)) return read;
  if (mode === 'lease' && holdsLease(turn, asker)) return { ...read, index };
  if (!ruleOn(env, 'read-round')) {
    turn.note('read-unconfirmed', { asker, index });
    return { ...read, index };
  }
  // Each read its own round, sent after it was asked; the broken way is to be content with one that is on its way.
  if (ruleOn(env, 'read-own-context')) beginRound(turn);
  const { round } = turn.state.leading!;
  turn.note('read-round-began', { asker, index, round });
  return { ...read, index, round };
}

function finish(turn: ServerTurn, read: PendingRead): void {
  const { client, via, seq, mode, round } = read;
  const index = read.index!;
  if (round !== null) turn.note('read-confirmed', { asker: client, index, round });
  // A leader has always applied what it committed.
  if (via === null) serve(turn, read, round === null ? mode : 'read-index', index);
  else turn.send(via, { type: 'ReadIndexResponse', term: turn.state.currentTerm, client, seq, index });
}

/** §6.4 steps 4 and 5, at a follower: once everything up to the index is applied here. */
export function answerAppliedReads(turn: ServerTurn): void {
  const { reads, lastApplied, role } = turn.state;
  if (reads.length === 0 || role !== 'follower') return;
  const due = reads.filter(({ index }) => index !== null && index <= lastApplied);
  if (due.length === 0) return;
  turn.state.reads = reads.filter((read) => !due.includes(read));
  for (const read of due) serve(turn, read, read.mode, read.index!);
}

function serve(turn: ServerTurn, question: Omit<ReadRequest, 'mode'>, mode: ReadMode, index: number): void {
  const { client, seq, command } = question;
  const { machine, currentTerm: term } = turn.state;
  const [, result] = execute(machine.store, command as KeyValueCommand);
  turn.claim('reads', { mode, index, op: `${client}.${seq}`, term, result });
  turn.answer(question, { status: 'ok', result });
}

/** §6.4: heartbeats from now on carry a new number, which answers echo: so it is known what a quorum answered after a given moment. */
export function beginRound(turn: ServerTurn): void {
  const { leasing, rounds, round: last } = turn.state.leading!;
  const round = last + 1;
  turn.lead({ round, rounds: leasing ? [...rounds, { round, at: turn.clock }].slice(-ROUNDS) : rounds });
}

/** Rounds that nobody answers are forgotten, oldest first. */
const ROUNDS = 64;

/** A quorum answered this round in this term, so nobody else led when it was sent. */
export function isAnswered({ env, config, leading }: ServerState, round: number): boolean {
  return isQuorum(env, config, (id) => id === env.self || (leading!.peers[id]?.round ?? -1) >= round);
}

/** §6.4.1: a round that a quorum answered extends the lease from the moment that it was sent. */
export function extendLease(turn: ServerTurn): void {
  const { rounds } = turn.state.leading!;
  const answered = rounds.findLast(({ round }) => isAnswered(turn.state, round));
  if (answered === undefined) return;
  turn.lead({ leaseFrom: answered.at, rounds: rounds.filter(({ round }) => round > answered.round) });
}

/** §6.4.1: until the lease ends no other server can be elected, if clocks run within the bound and voters keep still. */
function holdsLease(turn: ServerTurn, asker: NodeId): boolean {
  const { clock, state } = turn;
  const { env, commitIndex: index, currentTerm: term, leading } = state;
  const { leaseFrom, handedOver } = leading!;
  const length = Math.floor(numberSetting(env, 'electionTimeout') / numberSetting(env, 'leaseDrift'));
  const until = leaseFrom === null ? null : leaseFrom + length;
  if (until === null || clock >= until || (handedOver && ruleOn(env, 'lease-ends-on-transfer'))) {
    turn.note('lease-expired', { asker, until, clock });
    return false;
  }
  turn.note('read-by-lease', { asker, index, until, clock });
  turn.claim('leases', { term });
  return true;
}
