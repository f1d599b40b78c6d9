/**
 * A site boots from its log and recovers (BHG §7.5), dispatches each input, and votes on transactions whose locks have
 * become available.
 */
import { EMPTY_TABLE } from '#base/key-table.ts';
import { sequence } from '#base/sequence.ts';
import type { Env, Input, Millis, NodeId, Step } from '#model/protocol.ts';
import { ballotOf, roundOf } from '#protocols/shared/ballots/node/ballot.ts';
import { handle, type Handlers } from '#protocols/shared/kit/node/handlers.ts';
import { NO_LOCKS, reacquire } from '#protocols/shared/transactions/node/locks.ts';
import { lacks } from './corrections.ts';
import { onDecision, undecidedOrAnswer } from './decision.ts';
import { onAck, onAcksTimeout, onBlocked, onPreCommit } from './precommit.ts';
import { countsVotes, quorumsOf } from './settings.ts';
import { UNANSWERED } from './state.ts';
import type {
  Entry,
  UndecidedReport,
  ActiveTransaction,
  Message,
  MessageOf,
  SiteDurable,
  SiteState,
  SiteTimer,
  Wait,
} from './state.ts';
import {
  sendUndecided,
  decideAlone,
  onElect,
  onNewer,
  onCoordinatorTimeout,
  onState,
  onStateReq,
  onStatesTimeout,
  excludeSite,
  takeOver,
} from './termination.ts';
import { SiteTurn } from './turn.ts';
import {
  onCanCommit,
  onClientCall,
  onLocksTimeout,
  onNo,
  onVoteNo,
  onVotesTimeout,
  onYes,
  voteWhereLocked,
} from './voting.ts';

type Result = Step<SiteState, Message, SiteDurable>;

const BLANK: SiteDurable = { kind: 'server', entries: {}, endings: sequence(), store: EMPTY_TABLE };

export function bootSite(env: Env, durable: SiteDurable | null, clock: Millis): Result {
  const disk = durable ?? BLANK;
  const { endings, store } = disk;
  // Reject quorums that do not overlap at startup.
  quorumsOf(env, env.servers.length);
  const backlog = Object.keys(disk.entries);
  const turn = new SiteTurn({ kind: 'server', env, disk, live: {}, endings, store, locks: NO_LOCKS, backlog }, clock);
  const entries = Object.values(disk.entries);
  if (durable !== null) turn.note('restarted', { undecided: entries.length, decided: endings.length });
  for (const entry of entries) restore(turn, entry);
  resumeBatch(turn);
  return turn.end();
}

export function stepSite(state: SiteState, input: Input<Message>): Result {
  const turn = new SiteTurn(state, input.clock);
  if (input.type === 'request') onVoteNo(turn);
  else handle(turn, input, HANDLERS);
  if (turn.state.locks !== state.locks) voteWhereLocked(turn);
  return turn.end();
}

/** The timeout action for each state (Skeen '81, figure 7). */
const ON_TIMEOUT: { readonly [W in Wait]: (turn: SiteTurn, live: ActiveTransaction) => void } = {
  locks: onLocksTimeout,
  votes: onVotesTimeout,
  preCommit: onCoordinatorTimeout,
  acks: onAcksTimeout,
  decision: onCoordinatorTimeout,
  elected: onCoordinatorTimeout,
  states: onStatesTimeout,
  order: onCoordinatorTimeout,
  blocked: onCoordinatorTimeout,
  retry: (turn, live) => takeOver(turn, live),
  answers: ask,
};

const HANDLERS: Handlers<SiteTurn, Message, SiteTimer> = {
  client: onClientCall,
  messages: {
    CanCommit: onCanCommit,
    Yes: onYes,
    No: onNo,
    PreCommit: onPreCommit,
    PreAbort: onPreCommit,
    Ack: onAck,
    DoCommit: onDecision,
    Abort: onDecision,
    Elect: onElect,
    StateReq: onStateReq,
    State: onState,
    Newer(turn, from, message) {
      const stopped = onNewer(turn, from, message);
      if (stopped !== null) ask(turn, stopped);
    },
    Blocked: onBlocked,
    DecisionReq: onDecisionReq,
    Undecided: onUndecided,
  },
  timers: {
    recovery: resumeBatch,
    wake: voteWhereLocked,
    wait(turn, tid) {
      const live = turn.live(tid);
      if (live !== null) ON_TIMEOUT[live.wait](turn, live);
    },
  },
};

function restore(turn: SiteTurn, entry: Entry): void {
  const { state } = turn;
  if (turn.on('retake-locks')) state.locks = reacquire(state.locks, entry.tid, entry.ops);
  turn.put({ ...UNANSWERED, entry, wait: 'answers', leader: turn.self, recovering: !countsVotes(state.env) });
}

/** Keeps a step within `LIMITS.effects`. The rest follows in further steps. */
const RECOVERY_BATCH = 16;

function resumeBatch(turn: SiteTurn): void {
  const { state } = turn;
  const batch = lacks(state.env, 'three-phase-recovers-in-batches')
    ? state.backlog
    : state.backlog.slice(0, RECOVERY_BATCH);
  state.backlog = state.backlog.slice(batch.length);
  if (state.backlog.length > 0) turn.setTimer('recovery', 0);
  for (const tid of batch) {
    const live = turn.live(tid);
    // A message may have resumed or ended it in the meantime.
    if (live?.wait === 'answers') recover(turn, live);
  }
}

/**
 * Recovers a transaction that has a yes vote or a pre-commit in the log but no decision. Other sites may know the
 * decision.
 */
function recover(turn: SiteTurn, live: ActiveTransaction): void {
  const { tid, state, up, sites, elected: rank } = live.entry;
  if (!turn.on('recovery-never-decides-alone')) return decideAlone(turn, live, 'decides-by-log');
  turn.note('recovers', { tid, state, up });
  if (live.recovering) return ask(turn, live);
  // A lone site runs each new transaction in one step without taking locks, so none may remain open.
  if (sites.length === 1 && !lacks(turn.state.env, 'lone-site-decides-first')) return takeOver(turn, live);
  // In the quorum-based variants its vote still counts, so it takes over after a while if no other site knows the
  // decision.
  turn.sendAll(sites, { type: 'DecisionReq', tid, rank });
  turn.waitFor(live, { wait: 'retry' }, [1, 3]);
}

/** Asks all sites for the decision. This is repeated until the site learns the decision or can reach one itself. */
function ask(turn: SiteTurn, live: ActiveTransaction): void {
  const { tid, sites, elected: rank } = live.entry;
  turn.sendAll(sites, { type: 'DecisionReq', tid, rank });
  concludeTotalFailure(turn, turn.waitFor(live, { wait: 'answers', leader: turn.self, recovering: true, heard: {} }));
}

/** A recovered site asks for the outcome. */
function onDecisionReq(turn: SiteTurn, from: NodeId, { tid, rank }: MessageOf<'DecisionReq'>): void {
  const live = undecidedOrAnswer(turn, tid, from);
  if (live === null) return;
  turn.note('does-not-know', { from, tid, state: live.entry.state, recovering: live.recovering });
  sendUndecided(turn, from, live);
  excludeSite(turn, tid, from, rank);
}

function onUndecided(turn: SiteTurn, from: NodeId, { tid, heard }: MessageOf<'Undecided'>): void {
  const live = turn.live(tid);
  const { recovering, rank } = heard;
  if (live?.recovering === true) {
    turn.note('hears-undecided', { from, tid, recovering });
    concludeTotalFailure(turn, turn.put({ ...live, heard: { ...live.heard, [from]: heard } }));
  } else if (recovering) excludeSite(turn, tid, from, rank);
}

/**
 * Handles a total failure (BHG §7.5). The recovered sites may decide once the last site to fail is among them. That is
 * the case if every site that any of them considered up has also recovered, because then no other site can have
 * outlived them and decided alone.
 */
function concludeTotalFailure(turn: SiteTurn, live: ActiveTransaction): void {
  const { self } = turn;
  const { tid, up, sites, elected: rank } = live.entry;
  const back: { readonly [site: NodeId]: UndecidedReport } = { ...live.heard, [self]: { recovering: true, rank, up } };
  const all = sites.filter((site) => back[site]?.recovering === true);
  const group = turn.on('last-to-fail-decides') ? decidingSites(turn.state.env, all, back) : all;
  if (group[0] !== self) return;
  turn.note('total-failure', { tid, group, sites });
  const round = 1 + Math.max(...group.map((site) => roundOf(back[site]!.rank)));
  takeOver(turn, live, group, ballotOf(round, self, turn.state.env.servers));
}

type UpLists = { readonly [site: NodeId]: Pick<UndecidedReport, 'up'> };

/**
 * The recovered sites that decide together, or none if they must wait. Sites that failed earlier stay out, because the
 * last ones may already be deciding without them. After false suspicions there may be no single group of last ones.
 */
export function decidingSites(env: Env, recovered: readonly NodeId[], back: UpLists): readonly NodeId[] {
  const group = closed(recovered, back);
  if (env.config['strictRecovery'] !== true) return group;
  const needed = group.filter((_site, place) => closed(group.toSpliced(place, 1), back).length === 0);
  return needed.length > 0 ? needed : group;
}

/** Returns the largest subgroup whose members considered no site outside it to be up. */
function closed(group: readonly NodeId[], back: UpLists): readonly NodeId[] {
  const next = group.filter((site) => back[site]!.up.every((other) => group.includes(other)));
  return next.length === group.length ? group : closed(next, back);
}
