/** Problems whose texts follow the reader's language while they are on screen. */
import type { Problem } from '#app/state.ts';
import type { Language } from '#model/language.ts';

export type ProblemInLanguage = (language: Language) => Problem;

const sources = new WeakMap<Problem, ProblemInLanguage>();

/** A problem that was given as plain text is returned unchanged. */
export function problemIn(problem: Problem | ProblemInLanguage | null, language: Language): Problem | null {
  if (problem === null) return null;
  const source = typeof problem === 'function' ? problem : sources.get(problem);
  if (source === undefined) return problem as Problem;
  const made = source(language);
  sources.set(made, source);
  return made;
}
