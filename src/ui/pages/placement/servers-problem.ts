import { appStrings } from '#app/strings/en.ts';
import type { ServersProblem } from '#app/tool-pages/placement/typed-servers.ts';
import type { Language } from '#model/language.ts';
import { PLAN_LIMITS } from '#placement/lab/plan.ts';
import { errorText } from '#placement/strings/strings.ts';
import { placementViewStrings } from './strings/en.ts';

/** Says why a typed list of servers is refused. */
export function explainServersProblem(problem: ServersProblem, language: Language): string {
  const { members: strings } = placementViewStrings[language];
  switch (problem.kind) {
    case 'unreadable':
      return appStrings[language].sentence(errorText(problem.error, language));
    case 'tooMany':
    case 'noRoom':
      return strings[problem.kind](problem.limit);
    case 'twice':
    case 'taken':
      return strings[problem.kind](problem.name);
    case 'tooLong':
      return strings.tooLong(problem.name, PLAN_LIMITS.name);
    case 'tooHeavy':
      return strings.tooHeavy(problem.name, PLAN_LIMITS.weight);
  }
}
