/** Checks a history with the chosen checker. */
import type { CheckOptions } from '#checks/linearizability/check.ts';
import { checkingFor } from '#checks/linearizability/check-for.ts';
import type { HistoryCheckResult } from '#checks/linearizability/result.ts';
import { checkingTransactions, type TransactionCheckResult } from '#checks/transactions/check.ts';
import type { CheckerChoice } from './choose-checker.ts';
import { modelCoverage, transactionCoverage, type Coverage } from './coverage.ts';
import type { ReadEvents } from './event.ts';

export interface HistoryOutcome {
  /** Each transaction counts as one operation here. */
  readonly checkResult: HistoryCheckResult;
  /** null unless the history was checked for transaction anomalies. */
  readonly transactions: TransactionCheckResult | null;
  readonly coverage: Coverage;
}

export function withoutVerdict<A extends HistoryOutcome>(outcome: A): A {
  const { checkResult, transactions } = outcome;
  const { operations, steps } = checkResult;
  return {
    ...outcome,
    checkResult: { verdict: 'unknown', operations, order: null, firstBad: null, steps },
    transactions: transactions && {
      ...transactions,
      verdict: 'unknown',
      counts: [],
      anomalies: [],
      not: [],
      alsoNot: [],
    },
  };
}

/** A history in which nothing can be checked satisfies every model, which is not a pass. */
export function isVacuous({ checkResult, coverage }: HistoryOutcome): boolean {
  return checkResult.verdict === true && coverage.isEmpty;
}

/** Yields the number of configurations so far. Throws a TextError if the checker cannot interpret the history. */
export function* checkingHistory(
  history: ReadEvents,
  choice: CheckerChoice,
  options: CheckOptions,
): Generator<number, HistoryOutcome> {
  const { events } = history;
  if (choice.workload === null) {
    const checkResult = yield* checkingFor(events, choice.model, choice.consistency, { allKeys: true, ...options });
    yield checkResult.steps;
    return { checkResult, transactions: null, coverage: modelCoverage(history, choice) };
  }
  const work = checkingTransactions(events, choice.workload, choice.consistency, choice.initial, options.mustStop);
  let next = work.next();
  for (; next.done !== true; next = work.next()) yield 0;
  const { verdict, transactions } = next.value;
  const operations = transactions.map(({ process, value, call, return: end }) => ({
    process,
    f: 'txn',
    value,
    call,
    return: end,
  }));
  return {
    checkResult: { verdict, operations, order: null, firstBad: null, steps: 0 },
    transactions: next.value,
    coverage: transactionCoverage(history, choice, transactions),
  };
}
