/** A request needs a client, the balancer, a router, and a leader of its shard that can commit. */
import type { OutageCause, OutageWatch, Stoppage } from '#model/load/outage.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { areConnected, isUp, obstacleAt, surveyTier, watchOutages } from '#protocols/shared/load/headline/outages.ts';
import { mayChangePool, obstacleInPool } from '#protocols/shared/proxy/verify/pool-outages.ts';
import type { Layout } from '#protocols/store/node/layout.ts';
import { logOf } from '#protocols/store/node/logs.ts';
import { hasPrimaries } from '#protocols/store/node/settings.ts';
import { replicaIn, type State } from '#protocols/store/node/state.ts';
import {
  BALANCER,
  mayBeStorage,
  MONITOR,
  proxyConfigOf,
  shardName,
  topologyOf,
} from '#protocols/store/node/topology.ts';
import { settingsOf, startUpOf, type Settings } from './figures.ts';

interface Shard {
  readonly name: string;
  readonly copies: readonly NodeId[];
  /** The routers that can get requests. */
  readonly routers: readonly NodeId[];
  readonly settings: Settings;
}

const LOST_LEADER = { down: 'leader-crashed', paused: 'leader-paused', up: 'leader-cut-off' } as const;

const replicaAt = ({ nodes }: World, node: NodeId) => replicaIn(nodes[node]!.state as State | null);
const tenureAt = (world: World, node: NodeId) => replicaAt(world, node)?.tenure ?? null;
const layoutAt = ({ nodes }: World, node: NodeId) => (nodes[node]!.state as { layout?: Layout } | null)?.layout;

export function watchStore(scenario: Scenario): OutageWatch {
  const topology = topologyOf(scenario.config);
  const settings = settingsOf(scenario);
  return watchOutages({
    startUp: startUpOf(scenario),
    matters(moment, was, open) {
      const node = moment.node!;
      if (node === BALANCER) return mayChangePool(moment, open);
      if (mayBeStorage(node)) return tenureAt(moment.world, node) !== tenureAt(was, node);
      return settings.spareShards > 0 && layoutAt(moment.world, node) !== layoutAt(was, node);
    },
    stoppages(world, was, open) {
      const clients = surveyTier(world, 'clients', scenario.clients, (node) => obstacleAt(world, node, []));
      const balancer = surveyTier(world, 'balancers', [BALANCER], (node) => obstacleAt(world, node, clients.usable));
      const routers = surveyTier(world, 'routers', topology.routers, (node) =>
        obstacleInPool(world, node, balancer.usable, proxyConfigOf),
      );
      // A spare shard matters only once a router sends keys to it.
      const inUse = Math.max(settings.shards, ...topology.routers.map((node) => layoutAt(world, node)?.shards ?? 0));
      const shards = topology.shards.slice(0, inUse).flatMap((copies, index) => {
        const shard = { name: shardName(index), copies, routers: routers.usable, settings };
        return surveyShard(shard, world, was, open.find(({ present }) => present.name === shard.name)?.present.cause);
      });
      return [...clients.stoppages, ...balancer.stoppages, ...routers.stoppages, ...shards];
    },
  });
}

export interface ShardHealth {
  readonly name: string;
  readonly copies: number;
  /** How many copies its leader can reach, including itself. Without a leader, it is the most that any copy can. */
  readonly connected: number;
  readonly isServing: boolean;
}

export function shardHealthIn(scenario: Scenario, world: World): readonly ShardHealth[] {
  const { shards, routers } = topologyOf(scenario.config);
  return shards.map((copies, index) => {
    const shard = { name: shardName(index), copies, routers, settings: settingsOf(scenario) };
    const leader = servingLeader(shard, world);
    const candidates = leader === undefined ? copies.filter((node) => isUp(world, node)) : [leader];
    const connected = Math.max(0, ...candidates.map((node) => peersOf(shard, world, node).length));
    return { name: shard.name, copies: copies.length, connected, isServing: leader !== undefined };
  });
}

const quorumOf = ({ copies, settings }: Shard): number =>
  settings.replication === 'primary-async' ? 1 : Math.floor(copies.length / 2) + 1;

const peersOf = ({ copies }: Shard, world: World, node: NodeId): readonly NodeId[] =>
  copies.filter((copy) => isUp(world, copy) && areConnected(world, node, copy));

/** A leader may not know yet that it has been replaced, so copies in a later epoch do not count. */
function servingLeader(shard: Shard, world: World): NodeId | undefined {
  return shard.copies.find((node) => {
    const tenure = tenureAt(world, node);
    if (tenure === null || obstacleAt(world, node, shard.routers) !== null) return false;
    const followers = peersOf(shard, world, node).filter((copy) => {
      const { env, log } = replicaAt(world, copy)!;
      return logOf(env).status(log).epoch <= tenure.epoch;
    });
    return followers.length >= quorumOf(shard);
  });
}

function surveyShard(shard: Shard, world: World, was: World, earlier: OutageCause | undefined): readonly Stoppage[] {
  if (servingLeader(shard, world) !== undefined) return [];
  const { name, copies, routers, settings } = shard;
  const [whole] = surveyTier(world, 'shard', copies, (node) => obstacleAt(world, node, routers)).stoppages;
  if (whole !== undefined) return [{ ...whole, name }];
  const running = copies.filter((node) => isUp(world, node));
  const cause = missingCopies(shard, world, running) ?? missingLeader(shard, world, was, earlier);
  const isWritesOnly = settings.readFrom === 'any';
  return [{ part: 'shard', name, nodes: copies, running: running.length, cause, isWritesOnly }];
}

function missingCopies(shard: Shard, world: World, running: readonly NodeId[]): OutageCause | null {
  const quorum = quorumOf(shard);
  if (running.length < quorum) return hasPrimaries(shard.settings) ? 'no-replica' : 'no-majority';
  return running.some((node) => peersOf(shard, world, node).length >= quorum) ? null : 'split';
}

/** What happened to the last leader remains the cause until there is a new one. */
function missingLeader(shard: Shard, world: World, was: World, earlier: OutageCause | undefined): OutageCause {
  if (servingLeader({ ...shard, routers: [] }, world) !== undefined) return 'leader-cut-off';
  if (hasPrimaries(shard.settings) && !isUp(world, MONITOR)) return 'no-monitor';
  const leader = servingLeader(shard, was);
  if (leader === undefined) return Object.values(LOST_LEADER).find((cause) => cause === earlier) ?? 'no-leader';
  const { status } = world.nodes[leader]!;
  return status === 'up' && peersOf(shard, world, leader).length >= quorumOf(shard) ? 'no-leader' : LOST_LEADER[status];
}
