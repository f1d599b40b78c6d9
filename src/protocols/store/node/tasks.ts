/**
 * The monitor runs its commands one at a time, each as one or more rounds of calls to the shards. The queue is on its
 * disk, so after a restart it begins the current command again.
 */
import {
  beginArchive,
  beginBackup,
  beginRestore,
  needsArchive,
  onArchived,
  onCopied,
  onDeleted,
  onRestored,
} from './backups.ts';
import type { MonitorCommand, MonitorTurn } from './monitor-state.ts';
import { addShards, endMove, onHandedOver } from './rebalancing.ts';
import { askAllShards } from './transfers.ts';
import type { Reply } from './wire.ts';

const MOST_QUEUED = 20;

/** Returns false if the queue is full. */
export function enqueueTask(turn: MonitorTurn, command: MonitorCommand): boolean {
  const { queue } = turn.state.disk;
  if (queue.length >= MOST_QUEUED) return false;
  turn.save({ queue: [...queue, command] });
  if (queue.length === 0) beginTask(turn);
  return true;
}

export function beginTask(turn: MonitorTurn): void {
  const command = turn.state.disk.queue[0];
  if (command === undefined) return;
  if (command.op === 'add-shards') addShards(turn, command.count);
  else if (command.op === 'delete-keys') askAllShards(turn, (task) => ({ ...command, task }));
  else if (command.op === 'backup') beginBackup(turn);
  else if (command.op === 'restore' && !needsArchive(turn, command.to)) beginRestore(turn, command.to);
  else beginArchive(turn);
  endTaskIfDone(turn);
}

function endTaskIfDone(turn: MonitorTurn): void {
  const { transfers, disk } = turn.state;
  if (transfers.length > 0) return;
  turn.save({ queue: disk.queue.slice(1), layout: disk.move?.to ?? disk.layout, move: null, isResetting: false });
  beginTask(turn);
}

export function onTransferReply(turn: MonitorTurn, { tag, outcome }: Reply): void {
  const { state } = turn;
  const transfer = state.transfers.find(({ call }) => call.tag === tag);
  if (transfer === undefined || outcome.status !== 'done') return;
  const [sent, task] = [transfer.call.command, state.disk.queue[0]!];
  state.transfers = state.transfers.filter((other) => other !== transfer);
  if (sent.op === 'hand-over') onHandedOver(turn, transfer.shard, outcome.parcels!);
  else state.replies = [...state.replies, outcome];
  if (state.transfers.length > 0) return;
  if (sent.op === 'backup') onCopied(turn);
  else if (sent.op === 'restore') onRestored(turn);
  else if (sent.op === 'delete-keys') onDeleted(turn, sent.pattern);
  else if (sent.op === 'archive') {
    onArchived(turn);
    if (task.op === 'restore') beginRestore(turn, task.to);
  } else endMove(turn);
  endTaskIfDone(turn);
}
