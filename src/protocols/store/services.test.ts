import { describe, expect, test } from 'vitest';
import type { Scenario } from '#model/trace.ts';
import { countBetween } from '#testing/runs/measured-run.ts';
import { failuresOf, measureStore, notesNamed, playStore } from '#testing/subjects/store-run.ts';
import { storeScenario } from './scenarios/scenarios.ts';

describe('the cache', () => {
  const cached = (config: Scenario['config'], plan: string) =>
    storeScenario({ cache: true, shards: 1, ...config }, plan);
  const requests = (...lines: string[]) => lines.map((line, i) => `${500 + 100 * i}ms request c1 ${line}`).join('\n');

  test('answers reads after a read or a write, until the entry expires', () => {
    const plan = requests('get /x', 'get /x', 'get /x', 'post /y', 'get /y');
    const moments = playStore(cached({ cacheTtl: 150 }, plan), 1_000);
    expect(notesNamed(moments, 'cache-hit').map(({ id }) => id)).toEqual(['c1.2', 'c1.5']);
    expect(notesNamed(moments, 'cache-miss').map(({ id }) => id)).toEqual(['c1.1', 'c1.3']);
  });

  test('serves a stale value if it misses a write, which the settings do not rule out', () => {
    const plan = `${requests('get /x', 'post /x', 'get /x')}\n590ms cut r2>cache`;
    expect(failuresOf(measureStore(cached({}, plan), 1_000))).toEqual({ NoStaleReads: 'failed-not-guaranteed' });
  });

  test('is bypassed while it is down', () => {
    const run = measureStore(cached({}, `0ms crash cache\n${requests('get /x')}`), 1_000);
    expect(run.ok).toBe(1);
  });

  test('does not fill again after a restart, unless the shard limits its queue', { tags: 'slow' }, () => {
    const load = { workload: 'ycsb-c', keys: 300, serviceTime: 25, clientTimeout: 300, rate: 200, rampUp: 20_000 };
    const run = (queueLimit: number) =>
      measureStore(cached({ ...load, cacheTtl: 60_000, queueLimit }, '22s crash cache\n22s restart cache'), 30_000);
    const [unlimited, limited] = [run(0), run(5)];
    expect(countBetween(unlimited, 'ok', 21_000, 22_000)).toBeGreaterThan(170);
    expect(countBetween(unlimited, 'ok', 29_000, 30_000)).toBeLessThan(110);
    expect(countBetween(limited, 'ok', 29_000, 30_000)).toBeGreaterThan(160);
  });
});

describe('locks', () => {
  /** r1 is paused with the lock for longer than the lease, and r2 updates the key in the meantime. */
  const PAUSE = `500ms request c1 get /x
    550ms request c1 get /x
    600ms request c1 post /x
    610ms pause r1
    750ms request c1 post /x
    850ms resume r1`;
  const locked = (locks: string, plan: string, config: Scenario['config'] = {}) =>
    storeScenario({ workload: 'ycsb-f', shards: 1, routers: 2, lease: 100, locks, ...config }, plan);

  test('without fencing, a holder whose lease has ended overwrites an update', () => {
    expect(failuresOf(measureStore(locked('unfenced', PAUSE), 1_100))).toEqual({
      NoLostUpdates: 'failed-not-guaranteed',
    });
  });

  test('with fencing, its write is rejected and it starts again', () => {
    const run = measureStore(locked('fenced', PAUSE), 1_100);
    expect(run.ok).toBe(4);
    expect(run.properties.find(({ name }) => name === 'NoLostUpdates')!.state).toBe('holds');
    expect(notesNamed(playStore(locked('fenced', PAUSE), 1_100), 'write-fenced')).toEqual([{ id: 'c1.3', key: 'x' }]);
  });

  test('without check-fencing-token, fenced locks lose the update too', () => {
    const run = measureStore({ ...locked('fenced', PAUSE), off: ['check-fencing-token'] }, 1_100);
    expect(failuresOf(run)).toEqual({ NoLostUpdates: 'violated' });
  });

  test('fenced updates of few keys survive a leader crash and a move', { tags: 'slow' }, () => {
    const plan = '1s crash leader:s1\n2s request monitor add-shards 1';
    const run = measureStore(locked('fenced', plan, { rate: 60, keys: 6, spareShards: 1 }), 4_000);
    expect(failuresOf(run)).toEqual({});
    expect(run.open).toBeLessThan(10);
    expect(run.ok + run.open).toBe(run.begun);
  });
});
