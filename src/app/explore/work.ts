/** Gives a job to the workers of its kind. */
import { startExploring } from './exploring.ts';
import { startFuzzing } from './fuzzing.ts';
import type { Job, SearchRequest, RunningSearch } from './job.ts';

/** `update`: what has changed, a few times a second, and last of all how it ended. */
export function startSearch(request: SearchRequest, update: (change: Partial<Job>) => void): RunningSearch {
  return request.kind === 'fuzz' ? startFuzzing(request, update) : startExploring(request, update);
}
