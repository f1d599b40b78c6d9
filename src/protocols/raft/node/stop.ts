/**
 * Graceful shutdown. A leader first transfers leadership (§3.10), as etcd and others do, so that the cluster does not
 * have to wait for an election timeout. It waits at most one election timeout to find a successor, and one more for
 * that server's election.
 */
import type { NodeId } from '#model/protocol.ts';
import { lacks } from './corrections.ts';
import type { ServerTurn } from './server-turn.ts';
import { numberSetting } from './settings.ts';
import type { Leading } from './state.ts';
import { seekSuccessor, startTransfer } from './transfer.ts';

/** True for a command that goes to the server itself rather than to a client. */
export function isOperation(text: string): boolean {
  return text.trim() === 'stop';
}

export function onStop(turn: ServerTurn): void {
  const { state } = turn;
  // A repeated request does not extend the deadline.
  if (state.stopping === true) return;
  const { env, config, leading } = state;
  if (leading === null) return stop(turn, null, false);
  const others = config.voters.filter((id) => id !== env.self);
  if (leading.transfer === null && others.length === 0) return stop(turn, null, false);
  let to = leading.transfer?.to ?? null;
  if (lacks(env, 'require-fresh-acknowledgement')) to ??= guessSuccessor(leading, others);
  state.stopping = true;
  turn.note('stop-waits-for-successor', { to });
  turn.setTimer('stop', numberSetting(env, 'electionTimeout'));
  if (to === null) seekSuccessor(turn);
  else startTransfer(turn, null, to);
}

/** Older runs choose the follower with the highest match index, which may be down. */
export function guessSuccessor({ peers }: Leading, followers: readonly NodeId[]): NodeId {
  const advance = (id: NodeId) => peers[id]!.matchIndex + (peers[id]!.active ? 0.5 : 0);
  return followers.toSorted((a, b) => advance(b) - advance(a))[0]!;
}

export function onStopTimeout(turn: ServerTurn): void {
  stop(turn, null, true);
}

/** Stops as soon as the server hears from a new leader. */
export function stopIfSucceeded(turn: ServerTurn): void {
  const { stopping, role, leaderId } = turn.state;
  if (stopping === true && role === 'follower' && leaderId !== null) stop(turn, leaderId, true);
}

function stop(turn: ServerTurn, leader: NodeId | null, waited: boolean): void {
  turn.note('stopped', { leader, waited });
  turn.last = true;
}
