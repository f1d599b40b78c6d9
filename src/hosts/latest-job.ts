/**
 * Runs jobs in a worker, one at a time. Of the jobs that arrive while another is running, only the latest is kept. If
 * the worker cannot start or fails, the main thread repeats its job and runs all later ones.
 */
import type { WorkerLike } from './nodes/worker-link.ts';
import { startWorker, type BackgroundWorker } from './background-worker.ts';

export interface JobRunner<Job> {
  /** Results arrive in the order of their jobs. Some jobs are skipped, but never the latest. */
  run(job: Job): void;
  /** No result is delivered afterwards. */
  close(): void;
}

export interface JobRunnerParts<Job, Result> {
  /** Starts a worker that posts one result for each job. */
  readonly spawn: () => WorkerLike;
  readonly runInPlace: (job: Job) => Promise<Result>;
  readonly onResult: (job: Job, result: Result) => void;
  /** Called instead of `onResult` if `runInPlace` rejects. */
  readonly onError: (job: Job, error: unknown) => void;
}

export function startJobRunner<Job, Result>(parts: JobRunnerParts<Job, Result>): JobRunner<Job> {
  const { spawn, runInPlace, onResult, onError } = parts;
  let running: Job | null = null;
  let waiting: Job | null = null;
  let isClosed = false;
  const startNext = (): void => {
    if (running !== null || waiting === null || isClosed) return;
    [running, waiting] = [waiting, null];
    if (worker !== null) worker.post(running);
    else runInPlace(running).then(finishWith(onResult), finishWith(onError));
  };
  const finishWith =
    <T>(report: (job: Job, value: T) => void) =>
    (value: T): void => {
      const job = running;
      running = null;
      if (job !== null && !isClosed) report(job, value);
      startNext();
    };
  let worker: BackgroundWorker<Job> | null = startWorker(spawn, {
    receive: finishWith(onResult),
    failed() {
      worker = null;
      [waiting, running] = [waiting ?? running, null];
      startNext();
    },
  });
  return {
    run(job) {
      waiting = job;
      startNext();
    },
    close() {
      isClosed = true;
      worker?.stop();
    },
  };
}
