/**
 * Lease checkpoints. The leader logs how long a lease has left, so that its successor does not reset the TTL. A timer
 * measures the time since the latest renewal, because the wall clock may jump.
 */
import type { Millis } from '#model/protocol.ts';
import { proposeFor } from '#protocols/shared/locks/node/raft-leader.ts';
import { checkpointEvery, ttlOf } from './settings.ts';
import type { Countdown, KeepAlive, Turn } from './state.ts';

const NONE: Countdown = { left: 0, proposed: 0 };

const countdownOf = ({ local }: Turn, lease: number) => local.countdowns[lease] ?? NONE;

function change(turn: Turn, lease: number, part: Partial<Countdown>): void {
  turn.update({ countdowns: { ...turn.local.countdowns, [lease]: { ...countdownOf(turn, lease), ...part } } });
}

/** Schedules the next checkpoint for a lease that has `left` ms remaining. */
export function scheduleCheckpoint(turn: Turn, lease: number, left: Millis): void {
  const every = checkpointEvery(turn.env);
  if (every === 0) return;
  change(turn, lease, { left });
  if (left > every) turn.setTimer(`checkpoint:${lease}`, every);
  else stopCheckpoints(turn, lease);
}

export function stopCheckpoints(turn: Turn, lease: number): void {
  if (checkpointEvery(turn.env) > 0) turn.cancelTimer(`checkpoint:${lease}`);
}

/** Just after an election a lease may have more than its TTL left. No checkpoint is written in that case. */
export function checkpoint(turn: Turn, lease: number): void {
  const client = turn.machine.leases[lease]?.client;
  if (client === undefined || !turn.status.ready || lease in turn.local.expired) return;
  const { left, proposed } = countdownOf(turn, lease);
  const remaining = left - checkpointEvery(turn.env);
  scheduleCheckpoint(turn, lease, remaining);
  if (remaining >= ttlOf(turn.env)) return;
  turn.note('checkpoint-proposed', { lease, client, remaining });
  change(turn, lease, { proposed: proposed + 1 });
  turn.propose({ type: 'LeaseCheckpoint', lease, remaining });
}

export function onCheckpointApplied(turn: Turn, lease: number): void {
  const { proposed } = countdownOf(turn, lease);
  if (proposed > 0) change(turn, lease, { proposed: proposed - 1 });
}

/**
 * Returns true if the renewal must wait for an entry that clears the checkpoint. Otherwise the next leader would
 * shorten the lease.
 */
export function clearsCheckpoint(turn: Turn, keepAlive: KeepAlive): boolean {
  const { lease, client } = keepAlive;
  if (turn.machine.leases[lease]!.remaining === undefined && countdownOf(turn, lease).proposed === 0) return false;
  turn.note('checkpoint-cleared', { lease, client });
  stopCheckpoints(turn, lease);
  proposeFor(turn, client, { type: 'LeaseCheckpoint', lease, keepAlive });
  return true;
}
