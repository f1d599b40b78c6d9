/**
 * Runs in which the processors say little about where the time goes.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { measureResult } from '#library/measure.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import storePlugin from '#protocols/store/index.ts';
import { storeScenario } from '#protocols/store/scenarios/scenarios.ts';
import { measuredRun } from '#testing/runs/measured-run.ts';
import { measureStore } from '#testing/subjects/store-run.ts';
import { storeBottleneck } from './bottleneck.ts';
import { STORE_DESIGNS } from './designs.ts';
import { explainSpike } from './explanations.ts';

type Config = Scenario['config'];

function bottleneckOf(config: Config, plan: string, until: Millis) {
  const scenario = storeScenario({ shards: 1, ...config }, plan);
  const run = measureStore(scenario, until, 1_500);
  const bottleneck = storeBottleneck(scenario, run);
  return { ...bottleneck, text: bottleneck.text.en, warnings: measureResult(storePlugin, scenario, run).warnings };
}

const HOT_LOCK = { keys: 1, workload: 'ycsb-f', locks: 'fenced' };

describe('the bottleneck', () => {
  test.each<[string, Config, string, RegExp]>([
    ['slow links', { rate: 200, replication: 'multi-paxos' }, '0s latency 35ms', /21\d ms spent on the network/],
    ['distant copies', { rate: 50 }, '0s slow s1a-s1b,s1a-s1c,s1b-s1c 35ms', /70 ms spent waiting for replication/],
    ['a hot lock', { ...HOT_LOCK, rate: 60 }, '', /spent waiting for a lock/],
    [
      'the disks',
      { rate: 100, replication: 'multi-paxos', diskLatency: 10, linger: 0 },
      '',
      /spent waiting for fsyncs/,
    ],
    ['group commit', { loop: 'closed', users: 100, think: 0, linger: 250 }, '', /spent in the group commit delay/],
  ])('names %s, and points to the sweep instead of giving a headroom', (_title, config, plan, text) => {
    const found = bottleneckOf(config, plan, 4_000);
    expect(found).toMatchObject({ node: null, saturated: false, suggestsSweep: true });
    expect(found.text).toMatch(text);
    expect(found.text).toMatch(/A sweep of the load measures/);
    expect(found.text).not.toMatch(/times its load|Nothing is saturated|The bottleneck is/);
  });

  test('is the lock once requests pile up behind it', () => {
    const { saturated, text } = bottleneckOf({ ...HOT_LOCK, rate: 150, clientTimeout: 1_000 }, '', 4_000);
    expect([saturated, text]).toEqual([true, expect.stringContaining('lock contention')]);
  });

  test('says that the store does not keep up while open requests grow outside any queue', () => {
    const plan = '3s slow s1a-s1b,s1a-s1c,s1b-s1c 2s';
    const { saturated, text, warnings } = bottleneckOf({ rate: 60, replication: 'primary-sync' }, plan, 5_000);
    expect(saturated).toBe(true);
    expect(text).toMatch(/^The store did not keep up: \d+ requests were open .*“slow .*” was still in force\.$/);
    expect(warnings).toEqual([expect.stringContaining('open requests was still growing')]);
  });

  test('gives the time that calls took during a slowdown, and not their average', () => {
    const plan = '3s request leader:s1 slowdown 50\n5s request leader:s1 slowdown off';
    expect(bottleneckOf({ rate: 100 }, plan, 7_000).text).toMatch(
      /took 50 ms instead of 1 ms for 2 s, starting at 3 s/,
    );
  });

  test.each<[string, Millis, RegExp]>([
    ['2s pause r1', 9_000, /failed requests had been sent to r1.* r1 was still paused/],
    ['2s pause r1', 4_000, /open requests had been sent to r1/],
    ['2s partition r1 | s1a,s1b,s1c', 9_000, /failed requests had been sent to r1.*“partition r1/],
    ['2s partition r1 | s1a,s1b,s1c', 4_000, /open requests had been sent to r1/],
  ])('names the router after "%s" in a run of %i ms', (plan, until, text) => {
    expect(bottleneckOf({ rate: 50 }, plan, until)).toMatchObject({
      node: 'r1',
      text: expect.stringMatching(text) as string,
    });
  });

  test('blames no router if the requests of all of them fail', () => {
    const { node, text } = bottleneckOf({ rate: 50, clientTimeout: 300 }, '2s partition r1,r2,r3 | s1a,s1b,s1c', 3_000);
    expect([node, text]).toEqual([null, expect.not.stringContaining('had been sent to')]);
  });
});

describe('the explanation of a spike', () => {
  function explain(config: Config, plan: string, from: Millis): string {
    const scenario = storeScenario({ shards: 1, rate: 100, ...config }, plan);
    const { buckets } = measureStore(scenario, from + 1_000);
    return explainSpike(scenario, buckets, from, from + 1_000)
      .map(({ en }) => en)
      .join(' ');
  }

  test.each([50, 300, 800])('names a router timeout of %i ms after a leader has crashed', (routerTimeout) => {
    expect(explain({ routerTimeout }, '3s crash leader:s1', 3_000)).toMatch(
      new RegExp(
        `on timeouts, redirects and retries\\. \\d+ requests waited for the router timeout of ${routerTimeout} ms, because s1\\w did not`,
      ),
    );
  });

  test('names a copy that is still down, when reads try it again', () => {
    const { settings } = STORE_DESIGNS.find(({ id }) => id === 'low-latency')!;
    expect(explain({ ...settings, users: 200, rate: 0 }, '2s crash s1a', 4_000)).toMatch(
      /router timeout of 300 ms, because s1a did not respond in time\. s1a was still down\.$/,
    );
  });

  test('names the queue behind a slow node, and no fault that has ended', () => {
    const plan = '1s cut r1-s1b\n1s pause r2\n1100ms heal\n1100ms resume r2\n2900ms request leader:s1 slowdown 12';
    expect(explain({}, plan, 3_000)).toMatch(
      /in queues\. The plan’s line “request s1\w slowdown 12” was still in force\.$/,
    );
  });

  test('is empty for an ordinary second', () => {
    expect(explain({}, '', 2_000)).toBe('');
  });
});

test('the default warm-up of a short run covers the first elections', () => {
  const { warmUp, latency } = measuredRun(storePlugin, storeScenario({ rate: 100 }), {
    until: 3_000,
    warmUp: undefined,
  });
  expect(warmUp).toBe(1_000);
  expect(latency!.p99).toBeLessThan(35);
});
