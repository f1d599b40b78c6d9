/** Remembers on this device whether the visitor has finished or left the introduction. */
import { Stored, TEXT } from './stored.ts';

const UNFINISHED = 'unfinished';

const storedVisit = (): Stored<string> => new Stored('opening', TEXT);

/** Without storage, no visitor counts as new. */
export function isNewVisitor(): boolean {
  const visit = storedVisit();
  if (visit.get() !== null) return visit.get() === UNFINISHED;
  // Other visitors with stored preferences have used the lab before.
  return visit.isSaved() && new Stored('preferences', TEXT).get() === null;
}

/** Keeps a preference that was chosen during the introduction from counting as an earlier visit. */
export function rememberUnfinishedVisit(): void {
  if (storedVisit().get() === null) storedVisit().set(UNFINISHED);
}

export function rememberVisit(): void {
  storedVisit().set('seen');
}
