/** The latest request is always answered, by a worker or, without one, on the main thread. */
import { expect, test } from 'vitest';
import { newMembers, type Plan } from '#placement/lab/plan.ts';
import { StatsCalculator, type Answer, type Question } from '#placement/lab/stats.ts';
import { eventually } from '#testing/vitest/eventually.ts';
import { startPlacementWorker } from './placement-worker.ts';
import type { WorkerLike } from '#hosts/nodes/worker-link.ts';

const plan: Plan = {
  members: newMembers([], 3),
  changes: [],
  keys: { kind: 'sequential', count: 20, seed: 1 },
  replicas: 1,
  apart: 'nothing',
  panes: [{ scheme: 'mod', settings: {} }],
};
const question = (follow: string): Question => ({ plan, at: 0, follow });

/** A worker that answers on demand. */
class SlowWorker implements WorkerLike {
  onmessage: ((event: { readonly data: unknown }) => void) | null = null;
  onmessageerror: (() => void) | null = null;
  onerror: WorkerLike['onerror'] = null;
  readonly asked: Question[] = [];
  ended = false;
  postMessage(message: unknown): void {
    this.asked.push(message as Question);
  }
  terminate(): void {
    this.ended = true;
  }
  answer(): void {
    this.onmessage?.({ data: { paneStats: new StatsCalculator(() => 0).computeStats(this.asked.at(-1)!) } });
  }
  fail(): void {
    this.onerror?.call(this as never, { message: 'out of memory', preventDefault: () => {} } as never);
  }
}

test('only the latest of several queued requests is sent', () => {
  const worker = new SlowWorker();
  const heard: Answer[] = [];
  const runner = startPlacementWorker(
    (answer) => heard.push(answer),
    () => {},
    () => worker,
  );
  for (const key of ['a', 'b', 'c']) runner.run(question(key));
  expect(worker.asked.map(({ follow }) => follow)).toEqual(['a']);
  worker.answer();
  worker.answer();
  expect(worker.asked.map(({ follow }) => follow)).toEqual(['a', 'c']);
  expect(heard.map((answer) => answer.question.follow)).toEqual(['a', 'c']);
});

test('the main thread takes over from a failed worker without losing a request', async () => {
  const worker = new SlowWorker();
  const heard: Answer[] = [];
  const runner = startPlacementWorker(
    (answer) => heard.push(answer),
    () => {},
    () => worker,
  );
  runner.run(question('a'));
  worker.fail();
  await eventually(() => expect(heard.map((answer) => answer.question.follow)).toEqual(['a']));
  runner.run(question('b'));
  await eventually(() => expect(heard).toHaveLength(2));
  expect(heard[1]!.paneStats).toEqual(
    new StatsCalculator(() => 0)
      .computeStats(question('b'))
      .map((stats) => ({ ...stats, times: expect.anything() as unknown })),
  );
});

test('the main thread computes the result where workers are not allowed', async () => {
  const heard: Answer[] = [];
  startPlacementWorker(
    (answer) => heard.push(answer),
    () => {},
    () => {
      throw new Error('SecurityError');
    },
  ).run(question('a'));
  await eventually(() => expect(heard).toHaveLength(1));
});

test('no response is delivered after closing', () => {
  const worker = new SlowWorker();
  const heard: Answer[] = [];
  const runner = startPlacementWorker(
    (answer) => heard.push(answer),
    () => {},
    () => worker,
  );
  runner.run(question('a'));
  runner.close();
  worker.answer();
  expect([heard, worker.ended]).toEqual([[], true]);
});

test('a request that fails on the main thread is reported, and the one behind it is still answered', async () => {
  const worker = new SlowWorker();
  const heard: (string | null)[] = [];
  const runner = startPlacementWorker(
    (answer) => heard.push(answer.question.follow),
    () => heard.push('failed'),
    () => worker,
  );
  worker.fail();
  runner.run({ ...question('a'), plan: null as never });
  runner.run(question('b'));
  await eventually(() => expect(heard).toEqual(['failed', 'b']));
});
