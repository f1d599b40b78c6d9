/** Decisions: what is logged, which sites are informed, and how a site handles a decision. */
import type { NodeId } from '#model/protocol.ts';
import { release } from '#protocols/transactions/node/locks.ts';
import { type Reads, type TransactionId, applyWrites } from '#protocols/transactions/node/operations.ts';
import { colourOf, requestOf } from '#protocols/transactions/node/placement.ts';
import type { DecisionRecord, ActiveTransaction, MessageOf, Reason } from './state.ts';
import type { SiteTurn } from './turn.ts';

/** A decision at this site. `first`: its own conclusion, not received from another site. */
export interface NewDecision extends Omit<DecisionRecord, 'tid'> {
  readonly first: boolean;
}

export function commitDecision(reads: Reads, first = true): NewDecision {
  return { outcome: 'commit', reads, why: null, first };
}

export function abortDecision(why: Reason | null, first = true): NewDecision {
  return { outcome: 'abort', reads: {}, why, first };
}

/** BHG §7.5: the decision is forced to the log, writes take effect, and locks are released. It is final. */
export function decide(turn: SiteTurn, tid: TransactionId, { outcome, reads, why, first }: NewDecision): void {
  const { state } = turn;
  const live = turn.live(tid);
  if (live !== null && outcome === 'commit') state.store = applyWrites(state.store, live.entry.writes);
  state.locks = release(state.locks, tid);
  turn.conclude({ tid, outcome, reads, why });
  // With the rule off a coordinator goes on counting votes for a transaction that it has aborted.
  if (!first || why !== 'vote-timeout' || turn.on('decide-once')) turn.drop(tid);
  if (!first) return;
  const slot = colourOf(tid);
  turn.fact({ type: 'decides', slot, value: `${tid} ${outcome}`, epoch: slot });
}

function messageOf({ tid, outcome, reads, why }: DecisionRecord): MessageOf<'DoCommit' | 'Abort'> {
  return outcome === 'commit' ? { type: 'DoCommit', tid, reads } : { type: 'Abort', tid, why };
}

/** A coordinator decides: it informs all sites, also those that it takes for crashed, and answers the client. */
export function decideForAll(
  turn: SiteTurn,
  { entry }: ActiveTransaction,
  verdict: NewDecision,
  except: readonly NodeId[] = [],
): void {
  const { tid, sites } = entry;
  decide(turn, tid, verdict);
  const ending = turn.ending(tid)!;
  const others = sites.filter((site) => !except.includes(site));
  turn.sendAll(others, messageOf(ending));
  answerClient(turn, ending);
}

/** The client is answered by the site that decides. */
export function answerClient(turn: SiteTurn, { tid, outcome, reads, why }: DecisionRecord): void {
  const { client, seq } = requestOf(tid);
  if (outcome === 'commit') turn.send(client, { type: 'ClientReply', seq, status: 'ok', result: reads });
  else turn.send(client, { type: 'ClientReply', seq, status: 'refused', why: why ?? 'told' });
}

/**
 * A site asks about a transaction: returns it while it is undecided. Otherwise sends the decision; a site that has not
 * voted aborts now and says so, because it could not vote yes afterwards (BHG §7.4).
 */
export function undecidedOrAnswer(turn: SiteTurn, tid: TransactionId, from: NodeId): ActiveTransaction | null {
  const live = turn.live(tid);
  if (sendKnownDecision(turn, tid, from)) return null;
  if (live !== null && live.entry.state !== 'q') return live;
  const [coordinator] = live?.entry.sites ?? [];
  turn.note('aborts-unvoted', { from, tid });
  decide(turn, tid, abortDecision('never-voted'));
  if (coordinator !== undefined && coordinator !== from)
    turn.sendAll([coordinator], { type: 'No', tid, why: 'never-voted' });
  turn.send(from, { type: 'Abort', tid, why: 'never-voted' });
  return null;
}

/** Sends the decision to a site that asks, if this one knows it. Returns whether it does. */
export function sendKnownDecision(turn: SiteTurn, tid: TransactionId, to: NodeId): boolean {
  const ending = turn.ending(tid);
  if (ending === null) return false;
  turn.note('tells-decision', { to, tid, outcome: ending.outcome });
  turn.send(to, messageOf(ending));
  return true;
}

/** DO_COMMIT or ABORT: the transaction is decided. A coordinator passes the decision on (TR1, TR2). */
export function onDecision(turn: SiteTurn, from: NodeId, message: MessageOf<'DoCommit' | 'Abort'>): void {
  const { tid } = message;
  const verdict =
    message.type === 'DoCommit' ? commitDecision(message.reads, false) : abortDecision(message.why, false);
  const { outcome } = verdict;
  const own = turn.ending(tid)?.outcome ?? null;
  const live = turn.live(tid);
  if (own === outcome) return turn.note('knows-already', { from, tid, outcome });
  if (own !== null && turn.on('decide-once')) return turn.note('decisions-differ', { from, tid, own, told: outcome });
  if (live !== null && coordinates(turn, live)) {
    turn.note(outcome === 'commit' ? 'tr2-commit' : 'tr1-abort', { tid, site: from });
    return decideForAll(turn, live, verdict, [from]);
  }
  const state = live?.entry.state ?? 'q';
  if (outcome === 'commit' && state === 'q') turn.note('commits-unprepared', { from, tid });
  else turn.note(outcome === 'commit' ? 'commits' : 'aborts', { from, tid, state });
  decide(turn, tid, verdict);
}

/** True if it coordinates this transaction, and others wait for it. */
export function coordinates(turn: SiteTurn, { leader, wait, recovering }: ActiveTransaction): boolean {
  return leader === turn.self && !recovering && ['votes', 'states', 'acks', 'retry'].includes(wait);
}
