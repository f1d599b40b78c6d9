import { workerThread } from '#library/thread.ts';
import { afterEach, expect, test } from 'vitest';
import { startWorker, type BackgroundWorker } from './background-worker.ts';
import type { WorkerLike } from './nodes/worker-link.ts';

type Said = string | { readonly port: MessagePort };

const workers: BackgroundWorker<Said>[] = [];

/** Starts a worker, with a way to wait for its next message or failure. */
function hire(spawn: () => WorkerLike) {
  const heard: string[] = [];
  const failures: string[] = [];
  let wake = () => {};
  const worker = startWorker<Said, string>(spawn, {
    receive: (message) => {
      heard.push(message);
      wake();
    },
    failed: (why) => {
      failures.push(why);
      wake();
    },
  });
  workers.push(worker);
  const news = () =>
    new Promise<void>((resolve) => {
      wake = resolve;
    });
  return { worker, heard, failures, news };
}

const echo = () => workerThread('testing/workers/echo.worker.ts');

afterEach(() => workers.splice(0).forEach((worker) => worker.stop()));

test('a Node thread runs a browser worker and keeps messages in order', { tags: 'slow' }, async () => {
  const { worker, heard, news } = hire(echo);
  worker.post('a');
  worker.post('b');
  await news();
  if (heard.length < 2) await news();
  expect(heard).toEqual(['heard a', 'heard b']);
});

test('two workers can be connected by a message channel', { tags: 'slow' }, async () => {
  const { worker } = hire(echo);
  const { port1, port2 } = new MessageChannel();
  const said = new Promise((resolve) => {
    port1.addEventListener('message', (event) => resolve(event.data), { once: true });
    port1.start();
  });
  worker.post({ port: port2 }, [port2]);
  expect(await said).toBe('through the port');
  port1.close();
});

test('a worker that throws is reported once and terminated', { tags: 'slow' }, async () => {
  const { worker, failures, news } = hire(echo);
  worker.post('throw');
  await news();
  worker.post('a');
  expect(failures).toEqual(['a worker failed: told to throw']);
});

test('a worker that cannot be started fails asynchronously', async () => {
  const { failures, news } = hire(() => {
    throw new Error('no workers in this frame');
  });
  expect(failures).toEqual([]);
  await news();
  expect(failures).toEqual(['workers are not allowed here: Error: no workers in this frame']);
});

test('a worker with a missing file fails with a message', { tags: 'slow' }, async () => {
  const { failures, news } = hire(() => workerThread('testing/workers/absent.worker.ts'));
  await news();
  expect(failures[0]).toMatch(/^a worker failed: .*absent\.worker/);
});

test('a worker in an infinite loop can be stopped', { tags: 'slow' }, async () => {
  const { worker, heard, failures, news } = hire(echo);
  worker.post('a');
  await news();
  worker.post('spin');
  worker.stop();
  expect([heard, failures]).toEqual([['heard a'], []]);
});
