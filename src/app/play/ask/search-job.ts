/** Answers the page's questions in a worker, or on the main thread where workers are unavailable. */
import type { Branch } from '#app/run/branch.ts';
import { yieldToEventLoop } from '#hosts/event-loop.ts';
import { startJobRunner } from '#hosts/latest-job.ts';
import type { WorkerLike } from '#hosts/nodes/worker-link.ts';
import { spawnJob } from '#hosts/spawn.ts';
import { hasNeverRun } from '#kernel/permits.ts';
import { traceUntil, type Trace } from '#model/trace.ts';
import type { Answer } from './answer.ts';

export interface SearchJob {
  /** It ends at the event that is asked about. */
  readonly trace: Trace;
  readonly questions: readonly string[];
}

/** The promise of a search that is overtaken before it starts never settles. */
export type Search = (branch: Branch, seq: number, questions: readonly string[]) => Promise<readonly Answer[]>;

interface Caller {
  readonly branch: Branch;
  readonly resolve: (answers: readonly Answer[]) => void;
  readonly reject: (error: unknown) => void;
}

export function startSearching(spawn: () => WorkerLike = () => spawnJob('ask')): Search {
  const callers = new WeakMap<SearchJob, Caller>();
  const runner = startJobRunner<SearchJob, readonly Answer[]>({
    spawn,
    runInPlace: (job) => searchInPlace(callers.get(job)!.branch, job),
    onResult: (job, answers) => callers.get(job)!.resolve(answers),
    onError: (job, error) => callers.get(job)!.reject(error),
  });
  return (branch, seq, questions) =>
    new Promise((resolve, reject) => {
      const job = { trace: traceUntil(branch.scenario, branch.script, seq), questions };
      callers.set(job, { branch, resolve, reject });
      runner.run(job);
    });
}

async function searchInPlace(branch: Branch, { trace, questions }: SearchJob): Promise<readonly Answer[]> {
  const { branchToAsk, loadAsker } = await import('./answer.ts');
  const isStarting = Object.values(branch.moments[trace.length]!.world.nodes).some(hasNeverRun);
  const asker = await (isStarting ? loadAsker(branchToAsk(branch.plugin, trace)) : loadAsker(branch, trace.length));
  const answers: Answer[] = [];
  for (const question of questions) {
    await yieldToEventLoop();
    answers.push(asker!.answer(question));
  }
  return answers;
}
