/** What a measured run needs to know about the subject: its gauges, and the queueing model that comes closest to it. */
import type { Gauges, QueueModel, TheoryCaveat } from '#model/load/load.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { mainConfig, resolveConfig } from '#protocols/balancer/node/settings.ts';
import { isBalancer, type State } from '#protocols/balancer/node/state.ts';
import { queueModelOf } from '#protocols/shared/load/measurable.ts';
import { workGauges } from '#protocols/shared/load/node/work.ts';
import { activeServers, poolCapacity } from './capacity.ts';

/** A balancer's `open` counts all of its requests, and `waiting` those without a connection. A server's `served` leaves out those that it `failed`. */
export function gaugesOf(state: State, clock: Millis): Gauges | null {
  if (state.kind === 'client') return null;
  if (!isBalancer(state)) {
    const { failed } = state.inner;
    return Object.assign(workGauges(state, clock), { served: state.served - failed, failed });
  }
  const waiting = state.backends.reduce((sum, { queue }) => sum + queue.size, state.queue.size);
  return { open: state.requests.size, waiting };
}

export function balancerQueueModel(scenario: Scenario): QueueModel | null {
  const { pool, hedgeAfterMs } = mainConfig(scenario);
  const used = activeServers(pool);
  const applies: { readonly [caveat in TheoryCaveat]?: boolean } = {
    routing: used.length > 1 && (pool.algorithm !== 'random' || pool.sticky !== 'none'),
    'unequal-servers': used.some(({ weight }) => weight !== used[0]!.weight),
    'queue-policy': used.some(({ maxConnections }) => maxConnections > 0),
    retries: hedgeAfterMs > 0,
  };
  const caveats = (Object.keys(applies) as TheoryCaveat[]).filter((caveat) => applies[caveat]);
  const hops = 2 * (Number(resolveConfig(scenario.config)['layers']) + (pool.keepAlive ? 1 : 2));
  const model = queueModelOf(scenario, { servers: used.length, hops, caveats });
  return model && { ...model, capacity: poolCapacity(scenario) };
}
