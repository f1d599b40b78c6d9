import { expect, test } from 'vitest';
import type { Audit } from '#model/audit.ts';
import raft from '#protocols/raft/index.ts';
import { auditPlan } from '#testing/checkers/audits.ts';

test('an audit ends without a verdict if a pending change removes the last member', async () => {
  const tests = await raft.randomTests();
  const audit: Audit = (run) => ({
    ...tests.audit!(run),
    ...(run.world.seq > run.began && { servers: [], primaries: [], obstacle: 'settings' }),
  });
  const emptied = { ...raft, randomTests: async () => Object.assign(tests.bind(null), { audit }) };
  expect(await auditPlan(emptied, '1s request c1 put x 1', { servers: 3 })).toMatchObject({
    failure: null,
    obstacle: 'settings',
  });
});
