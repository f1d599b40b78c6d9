import type { EndOfRun, Statement } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import { commitConclusionStrings } from '#protocols/shared/transactions/strings/en-conclusion.ts';

/** Blocking that has ended is a fact, until it would seem to be about a later request of the user. */
export function tellPastBlocking(
  { failures, lastRequest }: Pick<EndOfRun, 'failures' | 'lastRequest'>,
  language: Language,
): readonly Statement[] {
  const failure = failures.find(({ name }) => name === 'non-blocking');
  if (failure === undefined) return [];
  const isOld = lastRequest !== null && lastRequest.invoked.seq > (failure.seq ?? 0);
  return [
    { rank: isOld ? 'detail' : 'state', about: [failure.name], text: commitConclusionStrings[language].unblocked },
  ];
}
