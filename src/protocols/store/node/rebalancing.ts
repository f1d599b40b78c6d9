/**
 * The monitor's side of a change of layout. It stores the move on its disk, asks each shard for the keys that it loses,
 * and takes them to their new owners. After a restart it simply begins the same move again.
 */
import { nextLayout } from './layout.ts';
import type { MonitorTurn } from './monitor-state.ts';
import { shardName, topologyOf } from './topology.ts';
import { startTransfer } from './transfers.ts';
import type { Parcel } from './wire.ts';

/** `added` may be 0, which only moves the slots of a directory. */
export function addShards(turn: MonitorTurn, added: number): void {
  const { env, disk, loads } = turn.state;
  const spares = topologyOf(env.config).shards.length - disk.layout.shards;
  if (added > spares) return turn.note('too-few-spares', { count: spares });
  const to = nextLayout(disk.layout, disk.layout.shards + added, loads);
  turn.save({ tasks: disk.tasks + 1, move: { from: disk.layout, to } });
  turn.note('begins-move', { before: disk.layout.shards, after: to.shards });
  beginMove(turn);
}

export function beginMove(turn: MonitorTurn): void {
  const { move } = turn.state.disk;
  if (move === null) return;
  for (let shard = 0; shard < move.from.shards; shard++) startTransfer(turn, shard, shard, { op: 'hand-over', move });
}

/** Shard `from` has handed over these parcels, or has installed one and returns none. */
export function onMoved(turn: MonitorTurn, from: number, parcels: readonly Parcel[]): void {
  const { state } = turn;
  const move = state.disk.move!;
  parcels.forEach((parcel, to) => {
    if (to === from) return;
    const count = parcel.items.length;
    if (count > 0) turn.note('moves-keys', { count, shard: shardName(from), target: shardName(to) });
    startTransfer(turn, from, to, { op: 'install', move, from, parcel });
  });
  if (state.transfers.length > 0) return;
  turn.save({ layout: move.to, move: null });
  turn.note('ends-move', { after: move.to.shards });
}
