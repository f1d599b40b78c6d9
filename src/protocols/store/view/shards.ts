/** What is true of each shard at one moment, whatever the routers or the monitor think. */
import { cachedPerObject } from '#base/maps.ts';
import type { Env, Millis, NodeId } from '#model/protocol.ts';
import { localTime, type World } from '#model/world.ts';
import { logOf } from '#protocols/store/node/logs.ts';
import { EMPTY_MACHINE, type Machine } from '#protocols/store/node/machine-state.ts';
import { storeConfig, withDefaults } from '#protocols/store/node/settings.ts';
import type { Durable, ServerState, State } from '#protocols/store/node/state.ts';
import type { StorageState } from '#protocols/store/node/storage.ts';
import { MONITOR, shardName, topologyOf } from '#protocols/store/node/topology.ts';
import type { Message } from '#protocols/store/node/wire.ts';

export type StoreWorld = World<State, Message, Durable>;

export interface ShardFacts {
  readonly index: number;
  readonly name: string;
  readonly copies: readonly NodeId[];
  /** The copies that are up or paused. */
  readonly running: readonly StorageState[];
  /** Of the copies that are ready to serve, the one with the highest epoch. */
  readonly leader: NodeId | null;
  /** The leader's data, or else that of the most advanced copy. */
  readonly machine: Machine;
  readonly isSpare: boolean;
  /** The keys that the monitor is carrying to this shard. */
  readonly arriving: number;
  readonly waiting: number;
}

export const completeConfig = cachedPerObject(withDefaults);

/** Returns null if the node is down, or has another role. */
export function stateOf<R extends ServerState['role']>({ nodes }: StoreWorld, node: NodeId, role: R) {
  const { state } = nodes[node]!;
  return state?.kind === 'server' && state.role === role ? (state as Extract<ServerState, { role: R }>) : null;
}

export function monitorDiskOf({ nodes }: StoreWorld) {
  const { durable } = nodes[MONITOR]!;
  return durable !== null && 'layout' in durable ? durable : null;
}

export function shardsOf(config: Env['config'], world: StoreWorld): readonly ShardFacts[] {
  const [log, disk] = [logOf({ config }), monitorDiskOf(world)];
  const inUse = (disk?.move?.to ?? disk?.layout ?? storeConfig({ config })).shards;
  const transfers = stateOf(world, MONITOR, 'monitor')?.transfers ?? [];
  const epochOf = ({ work }: StorageState) => work.inner.tenure?.epoch ?? -1;
  const appliedBy = ({ work }: StorageState) => log.status(work.inner.log).applied;
  return topologyOf(config).shards.map((copies, shard) => {
    const running = copies.flatMap((node) => stateOf(world, node, 'storage') ?? []);
    const [best] = running.toSorted((a, b) => epochOf(b) - epochOf(a) || appliedBy(b) - appliedBy(a));
    const parcels = transfers.map(({ shard: to, call: { command } }) =>
      to === shard && command.op === 'install' ? command.parcel.entries.length : 0,
    );
    return {
      index: shard,
      name: shardName(shard),
      copies,
      running,
      leader: best === undefined || epochOf(best) < 0 ? null : best.env.self,
      machine: best === undefined ? EMPTY_MACHINE : log.machine(best.work.inner.log),
      isSpare: shard >= inUse,
      arriving: sumOf(parcels),
      waiting: sumOf(running.map(({ work }) => work.queue.size)),
    };
  });
}

/** A lease ends at `until` on the clock of its shard's leader. */
export function leaseLeft({ nodes, now }: StoreWorld, { leader }: ShardFacts, until: Millis): Millis {
  return until - (leader === null ? now : localTime(nodes[leader]!.clock, now));
}

export const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, one) => sum + one, 0);

/** False if the clients send only single requests, so that rates would mean nothing. */
export function hasSteadyLoad({ nodes }: StoreWorld): boolean {
  return Object.values(nodes).some(
    ({ state }) => state?.kind === 'client' && (state.schedule.rate > 0 || state.schedule.loop === 'closed'),
  );
}
