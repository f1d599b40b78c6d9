/**
 * Graceful shutdown. A leader first transfers leadership (§3.10), so that the cluster does not have to wait for an
 * election timeout. It waits at most one election timeout to find a successor, and one more for that server's election.
 * The successor is the first voter to acknowledge a new entry, whereas etcd picks the one that has been connected
 * longest.
 */
import type { NodeId } from '#model/protocol.ts';
import { lacks } from './corrections.ts';
import type { ServerTurn } from './server-turn.ts';
import { numberSetting } from './settings.ts';
import type { Leading } from './state.ts';
import { seekSuccessor, startTransfer } from './transfer.ts';

/** §3.10: a leader hands over before it shuts down, if there is another voter. Any other server stops at once. */
export function onStop(turn: ServerTurn): void {
  const { state } = turn;
  // A repeated request does not extend the deadline.
  if (state.stopping === true) return;
  const { env, config, leading } = state;
  // @why stopped stop-waits-for-successor
  if (leading === null) return stop(turn);
  const others = config.voters.filter((id) => id !== env.self);
  // @why stopped stop-waits-for-successor
  if (leading.transfer === null && others.length === 0) return stop(turn);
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

/** No successor has taken over in time, so the server stops anyway. */
export function onStopTimeout(turn: ServerTurn): void {
  // @why stopped
  stop(turn);
}

/** A server that is shutting down stops as soon as it hears from its successor. */
export function stopIfSucceeded(turn: ServerTurn): void {
  const { stopping, role, leaderId } = turn.state;
  // @why stopped
  if (stopping === true && role === 'follower' && leaderId !== null) stop(turn, leaderId);
}

function stop(turn: ServerTurn, leader: NodeId | null = null): void {
  turn.note('stopped', { leader, waited: turn.state.stopping === true });
  turn.last = true;
}
