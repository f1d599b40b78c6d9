/** The balancer's audit: once all servers are enabled, a request through each entry point succeeds. There is no data. */
import { valuesOf } from '#base/sorted-map.ts';
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import type { Choice } from '#model/choice.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { entriesOf, layersOf, proxyConfigOf } from '#protocols/balancer/node/settings.ts';
import type { BalancerState } from '#protocols/shared/proxy/node/state.ts';
import { clockCorrections, loadResets, request, timesLongest } from '#protocols/shared/kit/verify/audit.ts';

/**
 * One slow request of the audit can time out at every server, which takes them all out for `failTimeout`, or for eight times
 * as long with a circuit breaker. A trial can fail at a healthy server too, so the audit waits through three of the longest
 * pauses. Restarting the balancer would also hide a bug in it.
 */
const SPARE_PAUSES = 3;
const FAIL_TIMEOUTS_PER_PAUSE = 8;

export function balancerAudit(run: AuditedRun): AuditPlan {
  const restored = layersOf(run.env).balancers.flatMap((self) => enableServers(run.env, self));
  const pausesMs = (SPARE_PAUSES + countWaiting(run)) * FAIL_TIMEOUTS_PER_PAUSE * longestFailTimeout(run.env);
  return {
    patience: 30_000 + timesLongest(run, 2, 'clientTimeout') + pausesMs,
    servers: entriesOf(run.env),
    resets: [...loadResets(run, 'fail', 'slowdown'), ...restored],
    repairs: [...clockCorrections(run), ...restartsOfStuck(run)],
    keys: ['cart'],
    read: (key) => `get /${key}`,
    write: (key) => `post /${key}`,
  };
}

/** Returns 0 if no server has passive checks. */
function longestFailTimeout(env: AuditedRun['env']): Millis {
  const servers = layersOf(env).balancers.flatMap((self) => proxyConfigOf({ ...env, self }).pool.servers);
  return Math.max(0, ...servers.filter(({ maxFails }) => maxFails > 0).map(({ failTimeoutMs }) => failTimeoutMs));
}

/** A request that has expired in a balancer's queue can be sent as a trial and fail, which costs one more pause. */
function countWaiting({ env, world }: AuditedRun): number {
  return layersOf(env).balancers.flatMap((node) => {
    const state = world.nodes[node]!.state as BalancerState | null;
    return state === null ? [] : valuesOf(state.requests).filter(({ waiting }) => waiting !== null);
  }).length;
}

function enableServers(env: AuditedRun['env'], self: NodeId): readonly Choice[] {
  const { nodes, pool } = proxyConfigOf({ ...env, self });
  // An algorithm with a fixed table accepts only the configured weight.
  return nodes.flatMap((server, at) => [
    request(self, `enable ${server}`),
    request(self, `weight ${server} ${pool.servers[at]!.weight || 1}`),
  ]);
}

/** A balancer forgets the operator's commands when it restarts, so they are repeated. */
function restartsOfStuck({ env, world }: AuditedRun): readonly Choice[] {
  return layersOf(env).balancers.flatMap((node): Choice[] => {
    const state = world.nodes[node]!.state as BalancerState | null;
    if (state === null || !hasLostRequest(state, world.now)) return [];
    return [{ type: 'crash', node }, { type: 'restart', node }, ...enableServers(env, node)];
  });
}

/** The lab does not retransmit a lost message, so without a timeout its request keeps a connection until a restart. */
function hasLostRequest({ requests }: BalancerState, now: Millis): boolean {
  return valuesOf(requests).some(
    ({ request: { deadline }, tries, due }) =>
      deadline < now && due === null && tries.some(({ stage }) => stage === 'sent'),
  );
}
