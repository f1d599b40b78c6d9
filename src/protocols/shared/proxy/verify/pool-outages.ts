/** Whether the nodes behind a balancer can get requests, for finding outages. */
import type { OutageCause, OutageLog } from '#model/load/outage.ts';
import type { Env, NodeId } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';
import { areConnected, obstacleAt } from '#protocols/shared/load/headline/outages.ts';
import type { ProxyConfig } from '#protocols/shared/proxy/node/settings.ts';
import { isUsable } from '#protocols/shared/proxy/node/status.ts';
import { balancerIn } from './observer.ts';

/** Like `obstacleAt`, for running balancers, which must also have the node in their pool. */
export function obstacleInPool(
  world: World,
  node: NodeId,
  balancers: readonly NodeId[],
  configOf: (env: Env) => ProxyConfig,
): OutageCause | null {
  const obstacle = obstacleAt(world, node, balancers);
  if (obstacle !== null || balancers.length === 0) return obstacle;
  const isInPool = balancers.some((balancer) => {
    const record = world.nodes[balancer]!;
    const { env, nodes, backends } = balancerIn(record)!;
    const { pool } = configOf(env);
    const server = nodes.indexOf(node);
    const backend = backends[server];
    if (backend === undefined || !areConnected(world, balancer, node)) return false;
    // A draining server keeps its sessions.
    const takesRequests = (backend.mode === 'enabled' && backend.weight > 0) || pool.sticky !== 'none';
    const { reading, at, rate } = record.clock;
    return takesRequests && isUsable(pool, server, backend, Math.floor(reading + (world.now - at) * rate));
  });
  return isInPool ? null : 'out-of-pool';
}

/** Whether a balancer's step can have emptied or refilled its pool. An ejection ends without a note. */
export function mayChangePool({ effects }: Moment, open: OutageLog['open']): boolean {
  for (const { present } of open) if (present.cause === 'out-of-pool' || present.cause === 'mixed') return true;
  for (const effect of effects) {
    if (effect.type !== 'note') continue;
    const { note } = effect;
    if (note === 'ejects-server' || note === 'marks-down' || note === 'marks-up') return true;
  }
  return false;
}
