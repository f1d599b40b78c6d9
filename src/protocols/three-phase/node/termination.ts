/**
 * The termination protocol: which site takes over from a silent coordinator, which sites it asks, and which
 * coordinators must stop (BHG §7.5). The new coordinator decides using BHG's four termination rules, Skeen's quorums or
 * E3PC's last attempt.
 */
import type { Env, NodeId } from '#model/protocol.ts';
import { ballotAbove, proposerOf, roundOf } from '#protocols/shared/ballots/node/ballot.ts';
import type { TransactionId } from '#protocols/shared/transactions/node/operations.ts';
import { colourOf } from '#protocols/shared/transactions/node/placement.ts';
import { backOffIfLate, withExpiredAttempt } from './back-off.ts';
import { abortDecision, commitDecision, coordinates, decide, decideForAll, undecidedOrAnswer } from './decision.ts';
import { announceBlocked, countAcks, acceptsRank, preCommit } from './precommit.ts';
import { countsVotes, decidesAlone, quorumsOf, variantOf } from './settings.ts';
import type { Entry, ActiveTransaction, MessageOf, Rank, Reported, Wait } from './state.ts';
import type { SiteTurn } from './turn.ts';

/**
 * Handles a timeout while waiting for the coordinator (Skeen '81, §6). In the naive variant, each site decides based on
 * its own state. Otherwise the next site takes over.
 */
export function onCoordinatorTimeout(turn: SiteTurn, live: ActiveTransaction): void {
  if (decidesAlone(turn.state.env)) decideAlone(turn, live, 'decides-by-timeout');
  else takeForCrashed(turn, live, live.leader, live.wait);
}

/**
 * The textbook timeout actions: abort if uncertain, commit if committable. This is correct only if all other sites time
 * out in the same state.
 */
export function decideAlone(
  turn: SiteTurn,
  { entry }: ActiveTransaction,
  note: 'decides-by-timeout' | 'decides-by-log',
): void {
  const { tid, state, reads } = entry;
  turn.note(note, { tid, state, outcome: state === 'p' ? 'commit' : 'abort' });
  decide(turn, tid, state === 'p' ? commitDecision(reads) : abortDecision('alone'));
}

/** BHG §7.5: the silent coordinator is excluded, and the first of the remaining sites is elected. */
function takeForCrashed(turn: SiteTurn, live: ActiveTransaction, silent: NodeId, waited: Wait): void {
  const { tid } = live.entry;
  const next = turn.suspect(live, silent === turn.self ? [] : [silent]);
  const { up } = next.entry;
  const heir = up[0] ?? turn.self;
  turn.note('takes-coordinator-for-crashed', { tid, silent, waited, heir, up, proof: !countsVotes(turn.state.env) });
  if (heir === turn.self) return takeOver(turn, next);
  turn.send(heir, { type: 'Elect', tid });
  turn.waitFor(next, { wait: 'elected', leader: heir });
}

/**
 * Handles UR_ELECTED (BHG §7.5): another site noticed the failure first, so all sites before this one are assumed to be
 * down.
 */
export function onElect(turn: SiteTurn, from: NodeId, { tid }: MessageOf<'Elect'>): void {
  const live = undecidedOrAnswer(turn, tid, from);
  if (live === null) return;
  if (live.recovering) return sendUndecided(turn, from, live);
  if (coordinates(turn, live) && live.wait !== 'retry')
    return turn.note('coordinates-already', { from, tid, rank: live.entry.elected });
  turn.note('is-elected', { from, tid });
  takeOver(turn, live);
}

export function sendUndecided(
  turn: SiteTurn,
  to: NodeId,
  { entry: { tid, elected, up }, recovering }: ActiveTransaction,
): void {
  turn.send(to, { type: 'Undecided', tid, heard: { recovering, rank: elected, up } });
}

/**
 * The sites that may be up when `leader` coordinates. This excludes the sites before it, except in the quorum-based
 * variants.
 */
function upUnder(env: Env, { sites, up }: Entry, leader: NodeId): readonly NodeId[] {
  return countsVotes(env) ? sites : up.filter((site) => !sites.slice(0, sites.indexOf(leader)).includes(site));
}

function reportOf({ state, attempt, reads }: Entry): Reported {
  return { state: state as Reported['state'], attempt, reads };
}

/**
 * Takes over as coordinator with a rank above all earlier ones, and asks every site that may be up for its state (BHG
 * §7.5, STATE-REQ; E3PC step 1). After a total failure, `after` lists the recovered sites and `rank` starts a new
 * round.
 */
export function takeOver(
  turn: SiteTurn,
  live: ActiveTransaction,
  after: readonly NodeId[] | null = null,
  rank?: Rank,
): void {
  const { env } = turn.state;
  const { entry } = live;
  const { tid } = entry;
  const elected = rank ?? ballotAbove(entry.elected, turn.self, env.servers);
  const up = after ?? upUnder(env, entry, turn.self);
  const leading = turn.record({ ...live, recovering: false }, { elected, up });
  turn.note('takes-over', { tid, rank: elected, ask: up.filter((site) => site !== turn.self) });
  turn.fact({ type: 'leads', epoch: colourOf(tid) });
  turn.fact({ type: 'claims', claim: 'coordinates', with: { tid, rank: elected } });
  turn.sendAll(up, { type: 'StateReq', tid, rank: elected, after });
  const reported = { [turn.self]: reportOf(entry) };
  countStates(turn, turn.waitFor(leading, { wait: 'states', leader: turn.self, reported, said: [] }));
}

/**
 * Reports this site's state to a coordinator. Its rank is forced to disk before the reply (E3PC, last_elected), and all
 * sites before it are assumed to be down.
 */
export function onStateReq(turn: SiteTurn, from: NodeId, { tid, rank, after }: MessageOf<'StateReq'>): void {
  const live = undecidedOrAnswer(turn, tid, from);
  if (live === null) return;
  const { entry } = live;
  const { state, attempt } = entry;
  if (live.recovering && after === null && turn.on('recovered-stay-out')) {
    turn.note('stays-out', { from, tid, state });
    return sendUndecided(turn, from, live);
  }
  if (!acceptsRank(turn, live, from, rank)) return;
  if (coordinates(turn, live)) turn.note('stands-down', { from, tid, rank, own: entry.elected });
  const following = turn.record(live, { elected: rank, up: after ?? upUnder(turn.state.env, entry, from) });
  turn.note('reports', { from, tid, rank, state, attempt });
  turn.send(from, { type: 'State', tid, rank, reported: reportOf(entry) });
  turn.waitFor(following, { wait: 'order', leader: from, recovering: false });
}

export function onState(turn: SiteTurn, from: NodeId, { tid, rank, reported }: MessageOf<'State'>): void {
  const live = turn.live(tid);
  if (live?.wait !== 'states' || rank !== live.entry.elected) {
    if (live !== null) backOffIfLate(turn, live, rank);
    return turn.note('state-not-counted', { from, tid, rank });
  }
  turn.note('state-counted', { from, tid, state: reported.state, attempt: reported.attempt });
  countStates(turn, turn.put({ ...live, reported: { ...live.reported, [from]: reported } }));
}

function countStates(turn: SiteTurn, live: ActiveTransaction): void {
  if (live.entry.up.every((site) => live.reported[site] !== undefined)) drawConclusion(turn, live);
}

/**
 * BHG §7.5: a site that does not reply is assumed to have crashed. The quorum-based variants only treat it as absent.
 */
export function onStatesTimeout(turn: SiteTurn, live: ActiveTransaction): void {
  const { tid, up, sites, elected: rank } = live.entry;
  const missing = up.filter((site) => live.reported[site] === undefined);
  if (countsVotes(turn.state.env)) {
    turn.note('answers-missing', { tid, missing, of: sites });
    drawConclusion(turn, withExpiredAttempt(live));
  } else if (turn.on('ack-timeout')) {
    turn.note('takes-for-crashed', { tid, missing, of: sites, why: 'states' });
    drawConclusion(turn, turn.suspect(live, missing));
  } else {
    turn.note('asks-again', { tid, missing });
    turn.sendAll(missing, { type: 'StateReq', tid, rank, after: null });
    turn.waitFor(live, { wait: 'states' });
  }
}

/** Treats a site that reports that it is recovering as crashed, unless the report predates a total failure. */
export function excludeSite(turn: SiteTurn, tid: TransactionId, site: NodeId, rank: Rank): void {
  const live = turn.live(tid);
  if (live === null || live.recovering || countsVotes(turn.state.env) || !turn.on('recovered-stay-out')) return;
  if (!live.entry.up.includes(site) || roundOf(rank) < roundOf(live.entry.elected)) return;
  const next = turn.suspect(live, [site]);
  const { wait, leader, entry } = next;
  turn.note('has-crashed', { tid, site, up: entry.up });
  if (leader === site && entry.state !== 'q' && !decidesAlone(turn.state.env))
    return takeForCrashed(turn, next, site, wait);
  if (!coordinates(turn, next)) return;
  if (wait === 'states') countStates(turn, next);
  else if (wait === 'acks') countAcks(turn, next);
}

/**
 * Stops coordinating because there is a newer coordinator. In the quorum-based variants, this site then follows the new
 * one. Otherwise it was assumed to have crashed, so the transaction is returned for the caller to ask for the outcome.
 */
export function onNewer(turn: SiteTurn, from: NodeId, { tid, rank }: MessageOf<'Newer'>): ActiveTransaction | null {
  const { env } = turn.state;
  const live = turn.live(tid);
  if (live === null || !coordinates(turn, live) || rank <= live.entry.elected) {
    turn.note('newer-ignored', { from, tid, rank });
    return null;
  }
  const leader = proposerOf(rank, env.servers)!;
  turn.note('stands-down', { from: leader, tid, rank, own: live.entry.elected });
  const stopped = turn.record(live, { elected: rank });
  if (!countsVotes(env)) return stopped;
  turn.waitFor(stopped, { wait: 'order', leader });
  return null;
}

/**
 * Applies the termination rule of the variant. TR1 and TR2 are not needed here, because a site that has decided sends
 * its decision instead of its state.
 */
function drawConclusion(turn: SiteTurn, live: ActiveTransaction): void {
  const { entry, reported } = live;
  const all = entry.sites.filter((site) => reported[site] !== undefined);
  const by = (state: Reported['state']) => all.filter((site) => reported[site]!.state === state);
  const p = by('p');
  // A committable site knows what the transaction has read.
  const census: Census = { all, w: by('w'), p, pa: by('pa'), reads: p.length === 0 ? {} : reported[p[0]!]!.reads };
  const variant = variantOf(turn.state.env);
  (variant === 'quorum' ? byQuorum : variant === 'e3pc' ? byLastAttempt : byStates)(turn, live, census);
}

/** The sites that replied, grouped by state. */
type Census = Readonly<Record<'all' | 'w' | 'p' | 'pa', readonly NodeId[]>> & Pick<Entry, 'reads'>;

/**
 * BHG §7.5. TR3: if all sites are uncertain, abort. TR4: if any is committable, make the others committable and then
 * commit.
 */
function byStates(turn: SiteTurn, live: ActiveTransaction, { all, w, p, reads }: Census): void {
  const { tid } = live.entry;
  if (p.length === 0) {
    turn.note('tr3-abort', { tid, uncertain: all });
    return decideForAll(turn, live, abortDecision('all-uncertain'));
  }
  const first = turn.on('tr4-precommits-first');
  turn.note(first ? 'tr4-pre-commit' : 'tr4-shortcut', { tid, committable: p, uncertain: w });
  if (first) preCommit(turn, live, { goal: 'p', ask: w, have: p, reads });
  else decideForAll(turn, live, commitDecision(reads));
}

/**
 * Skeen '82: commit with Vc votes in p, or abort with Va votes in pa. Uncertain sites are moved to p or pa if that
 * completes a quorum.
 */
function byQuorum(turn: SiteTurn, live: ActiveTransaction, { all, w, p, pa, reads }: Census): void {
  const { tid, sites } = live.entry;
  const { commit, abort } = quorumsOf(turn.state.env, sites.length);
  const [Vc, Va] = turn.on('quorum-needed') ? [commit, abort] : [1, 1];
  turn.note('counts', { tid, w, p, pa, commit, abort, of: sites.length });
  if (p.length >= commit) return decideForAll(turn, live, commitDecision(reads));
  if (pa.length >= abort) return decideForAll(turn, live, abortDecision('pre-aborted'));
  if (p.length > 0 && p.length + w.length >= Vc) return preCommit(turn, live, { goal: 'p', ask: w, have: p, reads });
  if (pa.length + w.length >= Va) return preCommit(turn, live, { goal: 'pa', ask: w, have: pa, reads: {} });
  announceBlocked(turn, live, all.length);
}

/**
 * E3PC, step 3: only states from the latest attempt count. Given a quorum, the new attempt is to commit if all of them
 * are committable, and to abort otherwise.
 */
function byLastAttempt(turn: SiteTurn, live: ActiveTransaction, { all, p, reads }: Census): void {
  const { tid, sites } = live.entry;
  const attemptOf = (site: NodeId) => live.reported[site]!.attempt;
  const attempt = Math.max(...all.map(attemptOf));
  const latest = all.filter((site) => attemptOf(site) === attempt);
  const committable = turn.on('last-attempt-decides') ? latest.every((site) => p.includes(site)) : p.length > 0;
  const { votes: of, commit, abort } = quorumsOf(turn.state.env, sites.length);
  const here = all.length;
  turn.note('weighs-attempts', { tid, attempt, latest, committable, here, commit, abort, of });
  if (turn.on('quorum-needed') && here < (committable ? commit : abort)) return announceBlocked(turn, live, here);
  preCommit(turn, live, { goal: committable ? 'p' : 'pa', ask: all, have: [], reads });
}
