/** Computes the placement tool's statistics in a worker, because 100,000 keys on 1,000 members take a while. */
import type { Answer, Question } from '#placement/lab/stats.ts';
import { startJobRunner, type JobRunner } from '#hosts/latest-job.ts';
import type { WorkerLike } from '#hosts/nodes/worker-link.ts';

export type FromPlacementWorker = { readonly paneStats: Answer['paneStats'] };

/** Starts a worker that runs `placement.worker.ts`. Throws a SecurityError in frames that forbid workers. */
function spawnPlacementWorker(): Worker {
  return new Worker(new URL('./placement.worker.ts', import.meta.url), { type: 'module' });
}

/**
 * `failed` is called if the computation fails on the main thread too. Its argument is a sentence without a full stop.
 */
export function startPlacementWorker(
  onAnswer: (answer: Answer) => void,
  failed: (why: string) => void,
  spawn: () => WorkerLike = spawnPlacementWorker,
): JobRunner<Question> {
  return startJobRunner<Question, FromPlacementWorker>({
    spawn,
    runInPlace,
    onResult: (question, { paneStats }) => onAnswer({ question, paneStats }),
    onError: (_question, error) => failed(String(error)),
  });
}

const loadCalculator = async () => {
  const { StatsCalculator } = await import('#placement/lab/stats.ts');
  return new StatsCalculator(() => performance.now());
};
let here: ReturnType<typeof loadCalculator> | null = null;

async function runInPlace(question: Question): Promise<FromPlacementWorker> {
  here ??= loadCalculator();
  return { paneStats: (await here).computeStats(question) };
}
