/**
 * Every design that the settings allow serves its users, and recovers from the failure of any node.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { ALGORITHMS } from '#balancing/pool.ts';
import type { Scenario } from '#model/trace.ts';
import { countBetween } from '#testing/runs/measured-run.ts';
import { sample } from '#testing/vitest/sample.ts';
import { failuresOf, measureStore } from '#testing/subjects/store-run.ts';
import { MAX_COPIES, MAX_SHARDS, REPLICATIONS } from './node/settings.ts';
import { storeScenario } from './scenarios/scenarios.ts';

function expectToServe(config: Scenario['config'], plan = ''): void {
  const run = measureStore(storeScenario({ rate: 50, ...config }, `${plan}\n700ms request c1 load off`), 1_100);
  expect(run.begun).toBeGreaterThan(20);
  expect(run.ok, JSON.stringify(config)).toBe(run.begun);
  expect(Object.values(failuresOf(run))).not.toContain('violated');
}

test.each(sample('copies', REPLICATIONS, { oneIn: 4 }))(
  '%s works with any number of copies, and with the most shards',
  (replication) => {
    for (let copies = replication.startsWith('primary') ? 2 : 1; copies <= MAX_COPIES; copies++)
      expectToServe({ replication, copies, shards: copies === MAX_COPIES ? MAX_SHARDS : 1 });
  },
);

test.each(['hash', 'consistent-hash', 'range', 'directory'])(
  '%s sharding moves the keys of any workload',
  (sharding) => {
    for (const workload of ['ycsb-a', 'ycsb-b', 'ycsb-c', 'ycsb-d', 'ycsb-f'])
      expectToServe({ sharding, workload, shards: 2 }, '500ms request monitor add-shards 1');
  },
);

test.each(ALGORITHMS)('the balancer can use %s', (algorithm) => expectToServe({ algorithm, shards: 1 }));

test.each(['lb1', 'r1', 'cache', 'monitor', 'c1', 's1a'])(
  'the store recovers from a crash, pause or partition of %s',
  (node) => {
    const config = { shards: 1, cache: true, backup: 'continuous', rate: 40, clientTimeout: 400 };
    const others = [...storeScenario(config).servers, 'c1'].filter((other) => other !== node);
    const faults = [
      [`crash ${node}`, `restart ${node}`],
      [`pause ${node}`, `resume ${node}`],
      [`partition ${node} | ${others.join()}`, 'heal'],
    ];
    for (const [fault, repair] of faults) {
      const run = measureStore(storeScenario(config, `500ms ${fault}\n1500ms ${repair}`), 3_000);
      expect(countBetween(run, 'ok', 2_200, 3_000), fault).toBeGreaterThan(20);
      expect(countBetween(run, 'unknown', 2_200, 3_000), fault).toBe(0);
      expect(Object.values(failuresOf(run)), fault).not.toContain('violated');
    }
  },
);
