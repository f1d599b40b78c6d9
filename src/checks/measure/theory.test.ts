import { expect, test } from 'vitest';
import type { QueueModel } from '#model/load/load.ts';
import { loadedScenario, loadedServer } from '#testing/toy-protocols/loaded-server.ts';
import { erlangC, predict, theoryCurve } from './theory.ts';

/** A service time of 1 ms, so that times are in service times. */
const UNIT: QueueModel = { queues: 1, workers: 1, serviceMs: 1, variation: 1, networkMs: 0, caveats: [] };

test.each([
  [1, 0.5, 2, 0.5],
  [1, 0.9, 10, 0.9],
  [2, 0.8, 2.7778, 0.7111],
  [4, 0.9, 2.9694, 0.7878],
  [10, 0.9, 1.6687, 0.6687],
])('M/M/%i at load %f has a mean of %f service times', (workers, load, mean, waits) => {
  expect(erlangC(workers, workers * load)).toBeCloseTo(waits, 4);
  expect(predict({ ...UNIT, workers }, 1_000 * workers * load)!.mean).toBeCloseTo(mean, 4);
});

test.each([
  [0, 5.5],
  [4, 23.5],
])('Pollaczek–Khinchine at 90%% load with a variation of %i gives %f, and no p99', (variation, mean) => {
  expect(predict({ ...UNIT, variation }, 900)).toEqual({ rate: 900, mean: expect.closeTo(mean, 9), p99: null });
});

test('the p99 follows the known distributions', () => {
  expect(predict(UNIT, 900)!.p99).toBeCloseTo(10 * Math.log(100), 6);
  expect(predict({ ...UNIT, workers: 50 }, 1_000)!.p99).toBeCloseTo(Math.log(100), 6);
  // The formula has a removable singularity where exactly one worker is idle on average.
  const near = (rate: number) => predict({ ...UNIT, workers: 2 }, rate)!.p99!;
  expect(near(1_000)).toBeCloseTo((near(999) + near(1_001)) / 2, 3);
});

test('a curve includes the network, splits the load between the queues and ends below the capacity', () => {
  const model = { ...UNIT, queues: 3, serviceMs: 20, variation: 0, networkMs: 4 };
  const { name, capacity, points } = theoryCurve(model);
  expect([name, capacity, points[0]!.mean, points[50]!.mean]).toEqual(['M/D/1', 150, 24, 34]);
  expect(predict(model, 150)).toBeNull();
});

test('a model says how the system differs from its assumptions', () => {
  const caveats = (...parts: Parameters<typeof loadedScenario>) =>
    loadedServer.measurable!.queueModel(loadedScenario(...parts))!.caveats;
  expect(caveats({})).toEqual([]);
  expect(caveats({ arrivals: 'even', queueLimit: 5, clientRetries: 1 })).toEqual([
    'arrivals',
    'queue-policy',
    'retries',
  ]);
  expect(caveats({ workers: 2 }, '0ms request s1 slowdown 2')).toEqual(['unequal-servers', 'approximation']);
});
