/**
 * Reads that bypass the log (§6.4). The leader confirms its leadership with a heartbeat round, or relies on a lease
 * from an earlier round. Local reads skip the check entirely.
 */
import type { Millis, NodeId, Plain } from '#model/protocol.ts';
import { execute, type KeyValueCommand, type ReadMode } from '#protocols/shared/client/node/key-value.ts';
import { isQuorum } from './configuration.ts';
import { lacks } from './corrections.ts';
import { sendToPeers } from './replication.ts';
import { ruleOn } from './rules.ts';
import type { ServerTurn } from './server-turn.ts';
import { numberSetting } from './settings.ts';
import type { MessageOf, PendingRead, ServerState } from './state.ts';

/** A read request: the client, its sequence number, the command and the read mode. */
export type ReadRequest = Pick<PendingRead, 'client' | 'seq' | 'command' | 'mode'>;

/** Serves a read from this server's current state. It skips the checks of §6.4, so the result may be stale. */
export function readLocally(turn: ServerTurn, client: NodeId, seq: number, command: Plain): void {
  const { role } = turn.state;
  // @why read-local
  const index = turn.state.lastApplied;
  turn.note('read-local', { client, index, role });
  serve(turn, { client, seq, command }, 'local', index);
}

/** §6.4: handles a read at the leader. `via` is the follower that will serve it, or null if the leader will. */
export function readAtLeader(turn: ServerTurn, request: ReadRequest, via: NodeId | null): void {
  const { client, seq, mode } = request;
  const { env, reads, commitIndex, leading } = turn.state;
  if (reads.some((read) => read.client === client && read.seq === seq)) return;
  // A client has one operation at a time, so it no longer waits for an earlier read.
  let awaited: readonly PendingRead[] = reads.filter((read) => read.client !== client || read.seq > seq);
  if (lacks(env, 'drop-abandoned-reads')) awaited = reads;
  turn.state.reads = [...awaited, { ...request, via, index: null, round: null }];
  // @why read-waits-for-own-term
  if (isTooEarly(turn.state))
    turn.note('read-waits-for-own-term', { asker: client, termStart: leading!.termStart, commitIndex });
  if (mode === 'lease' && !leading!.leasing) turn.lead({ leasing: true });
}

/**
 * §6.4: a follower asks the leader how far it must apply before it serves the read. Each client has at most one pending
 * read.
 */
export function readThroughLeader(turn: ServerTurn, leader: NodeId, request: ReadRequest): void {
  const { client, seq, mode } = request;
  // @why read-asks-leader
  const others = turn.state.reads.filter((read) => read.client !== client);
  turn.note('read-asks-leader', { client, leader });
  turn.state.reads = [...others, { ...request, via: null, index: null, round: null }];
  turn.send(leader, { type: 'ReadIndex', term: turn.state.currentTerm, client, seq, mode });
}

/** §6.4: the leader confirms a read index for a follower in the same way as for a read of its own. */
export function onReadIndex(turn: ServerTurn, via: NodeId, message: MessageOf<'ReadIndex'>): void {
  if (turn.state.role !== 'leader') return;
  turn.rememberReturnPath(message.client, message.seq, via);
  readAtLeader(turn, { ...message, command: null }, via);
}

/** §6.4: a follower serves the read once it has applied the entries up to the leader's read index. */
export function onReadIndexResponse(turn: ServerTurn, _leader: NodeId, message: MessageOf<'ReadIndexResponse'>): void {
  const { client, seq, index } = message;
  const { reads, role, lastApplied } = turn.state;
  if (role !== 'follower') return;
  // @why read-waits-to-apply
  if (index > lastApplied) turn.note('read-waits-to-apply', { asker: client, index, lastApplied });
  turn.state.reads = reads.map((read) => (read.client === client && read.seq === seq ? { ...read, index } : read));
}

/** §6.4: a new leader may not have applied the read index that it got as a follower, so its reads start again. */
export function restartReads({ state }: ServerTurn): void {
  if (lacks(state.env, 'restart-reads-when-elected')) return;
  state.reads = state.reads.map((read) => ({ ...read, index: null }));
}

/** Advances every pending read as far as possible. The leader calls this whenever it learns something new. */
export function progressReads(turn: ServerTurn): void {
  const { env, reads } = turn.state;
  if (reads.length === 0) return;
  const begun = reads.map((read) => (read.index === null ? beginRead(turn, read) : read));
  const hasNewRound = begun.some(({ round }, at) => round !== reads[at]!.round);
  const delay = numberSetting(env, 'answerAfter');
  if (delay > 0 && begun.some(needsNoRound) && !reads.some(needsNoRound)) turn.setTimer('answer', delay);
  const waiting: PendingRead[] = [];
  for (const read of begun) {
    const isDone = needsNoRound(read) ? delay === 0 : confirmRead(turn, read);
    if (isDone) finishRead(turn, read);
    else waiting.push(read);
  }
  turn.state.reads = waiting;
  if (hasNewRound) sendToPeers(turn);
}

/**
 * §6.4, step 3: once a majority has acknowledged the read's heartbeat round, no newer leader can have existed when the
 * read arrived.
 */
function confirmRead(turn: ServerTurn, { client, index, round }: PendingRead): boolean {
  if (round === null) return false;
  // @why read-confirmed
  const isConfirmed = isAnswered(turn.state, round);
  if (isConfirmed) turn.note('read-confirmed', { asker: client, index: index!, round });
  return isConfirmed;
}

/** True for a lease read that has passed its lease check. */
function needsNoRound({ index, round }: PendingRead): boolean {
  return index !== null && round === null;
}

/**
 * §6.4.1: serves lease reads after the reply delay. The lease is checked again, because the server may have paused
 * since the first check.
 */
export function answerByLease(turn: ServerTurn): void {
  const { reads, env, currentTerm } = turn.state;
  let due = reads.filter(needsNoRound);
  if (ruleOn(env, 'lease-checked-again')) due = due.filter((read) => holdsLease(turn, read.client));
  else turn.claim('leases', { term: currentTerm });
  // A read whose lease has expired starts again.
  const others = reads.filter((read) => !due.includes(read));
  turn.state.reads = others.map((read) => (needsNoRound(read) ? { ...read, index: null } : read));
  for (const read of due) finishRead(turn, read);
}

/** §6.4, step 1: a leader knows what earlier terms committed only after it commits an entry from its own term. */
function isTooEarly({ env, commitIndex, leading }: ServerState): boolean {
  // @why
  return commitIndex < leading!.termStart && ruleOn(env, 'read-own-term');
}

/**
 * §6.4, steps 1 to 3: wait for an entry from this term to commit, record the commit index, then start a round or check
 * the lease.
 */
function beginRead(turn: ServerTurn, read: PendingRead): PendingRead {
  const { env, commitIndex } = turn.state;
  // @why read-round-began
  if (isTooEarly(turn.state)) return read;
  // @why read-round-began
  const index = commitIndex;
  if (read.mode === 'lease' && holdsLease(turn, read.client)) return { ...read, index };
  // @why read-unconfirmed
  if (!ruleOn(env, 'read-round')) {
    turn.note('read-unconfirmed', { asker: read.client, index });
    return { ...read, index };
  }
  // Each read needs a round that starts after it arrived.
  if (ruleOn(env, 'read-own-context')) beginRound(turn);
  const { round } = turn.state.leading!;
  turn.note('read-round-began', { asker: read.client, index, round });
  return { ...read, index, round };
}

/** §6.4, steps 4 and 5: a leader has always applied what it committed, so it can reply at once. */
function finishRead(turn: ServerTurn, read: PendingRead): void {
  const { client, via, seq, mode, round } = read;
  const index = read.index!;
  if (via === null) serve(turn, read, round === null ? mode : 'read-index', index);
  else turn.send(via, { type: 'ReadIndexResponse', term: turn.state.currentTerm, client, seq, index });
}

/** §6.4, steps 4 and 5: a follower serves each read once it has applied entries up to the read index. */
export function answerAppliedReads(turn: ServerTurn): void {
  const { reads, lastApplied, role } = turn.state;
  if (reads.length === 0 || role !== 'follower') return;
  const due = reads.filter(({ index }) => index !== null && index <= lastApplied);
  if (due.length === 0) return;
  turn.state.reads = reads.filter((read) => !due.includes(read));
  for (const read of due) serve(turn, read, read.mode, read.index!);
}

/** §6.4, step 5: runs the query on the state machine and replies. */
function serve(turn: ServerTurn, request: Omit<ReadRequest, 'mode'>, mode: ReadMode, index: number): void {
  const { client, seq, command } = request;
  const { machine, lastApplied, currentTerm: term } = turn.state;
  const [, result] = execute(machine.store, command as KeyValueCommand);
  // The result reflects only applied entries, whatever index the read was waiting for.
  turn.claim('reads', { mode, index: Math.min(index, lastApplied), op: `${client}.${seq}`, term, result });
  turn.answer(request, { status: 'ok', result });
}

/**
 * §6.4: starts a new round. Heartbeats carry the round number and replies echo it, so the leader can tell that a quorum
 * replied after a given time.
 */
export function beginRound(turn: ServerTurn): void {
  const { leasing, rounds, round: last } = turn.state.leading!;
  const round = last + 1;
  turn.lead({ round, rounds: leasing ? [...rounds, { round, at: turn.clock }].slice(-MAX_PENDING_ROUNDS) : rounds });
}

/** The maximum number of unacknowledged rounds to remember. The oldest are dropped first. */
const MAX_PENDING_ROUNDS = 64;

/**
 * True if a quorum acknowledged the round in this term, which shows that there was no newer leader when it was sent.
 */
export function isAnswered({ env, config, leading }: ServerState, round: number): boolean {
  return isQuorum(env, config, (id) => id === env.self || (leading!.peers[id]?.round ?? -1) >= round);
}

/** §6.4.1: a round that a quorum has acknowledged extends the lease, counting from when the round was sent. */
export function extendLease(turn: ServerTurn): void {
  const { rounds } = turn.state.leading!;
  const answered = rounds.findLast(({ round }) => isAnswered(turn.state, round));
  if (answered === undefined) return;
  turn.lead({ leaseFrom: answered.at, rounds: rounds.filter(({ round }) => round > answered.round) });
}

/**
 * §6.4.1: no other server can be elected before the lease expires, provided that clock drift is bounded and voters
 * ignore vote requests.
 */
function holdsLease(turn: ServerTurn, asker: NodeId): boolean {
  const { clock, state } = turn;
  const { commitIndex, currentTerm } = state;
  const until = leaseEnd(state);
  // @why read-by-lease lease-expired
  if (isLeaseValid(state, clock)) {
    turn.note('read-by-lease', { asker, index: commitIndex, until: until!, clock });
    turn.claim('leases', { term: currentTerm });
    return true;
  }
  turn.note('lease-expired', { asker, until, clock });
  return false;
}

/** §6.4.1: when the lease expires by the leader's clock, or null if no quorum has acknowledged a round yet. */
export function leaseEnd({ env, leading }: ServerState): Millis | null {
  const { leaseFrom } = leading!;
  const length = Math.floor(numberSetting(env, 'electionTimeout') / numberSetting(env, 'leaseDrift'));
  return leaseFrom === null ? null : leaseFrom + length;
}

/** §6.4.1: a leader's lease lasts a little less than an election timeout. It ends early if the leader hands over. */
export function isLeaseValid(state: ServerState, clock: Millis): boolean {
  // @why
  if (state.leading!.handedOver && ruleOn(state.env, 'lease-ends-on-transfer')) return false;
  const until = leaseEnd(state);
  // @why
  return until !== null && clock < until;
}
