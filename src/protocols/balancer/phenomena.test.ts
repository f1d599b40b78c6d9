/**
 * The classic failures of load balancing appear on the real nodes, and so do their cures.
 * @module-tag slow
 */
import type { Scenario } from '#model/trace.ts';
import { runBalancer } from '#testing/subjects/balancer-run.ts';
import { describe, expect, test } from 'vitest';

type Config = Scenario['config'];

describe('a retry storm', () => {
  const STORM = { algorithm: 'two-choices', rate: 110, clientTimeout: 300, clientRetries: 2 };
  const PAUSE = ['s1', 's2', 's3']
    .map((id) => `1000ms pause ${id}`)
    .concat(['s1', 's2', 's3'].map((id) => `2000ms resume ${id}`));
  const storm = (cure: Config) => runBalancer({ ...STORM, ...cure }, PAUSE.join('\n'), 12_000);

  test('outlives its cause, and the run is not reported as fine', () => {
    const run = storm({});
    expect(run.successSince(3_000)).toBe(0);
    expect([run.violated, run.excused]).toEqual([
      [],
      ['RequestsSucceed fault', 'RecoversAfterOverload no-load-shedding'],
    ]);
  });

  test.each<Config>([
    { queueLimit: 10 },
    { clientRetries: 0 },
    { clientRetryBudget: 10 },
    { clientBreaker: 50 },
    { clientCancels: true, queueOrder: 'adaptive-lifo' },
    { queueOrder: 'lifo', dropExpired: true },
    { queueOrder: 'codel' },
    { maxFails: 5, failTimeout: 1_000 },
    { product: 'haproxy', maxConnections: 2, queueTimeout: 100 },
  ])('ends with %o', (cure) => {
    const run = storm(cure);
    expect(run.successSince(10_000)).toBeGreaterThan(0.95);
    expect(run.violated).toEqual([]);
  });

  test.each<Config>([{ clientBackoff: 100 }, { servers: 4 }])('does not end with %o', (change) => {
    expect(storm(change).successSince(10_000)).toBeLessThan(0.05);
  });
});

test('round robin overloads a slow server, and algorithms that watch the load do not', () => {
  const run = (algorithm: string) => runBalancer({ algorithm, rate: 80 }, '0ms request s2 slowdown 3', 5_000);
  expect(run('round-robin').percentile(0.95)).toBeGreaterThan(1_000);
  for (const algorithm of ['least-connections', 'two-choices', 'peak-ewma'])
    expect(run(algorithm).percentile(0.95), algorithm).toBeLessThan(250);
});

test('a server that fails fast attracts traffic until a health check removes it', () => {
  const share = (config: Config) =>
    runBalancer({ rate: 90, ...config }, '0ms request s2 fail 100%', 4_000).shareOf('s2', 1_000);
  expect(share({})).toBeCloseTo(1 / 3, 1);
  expect(share({ algorithm: 'least-connections' })).toBeGreaterThan(0.45);
  expect(share({ algorithm: 'least-connections', maxFails: 3, failTimeout: 1_000 })).toBeLessThan(0.02);
  expect(share({ algorithm: 'least-connections', check: true, checkKind: 'http', checkInterval: 200 })).toBe(0);
  expect(share({ algorithm: 'least-connections', check: true, checkInterval: 200 })).toBeGreaterThan(0.45);
});

test('stale load reports cause herding, unless the balancer counts its own requests or compares only two servers', () => {
  const config = { algorithm: 'least-connections', servers: 6, rate: 220, loadReportInterval: 500 };
  const off = { off: ['count-own-requests'] };
  const [herd, counted] = [runBalancer(config, '', 4_000, off), runBalancer(config, '', 4_000)];
  const two = runBalancer({ ...config, algorithm: 'two-choices' }, '', 4_000, off);
  expect([herd.violated, counted.violated]).toEqual([['NoHerding'], []]);
  expect(herd.percentile(0.95)).toBeGreaterThan(5 * counted.percentile(0.95));
  expect(herd.percentile(0.95)).toBeGreaterThan(1.5 * two.percentile(0.95));
});

test('killing a server fails requests, and draining it first does not', () => {
  const config = { rate: 60, serviceTime: 200, workers: 10, check: true, checkInterval: 200 };
  const killed = runBalancer(config, '2000ms crash s2', 4_000);
  const drained = runBalancer(config, '1000ms request lb1 drain s2\n2000ms crash s2', 4_000);
  expect(new Set(killed.notes('try-fails').map(({ failure }) => failure))).toEqual(new Set(['reset', 'connect-error']));
  expect(killed.excused).toEqual(['RequestsSucceed fault']);
  expect([drained.excused, drained.successSince(0), drained.notes('server-drained').length]).toEqual([[], 1, 1]);
});

test('an office behind one address overloads one server under a source hash, but not with cookies', () => {
  const office = { rate: 90, office: 60 };
  const [hashed, sticky] = [{ algorithm: 'source-hash' }, { sticky: 'cookie' }].map((config) => {
    const run = runBalancer({ ...office, ...config }, '', 5_000);
    return { busiest: Math.max(...['s1', 's2', 's3'].map((id) => run.shareOf(id))), p95: run.percentile(0.95) };
  });
  expect([hashed!.busiest > 0.65, hashed!.p95 > 500]).toEqual([true, true]);
  expect([sticky!.busiest < 0.45, sticky!.p95 < 250]).toEqual([true, true]);
});

test('hedging hides a server that stalls, for a few more requests', () => {
  const run = (hedgeAfter: number) => runBalancer({ rate: 50, hedgeAfter }, '1000ms pause s2\n1500ms resume s2', 4_000);
  const [plain, hedged] = [run(0), run(80)];
  expect([plain.percentile(0.99) > 400, hedged.percentile(0.99) < 170]).toEqual([true, true]);
  expect(hedged.notes('hedges-request').length / hedged.ended.length).toBeLessThan(0.1);
});
