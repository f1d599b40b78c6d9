/**
 * The monitor keeps the latest complete backup on its disk. Each shard's part is one state of its log, but the parts are
 * not from the same instant. A restart abandons a backup and resumes a restore.
 */
import type { MonitorTurn } from './monitor-state.ts';
import { startTransfer } from './transfers.ts';
import type { Parcel } from './wire.ts';

export function beginBackup(turn: MonitorTurn): void {
  const { state } = turn;
  const { tasks, layout } = state.disk;
  turn.save({ tasks: tasks + 1 });
  state.collected = Array.from({ length: layout.shards }, () => null);
  for (let shard = 0; shard < layout.shards; shard++) startTransfer(turn, shard, shard, { op: 'backup' });
}

export function onBackedUp(turn: MonitorTurn, shard: number, parcel: Parcel): void {
  const { state } = turn;
  state.collected = state.collected.with(shard, parcel);
  if (state.transfers.length > 0) return;
  const parcels = state.collected.filter((one) => one !== null);
  turn.save({ backup: { layout: state.disk.layout.version, parcels } });
  turn.note('ends-backup', { count: parcels.reduce((sum, { items }) => sum + items.length, 0) });
}

export function beginRestore(turn: MonitorTurn): void {
  const { backup, layout, tasks } = turn.state.disk;
  if (backup?.layout !== layout.version) return turn.note('no-usable-backup', { hasBackup: backup !== null });
  turn.save({ tasks: tasks + 1, isRestoring: true });
  resumeRestore(turn);
}

export function resumeRestore(turn: MonitorTurn): void {
  const { backup, tasks: task, isRestoring } = turn.state.disk;
  if (!isRestoring) return;
  backup!.parcels.forEach((parcel, shard) => startTransfer(turn, shard, shard, { op: 'restore', task, parcel }));
}

export function onRestored(turn: MonitorTurn): void {
  if (turn.state.transfers.length > 0) return;
  turn.save({ isRestoring: false });
  turn.note('ends-restore', {});
}
