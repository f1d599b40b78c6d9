/** The verdict texts for a consistency level, whether it applies to operations or to transactions. */
import type { Consistency, InvariantName, OpenedHistory } from '#app/tool-pages/histories/open-history.ts';
import type { HistoryStrings, VerdictStrings } from './strings/en.ts';

type Promised = OpenedHistory['consistency'];

export function verdictStringsOf({ verdicts, transactions }: HistoryStrings, promise: Promised): VerdictStrings {
  const isOfOperations = (one: Promised): one is Consistency | InvariantName => one in verdicts;
  return isOfOperations(promise) ? verdicts[promise] : transactions.verdict(promise);
}
