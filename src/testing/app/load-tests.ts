/** Small load tests of the balancer and the store, for the tests of their pages. */
import type { RunSpec } from '#app/tool-pages/load/load-test.ts';
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import type { Report } from '#model/load/load.ts';
import balancer from '#protocols/balancer/index.ts';
import store from '#protocols/store/index.ts';
import { measuredRun } from '#testing/runs/measured-run.ts';

/** Four seconds of 60 requests per second. One server is paused during the second that starts at 2 s. */
export function smallLoadTest({ settings, ...parts }: ScenarioParts = {}): RunSpec {
  const { scenario, loadErrors } = assemble(balancer, {
    network: { latency: '1-3ms' },
    plan: ['2s pause s2', '2.6s resume s2'],
    settings: { rate: 60, ...settings },
    ...parts,
  });
  if (loadErrors.length > 0) throw new Error(JSON.stringify(loadErrors));
  return { scenario, duration: 4_000, warmUp: 0 };
}

export function reportOf({ scenario, duration, warmUp }: RunSpec): Report {
  const plugin = scenario.protocol === 'store' ? store : balancer;
  const { buckets: _, ...report } = measuredRun(plugin, scenario, { until: duration, warmUp });
  return report;
}

/** Five seconds of a store with two shards and 100 users. The leader of s1 crashes at 2 s. */
export function smallStoreTest({ settings, ...parts }: ScenarioParts = {}): RunSpec {
  const { scenario, loadErrors } = assemble(store, {
    network: { latency: '1-2ms' },
    plan: ['2s crash leader:s1'],
    settings: { shards: 2, routers: 2, loop: 'closed', users: 100, keys: 50, ...settings },
    ...parts,
  });
  if (loadErrors.length > 0) throw new Error(JSON.stringify(loadErrors));
  return { scenario, duration: 5_000, warmUp: 1_000 };
}
