import { workerThread } from '#cli/thread.ts';
import { afterEach, expect, test } from 'vitest';
import { startWorker, type BackgroundWorker } from './pool.ts';
import type { WorkerLike } from './nodes/worker-link.ts';

type Said = string | { readonly port: MessagePort };

const workers: BackgroundWorker<Said>[] = [];

/** A worker, and its next message or its failure. */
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

const echo = () => workerThread('testing/echo.worker.ts');

afterEach(() => workers.splice(0).forEach((worker) => worker.stop()));

test('a thread of Node runs a worker of the page, and hears and is heard in order', async () => {
  const { worker, heard, news } = hire(echo);
  worker.post('a');
  worker.post('b');
  await news();
  if (heard.length < 2) await news();
  expect(heard).toEqual(['heard a', 'heard b']);
});

test('two workers can be given a line of their own', async () => {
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

test('a worker that throws has failed once, and is gone', async () => {
  const { worker, failures, news } = hire(echo);
  worker.post('throw');
  await news();
  worker.post('a');
  expect(failures).toEqual(['a worker failed: told to throw']);
});

test('a worker that cannot be had has failed, after its listener knows it', async () => {
  const { failures, news } = hire(() => {
    throw new Error('no workers in this frame');
  });
  expect(failures).toEqual([]);
  await news();
  expect(failures).toEqual(['workers are not allowed here: Error: no workers in this frame']);
});

test('a worker whose file is missing has failed with a word', async () => {
  const { failures, news } = hire(() => workerThread('testing/absent.worker.ts'));
  await news();
  expect(failures[0]).toMatch(/^a worker failed: .*absent\.worker/);
});

test('one that never rests is stopped all the same', async () => {
  const { worker, heard, failures, news } = hire(echo);
  worker.post('a');
  await news();
  worker.post('spin');
  worker.stop();
  expect([heard, failures]).toEqual([['heard a'], []]);
});
