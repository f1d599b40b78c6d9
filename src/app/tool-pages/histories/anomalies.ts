/** Explains the anomalies found in a transaction history, in the user's language. */
import { explained, type ExplainedAnomaly } from '#checks/transactions/explain.ts';
import type { Language } from '#model/language.ts';
import type { OpenedHistory } from './open-history.ts';

export type { ExplainedAnomaly };

/** Returns the anomalies, worst first. The list is empty if there are none or the history has no transactions. */
export function anomaliesOf(opened: OpenedHistory, language: Language): readonly ExplainedAnomaly[] {
  return opened.transactions === null ? [] : explained(opened.transactions, opened, language);
}
