/** In doubt: asking the coordinator, and the cooperative termination protocol among participants (BHG §7.4). */
import type { NodeId } from '#model/protocol.ts';
import type { TransactionId } from '#protocols/transactions/node/operations.ts';
import { claimNoVote, voteNo, applyDecision } from './participant.ts';
import { isComplete, lookup, withRecent } from './recent.ts';
import type { ServerTurn } from './server-turn.ts';
import { acceptorsIn, numberSetting, booleanSetting } from './settings.ts';
import { isDecided, type Decision, type MessageOf, type Participation } from './state.ts';

/** Doubles after each attempt, up to this multiple of the first wait. */
const BACK_OFF = 8;

/** No answer in time: asks again, for ever. Never decides alone. */
export function onDecisionTimeout(turn: ServerTurn, tid: TransactionId): void {
  const known = turn.state.participating[tid];
  if (known === undefined || known.phase === 'waiting' || known.phase === 'working') return;
  if (known.phase !== 'prepared' || turn.on('no-unilateral-abort-after-yes')) return inquire(turn, known);
  turn.note('aborts-alone-in-doubt', { tid });
  applyDecision(turn, known, 'abort', 'alone');
}

export function inquire(turn: ServerTurn, known: Participation): void {
  const { env } = turn.state;
  const { tid, asked, coordinator, participants, phase } = known;
  const attempt = asked + 1;
  if (!turn.on('inquire')) return turn.note('keeps-waiting', { tid });
  turn.participate({ ...known, asked: attempt });
  turn.start('decision', tid, numberSetting(env, 'decisionTimeout') * Math.min(2 ** asked, BACK_OFF));
  if (booleanSetting(env, 'paxosCommit')) {
    // First the coordinator, then one acceptor after the other, so that one of them takes over.
    const acceptors = acceptorsIn(env);
    const acceptor = asked === 0 ? coordinator : acceptors[(asked - 1) % acceptors.length]!;
    turn.note('inquires-acceptor', { tid, acceptor, attempt });
    return turn.say(acceptor, { type: 'INQUIRY', tid, participants });
  }
  const cooperative = booleanSetting(env, 'cooperative') && phase === 'prepared';
  const peers = cooperative ? participants.filter((node) => node !== env.self) : [];
  turn.note('inquires', { tid, coordinator, peers, attempt });
  turn.say(coordinator, { type: 'INQUIRY', tid, participants });
  turn.sayTo(peers, { type: 'DECISION_REQ', tid });
}

/**
 * A peer asks: a node that knows the outcome sends it; one that has not voted aborts and says so; one in doubt cannot
 * help.
 */
export function onDecisionReq(turn: ServerTurn, to: NodeId, { tid }: MessageOf<'DECISION_REQ'>): void {
  const known = turn.state.participating[tid];
  const finish = lookup(turn.state.finished, tid) ?? null;
  let decision: Decision | 'unknown' = 'unknown';
  if (finish === 'commit' || finish === 'abort') {
    decision = finish;
    turn.note('peer-tells', { tid, to, decision });
  } else if (finish === 'readOnly' || isDecided(known?.phase)) turn.note('peer-cannot-tell', { tid, to, finish });
  else if (known?.phase === 'prepared') turn.note('peer-in-doubt-too', { tid, to });
  else decision = known === undefined ? answerOfStranger(turn, to, tid) : answerOfUndecided(turn, to, known);
  turn.say(to, { type: 'DECISION', tid, decision });
}

/**
 * It has not voted: it may abort alone, must do so if it says so, and can never vote yes afterwards, not even after a
 * power failure.
 */
function answerOfUndecided(turn: ServerTurn, to: NodeId, known: Participation): Decision {
  const binds = turn.on('abort-answer-binds');
  turn.note('peer-aborts-itself', { tid: known.tid, to, phase: known.phase, binds });
  if (binds) {
    voteNo(turn, known);
    turn.save(true);
  }
  return 'abort';
}

/**
 * No record of it: it has never voted yes, because that leaves one. But a read-only vote leaves none, and old records
 * are dropped.
 */
function answerOfStranger(turn: ServerTurn, to: NodeId, tid: TransactionId): Decision | 'unknown' {
  const { state } = turn;
  if (booleanSetting(state.env, 'readOnlyVotes') || !isComplete(state.finished)) {
    turn.note('peer-cannot-tell', { tid, to, finish: null });
    return 'unknown';
  }
  turn.note('peer-never-saw', { tid, to });
  state.finished = withRecent(state.finished, tid, 'abort');
  turn.save(true);
  claimNoVote(turn, tid);
  return 'abort';
}
