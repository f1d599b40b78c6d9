/** Accessors for a server's state, and for projecting one group so that Raft's properties can check it. */
import { toObject } from '#base/key-table.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Env, Fact, NodeId } from '#model/protocol.ts';
import type { Moment, NodeRecord, World } from '#model/world.ts';
import { recordChange, diskOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { projectionOf, type Projection } from '#protocols/shared/kit/verify/group.ts';
import type { RaftDisk, RaftMessage, RaftState } from '#protocols/raft/node/group.ts';
import { isLeader, statusOf } from '#protocols/sharded/node/group-log.ts';
import { allGroups, type Membership } from '#protocols/sharded/node/layout.ts';
import { booleanSetting, SHARDED_SETTINGS } from '#protocols/sharded/node/settings.ts';
import type { Config, Durable, GroupId, Message, Replica, State } from '#protocols/sharded/node/state.ts';

export type ShardedRecord = NodeRecord<State, Durable>;
export type ShardedWorld = World<State, Message, Durable>;
export type ShardedMoment = Moment<State, Message, Durable>;

/** The environment of any server that is up. */
export function envIn({ nodes }: ShardedWorld): Env | null {
  for (const id in nodes) {
    const state = memoryOf(nodes[id]);
    if (state !== null) return state.env;
  }
  return null;
}

const DEFAULTS = Object.fromEntries(SHARDED_SETTINGS.map(({ key, value }) => [key, value]));

/** Completes a scenario's settings, so that its groups are known even while no server is up. */
export function membershipOf({ servers, config }: Membership): Membership {
  return { servers, config: { ...DEFAULTS, ...config } };
}

/** Whether each group has its own servers. It is false if they are too few for that, in which case none can start. */
export function hasOwnServers(scenario: Membership): boolean {
  const cluster = membershipOf(scenario);
  return booleanSetting(cluster, 'ownServers') && cluster.servers.length >= allGroups(cluster).length;
}

/** The running servers of a group, with their replicas. */
function partsOf({ nodes }: ShardedWorld, group: GroupId): readonly (readonly [NodeId, Replica])[] {
  return Object.entries(nodes).flatMap(([id, record]) => {
    const replica = memoryOf(record)?.groups[group];
    return replica === undefined ? [] : [[id, replica] as const];
  });
}

export const groupCopies: NonNullable<ProtocolPlugin['copies']> = (world) => {
  const env = envIn(world as ShardedWorld);
  return (env === null ? [] : allGroups(env)).map((group) =>
    partsOf(world as ShardedWorld, group).map(([id, { machine }]) => [
      id,
      machine.kind === 'group'
        ? Object.entries(machine.shards).map(([shard, one]) => [shard, { ...one, data: toObject(one.data) }])
        : machine.configs,
    ]),
  );
};

/** The group's leader with the highest term, and its replica, or null if there is none. */
export function leadingOf(world: ShardedWorld, group: GroupId): readonly [NodeId, Replica] | null {
  const leaders = partsOf(world, group).filter(([, replica]) => isLeader(replica));
  return leaders.toSorted(([, a], [, b]) => statusOf(b).epoch - statusOf(a).epoch)[0] ?? null;
}

export function leaderIn(world: ShardedWorld, group: GroupId): NodeId | null {
  return leadingOf(world, group)?.[0] ?? null;
}

/** The running server that has applied the most of a group's log, or null. */
export function mostAdvancedReplica(world: ShardedWorld, group: GroupId): readonly [NodeId, Replica] | null {
  return partsOf(world, group).toSorted(([, a], [, b]) => statusOf(b).applied - statusOf(a).applied)[0] ?? null;
}

/** The newest configuration that a running controller server has applied, or null. */
export function newestConfig(world: ShardedWorld): Config | null {
  const machine = mostAdvancedReplica(world, 'g0')?.[1].machine;
  return machine?.kind === 'controller' ? machine.configs.at(-1)! : null;
}

const NONE: readonly GroupId[] = [];

/** The groups whose Raft state this event changed. */
export function changedGroups(moment: ShardedMoment, was: ShardedWorld): readonly GroupId[] {
  const change = recordChange(moment, was);
  if (change === null) return NONE;
  const [then, now] = [memoryOf(change.before)?.groups, memoryOf(change.after)?.groups];
  const [old, disk] = [diskOf(change.before)?.groups, diskOf(change.after)?.groups];
  return Object.keys(now ?? then ?? {}).filter(
    (group) => then?.[group]?.raft !== now?.[group]?.raft || old?.[group] !== disk?.[group],
  );
}

type RaftProjection = Projection<State, Message, Durable, RaftState, RaftMessage, RaftDisk>;

const projections: { [group: GroupId]: RaftProjection } = {};

/** Projects a run onto one group, as if that group were the whole cluster. */
export function raftIn(group: GroupId): RaftProjection {
  return (projections[group] ??= projectionOf<State, Message, Durable, RaftState, RaftMessage, RaftDisk>({
    state: (state) => (state.kind === 'server' ? state.groups[group]?.raft : undefined),
    disk: (disk) => (disk.kind === 'server' ? disk.groups[group] : undefined),
    effect(effect) {
      const fact = effect.type === 'fact' ? effect.fact : null;
      const isOwn = fact?.type === 'claims' && fact.claim === 'raft' && fact.with['group'] === group;
      return isOwn ? { type: 'fact', fact: fact.with['fact'] as unknown as Fact } : undefined;
    },
  }));
}
