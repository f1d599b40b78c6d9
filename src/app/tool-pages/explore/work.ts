/** Starts the workers for a job. */
import { startExploring } from './exploring.ts';
import { startFuzzing } from './fuzzing.ts';
import type { Job, SearchRequest, RunningSearch } from './job.ts';

/** `update` receives changes a few times per second, and finally the job's outcome. */
export function startSearch(request: SearchRequest, update: (change: Partial<Job>) => void): RunningSearch {
  return request.kind === 'fuzz' ? startFuzzing(request, update) : startExploring(request, update);
}
