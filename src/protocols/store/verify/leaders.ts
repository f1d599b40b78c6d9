/** Finds the data that the store really serves in a world: that of each shard's latest leader. */
import type { World } from '#model/world.ts';
import { refusalFor } from '#protocols/store/node/handover.ts';
import { initialLayout, ownerOf } from '#protocols/store/node/layout.ts';
import { logOf } from '#protocols/store/node/logs.ts';
import type { Machine } from '#protocols/store/node/machine-state.ts';
import type { MonitorDisk } from '#protocols/store/node/monitor-state.ts';
import type { Replica } from '#protocols/store/node/replica.ts';
import { replicaIn, type State } from '#protocols/store/node/state.ts';
import { MONITOR } from '#protocols/store/node/topology.ts';
import type { Answers, Context } from './findings.ts';

export const machineOf = ({ env, log }: Replica): Machine => logOf(env).machine(log);

export function replicaAt({ nodes }: World, node: string): Replica | null {
  return replicaIn((nodes[node]?.state ?? null) as State | null);
}

/** Null if the shard's latest leader is down or has stepped down. */
export function leaderOf({ takeovers }: Answers, world: World, shard: number): Replica | null {
  const takeover = takeovers[shard];
  const replica = takeover === undefined ? null : replicaAt(world, takeover.node);
  return replica !== null && replica.tenure?.name === takeover!.tenure ? replica : null;
}

export function leadersOf(all: Answers, world: World): readonly Replica[] {
  return Object.values(all.takeovers).flatMap(({ shard }) => leaderOf(all, world, shard) ?? []);
}

const monitorDisk = ({ moment }: Context) => moment.world.nodes[MONITOR]!.durable as MonitorDisk | null;

/** The shard that the monitor has given the key to. Null while the key is on its way to another. */
export function settledOwner(context: Context, key: string): number | null {
  const disk = monitorDisk(context);
  const owner = ownerOf(disk?.layout ?? initialLayout(context.config), key);
  return disk?.move == null || ownerOf(disk.move.to, key) === owner ? owner : null;
}

/** Whether a shard's leader lacks a move that the monitor has finished. No retry or failover makes it serve those keys. */
export function hasUnownedKeys(all: Answers, context: Context): boolean {
  const disk = monitorDisk(context);
  if (disk === null || disk.move !== null) return false;
  return leadersOf(all, context.moment.world).some((leader) => {
    const { move, awaited } = machineOf(leader);
    const { version } = move?.to ?? initialLayout(context.config);
    const isBehind = version < disk.layout.version || (version === disk.layout.version && awaited.length > 0);
    return leader.shard < disk.layout.shards && isBehind;
  });
}

/** A monitor that has lost its disk has forgotten the moves, so only the shards know where the keys are. */
export function isResponsible(context: Context, replica: Replica, key: string): boolean {
  const [{ shard, env }, machine, disk] = [replica, machineOf(replica), monitorDisk(context)];
  const hasForgotten = (machine.move?.to.version ?? 0) > ((disk?.move?.to ?? disk?.layout)?.version ?? 0);
  const owner = hasForgotten ? null : settledOwner(context, key);
  return owner === null ? refusalFor(machine, shard, key, env) === null : owner === shard;
}
