/**
 * The protocol: load generators, a balancer, routers, the copies of each shard, and a monitor. The settings determine
 * the nodes, and each value of `replication` is a variant of the plugin. A run's nodes are fixed, so added shards run
 * as spares from the start; `settingsForPlan` provides those that a plan needs.
 *
 * A request passes `node/router.ts`, `storage.ts`, `replica.ts` and `machine.ts`, which keeps a write's result until
 * its client has stopped retrying it. `verify/answers.ts` checks the responses.
 *
 * Even an asynchronous primary waits for a majority of its connected copies before it confirms a move, a restore or a
 * deletion. The monitor records the command's position in the log, and promotes no copy that is behind it.
 *
 * The store's page shares its state with the load test page. `live/` adds a small frame to each bucket and draws the
 * picture from buckets, so the page needs no world to show any time. An action adds lines to the plan, and the run
 * resumes from the checkpoint before them.
 */
import { LOAD_LIMITS } from '#model/load/load.ts';
import type { Connections, NodeId, Protocol } from '#model/protocol.ts';
import type { NodeCode } from '#protocols/shared/kit/node/code.ts';
import { protocolOf } from '#protocols/shared/kit/protocol.ts';
import { generatorCode } from '#protocols/shared/load/node/generator.ts';
import { parseLoadCommand, parseSlowdown } from '#protocols/shared/load/text/commands.ts';
import { balancerCode } from '#protocols/shared/proxy/node/balancer.ts';
import { PROXY_CORRECTIONS } from '#protocols/shared/proxy/node/corrections.ts';
import { proxyConnections } from '#protocols/shared/proxy/node/wire.ts';
import { resolveOperatorCommand } from '#protocols/shared/proxy/text/commands.ts';
import { RAFT_CORRECTIONS } from '#protocols/raft/node/group.ts';
import { MULTI_PAXOS_CORRECTIONS } from '#protocols/multi-paxos/node/group.ts';
import { ZAB_CORRECTIONS } from '#protocols/zab/node/group.ts';
import { PRIMARY_BACKUP_CORRECTIONS } from '#protocols/primary-backup/node/group.ts';
import { cacheCode } from './node/cache.ts';
import { STORE_CORRECTIONS } from './node/corrections.ts';
import { logOf, type LogDisk } from './node/logs.ts';
import { monitorCode } from './node/monitor.ts';
import { routerCode } from './node/router.ts';
import { MAX_COPIES, MAX_ROUTERS, MAX_SHARDS, STORE_SETTINGS } from './node/settings.ts';
import { replicaIn, type Durable, type ServerState, type State } from './node/state.ts';
import { storageCode } from './node/storage.ts';
import {
  checkSettings,
  proxyConfigOf,
  roleOf,
  shardName,
  shardOfNode,
  topologyOf,
  type Role,
} from './node/topology.ts';
import type { Message, Operation } from './node/wire.ts';
import { storeWorkload } from './node/workload.ts';
import { storeZones } from './node/zones.ts';
import { storeError } from './strings/errors.ts';
import {
  checkOperation,
  isOperation,
  parseMonitorCommand,
  parseStorageCommand,
  withSparesFor,
} from './text/commands.ts';

/** Each role's code only ever gets its own state and disk. */
const CODE = {
  balancer: balancerCode(proxyConfigOf, resolveOperatorCommand),
  router: routerCode,
  cache: cacheCode,
  storage: storageCode(parseStorageCommand, parseSlowdown),
  monitor: monitorCode(parseMonitorCommand),
} as unknown as { readonly [role in Role]: NodeCode<ServerState, Message, LogDisk> };

const front = proxyConnections<State, Message>((state) =>
  state.kind === 'server' && state.role === 'balancer' ? state.nodes : undefined,
);

/** The balancer's connections to the routers, and those within each shard if its log has any. */
const connections: Connections<State, Message> = {
  ...front,
  channel(message, sender) {
    if (message.type !== 'Log') return front.channel(message, sender);
    return logOf(sender.env).connections?.channel(message.message, replicaIn(sender)?.log) ?? 'datagram';
  },
  peers(state) {
    const replica = replicaIn(state);
    return (replica === null ? undefined : logOf(state.env).connections?.peers(replica.log)) ?? front.peers(state);
  },
};

function shardOf(node: NodeId): string | null {
  const shard = shardOfNode(node);
  return shard === null ? null : shardName(shard);
}

export const store: Protocol<State, Message, Durable> = {
  ...protocolOf({
    name: 'store',
    corrections: {
      ...RAFT_CORRECTIONS,
      ...MULTI_PAXOS_CORRECTIONS,
      ...ZAB_CORRECTIONS,
      ...PRIMARY_BACKUP_CORRECTIONS,
      ...STORE_CORRECTIONS,
      ...PROXY_CORRECTIONS,
    },
    settings: STORE_SETTINGS,
    refusesSlowDisk: 'disk-command',
    usesSeed: true,
    usesRestartId: true,
    // `checkSettings` applies the real limit on nodes, and explains it.
    limits: { servers: 2 * MAX_SHARDS * MAX_COPIES + MAX_ROUTERS + 3, clients: 5, inbox: LOAD_LIMITS.inbox },
    nodes: (config) => ({ servers: topologyOf(config).servers }),
    connections,
    operates: isOperation,
    checkOperation,
    server: {
      boot(env, disk: LogDisk | null, clock) {
        checkSettings(env);
        return CODE[roleOf(env.self)].boot(env, disk, clock);
      },
      step: (state: ServerState, input) => CODE[state.role].step(state, input),
      leads: (state) => replicaIn(state)?.tenure?.epoch ?? null,
    },
    client: generatorCode<Operation, Message>(storeWorkload(parseLoadCommand)),
    format(): LogDisk {
      throw storeError((strings) => strings.noDisks);
    },
    inputError: storeError,
  }),
  shardOf,
  zones: storeZones,
  settingsForPlan: withSparesFor,
};
