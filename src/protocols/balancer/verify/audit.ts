/** The balancer's audit: once all servers are enabled, a request through each entry point succeeds. There is no data. */
import { EMPTY_SORTED, valuesOf } from '#base/sorted-map.ts';
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import type { Choice } from '#model/choice.ts';
import { entriesOf, layersOf } from '#protocols/balancer/node/settings.ts';
import type { BalancerState } from '#protocols/shared/proxy/node/state.ts';
import { clockCorrections, loadResets, request, timesLongest } from '#protocols/shared/kit/verify/audit.ts';

export function balancerAudit(run: AuditedRun): AuditPlan {
  const { balancers, servers } = layersOf(run.env);
  const restored = balancers.flatMap((balancer) =>
    servers.flatMap((server) => [request(balancer, `enable ${server}`), request(balancer, `weight ${server} 1`)]),
  );
  return {
    patience: 30_000 + timesLongest(run, 2, 'clientTimeout'),
    servers: entriesOf(run.env),
    resets: [...loadResets(run, 'fail', 'slowdown'), ...restored],
    repairs: [...clockCorrections(run), ...restartsOfStuck(run)],
    keys: ['cart'],
    read: (key) => `get /${key}`,
    write: (key) => `post /${key}`,
  };
}

/** The lab does not retransmit a lost message, so without a timeout its request keeps a connection until a restart. */
function restartsOfStuck({ env, world }: AuditedRun): readonly Choice[] {
  return layersOf(env).balancers.flatMap((node): Choice[] => {
    const state = world.nodes[node]!.state as BalancerState | null;
    const isStuck = valuesOf(state?.requests ?? EMPTY_SORTED).some(
      ({ request: { deadline }, tries, due }) =>
        deadline < world.now && due === null && tries.some(({ stage }) => stage === 'sent'),
    );
    return isStuck
      ? [
          { type: 'crash', node },
          { type: 'restart', node },
        ]
      : [];
  });
}
