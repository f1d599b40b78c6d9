/** The monitor's calls to shards. Each is sent again with every ping until it succeeds. */
import { lacks } from './corrections.ts';
import { believedLeader, type MonitorState, type MonitorTurn, type Transfer } from './monitor-state.ts';
import { shardName, topologyOf } from './topology.ts';
import { isReset, SENDERS, type Command } from './wire.ts';

/** More than there can be shards. */
const SHARD_TAGS = 32;

/** The data of shard `from` is taken from or brought to `shard`. */
export function startTransfer(turn: MonitorTurn, from: number, shard: number, command: Command): void {
  const { state } = turn;
  const sequence = (state.disk.tasks * SHARD_TAGS + from) * SHARD_TAGS + shard;
  const [id, tag] = [`${command.op} ${shardName(from)}`, sequence * SENDERS + SENDERS - 1];
  const call = { type: 'Call', id, tag, user: 0, sequence, attempt: 1, deadline: null, command } as const;
  state.transfers = [...state.transfers, { shard, call }];
  sendTransfer(turn, { shard, call });
}

/** The shards recognise a repeat by its number, so a restore or a deletion keeps it after a restart. */
function nextTask({ env, disk, firstTask }: MonitorState): number {
  if (lacks(env, 'one-number-per-command')) return disk.tasks + 1;
  return disk.isResetting ? disk.tasks : Math.max(disk.tasks + 1, firstTask);
}

/** Begins a round with one call to each shard that owns keys. */
export function askAllShards(turn: MonitorTurn, commandFor: (task: number, shard: number) => Command): void {
  const { state } = turn;
  const task = nextTask(state);
  const commands = Array.from({ length: state.disk.layout.shards }, (_, shard) => commandFor(task, shard));
  turn.save({ tasks: task, isResetting: commands.some(isReset) });
  state.replies = [];
  commands.forEach((command, shard) => startTransfer(turn, shard, shard, command));
}

export function sendTransfer(turn: MonitorTurn, { shard, call }: Transfer): void {
  const leader = believedLeader(turn.state, topologyOf(turn.state.env.config).shards[shard]!);
  if (leader !== null) turn.send(leader, call);
}
