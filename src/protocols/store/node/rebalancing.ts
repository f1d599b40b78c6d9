/**
 * The monitor's side of a change of layout. It stores the move on its disk, asks each shard for the keys that it loses,
 * and takes them to their new owners. After a restart it simply begins the same move again.
 */
import { nextLayout } from './layout.ts';
import type { MonitorTurn } from './monitor-state.ts';
import { shardName, topologyOf } from './topology.ts';
import { askAllShards, startTransfer } from './transfers.ts';
import type { Parcel } from './wire.ts';

/** `added` may be 0, which only moves the slots of a directory. */
export function addShards(turn: MonitorTurn, added: number): void {
  const { env, disk, loads } = turn.state;
  const spares = topologyOf(env.config).shards.length - disk.layout.shards;
  if (added > spares) return turn.ignoreCommand('too-few-spares', { count: spares });
  const move = disk.move ?? { from: disk.layout, to: nextLayout(disk.layout, disk.layout.shards + added, loads) };
  turn.save({ move });
  turn.note('begins-move', { before: move.from.shards, after: move.to.shards });
  askAllShards(turn, () => ({ op: 'hand-over', move }));
}

export function onHandedOver(turn: MonitorTurn, from: number, parcels: readonly Parcel[]): void {
  const move = turn.state.disk.move!;
  parcels.forEach((parcel, to) => {
    if (to === from) return;
    const count = parcel.entries.length;
    if (count > 0) turn.note('moves-keys', { count, shard: shardName(from), target: shardName(to) });
    startTransfer(turn, from, to, { op: 'install', move, from, parcel });
  });
}

/** The new layout is saved together with the end of the task, so that a crash cannot add the shards twice. */
export function endMove(turn: MonitorTurn): void {
  turn.note('ends-move', { after: turn.state.disk.move!.to.shards });
}
