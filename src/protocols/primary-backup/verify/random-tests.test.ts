import { expect, test } from 'vitest';
import { withTornSteps } from '#checks/fuzz/torn.ts';
import type { RandomTest } from '#model/random-test.ts';
import plugin from '#protocols/primary-backup/index.ts';
import type { ServerState } from '#protocols/primary-backup/node/state.ts';
import { errorsIn, runAndCheck } from '#testing/runs/run-and-check.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { primaryBackupTests } from './random-tests.ts';

const seeds = (count: number) => Array.from({ length: count }, (_, i) => i + 1);
const check = (random: RandomTest) => runAndCheck(plugin, random.scenario, random.until, withTornSteps(random));

test('the seeds cover every preset with every kind of failover', { tags: 'slow' }, () => {
  const configs = seeds(150).map((seed) => primaryBackupTests(seed, []).scenario.config);
  expect(new Set(configs.map(({ preset, failover }) => JSON.stringify([preset, failover]))).size).toBe(7 * 3);
});

test.each(seeds(24))(
  'seed %i violates nothing, and an automatic failover ends with a primary',
  { tags: 'slow' },
  (seed) => {
    const random = primaryBackupTests(seed, []);
    const { violated, world } = check(random);
    expect([...violated, ...errorsIn(world)]).toEqual([]);
    const roles = random.scenario.servers.map((id) => (world.nodes[id]!.state as ServerState).role);
    if (random.scenario.config['failover'] !== 'operator') expect(roles).toContain('primary');
  },
);

sweep(plugin.rules)('without $id, a random test violates a property that holds with it', ({ id, guards }) => {
  const tests = seeds(6).map((seed) => primaryBackupTests(seed, [id]));
  const failing = tests.find((random) => check(random).violated.some(({ property }) => guards.includes(property)));
  expect(failing).toBeDefined();
  expect(check({ ...failing!, scenario: { ...failing!.scenario, off: [] } }).violated).toEqual([]);
});
