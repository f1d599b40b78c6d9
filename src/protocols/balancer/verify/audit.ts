/** The balancer's audit: once all servers are enabled, a request through each entry point succeeds. There is no data. */
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import { entriesOf, layersOf } from '#protocols/balancer/node/settings.ts';
import { loadResets, request, timesLongest } from '#protocols/shared/kit/verify/audit.ts';

export function balancerAudit(run: AuditedRun): AuditPlan {
  const { balancers, servers } = layersOf(run.env);
  const restored = balancers.flatMap((balancer) =>
    servers.flatMap((server) => [request(balancer, `enable ${server}`), request(balancer, `weight ${server} 1`)]),
  );
  return {
    patience: 30_000 + timesLongest(run, 2, 'clientTimeout'),
    servers: entriesOf(run.env),
    resets: [...loadResets(run, 'fail', 'slowdown'), ...restored],
    keys: ['cart'],
    read: (key) => `get /${key}`,
    write: (key) => `post /${key}`,
  };
}
