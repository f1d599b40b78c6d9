/**
 * Tests the outlooks of the replicated stores against real writes, in random fault schedules and configurations.
 *
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { faultSchedule, type ScheduleKind } from '#testing/generators/fault-schedules.ts';
import { checkOutlooks, shownOutlook } from '#testing/narration/outlook-check.ts';
import { consecutiveSeeds } from '#testing/checkers/random-checks.ts';
import { sample } from '#testing/vitest/sample.ts';
import { failoverComesTrue } from '#testing/narration/write-probe.ts';
import multiPrimary from '#protocols/multi-primary/index.ts';
import primaryBackup from '#protocols/primary-backup/index.ts';
import type { FailoverExpectation } from '#protocols/primary-backup/story/outlook.ts';
import sharded from '#protocols/sharded/index.ts';

const MONITOR = { failover: 'monitor', failoverTimeout: 800 };
const CONFIGURATIONS: readonly Scenario['config'][] = [
  {},
  { preset: 'postgres-sync' },
  { preset: 'postgres-sync', synchronous_standby_names: 'ANY 1 (*)', ...MONITOR },
  { ...MONITOR, fencing: 'lease' },
  { preset: 'mysql-semisync', rpl_semi_sync_master_timeout: 500 },
  { preset: 'mongodb-w1', electionTimeoutMillis: 800 },
  { preset: 'mongodb-majority', electionTimeoutMillis: 800 },
  { preset: 'redis', appendonly: 'yes', appendfsync: 'always', 'min-replicas-to-write': 1, 'min-replicas-max-lag': 1 },
];

const write = (count: number): string => `put x ${count}`;
const KINDS: { readonly [protocol: string]: Omit<ScheduleKind, 'protocol'> } = {
  'primary-backup': { hub: 'n1', config: (draws) => draws.pick(CONFIGURATIONS), command: write },
  'multi-primary': { config: () => ({}), command: write },
  sharded: {
    warmUp: 1_200,
    sizes: [5, 6],
    config: (draws) => ({ shards: 4, groups: 2, replicas: draws.pick([1, 3]) }),
    command: (count, draws) => (count === 1 ? 'put a 1; put b 1' : draws.pick(['move 3 g1', 'move 0 g2'])),
  },
};

describe.each([
  ['primary-backup', primaryBackup, 400],
  ['multi-primary', multiPrimary, 50],
  ['sharded', sharded, 120],
] as const)('the outlook of %s', (protocol, plugin, count) => {
  const scheduleOf = (seed: number) => faultSchedule({ protocol, ...KINDS[protocol]! }, seed);

  test('is never false', { timeout: 120_000 }, async () => {
    const schedules = sample(`${protocol} outlooks`, consecutiveSeeds(count, 1), { oneIn: 6 }).map(scheduleOf);
    const shown = await shownOutlook<FailoverExpectation>(plugin, schedules);
    const { tested, wrong } = checkOutlooks(plugin, schedules, shown, failoverComesTrue);
    expect(wrong).toEqual([]);
    expect(tested['writable']).toBeGreaterThan(5);
  });

  test('is caught if it overlooks a paused server', async () => {
    const schedule = scheduleOf(1);
    const pauses = schedule.servers.map((node) => [2_000, { type: 'pause', node }] as const);
    const schedules = [{ ...schedule, plan: [schedule.plan[0]!, ...pauses] }];
    const shown = await shownOutlook<FailoverExpectation>(plugin, schedules);
    const naive = (world: World, scenario: Scenario) => {
      const awake = Object.entries(world.nodes).map(([id, record]) => [id, { ...record, status: 'up' }]);
      return shown({ ...world, nodes: Object.fromEntries(awake) }, scenario);
    };
    expect(checkOutlooks(plugin, schedules, naive, failoverComesTrue).wrong).not.toEqual([]);
  });
});
