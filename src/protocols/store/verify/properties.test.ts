/** Each property catches the rule that it depends on, and none is violated in random tests. */
import { expect, test } from 'vitest';
import { extend, firstBranch } from '#app/run/branch.ts';
import { createOrigin } from '#app/share/create-origin.ts';
import { resultsAt } from '#app/narration/verdicts/outcome-at.ts';
import { runToEnd } from '#base/run-to-end.ts';
import { searchViolation } from '#checks/explore/plugin/find.ts';
import { Fuzzer, runOf } from '#checks/fuzz/fuzzer.ts';
import { settingsError } from '#checks/fuzz/settings-error.ts';
import { openCheckpoint, seeking } from '#checks/measure/checkpoints.ts';
import { apply } from '#kernel/kernel.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { setupOf } from '#library/explore.ts';
import { RunRecord } from '#library/record.ts';
import type { Scenario } from '#model/trace.ts';
import plugin from '#protocols/store/index.ts';
import { storeScenario } from '#protocols/store/scenarios/scenarios.ts';
import { measuredRun } from '#testing/runs/measured-run.ts';
import { sample } from '#testing/vitest/sample.ts';
import { failuresOf, measureStore, playStore } from '#testing/subjects/store-run.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { storeTests } from './random-tests.ts';

const ONE_SHARD = { shards: 1, rate: 80, keys: 3 };
const TWO_SHARDS = { shards: 2, rate: 150, keys: 40, keyDistribution: 'uniform' };
const SLOW_MONITOR = '550ms slow monitor>leader:s2 150ms';
const NO_ROUTERS = '0ms crash r1\n0ms crash r2\n0ms crash r3';

const CASES: { readonly [rule: string]: readonly [Scenario['config'], plan: string] } = {
  'apply-once': [{ ...ONE_SHARD, routerTimeout: 50 }, '500ms lossy leader:s1>r1 50%'],
  'wait-for-moved-keys': [TWO_SHARDS, `${SLOW_MONITOR}\n700ms request monitor add-shards 1`],
  'check-fencing-token': [
    { ...ONE_SHARD, workload: 'ycsb-f', locks: 'fenced', lease: 50, keys: 1 },
    '500ms slow r1>leader:s1 100ms',
  ],
  'count-references': [{ ...ONE_SHARD, deduplication: true, distinctChunks: 10 }, ''],
  'consistent-backup': [TWO_SHARDS, `${SLOW_MONITOR}\n600ms request monitor backup\n600ms request monitor restore`],
  'report-failures': [ONE_SHARD, NO_ROUTERS],
  'request-timeout': [{ ...ONE_SHARD, clientTimeout: 100 }, '0ms pause lb1'],
  'discard-late-responses': [{ ...ONE_SHARD, clientTimeout: 100 }, '500ms slow lb1>c1 200ms'],
  'client-retry-budget': [{ ...ONE_SHARD, clientRetries: 2, clientRetryBudget: 10 }, NO_ROUTERS],
};

sweep(plugin.rules)('without $id, the property that it guards is violated', ({ id, guards }) => {
  const scenario = storeScenario(...CASES[id]!);
  const [kept, broken] = [[], [id]].map((off) => measureStore({ ...scenario, off }, 1_400).properties);
  expect(kept!.filter(({ state }) => state === 'violated')).toEqual([]);
  const [before, after] = [kept!, broken!].map((all) => all.find(({ name }) => name === guards[0])!.state);
  expect([before, after]).toEqual(['holds', 'violated']);
  for (const { failure } of broken!)
    if (failure !== null)
      expect(plugin.strings.en.properties[failure.property]!.violation(failure.params)).not.toMatch(
        /undefined|null|NaN/,
      );
});

test('a missing chunk is a wrong answer', { tags: 'slow' }, () => {
  const run = measureStore({ ...storeScenario(...CASES['count-references']!), off: ['count-references'] }, 1_400);
  expect(failuresOf(run)).toEqual({ NoDanglingReferences: 'violated', FilesReadBackIntact: 'violated' });
  expect(run.wrongAnswers!.byProperty).toEqual({ FilesReadBackIntact: run.failed });
});

test('the command line, a measured run and an opened second give the same verdicts', { tags: 'slow' }, () => {
  const config = { ...ONE_SHARD, replication: 'primary-async', replicationLag: 300, workload: 'ycsb-f' };
  const scenario = storeScenario(config, '550ms crash leader:s1\n1500ms request monitor delete-keys k1');
  const statesIn = (results: readonly { name: string; state: string }[]) =>
    Object.fromEntries(results.map(({ name, state }) => [name, state]));
  const measured = measureStore(scenario, 2_000);
  expect(failuresOf(measured)['AcknowledgedWritesSurvive']).toBe('failed-not-guaranteed');

  const record = new RunRecord(plugin, scenario);
  for (const moment of playStore(scenario, 1_999)) record.add(moment);
  const { states, lostWrites } = record.verdicts();
  expect(states.properties).toEqual(statesIn(measured.properties));
  expect(lostWrites).toHaveLength(measured.wrongAnswers!.byProperty['AcknowledgedWritesSurvive']!);

  const checkpoint = structuredClone(runToEnd(seeking(plugin, scenario, 1_000)));
  const checkState = openCheckpoint(plugin, scenario, checkpoint);
  const opened = { checkpoint: checkpoint.world, duration: 2_000, checkState };
  const branch = firstBranch(plugin, scenario, createOrigin(opened, checkpoint.at));
  const next = clockSchedulerUntil(scenario, 1_999);
  for (let { world } = branch.moments[0]!, step = next(world); step !== null; step = next(world)) {
    extend(branch, apply(plugin.protocol, scenario, world, step[1], step[0]));
    ({ world } = branch.moments.at(-1)!);
  }
  expect(statesIn(resultsAt(branch, branch.moments.length - 1))).toEqual(states.properties);
});

test.each(sample('random stores', [1, 6, 11, 16, 21, 26], { oneIn: 6 }))(
  'no property is violated in five random tests from seed %i',
  { tags: 'slow' },
  (from) => {
    const fuzzer = new Fuzzer(plugin, storeTests, { off: [], from, step: 1 });
    fuzzer.last = from + 4;
    expect(fuzzer.advance(Infinity)?.verdict).toBeUndefined();
    expect(fuzzer.tally.events).toBeGreaterThan(5_000);
  },
);

test.each(sample('folds', [101, 105, 109], { oneIn: 6 }))(
  'the fold misses nothing that the linearizability checker finds, from seed %i',
  { tags: 'slow' },
  (from) => {
    for (let seed = from; seed < from + 4; seed++) {
      const { scenario, until } = storeTests(seed, []);
      const { linearizability, wrongAnswers } = measuredRun(plugin, scenario, { until });
      const { NoStaleReads, ValidResponses } = wrongAnswers!.byProperty;
      const allowed = (NoStaleReads ?? ValidResponses) === undefined ? [true] : [true, false, 'unknown'];
      expect(allowed, `seed ${seed}`).toContain(linearizability!.verdict);
    }
  },
);

test('random tests draw only settings that the store accepts', () => {
  const { scenario } = storeTests(77_310_290, []);
  expect(scenario.config['electionTimeout']).toBe(138);
  expect(settingsError(plugin, scenario)).toBeNull();
});

test('random tests take the size of the store from the settings that the user has fixed', () => {
  const { scenario } = runOf(plugin, storeTests, 1, [], { settings: { shards: 6, copies: 1, locks: 'fenced' } });
  expect(scenario.servers).toContain('s6a');
  expect(settingsError(plugin, scenario)).toBeNull();
});

test(
  'model checking finds a write that is applied twice, and refuses settings that it does not cover',
  { tags: 'slow' },
  () => {
    expect(searchViolation(plugin, 'apply-once', 100_000)?.verdict.property).toBe('ValidResponses');
    expect(() => setupOf(plugin, { settings: { replication: 'zab' } })).toThrow('only works with replication=raft');
  },
);
