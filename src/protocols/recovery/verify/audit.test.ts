import { expect, test } from 'vitest';
import plugin from '#protocols/recovery/index.ts';
import { auditPlan } from '#testing/audits.ts';

test('the audit allows for a queued delete-all that follows a queued write', { tags: 'slow' }, async () => {
  const plan = '0s pause n1; 0s request c1 get x; 0s request c1 put x 1; 0s request c1 delete-all';
  const parts = { network: { latency: '10ms' }, settings: { retryAfter: 2_000 } };
  expect(await auditPlan(plugin, plan, parts)).toMatchObject({ failure: null, obstacle: null });
});
