import { expect, test } from 'vitest';
import type { Audit } from '#model/audit.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import { auditPlan } from '#testing/checkers/audits.ts';

// The ring reads through every server, which takes no request if there is none. An even seed then cuts the power.
test.each([
  ['Raft', 7, raft],
  ['the ring', 4, ring],
  ['the ring', 7, ring],
])(
  'an audit of %s with seed %i ends without a verdict if a pending change removes the last member',
  async (_, seed, plugin) => {
    const tests = await plugin.randomTests();
    const audit: Audit = (run) => ({
      ...tests.audit!(run),
      ...(run.world.seq > run.began && { servers: [], primaries: [], obstacle: 'settings' }),
    });
    const emptied = { ...plugin, randomTests: async () => Object.assign(tests.bind(null), { audit }) };
    expect(await auditPlan(emptied, '1s request c1 put x 1', { servers: 3, seed })).toMatchObject({
      failure: null,
      obstacle: 'settings',
    });
  },
);
