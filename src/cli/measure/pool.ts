/** Measures runs, one per thread at a time, and shows the progress on a terminal. */
import { wholeNumber } from '#cli/arguments.ts';
import type { Context } from '#cli/command.ts';
import { measureEnglish as strings } from '#cli/strings/en-measure.ts';
import { workerThread } from '#library/thread.ts';
import type { FromBatchWorker, ToBatchWorker } from '#hosts/measure/wire.ts';
import { startWorker, type BackgroundWorker } from '#hosts/background-worker.ts';
import { measureSetup, type MeasuredRun, type MeasuredSetup } from '#library/measure.ts';
import { BUCKET_MS, CHECKPOINT_MS, type Bucket, type Report } from '#model/load/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';

const MAX_THREADS = 1_024;

export function threadsOf(context: Context, workers: string | undefined): number {
  return wholeNumber('--workers', workers, 1, MAX_THREADS) ?? context.cores ?? 1;
}

/** Measures in this thread. `buckets` receives the buckets. */
export function measureOne(
  context: Context,
  plugin: ProtocolPlugin,
  setup: MeasuredSetup,
  buckets?: Bucket[],
): MeasuredRun {
  const report = measureSetup(plugin, setup, (bucket) => {
    buckets?.push(bucket);
    const done = bucket.at + BUCKET_MS;
    if (done % CHECKPOINT_MS === 0) context.progress?.(strings.progress(done, setup.until));
  });
  context.progress?.(null);
  return { setup, report };
}

interface Listener {
  reached(index: number, time: Millis): void;
  finished(index: number, report: Report): void;
}

/** The results are in the order of the setups, and do not depend on the threads. `shorten` drops what is not needed. */
export async function measureAll(
  context: Context,
  plugin: ProtocolPlugin,
  setups: readonly MeasuredSetup[],
  threads: number,
  shorten = (report: Report) => report,
): Promise<readonly MeasuredRun[]> {
  const runs: MeasuredRun[] = [];
  const times = setups.map(() => 0);
  const total = setups.reduce((sum, { until }) => sum + until, 0);
  let [done, measured] = [0, 0];
  const listener: Listener = {
    reached(index, time) {
      measured += time - times[index]!;
      times[index] = time;
      context.progress?.(strings.batchProgress(done, setups.length, measured / total));
    },
    finished(index, report) {
      runs[index] = { setup: setups[index]!, report: shorten(report) };
      done += 1;
      listener.reached(index, setups[index]!.until);
    },
  };
  try {
    listener.reached(0, 0);
    if (threads > 1 && setups.length > 1) await measureInThreads(setups, Math.min(threads, setups.length), listener);
    else
      for (const [index, setup] of setups.entries()) {
        const onBucket = ({ at }: Bucket) => at % CHECKPOINT_MS === 0 && listener.reached(index, at);
        listener.finished(index, measureSetup(plugin, setup, onBucket));
      }
  } finally {
    context.progress?.(null);
  }
  return runs;
}

/** Rejects as soon as one thread fails. */
async function measureInThreads(setups: readonly MeasuredSetup[], threads: number, listener: Listener): Promise<void> {
  // Sweeps usually go from light to heavy loads. Starting at the end leaves the short runs to fill the gaps.
  const waiting = [...setups.keys()];
  const workers: BackgroundWorker<ToBatchWorker>[] = [];
  const work = (resolve: () => void, reject: (error: Error) => void): void => {
    let index = waiting.pop()!;
    const worker = startWorker<ToBatchWorker, FromBatchWorker>(() => workerThread('hosts/measure/batch.worker.ts'), {
      receive(message) {
        if ('reached' in message) return listener.reached(index, message.reached);
        listener.finished(index, message.report);
        if (waiting.length === 0) return resolve();
        index = waiting.pop()!;
        worker.post(setups[index]!);
      },
      failed: (why) => reject(new Error(why)),
    });
    workers.push(worker);
    worker.post(setups[index]!);
  };
  try {
    await Promise.all(Array.from({ length: threads }, () => new Promise<void>(work)));
  } finally {
    for (const worker of workers) worker.stop();
  }
}
