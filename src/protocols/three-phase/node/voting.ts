/** Phase one: CAN_COMMIT, locks, YES and NO (Skeen's q, w and a; BHG §7.5 steps 1 to 3). */
import { withLast } from '#base/copies.ts';
import type { NodeId } from '#model/protocol.ts';
import { NO_BALLOT } from '#protocols/shared/ballots/node/ballot.ts';
import type { ClientCall } from '#protocols/shared/client/node/wire.ts';
import { heldBy, request, waitOf, waitsFor, WAKE_BATCH } from '#protocols/shared/transactions/node/locks.ts';
import { operationText } from '#protocols/shared/transactions/node/operation-text.ts';
import {
  execute,
  isTransaction,
  NOTHING,
  withReads,
  type Operation,
  type TransactionId,
} from '#protocols/shared/transactions/node/operations.ts';
import { participantsOf, shareOf } from '#protocols/shared/transactions/node/placement.ts';
import { lacks } from './corrections.ts';
import { abortDecision, answerClient, coordinates, decide, decideForAll } from './decision.ts';
import { preCommit } from './precommit.ts';
import { ownersIn } from './settings.ts';
import { firstRank, UNANSWERED, type Entry, type ActiveTransaction, type MessageOf, type Reason } from './state.ts';
import { changed, changedEntry, type SiteTurn } from './turn.ts';

/** Handles a client request. n1 coordinates new transactions, but any site that knows the outcome replies with it. */
export function onClientCall(turn: SiteTurn, _from: NodeId, call: ClientCall): void {
  // Clients have no sessions, so they never register, and their only commands are transactions.
  if (call.type === 'RegisterClient' || !isTransaction(call.command)) return;
  const { client, seq, command } = call;
  // A repeated request is not a new transaction.
  const tid = `${client}.${seq}`;
  const coordinator = turn.state.env.servers[0]!;
  const ending = turn.ending(tid);
  if (ending !== null) {
    turn.note('answers-again', { client, tid, outcome: ending.outcome });
    return answerClient(turn, ending);
  }
  if (turn.live(tid) !== null) return turn.note('under-way', { client, tid });
  if (turn.self === coordinator) return begin(turn, tid, command.ops);
  turn.note('redirected', { client, tid, coordinator });
  turn.send(client, { type: 'ClientReply', seq, status: 'redirect', leader: coordinator });
}

/**
 * BHG §7.5: the coordinator writes its start record, which also serves as its yes vote, and then asks all sites to
 * vote.
 */
function begin(turn: SiteTurn, tid: TransactionId, all: readonly Operation[]): void {
  const { env, store } = turn.state;
  const owners = ownersIn(env);
  const sites = [...new Set([turn.self, ...participantsOf(all, owners)])];
  const rank = firstRank(env);
  const ops = shareOf(all, turn.self, owners);
  const done = execute(store, ops);
  const live = fresh(turn, { tid, sites, ops, elected: rank });
  turn.note('begins', { tid, sites });
  if (done.how === 'refused') return decideForAll(turn, live, abortDecision('vote-no'));
  const asking = turn.record(live, { state: 'w', writes: done.writes, reads: done.reads });
  for (const site of sites.slice(1))
    turn.send(site, { type: 'CanCommit', tid, rank, sites, ops: shareOf(all, site, owners) });
  const waiting = turn.waitFor(asking, { wait: 'votes', said: [turn.self] });
  if (sites.length === 1) countVotes(turn, waiting);
}

/** Creates a transaction that has not been voted on and is not on disk yet. */
function fresh(turn: SiteTurn, begun: Pick<Entry, 'tid' | 'sites' | 'ops' | 'elected'>): ActiveTransaction {
  const { tid, sites, ops, elected } = begun;
  const entry: Entry = {
    tid,
    sites,
    ops,
    state: 'q',
    writes: NOTHING,
    reads: NOTHING,
    elected,
    attempt: NO_BALLOT,
    up: sites,
  };
  const { said, goal, reported, heard, backOff } = UNANSWERED;
  return turn.put({ entry, wait: 'locks', leader: sites[0]!, recovering: false, said, goal, reported, heard, backOff });
}

/** A participant takes its locks, or waits for them, and then votes. */
export function onCanCommit(turn: SiteTurn, from: NodeId, { tid, sites, ops, rank }: MessageOf<'CanCommit'>): void {
  const { state } = turn;
  if (turn.live(tid) !== null || turn.ending(tid) !== null) return turn.note('asked-again', { from, tid });
  state.locks = request(state.locks, tid, ops);
  const live = fresh(turn, { tid, sites, ops, elected: rank });
  const wait = waitOf(state.locks, tid);
  if (wait.keys.length === 0) return vote(turn, live);
  turn.note('waits-for-locks', { tid, ...wait });
  turn.waitFor(live, { wait: 'locks' });
}

/** Votes on the transactions that have now acquired the locks they were waiting for. */
export function voteWhereLocked(turn: SiteTurn): void {
  let woken = 0;
  for (const tid of Object.keys(turn.state.live)) {
    const live = turn.live(tid);
    if (live?.entry.state !== 'q' || waitsFor(turn.state.locks, tid).length > 0) continue;
    if (woken === WAKE_BATCH && !lacks(turn.state.env, 'three-phase-wakes-in-batches')) return turn.setTimer('wake', 0);
    woken += 1;
    vote(turn, live);
  }
}

/**
 * BHG §7.5 step 2: a yes vote is forced to disk, with everything needed to commit, before it is sent. A no vote aborts
 * immediately.
 */
function vote(turn: SiteTurn, live: ActiveTransaction): void {
  const { entry, leader } = live;
  const { tid } = entry;
  if (turn.state.willVoteNo) {
    delete turn.state.willVoteNo;
    turn.note('votes-no-as-told', { tid });
    return refuse(turn, live, 'vote-no');
  }
  const done = execute(turn.state.store, entry.ops);
  if (done.how === 'refused') {
    const { operation, found } = done.refusal;
    turn.note('votes-no', { tid, operation: operationText(operation), found });
    return refuse(turn, live, 'vote-no');
  }
  const { writes, reads } = done;
  const voted = turn.record(live, { state: 'w', writes, reads });
  turn.note('votes-yes', { tid, to: leader, keys: heldBy(turn.state.locks, tid) });
  turn.send(leader, { type: 'Yes', tid, reads });
  turn.waitFor(voted, { wait: 'preCommit' });
}

/** The order is kept in memory until the next vote. It is refused if every open transaction already has a yes vote. */
export function onVoteNo(turn: SiteTurn): void {
  const open = Object.values(turn.state.live).map(({ entry }) => entry);
  if (turn.self === turn.state.env.servers[0]) return turn.note('cannot-vote-no', { tid: null });
  if (open.length > 0 && open.every(({ state }) => state !== 'q'))
    return turn.note('cannot-vote-no', { tid: open.at(-1)!.tid });
  turn.state.willVoteNo = true;
  turn.note('will-vote-no', {});
}

function refuse(turn: SiteTurn, { entry: { tid }, leader }: ActiveTransaction, why: Reason): void {
  decide(turn, tid, abortDecision(why));
  turn.send(leader, { type: 'No', tid, why });
}

/**
 * Aborts a transaction that has waited too long for a lock, because there is no deadlock detection. The site has not
 * voted yet, so it may abort unilaterally.
 */
export function onLocksTimeout(turn: SiteTurn, live: ActiveTransaction): void {
  const { tid } = live.entry;
  const wait = waitOf(turn.state.locks, tid);
  // It may have its locks already, and only be waiting for its batch.
  if (wait.keys.length === 0) return vote(turn, live);
  turn.note('gives-up-locks', { tid, ...wait });
  refuse(turn, live, 'lock-timeout');
}

/** Returns the transaction if this site is collecting votes for it. */
function collecting(turn: SiteTurn, tid: TransactionId): ActiveTransaction | null {
  const live = turn.live(tid);
  return live?.wait === 'votes' && coordinates(turn, live) ? live : null;
}

export function onYes(turn: SiteTurn, from: NodeId, { tid, reads }: MessageOf<'Yes'>): void {
  const live = collecting(turn, tid);
  if (live === null || live.said.includes(from)) return turn.note('vote-not-counted', { from, tid, vote: 'yes' });
  const { entry } = live;
  const said = withLast(live.said, from);
  const next = turn.put(changed(live, { said, entry: changedEntry(entry, { reads: withReads(entry.reads, reads) }) }));
  turn.note('vote-counted', { from, tid, said, of: entry.sites });
  countVotes(turn, next);
}

/** BHG §7.5 step 3: the second phase begins only if all sites have voted yes. */
function countVotes(turn: SiteTurn, live: ActiveTransaction): void {
  const { said, entry } = live;
  const { tid, sites, reads } = entry;
  if (said.length < (turn.on('unanimous') ? sites.length : Math.floor(sites.length / 2) + 1)) return;
  turn.note('all-yes', { tid, said, of: sites });
  preCommit(turn, live, { goal: 'p', ask: said, have: [], reads });
}

/** A single no vote aborts the transaction. */
export function onNo(turn: SiteTurn, from: NodeId, { tid, why }: MessageOf<'No'>): void {
  const live = collecting(turn, tid);
  if (live === null || !turn.on('unanimous')) return turn.note('vote-not-counted', { from, tid, vote: 'no' });
  turn.note('no-aborts', { from, tid, why });
  decideForAll(turn, live, abortDecision(why, false), [from]);
}

/** BHG §7.5 step 3: a vote that does not arrive in time counts as no. */
export function onVotesTimeout(turn: SiteTurn, live: ActiveTransaction): void {
  const { tid, sites } = live.entry;
  turn.note('votes-missing', { tid, missing: sites.filter((site) => !live.said.includes(site)) });
  decideForAll(turn, live, abortDecision('vote-timeout'));
}
