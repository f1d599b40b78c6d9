/** What a follower does with what its leader sends: entries (§3.5, figure 3.1), and the snapshot that stands for them (§5.2). */
import { ruleOn, type NodeId } from '#model/protocol.ts';
import { learnCommit } from './commit.ts';
import { adoptConfig } from './configuration.ts';
import { followLeader, resetElectionTimer } from './election.ts';
import { agreementBefore, appended, compactedTo, firstConflict, lastIndex, termAt, truncatedFrom } from './log.ts';
import type { ServerTurn } from './server-turn.ts';
import { numberSetting } from './settings.ts';
import type { Entry, MessageOf, ServerState } from './state.ts';

type Append = MessageOf<'AppendEntries'>;
type Answer = MessageOf<'AppendEntriesResponse'>;

/** AppendEntries, as its receiver: the steps of figure 3.1 under their numbers. */
export function onAppendEntries(turn: ServerTurn, leader: NodeId, message: Append): void {
  const { state } = turn;
  const { env, currentTerm, log } = state;
  const { term, prevLogIndex, leaderCommit, round } = message;
  // 1. §3.3: a leader of an older term is told of the newer one. If it leads in that too by now, its old round is none of
  // its new ones: the answer, which is of the newer term, names none.
  if (term < currentTerm && ruleOn(env, 'refuse-old-term')) {
    turn.note('append-refused-old-term', { from: leader, term, currentTerm });
    return answer(turn, leader, NO_ROUND, { rejectedIndex: prevLogIndex });
  }
  // Two leaders of one term: only broken rules lead here. Neither obeys the other.
  if (state.role === 'leader') return;
  // 2. §3.5, the consistency check: the entry before the new ones must be there, of the same term. Who lacks it has heard
  // the leader all the same (§3.4).
  const matches = logMatches(state, message);
  followLeader(turn, leader, matches || ruleOn(env, 'refused-append-counts'));
  if (!matches) return refuse(turn, leader, message);
  const entries = prevLogIndex < log.base ? message.entries.filter(({ index }) => index > log.base) : message.entries;
  if (entries.length > 0) {
    // 3. §3.5: an entry that conflicts with a new one goes, and all that follow it; what already agrees stays, for a short
    // message may simply be late.
    const conflicted = deleteConflicts(turn, leader, entries);
    // 4. §3.5: what is not there yet is appended.
    const missing = entries.filter(({ index }) => index > lastIndex(state.log));
    if (missing.length > 0) state.log = appended(state.log, missing);
    // With the rule off a late, short message cuts off what was confirmed.
    const end = entries.at(-1)!.index;
    if (!ruleOn(env, 'keep-matching-suffix') && lastIndex(state.log) > end) cutFrom(turn, end + 1);
    if (conflicted || missing.length > 0) followConfig(turn);
    if (!ruleOn(env, 'fsync-before-ack')) syncLater(turn, leader);
  }
  // 5. §3.5: what the leader has committed is committed, as far as this message shows that the logs agree. What is too
  // much at once comes with the next.
  const covered = Math.max(prevLogIndex + message.entries.length, log.base);
  const shown = ruleOn(env, 'clamp-commit') ? covered : lastIndex(state.log);
  const index = Math.min(leaderCommit, shown, turn.commitLimit);
  if (index > state.commitIndex) {
    turn.note('commit-learned', { leader, from: state.commitIndex + 1, index, leaderCommit });
    learnCommit(turn, index);
  }
  const matchIndex = ruleOn(env, 'match-what-was-sent') ? covered : lastIndex(state.log);
  if (entries.length > 0)
    turn.note('append-accepted', { from: leader, prevLogIndex, entries: entries.length, matchIndex });
  answer(turn, leader, round, { success: true, matchIndex, heartbeat: message.entries.length === 0 });
}

/** A compacted entry was committed, and so matches. */
function logMatches({ log, env }: ServerState, { prevLogIndex, prevLogTerm }: Append): boolean {
  const ownTerm = termAt(log, prevLogIndex);
  // A log has no holes, whatever rule is off.
  const unchecked = ownTerm !== null && !ruleOn(env, 'prev-log-check');
  return prevLogIndex < log.base || ownTerm === prevLogTerm || unchecked;
}

/** With a hint where the logs may agree, so that the leader need not go back entry by entry. */
function refuse(turn: ServerTurn, from: NodeId, { prevLogIndex, prevLogTerm, round }: Append): void {
  const { log } = turn.state;
  const ownTerm = termAt(log, prevLogIndex);
  const { index: hintIndex, term: hintTerm } = agreementBefore(log, prevLogIndex, prevLogTerm);
  if (ownTerm === null)
    turn.note('append-refused-too-short', { from, prevLogIndex, lastIndex: lastIndex(log), hintIndex, hintTerm });
  else turn.note('append-refused-conflict', { from, prevLogIndex, prevLogTerm, ownTerm, hintIndex, hintTerm });
  answer(turn, from, round, { rejectedIndex: prevLogIndex, hintIndex, hintTerm });
}

/** True if there was a conflict. */
function deleteConflicts(turn: ServerTurn, from: NodeId, entries: readonly Entry[]): boolean {
  const { log, env } = turn.state;
  const conflict = firstConflict(log, entries);
  if (conflict === null) return false;
  const { index, term } = conflict;
  const ownTerm = termAt(log, index)!;
  if (ruleOn(env, 'truncate-conflicts')) {
    turn.note('log-truncated', { from, index, ownTerm, term, removed: lastIndex(log) - index + 1 });
    cutFrom(turn, index);
  } else turn.note('conflict-kept', { from, index, ownTerm, term });
  return true;
}

/** §4.1: the members may be others now, by a new entry or because one was taken back. Who had no vote had no timer. */
function followConfig(turn: ServerTurn): void {
  const { config, env } = turn.state;
  adoptConfig(turn);
  if (turn.state.config !== config && ruleOn(env, 'timer-for-new-voters')) resetElectionTimer(turn);
}

/** With the rule off the answer leaves before the disk has what it says. */
function syncLater(turn: ServerTurn, to: NodeId): void {
  const { env, log } = turn.state;
  turn.writeLater();
  turn.note('answered-before-sync', { to, index: lastIndex(log) });
  turn.setTimer('sync', Math.max(numberSetting(env, 'diskLatency'), numberSetting(env, 'electionTimeout')));
}

function cutFrom({ state }: ServerTurn, index: number): void {
  state.log = truncatedFrom(state.log, index);
  state.synced = Math.min(state.synced, index - 1);
}

/** InstallSnapshot, as its receiver (§5.2): the whole state in place of the log that led to it. */
export function onInstallSnapshot(turn: ServerTurn, from: NodeId, message: MessageOf<'InstallSnapshot'>): void {
  const { term, snapshot, round } = message;
  const { currentTerm, role, commitIndex } = turn.state;
  const { lastIndex: index } = snapshot;
  if (term < currentTerm) {
    turn.note('snapshot-refused-old-term', { from, term, currentTerm });
    return answer(turn, from, NO_ROUND, { rejectedIndex: index });
  }
  if (role === 'leader') return;
  followLeader(turn, from);
  if (index > commitIndex) install(turn, from, snapshot);
  else turn.note('snapshot-ignored', { from, index, commitIndex });
  answer(turn, from, round, { success: true, matchIndex: Math.max(index, commitIndex) });
}

/** §5.2: a log that already holds the snapshot's last entry keeps what follows it; any other is thrown away whole. */
function install(turn: ServerTurn, from: NodeId, snapshot: MessageOf<'InstallSnapshot'>['snapshot']): void {
  const { state } = turn;
  const { lastIndex: index, lastTerm: term } = snapshot;
  const keptLog = termAt(state.log, index) === term;
  state.log = keptLog ? compactedTo(state.log, index) : { base: index, baseTerm: term, entries: [] };
  state.synced = Math.min(state.synced, lastIndex(state.log));
  state.snapshot = snapshot;
  state.machine = snapshot.machine;
  state.commitIndex = index;
  state.lastApplied = index;
  turn.note('snapshot-installed', { from, index, term, keptLog });
  adoptConfig(turn);
  resetElectionTimer(turn);
  turn.claim('installs', { index, term });
}

/** Rounds count from 1: an answer to what is of no round of the leader's. */
const NO_ROUND = 0;

/** How a follower answers its leader: success says up to where the logs are equal, and only once that is on disk (`send` sees to that). */
function answer(turn: ServerTurn, leader: NodeId, round: number, said: Partial<Answer>): void {
  turn.send(leader, {
    type: 'AppendEntriesResponse',
    term: turn.state.currentTerm,
    success: false,
    matchIndex: 0,
    rejectedIndex: 0,
    hintIndex: 0,
    hintTerm: 0,
    round,
    heartbeat: false,
    ...said,
  });
}
