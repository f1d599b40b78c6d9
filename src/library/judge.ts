/** `judge`: checks a history that is given as text. The `check` command reports the same details. */
import { runToEnd } from '#base/run-to-end.ts';
import { answering, type HistoryAnswer } from '#checks/histories/answer.ts';
import type { HistoryOutcome } from '#checks/histories/check-history.ts';
import type { CheckerChoice } from '#checks/histories/choose-checker.ts';
import { NEMESIS, type HistoryEvent } from '#checks/histories/event.ts';
import { readHistory } from '#checks/histories/read.ts';
import { isVersioned } from '#checks/linearizability/models/versioned.ts';
import { isRuledOut } from '#checks/transactions/consistency-models.ts';
import { sentenceIn, type Sentence } from '#model/sentence.ts';
import { BadInput } from './bad-input.ts';
import { LANGUAGE, readText, strings } from './input.ts';
import { isHeapNearlyFull } from './memory.ts';
import { findingsOf } from './transactions.ts';
import type { CheckDetails, JudgeOptions, JudgeResult, TransactionFindings } from './types.ts';

/** The first bytes of a gzip file that was decoded as UTF-8. */
const GZIP_AS_TEXT = '\x1f\ufffd';

/** `text` has the type `unknown` because JavaScript callers often pass a Buffer or a list of events. */
export function checkText(text: unknown, { format, budget, key, ignore, ...rest }: JudgeOptions): JudgeResult {
  if (typeof text !== 'string') throw new BadInput(strings.historyIsNoText);
  if (text.startsWith(GZIP_AS_TEXT)) throw new BadInput(strings.historyIsGzipped);
  return readText(() => {
    const read = readHistory(text, format);
    const question = { ...rest, key: key?.toString(), ignore: ignore?.toString() };
    let isFull = false;
    const mustStop = (): boolean => (isFull ||= isHeapNearlyFull());
    const limits = { mustStop, ...(budget !== undefined && { configurations: budget }) };
    const outcome = runToEnd(answering(read, question, limits));
    const { history, choice: checker, checkResult, transactions, coverage } = outcome;
    const { verdict } = checkResult;
    const findings = transactions === null ? null : findingsOf(transactions, history);
    const isEmpty = coverage.isEmpty || lacksEvidence(outcome);
    const undecided = doubtOf(outcome) ?? (isEmpty ? 'nothing-to-judge' : 'limit');
    const reason = verdict === false ? 'violation' : verdict === true ? 'passed' : undecided;
    return {
      ok: reason === 'passed',
      reason,
      violation: verdict === false ? violationText(history.events, checker, outcome, findings) : null,
      examined: coverage.operations,
      complete: reason !== 'limit' && doubtOf(outcome) === null,
      model: checker.workload ?? checker.model.name,
      format: read.format,
      consistency: checker.consistency,
      ...detailsOf(outcome),
      ...findings,
    };
  });
}

/** Why the checker's verdict was withheld, if it was. */
export function doubtOf(answer: HistoryAnswer): 'unused-fields' | 'nil-reads' | 'porcupine-disagrees' | null {
  if (answer.unusedFields.length > 0) return 'unused-fields';
  if (answer.failsWithNullReads) return 'nil-reads';
  return answer.porcupine?.disagreement ? 'porcupine-disagrees' : null;
}

/** True if the verdict is unknown because the history shows too little, and not because a limit was reached. */
export function lacksEvidence({ transactions, checkResult }: HistoryOutcome): boolean {
  return transactions?.unknown === 'unrelated' || checkResult.lacksFinalRead === true;
}

function violationText(
  events: readonly HistoryEvent[],
  checker: CheckerChoice,
  outcome: HistoryOutcome,
  findings: TransactionFindings | null,
): string {
  if (checker.workload !== null) {
    const worst = outcome.transactions!.counts.findIndex(([name]) => isRuledOut(checker.consistency, name));
    const { name, examples } = findings!.anomalies[worst]!;
    return `${name}: ${examples[0]!.reasons.join('; ')}`;
  }
  const end = badCompletion(events, outcome);
  return end === null ? checker.consistency : `${checker.consistency}: ${eventText(end)}`;
}

/** Returns the completion event of the inconsistent operation, or null if there is none. */
export function badCompletion(events: readonly HistoryEvent[], { checkResult }: HistoryOutcome): HistoryEvent | null {
  const { firstBad, operations } = checkResult;
  return firstBad === null ? null : events.find(({ index }) => index === operations[firstBad.operation]!.return)!;
}

export function detailsOf({
  coverage,
  suggestions,
  unusedFields,
  checkResult,
  porcupine,
}: HistoryAnswer): CheckDetails {
  const { keys, firstBad } = checkResult;
  const say = (text: Sentence): string => sentenceIn(text, LANGUAGE);
  return {
    modelReason: say(coverage.reason),
    assumptions: coverage.assumptions.map(say),
    unchecked: coverage.unchecked,
    uncheckedReasons: coverage.causes.map(({ kind, count, text }) => ({ kind, count, text: say(text) })),
    suggestions: suggestions.map(({ option, value, reason }) => ({ option, value, reason: say(reason) })),
    ...(unusedFields.length === 0
      ? {}
      : { unusedFields: unusedFields.map(({ name, text }) => ({ name, text: say(text) })) }),
    ...(porcupine && {
      porcupine: {
        passed: porcupine.passed,
        text: say(porcupine.text),
        disagreement: porcupine.disagreement && say(porcupine.disagreement),
      },
    }),
    ...(firstBad?.why === undefined ? {} : { explanation: say(firstBad.why) }),
    ...(keys === undefined ? {} : { keys }),
  };
}

/** Formats an event, for example `p11 read 2 ok`. The key is included if there is one. */
export function eventText({ process, f, key, value, type }: HistoryEvent): string {
  const who = process === NEMESIS || typeof process === 'string' ? process : `p${process}`;
  return [
    who,
    f,
    ...(key === undefined ? [] : [JSON.stringify(key)]),
    ...(value === null ? [] : [JSON.stringify(value)]),
    // A versioned put that returned an error has it in its value.
    ...(type === 'ok' && f === 'put' && isVersioned(value) && 'error' in value ? [] : [type]),
  ].join(' ');
}
