/**
 * The monitor's side of a change of layout. It stores the move on its disk, asks each shard for the keys that it loses,
 * and takes them to their new owners. After a restart it simply begins the same move again.
 */
import { nextLayout } from './layout.ts';
import { believedLeader, type MonitorTurn, type Transfer } from './monitor-state.ts';
import { shardName, topologyOf } from './topology.ts';
import { SENDERS, type Command, type Reply } from './wire.ts';

/** More than there can be shards. */
const SHARD_TAGS = 32;

/** `added` may be 0, which only moves the slots of a directory. */
export function addShards(turn: MonitorTurn, added: number): void {
  const { env, disk, loads } = turn.state;
  const spares = topologyOf(env.config).shards.length - disk.layout.shards;
  if (disk.move !== null) return turn.note('move-in-progress', {});
  if (added > spares) return turn.note('too-few-spares', { count: spares });
  const to = nextLayout(disk.layout, disk.layout.shards + added, loads);
  turn.save({ move: { from: disk.layout, to } });
  turn.note('begins-move', { before: disk.layout.shards, after: to.shards });
  beginMove(turn);
}

export function beginMove(turn: MonitorTurn): void {
  const { move } = turn.state.disk;
  if (move === null) return;
  for (let shard = 0; shard < move.from.shards; shard++) startTransfer(turn, shard, shard, { op: 'hand-over', move });
}

function startTransfer(turn: MonitorTurn, from: number, shard: number, command: Command): void {
  const { state } = turn;
  const { version } = state.disk.move!.to;
  const sequence = (version * SHARD_TAGS + from) * SHARD_TAGS + shard;
  const [id, tag] = [`${command.op} ${shardName(from)}`, sequence * SENDERS + SENDERS - 1];
  const call = { type: 'Call', id, tag, user: 0, sequence, attempt: 1, deadline: null, command } as const;
  state.transfers = [...state.transfers, { shard, call }];
  sendTransfer(turn, { shard, call });
}

/** A transfer is sent again with every ping until it succeeds. */
export function sendTransfer(turn: MonitorTurn, { shard, call }: Transfer): void {
  const leader = believedLeader(turn.state, topologyOf(turn.state.env.config).shards[shard]!);
  if (leader !== null) turn.send(leader, call);
}

export function onTransferReply(turn: MonitorTurn, { tag, outcome }: Reply): void {
  const { state } = turn;
  const transfer = state.transfers.find(({ call }) => call.tag === tag);
  if (transfer === undefined || outcome.status !== 'moved') return;
  const [move, from] = [state.disk.move!, transfer.shard];
  state.transfers = state.transfers.filter((other) => other !== transfer);
  outcome.parcels.forEach((parcel, to) => {
    if (to === from) return;
    const count = parcel.items.length;
    if (count > 0) turn.note('moves-keys', { count, shard: shardName(from), target: shardName(to) });
    startTransfer(turn, from, to, { op: 'install', move, from, parcel });
  });
  if (state.transfers.length > 0) return;
  turn.save({ layout: move.to, move: null });
  turn.note('ends-move', { after: move.to.shards });
}
