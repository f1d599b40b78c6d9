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

/** Serves a read from this server's current state, which may be stale. The paper does not allow this. */
export function readLocally(turn: ServerTurn, client: NodeId, seq: number, command: Plain): void {
  const { lastApplied: index, role } = turn.state;
  turn.note('read-local', { client, index, role });
  serve(turn, { client, seq, command }, 'local', index);
}

/** §6.4: handles a read at the leader. `via` is the follower that will serve it, or null if the leader will. */
export function readAtLeader(turn: ServerTurn, question: ReadRequest, via: NodeId | null): void {
  const { client, seq, mode } = question;
  const { env, reads, commitIndex, leading } = turn.state;
  if (reads.some((read) => read.client === client && read.seq === seq)) return;
  // A client has one operation at a time, so it no longer waits for an earlier read.
  const awaited = lacks(env, 'drop-abandoned-reads')
    ? reads
    : reads.filter((read) => read.client !== client || read.seq > seq);
  turn.state.reads = [...awaited, { ...question, via, index: null, round: null }];
  if (isTooEarly(turn.state))
    turn.note('read-waits-for-own-term', { asker: client, termStart: leading!.termStart, commitIndex });
  if (mode === 'lease' && !leading!.leasing) turn.lead({ leasing: true });
}

/**
 * §6.4: a follower asks the leader how far it must apply before it serves the read. Each client has at most one pending
 * read.
 */
export function readThroughLeader(turn: ServerTurn, leader: NodeId, question: ReadRequest): void {
  const { client, seq, mode } = question;
  const others = turn.state.reads.filter((read) => read.client !== client);
  turn.note('read-asks-leader', { client, leader });
  turn.state.reads = [...others, { ...question, via: null, index: null, round: null }];
  turn.send(leader, { type: 'ReadIndex', term: turn.state.currentTerm, client, seq, mode });
}

/** The leader handles a follower's request for a read index. */
export function onReadIndex(turn: ServerTurn, via: NodeId, message: MessageOf<'ReadIndex'>): void {
  if (turn.state.role !== 'leader') return;
  turn.rememberReturnPath(message.client, message.seq, via);
  readAtLeader(turn, { ...message, command: null }, via);
}

/** A follower receives the confirmed read index from the leader. */
export function onReadIndexResponse(turn: ServerTurn, _leader: NodeId, message: MessageOf<'ReadIndexResponse'>): void {
  const { client, seq, index } = message;
  const { reads, role, lastApplied } = turn.state;
  if (role !== 'follower') return;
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

/** True for a lease read that has passed its lease check. */
function isChecked({ index, round }: PendingRead): boolean {
  return index !== null && round === null;
}

/**
 * Serves lease reads after the reply delay. The lease is checked again, because the server may have paused since the
 * first check.
 */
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

/** A leader knows what earlier terms committed only after it commits an entry from its own term. */
function isTooEarly({ env, commitIndex, leading }: ServerState): boolean {
  return commitIndex < leading!.termStart && ruleOn(env, 'read-own-term');
}

/**
 * §6.4, steps 1 to 3: wait for an entry from this term to commit, record the commit index, then start a round or check
 * the lease.
 */
function begin(turn: ServerTurn, read: PendingRead): PendingRead {
  const { client: asker, mode } = read;
  const { env, commitIndex: index } = turn.state;
  if (isTooEarly(turn.state)) return read;
  if (mode === 'lease' && holdsLease(turn, asker)) return { ...read, index };
  if (!ruleOn(env, 'read-round')) {
    turn.note('read-unconfirmed', { asker, index });
    return { ...read, index };
  }
  // Each read needs a round that starts after it arrived. With the rule off, it reuses a round that is already in
  // flight.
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

/** §6.4, steps 4 and 5: a follower serves each read once it has applied entries up to the read index. */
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
  const { machine, lastApplied, currentTerm: term } = turn.state;
  const [, result] = execute(machine.store, command as KeyValueCommand);
  // The result reflects only applied entries, whatever index the read was waiting for.
  turn.claim('reads', { mode, index: Math.min(index, lastApplied), op: `${client}.${seq}`, term, result });
  turn.answer(question, { status: 'ok', result });
}

/**
 * §6.4: starts a new round. Heartbeats carry the round number and replies echo it, so the leader can tell that a quorum
 * replied after a given time.
 */
export function beginRound(turn: ServerTurn): void {
  const { leasing, rounds, round: last } = turn.state.leading!;
  const round = last + 1;
  turn.lead({ round, rounds: leasing ? [...rounds, { round, at: turn.clock }].slice(-ROUNDS) : rounds });
}

/** The maximum number of unacknowledged rounds to remember. The oldest are dropped first. */
const ROUNDS = 64;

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
  const { commitIndex: index, currentTerm: term } = state;
  const until = leaseEnd(state);
  if (until === null || !isLeaseValid(state, clock)) {
    turn.note('lease-expired', { asker, until, clock });
    return false;
  }
  turn.note('read-by-lease', { asker, index, until, clock });
  turn.claim('leases', { term });
  return true;
}

function leaseEnd({ env, leading }: ServerState): Millis | null {
  const { leaseFrom } = leading!;
  const length = Math.floor(numberSetting(env, 'electionTimeout') / numberSetting(env, 'leaseDrift'));
  return leaseFrom === null ? null : leaseFrom + length;
}

/** Call this only on a leader. */
export function isLeaseValid(state: ServerState, clock: Millis): boolean {
  const isGivenUp = state.leading!.handedOver && ruleOn(state.env, 'lease-ends-on-transfer');
  return !isGivenUp && clock < (leaseEnd(state) ?? -Infinity);
}
