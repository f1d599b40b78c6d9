/**
 * Before the commit protocol, a participant executes its part of the transaction under locks. A refused operation leads
 * to a no vote only at PREPARE, so that an abort costs what the R* paper's table says. WORK and WORKED are counted
 * separately, because the literature's 4N messages start at PREPARE.
 */
import type { KeyTable } from '#base/key-table.ts';
import type { NodeId } from '#model/protocol.ts';
import { release, request, waitOf, waitsFor, WAKE_BATCH } from '#protocols/shared/transactions/node/locks.ts';
import { operationText } from '#protocols/shared/transactions/node/operation-text.ts';
import { execute, keysOf, type TransactionId } from '#protocols/shared/transactions/node/operations.ts';
import { lacks } from './corrections.ts';
import { mayHaveForgotten } from './forgetting.ts';
import type { NoteParams } from './notes.ts';
import { lookup } from './recent.ts';
import type { ServerTurn } from './server-turn.ts';
import { namesIncarnations } from './settings.ts';
import { changedParticipation, newParticipation, type MessageOf, type Participation } from './state.ts';

/** A participant takes part in each transaction only once, so it ignores a duplicate of WORK. */
export function onWork(turn: ServerTurn, from: NodeId, message: MessageOf<'WORK'>): void {
  const { state } = turn;
  const { tid } = message;
  // @why too-old
  if (mayHaveForgotten(state, tid)) return turn.note('too-old', { tid, from });
  const isOpen = state.participating[tid] !== undefined;
  const outcome = lookup(state.finished, tid) ?? null;
  // @why work-ignored
  if (isOpen || outcome !== null) return turn.note('work-ignored', { tid, from, finish: outcome });
  acquireLocks(turn, newParticipation(from, message));
}

/**
 * A transaction locks all its keys before it touches them, and waits if another holds one (strict two-phase locking,
 * BHG chapter 3).
 */
function acquireLocks(turn: ServerTurn, txn: Participation): void {
  const { state } = turn;
  state.locks = request(state.locks, txn.tid, txn.ops);
  const blocked = waitOf(state.locks, txn.tid);
  // @why works waits-for-locks
  if (blocked.keys.length === 0) return work(turn, txn);
  turn.participate(txn);
  turn.note('waits-for-locks', { tid: txn.tid, ...blocked });
  turn.startTimer('locks', txn.tid);
}

/** Executes the operations without changing the store yet. If one is refused, the vote will be no. */
export function work(turn: ServerTurn, waiting: Participation): void {
  // @why works
  const txn = executePart(turn.state.store, waiting);
  turn.participate(txn);
  turn.stopTimer('locks', txn.tid);
  turn.note('works', { tid: txn.tid, keys: keysOf(txn.ops) });
  // @why cannot-execute
  const failure = failureOf(txn);
  // @why cannot-execute
  if (failure !== null) turn.note('cannot-execute', failure);
  sendWorked(turn, txn);
  turn.startTimer('prepare', txn.tid);
}

function executePart(store: KeyTable<string>, txn: Participation): Participation {
  const result = execute(store, txn.ops);
  if (result.how === 'refused') return changedParticipation(txn, { phase: 'working', refusal: result.refusal });
  return changedParticipation(txn, { phase: 'working', writes: result.writes, reads: result.reads });
}

function sendWorked(turn: ServerTurn, { tid, coordinator }: Participation): void {
  const { env, incarnation } = turn.state;
  turn.say(coordinator, { type: 'WORKED', tid, ...(incarnation > 1 && namesIncarnations(env) && { incarnation }) });
}

/** The operation that failed when the work was done, if any did, and the value that its key had. */
export function failureOf({ tid, refusal }: Participation): NoteParams['cannot-execute'] | null {
  if (refusal === null) return null;
  // @why
  const operation = operationText(refusal.operation);
  // @why
  const found = refusal.found;
  return { tid, operation, found };
}

export function releaseLocks(turn: ServerTurn, tid: TransactionId): void {
  turn.state.locks = release(turn.state.locks, tid);
  wakeWaiters(turn);
}

/** Locks have been released, so the transactions that were waiting only for those can run. */
export function wakeWaiters(turn: ServerTurn): void {
  const { locks, participating } = turn.state;
  for (const txn of Object.values(participating)) {
    // @why works
    if (txn.phase !== 'waiting' || waitsFor(locks, txn.tid).length > 0) continue;
    if (isBatchFull(turn)) return turn.setTimer('wake', 0);
    turn.woken += 1;
    work(turn, txn);
  }
}

function isBatchFull({ state, woken }: ServerTurn): boolean {
  if (lacks(state.env, 'two-phase-wakes-in-batches')) return false;
  return woken === WAKE_BATCH;
}
