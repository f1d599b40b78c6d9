import { expect, test } from 'vitest';
import plugin from '#protocols/zookeeper-lock/index.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';

test('clients that keep asking for sessions during a slow fsync do not crash the leader', { tags: 'slow' }, () => {
  const settings = { diskLatency: 2_000, strictFsync: false, sessionTimeout: 40, reconnectAfter: 10, tickTime: 20 };
  const plan = '300ms request c1,c2,c3,c4,c5 workload 100ms; 1600ms heal';
  const run = (...uncorrected: string[]) =>
    planOutcome(plugin, plan, { clients: 5, settings, network: { latency: '1ms' }, uncorrected });
  const { error, record } = run();
  expect(error).toBeUndefined();
  expect(record.world.now).toBeGreaterThan(2_500);
  expect(run('bounded-proposals').error).toContain('effects');
});
