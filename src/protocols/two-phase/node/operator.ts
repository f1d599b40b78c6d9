/**
 * An operator's commands. `vote no` makes a participant refuse a transaction. In a heuristic decision, the operator
 * decides for a participant that cannot wait any longer, and the guess may be wrong.
 */
import { withField } from '#base/copies.ts';
import { isName } from '#model/name-syntax.ts';
import type { NodeId, Plain } from '#model/protocol.ts';
import type { Reply } from '#protocols/shared/client/node/wire.ts';
import { opOf } from '#protocols/shared/kit/node/command.ts';
import { heldBy } from '#protocols/shared/transactions/node/locks.ts';
import { isVoteNo } from '#protocols/shared/transactions/node/operation-text.ts';
import { applyWrites, type TransactionId } from '#protocols/shared/transactions/node/operations.ts';
import { lacks } from './corrections.ts';
import type { ServerTurn } from './server-turn.ts';
import { participantsIn } from './settings.ts';
import { isDecided, PHASE_AFTER, type Decision, type Participation, type Request } from './state.ts';
import { releaseLocks } from './work.ts';

/**
 * An operator command. It goes either directly to the server (`node` is null) or through a client, which forwards it
 * when idle. If `tid` is null, it applies to the transaction that has been in doubt the longest.
 */
export type HeuristicCommand = {
  readonly op: 'heuristic';
  readonly node: NodeId | null;
  readonly decision: Decision;
  readonly tid: TransactionId | null;
};

export function isHeuristic(command: Plain): command is HeuristicCommand {
  return opOf(command) === 'heuristic';
}

/** Parses `heuristic abort` or `heuristic n3 commit c1.3`. Returns null for any other command. */
export function heuristicIn(text: string): HeuristicCommand | null {
  const [, node = null, decision, tid = null] =
    /^\s*heuristic(?:\s+(\S+))?\s+(commit|abort)(?:\s+(\S+))?\s*$/.exec(text) ?? [];
  if (decision === undefined || (node !== null && !isName(node))) return null;
  return { op: 'heuristic', node, decision: decision as Decision, tid };
}

/** True for a command sent directly to the server, which runs immediately even if clients are busy. */
export function isOperation(text: string): boolean {
  return isVoteNo(text) || heuristicIn(text)?.node === null;
}

/** An operator tells a participant to vote no next time. A yes vote that it has already sent cannot be taken back. */
export function onVoteNo(turn: ServerTurn): void {
  const { env, participating } = turn.state;
  // @why cannot-vote-no
  if (!participantsIn(env).includes(env.self)) return turn.note('cannot-vote-no', { tid: null });
  const open = Object.values(participating);
  const allHaveVoted = open.every(({ phase }) => phase === 'prepared' || isDecided(phase));
  // @why cannot-vote-no will-vote-no
  if (open.length > 0 && allHaveVoted) return turn.note('cannot-vote-no', { tid: open.at(-1)!.tid });
  turn.state.willVoteNo = true;
  turn.note('will-vote-no', {});
}

/** An operator may decide only a transaction that is in doubt. `request` is null unless a client sent the command. */
export function onHeuristic(turn: ServerTurn, request: Request | null, { decision, tid }: HeuristicCommand): void {
  const { participating } = turn.state;
  if (request !== null && isRepeated(turn, request)) return;
  const inDoubt = Object.values(participating).filter(({ phase }) => phase === 'prepared');
  const txn = tid === null ? inDoubt[0] : inDoubt.find((one) => one.tid === tid);
  const isInDoubt = txn !== undefined;
  if (request !== null) rememberReply(turn, request, isInDoubt);
  // @why heuristic-decision heuristic-refused
  if (isInDoubt) applyGuess(turn, txn, decision);
  else turn.note('heuristic-refused', { tid, client: request?.client ?? null });
  reply(turn, request, isInDoubt);
}

/** The guess frees the locks, but may be wrong. The participant keeps asking for the real outcome. */
function applyGuess(turn: ServerTurn, txn: Participation, decision: Decision): void {
  const { state } = turn;
  const { tid } = txn;
  turn.note('heuristic-decision', { tid, decision, keys: heldBy(state.locks, tid) });
  // @why heuristic-decision
  if (decision === 'commit') state.store = applyWrites(state.store, txn.writes);
  turn.participate({ ...txn, phase: PHASE_AFTER[decision] });
  turn.forceRecord({ kind: decision, by: 'participant', tid, heuristic: true });
  turn.claim('heuristic', { tid, decision });
  releaseLocks(turn, tid);
}

function rememberReply(turn: ServerTurn, { client, seq }: Request, done: boolean): void {
  const { state } = turn;
  if (lacks(state.env, 'heuristic-runs-once')) return;
  state.guesses = withField(state.guesses, client, { seq, done });
  // A refusal is final too, but has no log record that would force it.
  if (!done) turn.forceState();
}

/** Replies again to a duplicate of the client's latest request, and ignores an older one. */
function isRepeated(turn: ServerTurn, request: Request): boolean {
  const latest = turn.state.guesses[request.client];
  // @why heuristic-repeated @as number
  if (latest === undefined || latest.seq < request.seq) return false;
  turn.note('heuristic-repeated', request);
  if (latest.seq === request.seq) reply(turn, request, latest.done);
  return true;
}

function reply(turn: ServerTurn, request: Request | null, done: boolean): void {
  const answer: Reply = done ? { status: 'ok', result: null } : { status: 'refused', why: 'not-in-doubt' };
  if (request !== null) turn.send(request.client, { type: 'ClientReply', seq: request.seq, ...answer });
}
