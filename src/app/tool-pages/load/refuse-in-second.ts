/** Some features replay a run from its start, which a run that begins at a checkpoint does not have. */
import type { Lab } from '#app/lab.ts';
import { LIMITS } from '#model/world.ts';
import { loadTestStrings } from './strings/en.ts';

/** Returns true, after saying why, if the run on screen is one second of a load test. */
export function refuseInSecond(lab: Lab): boolean {
  const { branch, language } = lab.store.getState();
  if (branch.origin !== undefined) lab.showProblem({ kind: 'choice', ...loadTestStrings[language].needsWholeRun });
  return branch.origin !== undefined;
}

/** Returns why the run on screen cannot be saved as a file, or null if it can. */
export function fileProblem(lab: Lab): { readonly title: string; readonly detail: string } | null {
  const {
    branch: { origin, moments },
    language,
  } = lab.store.getState();
  if (origin === undefined || origin.checkpoint.seq + moments.length - 1 <= LIMITS.moments) return null;
  const { title, detail } = loadTestStrings[language].tooLongForFile;
  return { title, detail: detail(LIMITS.moments) };
}
