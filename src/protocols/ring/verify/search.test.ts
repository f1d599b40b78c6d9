/**
 * Model checks the smallest cluster. No schedule violates a property with all rules on, and a violation is found for
 * each rule that is off.
 */
import { PluginSpace } from '#checks/explore/plugin/space.ts';
import { searchViolation, setupFor } from '#checks/explore/plugin/find.ts';
import { NO_BOUNDS, Search } from '#checks/explore/search.ts';
import { expect, test } from 'vitest';
import ring from '#protocols/ring/index.ts';
import type { RingRule } from '#protocols/ring/node/rules.ts';
import { sweep } from '#testing/vitest/sweep.ts';

test('a write and a read on three servers are safe in every message order', () => {
  const search = new Search(new PluginSpace(ring, setupFor(ring, [])), {
    order: 'breadth',
    bounds: { ...NO_BOUNDS, states: 20_000 },
    all: true,
    seed: 1,
  });
  while (search.advance(1_000));
  const { violations, distinct, end } = search.progress();
  expect([violations, end]).toEqual([[], 'all']);
  expect(distinct).toBeGreaterThan(1_000);
});

const FOUND: readonly RingRule[] = ['read-quorum', 'hints-do-not-count', 'dots', 'greatest-timestamp'];

sweep(FOUND)('without %s', (rule) => {
  const { verdict, trace } = searchViolation(ring, rule, 100_000)!;
  expect(ring.rules.find(({ id }) => id === rule)!.guards).toContain(verdict.property);
  expect(trace.scenario.off).toEqual([rule]);
});
