/** One second of a load test is saved as the whole run, which may be too long for a file. */
import type { Lab } from '#app/lab.ts';
import { LIMITS } from '#model/world.ts';
import { loadTestStrings } from './strings/en.ts';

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
