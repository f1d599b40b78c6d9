import { describe, expect, test } from 'vitest';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { Scenario } from '#model/trace.ts';
import { loadedScenario, loadedServer } from '#testing/toy-protocols/loaded-server.ts';
import { countBetween, measuredRun } from '#testing/runs/measured-run.ts';
import { OFFICE_ADDRESS } from './users.ts';
import type { LoadMessage } from './wire.ts';

const INSTANT = { serviceTime: 0 };
const EVEN = { ...INSTANT, arrivals: 'even' };

const measure = (scenario: Scenario, until: number) => measuredRun(loadedServer, scenario, { until });

function perSecond(scenario: Scenario, seconds: number): readonly number[] {
  const run = measure(scenario, seconds * 1_000);
  return Array.from({ length: seconds }, (_, second) =>
    countBetween(run, 'begun', second * 1_000, (second + 1) * 1_000),
  );
}

function requestsIn(scenario: Scenario, until: number) {
  return [...play(loadedServer.protocol, scenario, clockSchedulerUntil(scenario, until), Infinity)].flatMap(
    ({ effects, world }) =>
      effects.flatMap((effect) => {
        const message = effect.type === 'send' ? (effect.message as LoadMessage) : null;
        return effect.type === 'send' && message?.type === 'Request'
          ? [{ ...message, at: world.now, to: effect.to }]
          : [];
      }),
  );
}

describe('open load', () => {
  test('settings give a delayed start, a ramp and bursts', () => {
    const config = {
      ...EVEN,
      rate: 100,
      startAfter: 1_000,
      rampUp: 2_000,
      burstRate: 300,
      burstEvery: 3_000,
      burstFor: 500,
    };
    expect(perSecond(loadedScenario(config), 8)).toEqual([0, 25, 75, 100, 200, 100, 100, 200]);
  });

  test('commands change the rate', () => {
    const plan = `0s request c1 load 40/s
      1s request c1 load 80/s over 2s
      4s request c1 burst 200/s for 500ms
      5s request c1 load off
      6s request c1 workload 250ms`;
    expect(perSecond(loadedScenario(EVEN, plan), 7)).toEqual([40, 50, 70, 80, 140, 0, 4]);
  });

  test('the clients share the rate', () => {
    const requests = requestsIn(loadedScenario({ ...EVEN, rate: 10 }, '', { clients: ['c1', 'c2'] }), 399);
    expect(requests.map(({ id, at }) => `${id}@${at}`)).toEqual(['c1.1@0', 'c2.1@100', 'c1.2@200', 'c2.2@300']);
  });

  test('Poisson arrivals have a variance equal to their mean', { tags: 'slow' }, () => {
    const counts = measure(loadedScenario({ ...INSTANT, rate: 50 }), 100_000).buckets.map(({ begun }) => begun);
    const mean = counts.reduce((sum, count) => sum + count) / counts.length;
    const variance = counts.reduce((sum, count) => sum + (count - mean) ** 2, 0) / counts.length;
    expect(Math.abs(mean - 5)).toBeLessThan(0.25);
    expect(Math.abs(variance - 5)).toBeLessThan(0.75);
  });

  test('a paused client catches up without exceeding the limit on effects, and its delay counts as latency', () => {
    const run = measure(loadedScenario({ ...EVEN, rate: 1_000 }, '100ms pause c1\n900ms resume c1'), 1_000);
    expect(run).toMatchObject({ ok: 1_000, latency: { max: 0 }, intendedLatency: { max: 800 } });
  });
});

describe('closed load', () => {
  const THREE = {
    loop: 'closed',
    users: 3,
    think: 300,
    arrivals: 'even',
    serviceTime: 10,
    serviceDistribution: 'constant',
  };

  test('each of three clients has one user, who thinks after each response', () => {
    const requests = requestsIn(loadedScenario(THREE, '', { clients: ['c1', 'c2', 'c3'] }), 450);
    expect(requests.map(({ id, user, at }) => [id, user, at])).toEqual([
      ['c1.1', 1, 0],
      ['c2.1', 2, 100],
      ['c3.1', 3, 200],
      ['c1.2', 1, 310],
      ['c2.2', 2, 410],
    ]);
  });

  test('changing the number of users never gives one of them two open requests', () => {
    const plan = '1s request c1 users 10 think 0ms\n2s request c1 users 2\n3s request c1 load off';
    const { buckets } = measure(loadedScenario({ ...THREE, think: 0 }, plan), 4_000);
    expect([5, 15, 25, 35].map((index) => buckets[index]!.open)).toEqual([3, 10, 2, 0]);
  });
});

describe('the requests', () => {
  test('variants of a system meet the same users, and another seed changes them', () => {
    const shown = (serviceTime: number, seed: number) =>
      requestsIn(loadedScenario({ rate: 50, writes: 50, serviceTime }, '', { seed }), 1_000).map(
        ({ at, user, source, method, uri }) => [at, user, source, method, uri],
      );
    expect(shown(1, 1)).toEqual(shown(90, 1));
    expect(shown(1, 1)).not.toEqual(shown(1, 2));
  });

  test('the office, the writes and the most popular key get their shares', { tags: 'slow' }, () => {
    const config = { ...INSTANT, rate: 3_000, users: 10_000, office: 40, writes: 25, keyDistribution: 'zipf' };
    const requests = requestsIn(loadedScenario(config), 1_000);
    const share = (test: (request: (typeof requests)[number]) => boolean) =>
      requests.filter(test).length / requests.length;
    expect(Math.abs(share(({ source }) => source === OFFICE_ADDRESS) - 0.4)).toBeLessThan(0.03);
    expect(Math.abs(share(({ method }) => method === 'POST') - 0.25)).toBeLessThan(0.03);
    expect(Math.abs(share(({ uri }) => uri === '/k1') - 0.129)).toBeLessThan(0.02);
  });

  test('a cookie lasts until the session ends', () => {
    const requests = requestsIn(loadedScenario({ ...EVEN, rate: 10, users: 1, sessionLength: 2 }), 399);
    expect(requests.map(({ session, cookie }) => `${session} ${cookie}`)).toEqual([
      'u1-1 null',
      'u1-1 s1',
      'u1-2 null',
      'u1-2 s1',
    ]);
  });

  test('a command sends one request, and ids are not reused after a crash', () => {
    const plan = '1ms request c1>s2 post /cart from 10.0.0.7\n2ms crash c1\n3ms restart c1\n4ms request c1 get /';
    expect(requestsIn(loadedScenario({}, plan, { servers: ['s1', 's2'] }), 100)).toMatchObject([
      { id: 'c1.1', to: 's2', method: 'POST', uri: '/cart', source: '10.0.0.7' },
      { id: 'c1.1001', to: 's1', method: 'GET', uri: '/' },
    ]);
  });
});

describe('retries', () => {
  const DEAD = '1ms crash s1\n10ms request c1 get /';
  const RETRYING = {
    clientTimeout: 100,
    clientRetries: 3,
    clientBackoff: 50,
    clientMaxBackoff: 150,
    clientJitter: false,
  };
  const times = (config: Scenario['config']) => requestsIn(loadedScenario(config, DEAD), 2_000).map(({ at }) => at);

  test('the backoff doubles up to its limit', () => {
    expect(times(RETRYING)).toEqual([10, 160, 360, 610]);
  });

  test('jitter shortens each pause', () => {
    const sent = times({ ...RETRYING, clientJitter: true });
    const shares = [50, 100, 150].map((longest, index) => (sent[index + 1]! - sent[index]! - 100) / longest);
    expect(shares.every((share) => share >= 0 && share <= 1)).toBe(true);
    expect(new Set(shares).size).toBe(3);
  });

  test('the deadline shortens the last attempt and prevents further ones', () => {
    const requests = requestsIn(loadedScenario({ ...RETRYING, clientDeadline: 200 }, DEAD), 2_000);
    expect(requests.map(({ deadline }) => deadline)).toEqual([110, 210]);
  });

  test('a retry goes to the next target, and an error response is a failure', () => {
    expect(measure(loadedScenario(RETRYING, DEAD, { servers: ['s1', 's2'] }), 1_000)).toMatchObject({ ok: 1, sent: 2 });
    expect(measure(loadedScenario(RETRYING, '1ms request c1 get /error'), 1_000)).toMatchObject({ failed: 1, sent: 4 });
  });

  test('the budget limits retries to its share plus the reserve', () => {
    const { begun, sent } = measure(
      loadedScenario(
        { ...EVEN, rate: 100, clientTimeout: 10, clientRetries: 3, clientRetryBudget: 10 },
        '1ms crash s1',
      ),
      5_000,
    );
    expect([begun, sent - begun]).toEqual([500, 59]);
  });

  test('the circuit breaker opens, lets single trials through, and closes when the server is back', () => {
    const run = measure(
      loadedScenario({ ...EVEN, rate: 100, clientTimeout: 20, clientBreaker: 50 }, '1s crash s1\n3500ms restart s1'),
      6_000,
    );
    expect(countBetween(run, 'sent', 1_200, 4_000)).toBe(2);
    expect(countBetween(run, 'refused', 1_200, 4_000)).toBe(278);
    expect(countBetween(run, 'ok', 5_000, 6_000)).toBe(100);
  });
});
