/**
 * Phase two: sending PRE_COMMIT (or PRE_ABORT in the quorum-based variants), collecting acknowledgements and deciding.
 */
import { withLast } from '#base/copies.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Reads } from '#protocols/shared/transactions/node/operations.ts';
import { lacks } from './corrections.ts';
import { abortDecision, commitDecision, coordinates, decideForAll, sendKnownDecision } from './decision.ts';
import { countsVotes, quorumsOf, variantOf } from './settings.ts';
import type { Entry, ActiveTransaction, MessageOf, Rank } from './state.ts';
import { changed, type SiteTurn } from './turn.ts';

/** `ask` lists the sites that must change their state, and `have` lists those that are already in it. */
interface Phase {
  readonly goal: 'p' | 'pa';
  readonly ask: readonly NodeId[];
  readonly have: readonly NodeId[];
  readonly reads: Reads;
}

/**
 * The coordinator records its own new state on disk and then asks the others (BHG §7.5 step 3, Skeen '82, E3PC step 4).
 * No site commits until all running sites know that every vote was yes.
 */
export function preCommit(turn: SiteTurn, live: ActiveTransaction, { goal, ask, have, reads }: Phase): void {
  const { self } = turn;
  const { tid, elected: rank } = live.entry;
  const moves = mayMove(turn, live.entry, goal);
  const moved = moves ? turn.record(live, { state: goal, attempt: rank, reads }) : live;
  turn.note(goal === 'p' ? 'pre-commits' : 'pre-aborts', { tid, rank, ask: ask.filter((site) => site !== self) });
  turn.sendAll(ask, goal === 'p' ? { type: 'PreCommit', tid, rank, reads } : { type: 'PreAbort', tid, rank });
  const said = [...(moves ? [self] : []), ...have.filter((site) => site !== self)];
  const next = turn.waitFor(moved, { wait: 'acks', leader: self, goal, said });
  if (goal === 'p' && !turn.on('wait-for-acks')) conclude(turn, next, 'commits-unacknowledged');
  else countAcks(turn, next);
}

/**
 * True if the site may move to the goal state. In Skeen '82, p and pa are final. In E3PC, a newer attempt can change
 * them.
 */
function mayMove(turn: SiteTurn, { state }: Entry, goal: 'p' | 'pa'): boolean {
  return state === 'w' || state === goal || (variantOf(turn.state.env) === 'e3pc' && state !== 'q');
}

/** Makes this site committable (or abortable), and forces that to disk before it replies. */
export function onPreCommit(turn: SiteTurn, from: NodeId, message: MessageOf<'PreCommit' | 'PreAbort'>): void {
  const { tid, rank } = message;
  const goal = message.type === 'PreCommit' ? 'p' : 'pa';
  const live = turn.live(tid);
  if (sendKnownDecision(turn, tid, from)) return;
  if (live === null || live.entry.state === 'q') return turn.note('never-voted', { from, tid });
  const { state } = live.entry;
  if (live.recovering && turn.on('recovered-stay-out')) return turn.note('stays-out', { from, tid, state });
  if (!acceptsRank(turn, live, from, rank)) return;
  if (!mayMove(turn, live.entry, goal)) return turn.note('cannot-move', { from, tid, state, goal });
  const reads = message.type === 'PreCommit' ? message.reads : live.entry.reads;
  const moved = turn.record(live, { state: goal, attempt: rank, elected: rank, reads });
  turn.note(goal === 'p' ? 'committable' : 'abortable', { from, tid, rank });
  turn.send(from, { type: 'Ack', tid, rank, state: goal });
  turn.waitFor(moved, { wait: 'decision', leader: from, recovering: false });
}

/**
 * Returns false for a coordinator that has been superseded, and tells it the newer rank so that it stops (BHG §7.5).
 */
export function acceptsRank(
  turn: SiteTurn,
  { entry: { tid, elected } }: ActiveTransaction,
  from: NodeId,
  rank: Rank,
): boolean {
  if (rank >= elected || !turn.on('obey-newest-coordinator')) return true;
  turn.note('ignores-older', { from, tid, rank, elected });
  turn.send(from, { type: 'Newer', tid, rank: elected });
  return false;
}

export function onAck(turn: SiteTurn, from: NodeId, { tid, rank, state }: MessageOf<'Ack'>): void {
  const live = turn.live(tid);
  const waits = live?.wait === 'acks' && coordinates(turn, live) && rank === live.entry.elected && state === live.goal;
  if (!waits || live.said.includes(from)) return turn.note('ack-not-counted', { from, tid, rank });
  const next = turn.put(changed(live, { said: withLast(live.said, from) }));
  turn.note('ack-counted', { from, tid, said: next.said, of: live.entry.up });
  countAcks(turn, next);
}

/** Decides once all running sites (BHG §7.5) or a quorum (Skeen '82, E3PC) have acknowledged. */
export function countAcks(turn: SiteTurn, live: ActiveTransaction): void {
  const { env } = turn.state;
  const { goal, said, entry } = live;
  if (countsVotes(env)) {
    const { commit, abort } = quorumsOf(env, entry.sites.length);
    if (said.length >= (goal === 'p' ? commit : abort)) conclude(turn, live, 'quorum-acknowledged');
  } else if (entry.up.every((site) => said.includes(site))) conclude(turn, live, 'all-acknowledged');
}

/** Commits or aborts, depending on the goal. `commit` is the note that explains a commit. */
function conclude(
  turn: SiteTurn,
  live: ActiveTransaction,
  commit: 'all-acknowledged' | 'quorum-acknowledged' | 'commits-unacknowledged',
): void {
  const { tid, sites } = live.entry;
  const commits = live.goal === 'p';
  turn.note(commits ? commit : 'quorum-pre-aborted', { tid, said: live.said, of: sites });
  decideForAll(turn, live, commits ? commitDecision(readsOf(turn, live)) : abortDecision('pre-aborted'));
}

/** Only committable sites know all the reads. In Skeen '82, the coordinator may commit although it is abortable. */
function readsOf(turn: SiteTurn, { entry, reported }: ActiveTransaction): Reads {
  if (entry.state === 'p' || lacks(turn.state.env, 'commit-keeps-reads')) return entry.reads;
  return (Object.values(reported).find(({ state }) => state === 'p') ?? entry).reads;
}

/**
 * BHG §7.5: a site that does not acknowledge in time is assumed to have crashed. The quorum-based variants do not make
 * that assumption.
 */
export function onAcksTimeout(turn: SiteTurn, live: ActiveTransaction): void {
  const { said, entry } = live;
  const { tid, up, sites, elected: rank, reads } = entry;
  const missing = up.filter((site) => !said.includes(site));
  if (countsVotes(turn.state.env)) {
    if (turn.on('quorum-needed')) announceBlocked(turn, live, said.length);
    else conclude(turn, live, 'all-acknowledged');
  } else if (turn.on('ack-timeout')) {
    turn.note('takes-for-crashed', { tid, missing, of: sites, why: 'acks' });
    countAcks(turn, turn.suspect(live, missing));
  } else {
    turn.note('asks-again', { tid, missing });
    turn.sendAll(up, { type: 'PreCommit', tid, rank, reads });
    turn.waitFor(live, { wait: 'acks' });
  }
}

/**
 * Skeen '82, E3PC: there is no quorum, so no site decides. The coordinator tries again later with the sites that it can
 * reach then.
 */
export function announceBlocked(turn: SiteTurn, live: ActiveTransaction, here: number): void {
  const { tid, sites, elected: rank } = live.entry;
  const { votes: of, commit, abort } = quorumsOf(turn.state.env, sites.length);
  turn.note('blocked', { tid, here, commit, abort, of });
  const answered = Object.keys(live.reported);
  turn.sendAll(answered.length > 0 ? answered : sites, { type: 'Blocked', tid, rank });
  turn.waitFor(live, { wait: 'retry', leader: turn.self });
}

export function onBlocked(turn: SiteTurn, from: NodeId, { tid, rank }: MessageOf<'Blocked'>): void {
  const live = turn.live(tid);
  if (live === null || live.leader !== from || rank !== live.entry.elected)
    return turn.note('blocked-ignored', { from, tid, rank });
  turn.note('waits-blocked', { from, tid, state: live.entry.state });
  turn.waitFor(live, { wait: 'blocked' });
}
