/** Whether a history is what clients were promised. */
import { runToEnd } from '#base/run-to-end.ts';
import { NEMESIS, type HistoryEvent } from '#checks/histories/event.ts';
import { chooseChecker, type CheckerChoice } from '#checks/histories/choose-checker.ts';
import { readHistory, type ReadHistory } from '#checks/histories/read.ts';
import { check, checking, type CheckOptions } from '#checks/linearizability/check.ts';
import type { Consistency, HistoryVerdict } from '#checks/linearizability/result.ts';
import type { Model } from '#checks/linearizability/model.ts';
import { checkingConsistency } from '#checks/linearizability/weaker.ts';
import { checkingTransactions } from '#checks/transactions/check.ts';
import { isRuledOut } from '#checks/transactions/consistency-models.ts';
import type { Workload } from '#checks/transactions/workload.ts';
import type { Plain } from '#model/protocol.ts';
import { readText } from './input.ts';
import { findingsOf } from './transactions.ts';
import type { JudgeOptions, JudgeResult } from './types.ts';

/** Of a history in one of the formats that are known. */
export function checkText(
  text: string,
  { model: name, format, consistency, initial, budget }: JudgeOptions,
): JudgeResult {
  return readText(() => {
    const read = readHistory(text, format);
    const checker = chooseChecker(read.events, name, consistency, initial);
    if (checker.workload !== null) return checkTransactionHistory(read, checker);
    const options = budget === undefined ? {} : { configurations: budget };
    const { verdict, firstBad, operations } = checkResultOf(read.events, checker.model, checker.consistency, options);
    const isEmpty = operations === 0;
    return {
      ok: verdict === true && !isEmpty,
      reason: isEmpty ? 'nothing-to-judge' : verdict === 'unknown' ? 'limit' : verdict ? 'passed' : 'violation',
      violation:
        verdict !== false
          ? null
          : firstBad === null
            ? checker.consistency
            : `${checker.consistency}: ${eventText(firstBad.end)}`,
      examined: operations,
      complete: verdict !== 'unknown',
      model: checker.model.name,
      format: read.format,
      consistency: checker.consistency,
    };
  });
}

function checkTransactionHistory(
  read: ReadHistory,
  { workload, consistency }: Extract<CheckerChoice, { workload: Workload }>,
): JudgeResult {
  const checkResult = runToEnd(checkingTransactions(read.events, workload, consistency));
  const { verdict, unknown, transactions } = checkResult;
  const findings = findingsOf(checkResult, read);
  const worst = checkResult.counts.findIndex(([name]) => isRuledOut(consistency, name));
  const violated = findings.anomalies[worst];
  return {
    ok: verdict === true,
    reason:
      verdict === false
        ? 'violation'
        : unknown === null
          ? 'passed'
          : unknown === 'unrelated'
            ? 'nothing-to-judge'
            : 'limit',
    violation: violated === undefined ? null : `${violated.name}: ${violated.examples[0]!.reasons.join('; ')}`,
    examined: transactions.length,
    complete: unknown !== 'limit',
    model: workload,
    format: read.format,
    consistency,
    ...findings,
  };
}

export interface CheckResult {
  readonly verdict: HistoryVerdict;
  /** The return of the first operation that no order explains, and the states before it, as far as they are known. */
  readonly firstBad: { readonly end: HistoryEvent; readonly states: readonly Plain[] } | null;
  /** Calls, whatever came of them. */
  readonly operations: number;
}

/** `until`: the time (`performance.now()`) at which the search ends without an answer. */
export function checkResultOf(
  events: readonly HistoryEvent[],
  model: Model,
  consistency: Consistency,
  options: CheckOptions,
  until = Infinity,
): CheckResult {
  const operations = events.filter(({ type, process }) => type === 'invoke' && process !== NEMESIS).length;
  if (consistency !== 'linearizable') {
    check(events, model, { configurations: 0 }); // Refuses what is no history.
    const verdict = inTime(checkingConsistency(events, model, consistency, options), until) ?? 'unknown';
    return { verdict, firstBad: null, operations };
  }
  const found = inTime(checking(events, model, options), until);
  if (found === null) return { verdict: 'unknown', firstBad: null, operations };
  const bad = found.firstBad === null ? null : found.operations[found.firstBad.operation]!;
  return {
    verdict: found.verdict,
    firstBad:
      bad === null ? null : { end: events.find(({ index }) => index === bad.return)!, states: found.firstBad!.states },
    operations,
  };
}

/** What comes of work that is done piece by piece; null: the time came first. */
function inTime<T>(work: Generator<unknown, T>, until: number): T | null {
  if (until === Infinity) return runToEnd(work);
  for (;;) {
    const next = work.next();
    if (next.done === true) return next.value;
    if (performance.now() > until) return null;
  }
}

/** `p11 read 2 ok`, with the key where there is one. */
export function eventText({ process, f, key, value, type }: HistoryEvent): string {
  const who = process === NEMESIS || typeof process === 'string' ? process : `p${process}`;
  return [
    who,
    f,
    ...(key === undefined ? [] : [JSON.stringify(key)]),
    ...(value === null ? [] : [JSON.stringify(value)]),
    type,
  ].join(' ');
}
