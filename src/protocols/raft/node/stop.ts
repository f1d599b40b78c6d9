/**
 * A server that an operator stops. Who leads hands over first (§3.10), as etcd and others do, so that nobody has to wait for an
 * election timeout; and it waits for its successor no longer than that.
 */
import type { NodeId } from '#model/protocol.ts';
import type { ServerTurn } from './server-turn.ts';
import { numberSetting } from './settings.ts';
import type { ServerState } from './state.ts';
import { startTransfer } from './transfer.ts';

/** A command to the server itself, not to a client. */
export function isOperation(text: string): boolean {
  return text.trim() === 'stop';
}

export function onStop(turn: ServerTurn): void {
  const { state } = turn;
  // Asking again does not buy time.
  if (state.stopping === true) return;
  const to = state.role === 'leader' ? successorOf(state) : null;
  if (to === null) return stop(turn, null, false);
  state.stopping = true;
  turn.note('stop-waits-for-successor', { to });
  turn.setTimer('stop', numberSetting(state.env, 'electionTimeout'));
  startTransfer(turn, null, to);
}

/**
 * The server to which it already transfers leadership; or the most advanced voter that has answered lately. null: there
 * is no other.
 */
function successorOf({ leading, config, env }: ServerState): NodeId | null {
  const { transfer, peers } = leading!;
  if (transfer !== null) return transfer.to;
  const advance = (id: NodeId) => peers[id]!.matchIndex + (peers[id]!.active ? 0.5 : 0);
  const others = config.voters.filter((id) => id !== env.self);
  return others.toSorted((a, b) => advance(b) - advance(a))[0] ?? null;
}

export function onStopTimeout(turn: ServerTurn): void {
  stop(turn, null, true);
}

/** As soon as a new leader reports. */
export function stopIfSucceeded(turn: ServerTurn): void {
  const { stopping, role, leaderId } = turn.state;
  if (stopping === true && role === 'follower' && leaderId !== null) stop(turn, leaderId, true);
}

function stop(turn: ServerTurn, leader: NodeId | null, waited: boolean): void {
  turn.note('stopped', { leader, waited });
  turn.last = true;
}
