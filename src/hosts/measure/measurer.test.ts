/** @module-tag slow */
import { expect, test } from 'vitest';
import type { WorkerLike } from '#hosts/nodes/worker-link.ts';
import type { Bucket, Report } from '#model/load/load.ts';
import balancer from '#protocols/balancer/index.ts';
import { reportOf, smallLoadTest } from '#testing/app/load-tests.ts';
import { MeasureLoop } from './loop.ts';
import { Measurer } from './measurer.ts';
import type { FromMeasurer, ToMeasurer } from './wire.ts';

/** A worker that delivers the first bucket of its job and then fails. */
function failingWorker(): WorkerLike {
  const loop: MeasureLoop = new MeasureLoop(
    async () => balancer,
    ([progress]: FromMeasurer) => {
      worker.onmessage?.call(
        worker as never,
        { data: [{ ...progress!, items: progress!.items.slice(0, 1), end: null }] } as never,
      );
      worker.onerror?.call(worker as never, { message: 'out of memory', preventDefault: () => {} } as never);
    },
  );
  const worker: WorkerLike = {
    onmessage: null,
    onmessageerror: null,
    onerror: null,
    postMessage: (message) => loop.receive(structuredClone(message) as ToMeasurer),
    terminate: () => loop.receive({ type: 'forget', job: 1 }),
  };
  return worker;
}

test('if the worker fails, the main thread finishes the run without repeating or losing a bucket', async () => {
  const spec = smallLoadTest();
  const buckets: Bucket[] = [];
  const task = { type: 'measure', scenario: spec.scenario, until: spec.duration, warmUp: 0 } as const;
  const end = await new Promise<{ readonly result: Report } | { readonly error: string }>((resolve) => {
    new Measurer(failingWorker).start(balancer, task, (progress) => {
      buckets.push(...progress.items);
      if (progress.end !== null) resolve(progress.end);
    });
  });
  expect(buckets.map(({ at }) => at)).toEqual(Array.from({ length: 40 }, (_, index) => index * 100));
  expect(end).toEqual({ result: reportOf(spec) });
});
