/**
 * With a rule off, the fuzzer audits variations of the scenarios, whose clusters are unlike those of the random tests.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { clockScheduler } from '#kernel/schedule.ts';
import { plugins } from '#protocols/index.ts';
import { sample } from '#testing/vitest/sample.ts';
import { Run } from './run.ts';

const subjects = await Promise.all(plugins.filter(({ family }) => family !== undefined).map(({ load }) => load()));
const cases = subjects.flatMap((plugin) =>
  plugin.scenarios.map(({ id, scenario }) => ({ name: `${plugin.protocol.name}/${id}`, plugin, scenario })),
);
/** The seed decides whether the audit adds administration, a power failure or a failover. */
const SEEDS = [1, 2, 3];

test.each(sample('audited scenarios', cases, { oneIn: 40, always: ({ scenario }) => scenario.clients.length === 0 }))(
  'the audit can be carried out on the cluster of $name',
  async ({ plugin, scenario: given }) => {
    const { audit } = await plugin.randomTests();
    for (const seed of SEEDS) {
      const scenario = { ...given, seed, plan: [] };
      const run = new Run(plugin, { scenario, until: 0 }, clockScheduler(scenario), new Set(), {
        properties: [],
        audit,
      });
      expect(() => run.advance(Infinity)).not.toThrow();
    }
  },
);
