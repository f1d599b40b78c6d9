import { afterEach, expect, test, vi } from 'vitest';
import type { WorkerLike } from '#hosts/nodes/worker-link.ts';
import type { TestResult } from '#model/own-tests.ts';
import { tryInWorker, verifyInWorker } from './verifier.ts';
import type { FromVerifier } from './wire.ts';
import { verifyInWorkers } from './verifier-pool.ts';

afterEach(() => void vi.useRealTimers());

function fakeWorker() {
  vi.useFakeTimers();
  const terminate = vi.fn();
  const worker: WorkerLike = { onmessage: null, onmessageerror: null, onerror: null, postMessage() {}, terminate };
  const post = (data: FromVerifier): void =>
    worker.onmessage?.call(worker as Worker, new MessageEvent('message', { data }));
  return { spawn: () => worker, post, terminate };
}

test('a silent worker is terminated after four seconds, and its remaining tests fail', async () => {
  const { spawn, post, terminate } = fakeWorker();
  const results = verifyInWorker({ source: '' }, { spawn });
  vi.advanceTimersByTime(60_000); // Loading the worker's code does not count.
  post({ type: 'started', titles: ['a', 'b', 'c'] });
  vi.advanceTimersByTime(3_500);
  post({ type: 'result', result: { title: 'a', hint: null, failure: null } });
  vi.advanceTimersByTime(3_500);
  expect(terminate).not.toHaveBeenCalled();
  vi.advanceTimersByTime(500);
  expect(terminate).toHaveBeenCalledOnce();
  expect((await results).map(({ failure }) => failure && [failure.kind, failure.params['wasStarted']])).toEqual([
    null,
    ['stopped', true],
    ['stopped', false],
  ]);
});

test('a trial that gets stuck is rejected with a message', async () => {
  const { spawn, post } = fakeWorker();
  const trial = tryInWorker({ source: '' }, { spawn });
  post({ type: 'alive', done: 0 });
  vi.advanceTimersByTime(4_000);
  await expect(trial).rejects.toThrow('The code was stopped, because one call ran for more than 4 seconds');
});

test('aborting terminates the worker', async () => {
  const { spawn, terminate } = fakeWorker();
  const controller = new AbortController();
  const trial = tryInWorker({ source: '' }, { spawn, signal: controller.signal });
  controller.abort(new Error('edited'));
  await expect(trial).rejects.toThrow('edited');
  expect([terminate.mock.calls.length, vi.getTimerCount()]).toEqual([1, 0]);
});

test('several workers report the earliest failing run of each test, and all stop if one gets stuck', async () => {
  const [a, b] = [fakeWorker(), fakeWorker()];
  const unused = [a, b];
  const seen: unknown[] = [];
  const onResult = ({ title, failure }: TestResult): void =>
    void seen.push([title, failure?.run ?? failure?.params['wasStarted']]);
  const done = verifyInWorkers({ source: '' }, 2, { spawn: () => unused.shift()!.spawn(), onResult });
  const result = (title: string, run?: number): FromVerifier => ({
    type: 'result',
    result: {
      title,
      hint: null,
      failure: run === undefined ? null : { kind: 'goal', property: null, params: {}, trace: null, run },
    },
  });
  for (const { post } of [a, b]) post({ type: 'started', titles: ['x', 'y', 'z'] });
  a.post(result('x', 7));
  b.post(result('x', 4));
  vi.advanceTimersByTime(2_000);
  b.post(result('y'));
  vi.advanceTimersByTime(2_000);
  await done;
  expect(seen).toEqual([
    ['x', 4],
    ['y', true],
    ['z', false],
  ]);
  expect([a, b].map(({ terminate }) => terminate.mock.calls.length)).toEqual([1, 1]);
});

test('a worker that fails rejects the tests, although the other has passed them', async () => {
  const [passing, failing] = [fakeWorker(), fakeWorker()];
  const unused = [passing, failing];
  const onResult = vi.fn();
  const done = verifyInWorkers({ source: '' }, 2, { spawn: () => unused.shift()!.spawn(), onResult });
  passing.post({ type: 'started', titles: ['a'] });
  passing.post({ type: 'result', result: { title: 'a', hint: null, failure: null } });
  passing.post({ type: 'finished' });
  failing.post({ type: 'failed', message: 'planted' });
  await expect(done).rejects.toThrow('planted');
  expect(onResult).not.toHaveBeenCalled();
});
