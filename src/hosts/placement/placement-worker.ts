/**
 * Surveys of the placement lab, beside the page: a hundred thousand keys that each ask a thousand members take a while.
 * Of questions that come while one is answered only the latest is asked. Where no worker can be had, the page counts itself.
 */
import type { Answer, Question } from '#placement/lab/stats.ts';
import { startWorker, type BackgroundWorker } from '#hosts/pool.ts';
import type { WorkerLike } from '#hosts/nodes/worker-link.ts';

export type FromPlacementWorker = { readonly paneStats: Answer['paneStats'] };

export interface PlacementWorkerHandle {
  /** Answers come in the order of the questions; not every question is answered, but the last one is. */
  ask(question: Question): void;
  close(): void;
}

/** A worker that runs `placement.worker.ts`. Throws a SecurityError in frames that forbid it. */
function spawnPlacementWorker(): Worker {
  return new Worker(new URL('./placement.worker.ts', import.meta.url), { type: 'module' });
}

/** `onAnswer`: with each answer; `failed`: a sentence without a full stop, when even the page itself cannot answer. */
export function startPlacementWorker(
  onAnswer: (answer: Answer) => void,
  failed: (why: string) => void,
  spawn: () => WorkerLike = spawnPlacementWorker,
): PlacementWorkerHandle {
  let asked: Question | null = null;
  let next: Question | null = null;
  let worker: BackgroundWorker<Question> | null = null;
  let closed = false;
  const go = (): void => {
    if (asked !== null || next === null || closed) return;
    [asked, next] = [next, null];
    if (worker === null)
      void inPlace(asked).then(answered, (error: unknown) => {
        asked = null;
        failed(String(error));
      });
    else worker.post(asked);
  };
  const answered = (paneStats: Answer['paneStats']): void => {
    const question = asked;
    asked = null;
    if (question !== null && !closed) onAnswer({ question, paneStats });
    go();
  };
  worker = startWorker<Question, FromPlacementWorker>(spawn, {
    receive: ({ paneStats }) => answered(paneStats),
    // What it was asked is asked again, here.
    failed: () => {
      worker = null;
      [next, asked] = [next ?? asked, null];
      go();
    },
  });
  return {
    ask: (question) => {
      next = question;
      go();
    },
    close: () => {
      closed = true;
      worker?.stop();
    },
  };
}

const placementWorker = async () => {
  const { PlacementWorker } = await import('#placement/lab/stats.ts');
  return new PlacementWorker(() => performance.now());
};
let here: ReturnType<typeof placementWorker> | null = null;

async function inPlace(question: Question): Promise<Answer['paneStats']> {
  here ??= placementWorker();
  return (await here).computeStats(question);
}
