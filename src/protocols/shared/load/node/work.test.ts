/** @module-tag slow */
import { sweep } from '#testing/vitest/sweep.ts';
import { describe, expect, test } from 'vitest';
import { apply } from '#kernel/kernel.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { Env } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { loadedScenario, loadedServer } from '#testing/toy-protocols/loaded-server.ts';
import { countBetween, measuredRun } from '#testing/runs/measured-run.ts';
import { serviceTime, VARIATION } from './service-time.ts';
import type { LoadMessage } from './wire.ts';
import { withWork } from './work.ts';

const TEN = { serviceTime: 10, serviceDistribution: 'constant' };

const measure = (scenario: Scenario, until: number) => measuredRun(loadedServer, scenario, { until });
const momentsOf = (scenario: Scenario, until: number) => [
  ...play(loadedServer.protocol, scenario, clockSchedulerUntil(scenario, until), Infinity),
];
const gets = (...times: readonly number[]) => times.map((at) => `${at}ms request c1 get /\n`).join('');

/** Each response as the request's number, its time, and the reason if it was rejected. */
function responses(config: Scenario['config'], plan: string): string {
  const texts = momentsOf(loadedScenario({ ...TEN, ...config }, plan), 2_000).flatMap(({ effects, world }) =>
    effects.flatMap((effect) => {
      const message = effect.type === 'send' ? (effect.message as LoadMessage) : null;
      return message?.type === 'Response'
        ? [`${message.id.slice(3)}@${world.now}${message.result === null ? '' : `:${String(message.result)}`}`]
        : [];
    }),
  );
  return texts.join(' ');
}

describe('workers', () => {
  test.each([
    [{}, '1@11 2@21 3@31 4@41'],
    [{ workers: 3 }, '1@11 2@12 3@13 4@21'],
    [{ serviceTime: 2.4 }, '1@3 2@6 3@8 4@11'],
    [{ queueOrder: 'lifo' }, '1@11 4@21 3@31 2@41'],
    [{ queueLimit: 2 }, '4@4:queue-full 1@11 2@21 3@31'],
    [{ clientTimeout: 15, dropExpired: true }, '1@11 2@21 3@21:expired 4@21:expired'],
    [{ clientTimeout: 15, clientCancels: true }, '1@11 2@21'],
    [{ serviceTime: 60, queueOrder: 'codel' }, '1@61 2@121 3@121:waited-too-long 4@121:waited-too-long'],
  ])('four requests with %j get the responses %s', (config, expected) => {
    expect(responses(config, gets(1, 2, 3, 4))).toBe(expected);
  });

  test('a request that arrives as a worker finishes does not count against the queue limit', () => {
    expect(responses({ queueLimit: 1 }, gets(1, 2, 11))).toBe('1@11 2@21 3@31');
  });

  test('adaptive LIFO returns to FIFO when the queue is short', () => {
    const order = responses({ queueOrder: 'adaptive-lifo' }, gets(...Array.from({ length: 12 }, () => 1)));
    expect(order.replaceAll(/@\d+/g, '')).toBe('1 12 11 2 3 4 5 6 7 8 9 10');
  });

  test('the deadline order serves a delayed older request first', () => {
    const plan = `${gets(1)}2ms slow c1>s1 5ms\n${gets(2)}3ms slow c1>s1 off\n${gets(3)}`;
    expect(responses({}, plan)).toBe('1@11 3@21 2@31');
    expect(responses({ queueOrder: 'deadline' }, plan)).toBe('1@11 2@21 3@31');
  });

  test('a slowdown stretches new work, and a paused server does not make up for lost time', () => {
    expect(responses({}, `${gets(1, 2)}5ms request s1 slowdown 3`)).toBe('1@11 2@41');
    expect(responses({}, `${gets(1, 2, 3)}5ms pause s1\n500ms resume s1`)).toBe('1@500 2@510 3@520');
  });

  test.each([1, 4])('%i workers keep their exact capacity with work of less than a millisecond', (workers) => {
    const config = { ...TEN, rate: 6_000, arrivals: 'even', serviceTime: 0.3 * workers, workers, queueLimit: 50 };
    const run = measure(loadedScenario(config), 400);
    expect(Math.abs(countBetween(run, 'ok', 100, 400) - 1_000)).toBeLessThanOrEqual(workers);
    expect(Math.abs(run.buckets[2]!.gauges['s1']!['busyMs']! - 100)).toBeLessThan(1);
  });

  test.each([
    [1, 10],
    [3, 30],
    [2, 1.6],
  ])('%i workers with %f ms of random work respond when an exact recurrence says so', (workers, mean) => {
    const config = { rate: (800 * workers) / mean, workers, serviceTime: mean, serviceDistribution: 'exponential' };
    const env = { seed: 1, config } as unknown as Env;
    const free = Array.from({ length: workers }, () => 0);
    const [expected, actual] = [new Map<string, number>(), new Map<string, number>()];
    for (const { effects, world } of momentsOf(loadedScenario(config), (1_000 * mean) / workers))
      for (const effect of effects) {
        const message = effect.type === 'send' ? (effect.message as LoadMessage) : null;
        if (message?.type === 'Response') actual.set(message.id, world.now);
        if (message?.type !== 'Request') continue;
        free.sort((a, b) => a - b);
        free[0] = Math.max(free[0]!, world.now * 1_000) + serviceTime(env, message);
        expected.set(message.id, Math.round(free[0] / 1_000));
      }
    expect(actual.size).toBeGreaterThan(700);
    expect([...actual].filter(([id, at]) => expected.get(id) !== at)).toEqual([]);
  });

  test('a timer that is fired early ends one job', () => {
    const scenario = loadedScenario(TEN, gets(1, 2));
    const { world } = momentsOf(scenario, 3).at(-1)!;
    const { effects } = apply(loadedServer.protocol, scenario, world, { type: 'fire', node: 's1', timer: 'work' });
    expect(effects.filter(({ type }) => type === 'send')).toHaveLength(1);
  });

  test('thousands of requests can expire at once', () => {
    const config = { ...TEN, arrivals: 'even', serviceTime: 900, clientTimeout: 500, dropExpired: true };
    const run = measure(loadedScenario(config, '0ms request c1 burst 5000/s for 200ms'), 1_000);
    expect(run.nodes['s1']).toMatchObject({ served: 1, wasted: 1, rejected: 999 });
    expect(run.marks.map(({ kind }) => kind)).toEqual(['plan']);
  });

  test('urgent work goes first and is not refused', () => {
    const code = withWork<readonly string[], string, null>(
      { boot: () => [[], []], step: (done, input) => [input.type === 'message' ? [...done, input.message] : done, []] },
      {
        task: (id) => ({ id, tag: 0, cost: 1_000, deadline: null, ...(id === 'urgent' && { isUrgent: true }) }),
        reject: () => null,
        parse: () => null,
      },
    );
    let [state] = code.boot({ config: { workers: 1, queueLimit: 1, queueOrder: 'lifo' } } as unknown as Env, null, 0);
    for (const message of ['a', 'b', 'c', 'urgent'])
      [state] = code.step(state, { type: 'message', from: 'c1', message, clock: 0 });
    for (const clock of [1, 2, 3]) [state] = code.step(state, { type: 'timer', timer: 'work', clock });
    expect(state.inner).toEqual(['a', 'urgent', 'b']);
  });
});

test.each(Object.entries(VARIATION))(
  '%s service times have the stated mean and variation',
  (serviceDistribution, variation) => {
    const env = { seed: 1, config: { serviceTime: 1, serviceDistribution } } as unknown as Env;
    const times = Array.from(
      { length: 100_000 },
      (_, sequence) => serviceTime(env, { user: 1, sequence, attempt: 1 }) / 1_000,
    );
    const mean = times.reduce((sum, time) => sum + time) / times.length;
    const variance = times.reduce((sum, time) => sum + (time - mean) ** 2, 0) / times.length;
    expect(Math.abs(mean - 1)).toBeLessThan(0.015);
    expect(Math.abs(variance - variation)).toBeLessThanOrEqual(variation / 10);
  },
);

describe('a retry storm after a pause of one second', () => {
  const STORM = { rate: 40, clientTimeout: 300, clientRetries: 2 };
  const goodShare = (cure: Scenario['config']) => {
    const run = measure(loadedScenario({ ...STORM, ...cure }, '2s pause s1\n3s resume s1'), 20_000);
    return countBetween(run, 'ok', 15_000, 20_000) / countBetween(run, 'begun', 15_000, 20_000);
  };

  test.each([{}, { clientBackoff: 100 }])('outlives its cause with %j', (cure) => {
    expect(goodShare(cure)).toBe(0);
  });

  sweep([
    { queueLimit: 8 },
    { queueOrder: 'lifo' },
    { queueOrder: 'adaptive-lifo' },
    { queueOrder: 'codel' },
    { clientRetries: 0 },
    { clientBreaker: 50 },
  ])('ends with %j', (cure) => {
    expect(goodShare(cure)).toBeGreaterThan(0.85);
  });
});
