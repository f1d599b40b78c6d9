/** Problems whose texts follow the reader's language while they are on screen. */
import type { Problem } from '#app/state.ts';
import { appStrings } from '#app/strings/en.ts';
import type { Language } from '#model/language.ts';

export type ProblemInLanguage = (language: Language) => Problem;

const sources = new WeakMap<Problem, ProblemInLanguage>();

/** Recognises a failed `import()`, or a text that quotes one, in the wording of Chromium, Firefox, WebKit and Vite. */
export function isDownloadError(error: unknown): boolean {
  return /dynamically imported module|Importing a module script failed|valid JavaScript MIME type|Unable to preload CSS/.test(
    String(error),
  );
}

/** The browser's own message is of no use to a reader. The page finds the cause instead (`app/site/offline/server-status.ts`). */
function markDownloadError(problem: Problem, language: Language): Problem {
  if (!isDownloadError(problem.detail)) return problem;
  return { ...problem, detail: appStrings[language].problems.download, isDownloadError: true };
}

/** A problem that was given as plain text keeps its language. */
export function problemIn(problem: Problem | ProblemInLanguage | null, language: Language): Problem | null {
  if (problem === null) return null;
  const source = typeof problem === 'function' ? problem : sources.get(problem);
  if (source === undefined) return markDownloadError(problem as Problem, language);
  const made = markDownloadError(source(language), language);
  sources.set(made, source);
  return made;
}
