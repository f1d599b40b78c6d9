/**
 * Surveys of the placement lab, beside the page: a hundred thousand keys that each ask a thousand members take a while.
 * Of questions that come while one is answered only the latest is asked. Where no worker can be had, the page counts itself.
 */
import type { Answer, Question } from '#placement/lab/stats.ts';
import { startWorker, type BackgroundWorker } from '#hosts/pool.ts';
import type { WorkerLike } from '#hosts/nodes/worker-link.ts';

export type FromSurveyor = { readonly surveys: Answer['surveys'] };

export interface SurveyWorker {
  /** Answers come in the order of the questions; not every question is answered, but the last one is. */
  ask(question: Question): void;
  close(): void;
}

/** A worker that runs `placement.worker.ts`. Throws a SecurityError in frames that forbid it. */
function spawnSurveyor(): Worker {
  return new Worker(new URL('./placement.worker.ts', import.meta.url), { type: 'module' });
}

/** `onAnswer`: with each answer; `failed`: a sentence without a full stop, when even the page itself cannot answer. */
export function startSurveyWorker(
  onAnswer: (answer: Answer) => void,
  failed: (why: string) => void,
  spawn: () => WorkerLike = spawnSurveyor,
): SurveyWorker {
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
  const answered = (surveys: Answer['surveys']): void => {
    const question = asked;
    asked = null;
    if (question !== null && !closed) onAnswer({ question, surveys });
    go();
  };
  worker = startWorker<Question, FromSurveyor>(spawn, {
    receive: ({ surveys }) => answered(surveys),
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

const surveyor = async () => {
  const { Surveyor } = await import('#placement/lab/stats.ts');
  return new Surveyor(() => performance.now());
};
let here: ReturnType<typeof surveyor> | null = null;

async function inPlace(question: Question): Promise<Answer['surveys']> {
  here ??= surveyor();
  return (await here).survey(question);
}
