/**
 * Answers a question about a history. The command line, the library and the page all report this result. It adds two things
 * to the checker's verdict: the fields on which the verdict might depend, and other options, each of which has been tried.
 * It withholds a pass that rests on no result or on unchecked reads of nil, and a verdict that contradicts the result in a
 * Porcupine page, unless the user has named the model.
 */
import { firstItems } from '#base/cut-list.ts';
import { DEFAULT_CONFIGURATIONS, type CheckOptions } from '#checks/linearizability/check.ts';
import type { HistoryVerdict } from '#checks/linearizability/result.ts';
import { TextError, type Sentence } from '#model/sentence.ts';
import { checkingHistory, isVacuous, withoutVerdict, type HistoryOutcome } from './check-history.ts';
import { chooseChecker, type CheckerChoice, type Source } from './choose-checker.ts';
import { skipsNilReads } from './coverage.ts';
import { fieldName, type ReadEvents } from './event.ts';
import { contradictsPage, describeResult, withPageResult } from './porcupine-result.ts';
import { applyQuestion, includesField, type Question } from './question.ts';
import { historyNote } from './strings/strings.ts';
import {
  fieldCandidates,
  otherCandidates,
  ownVerdictCandidate,
  withField,
  type Candidate,
  type Suggestion,
} from './suggestions.ts';
import { surveyFields, type UnusedField } from './unused-fields.ts';
import { unusedArguments, unusedResults, unusedStepParts } from './unused-values.ts';
import { printableText } from './values.ts';

export interface HistoryAnswer extends HistoryOutcome {
  /** The events as they were checked. */
  readonly history: ReadEvents;
  readonly choice: CheckerChoice;
  /** The fields because of which the verdict is unknown. */
  readonly unusedFields: readonly UnusedField[];
  readonly suggestions: readonly Suggestion[];
  /** Present if the verdict is unknown because the history passes only if its reads of nil are not checked. */
  readonly failsWithNullReads?: true;
  /** Present if the history comes from a page that holds Porcupine's own result. */
  readonly porcupine?: {
    readonly passed: boolean;
    readonly text: Sentence;
    /** What the lab found, if the verdict is unknown because that contradicts the page. */
    readonly disagreement: Sentence | null;
  };
}

type History = ReadEvents & Source;

/** The checker's own verdict, and the fields that it did not use. */
interface Attempt extends Omit<HistoryAnswer, 'suggestions'> {
  readonly ignored: readonly string[];
  readonly isContradicted: boolean;
}

/** Checks the history with some options changed. Returns null if they do not apply to it. */
type Trial = (change: Question) => Generator<number, { verdict: HistoryVerdict; isSettled: boolean } | null>;

/** The configurations that a trial gets, on top of twice those of the check itself. */
const TRIAL_STEPS = { least: 20_000, perEvent: 10 };
/** If more fields than this could be the key, none of them is tried. */
const MOST_KEYS = 4;
const LISTED_FIELDS = 8;

/** Yields the number of configurations so far. Throws a TextError if the options do not fit the history. */
export function* answering(read: History, question: Question, options: CheckOptions): Generator<number, HistoryAnswer> {
  try {
    return yield* deciding(read, question, options);
  } catch (error) {
    throw withPageResult(error, read.pageResult);
  }
}

function* deciding(read: History, question: Question, options: CheckOptions): Generator<number, HistoryAnswer> {
  const { ignored, isContradicted, ...first } = yield* attempting(read, question, options);
  const { steps, verdict } = first.checkResult;
  const trial = trialOf(read, question, options, steps);
  const isViolated = verdict === false && (yield* isViolatedAnyway(first.unusedFields, question, trial));
  const isInDoubt = first.unusedFields.length > 0 && !isViolated;
  const disagrees = isContradicted && !isInDoubt;
  const names = [...new Set([...ignored, ...(isInDoubt ? [] : first.unusedFields.map(({ name }) => name))])];
  const isWithheld = isInDoubt || disagrees || isVacuous(first);
  const withNilReads = isWithheld ? true : yield* checkingNilReads(read, question, options, first);
  const answer: Omit<HistoryAnswer, 'suggestions'> = {
    ...(isWithheld || withNilReads !== true ? withoutVerdict(first) : first),
    ...(withNilReads === false && { failsWithNullReads: true }),
    unusedFields: isInDoubt ? first.unusedFields : [],
    ...reportPage(read, disagrees ? verdict : null),
    coverage: {
      ...first.coverage,
      assumptions: [...ignoredNotes(names, first.history), ...first.coverage.assumptions],
      isEmpty: first.coverage.isEmpty && !isInDoubt && !disagrees,
    },
  };
  const candidates = isInDoubt
    ? fieldCandidates(first.history, first.choice, first.unusedFields, question, MOST_KEYS)
    : [...otherCandidates(first.choice, first, question), ...(disagrees ? [ownVerdictCandidate(first.choice)] : [])];
  return { ...answer, suggestions: yield* tried(candidates, trial) };
}

/** The verdict if the reads of nil that a pass has skipped are checked too. True if there is no such pass. */
function* checkingNilReads(
  read: History,
  question: Question,
  options: CheckOptions,
  { choice, checkResult, coverage }: Pick<Attempt, 'choice' | 'checkResult' | 'coverage'>,
): Generator<number, HistoryVerdict> {
  if (checkResult.verdict !== true || !skipsNilReads(coverage)) return true;
  if (options.mustStop?.() === true) return 'unknown';
  const model = choice.model!.checkedAs;
  const stricter = yield* attempting(read, { ...question, model }, { ...options, verdictOnly: true });
  return stricter.checkResult.verdict;
}

function reportPage({ pageResult }: History, withheld: HistoryVerdict | null): Pick<HistoryAnswer, 'porcupine'> {
  if (pageResult === undefined) return {};
  const disagreement =
    withheld === null
      ? null
      : historyNote(({ porcupine }) => (withheld === true ? porcupine.labPasses : porcupine.labFails));
  return { porcupine: { passed: pageResult.incomplete === 0, text: describeResult(pageResult), disagreement } };
}

function ignoredNotes(names: readonly string[], { resultField }: ReadEvents): readonly Sentence[] {
  const isValue = (name: string): boolean => fieldName(name) === 'value' || name === resultField;
  const listed = firstItems(
    names.filter((name) => !isValue(name)),
    LISTED_FIELDS,
  );
  const value = names.find(isValue);
  return [
    ...(listed.length === 0 ? [] : [historyNote(({ read }) => read.ignoredFields(listed.map(printableText)))]),
    ...(value === undefined ? [] : [historyNote(({ read }) => read.ignoredValues(printableText(value)))]),
  ];
}

function* attempting(read: History, question: Question, options: CheckOptions): Generator<number, Attempt> {
  const history = applyQuestion(read, question);
  const { pageResult } = history;
  const { initial = pageResult?.initial } = question;
  const choice = chooseChecker(history.events, { ...question, initial }, history);
  const outcome = yield* checkingHistory(history, choice, options);
  const { unused, harmless } = surveyFields(history);
  const operations = choice.model === null ? [] : choice.operations;
  const all = [
    ...unused,
    ...unusedArguments(operations),
    ...unusedStepParts(history.events),
    ...(choice.model?.updatesObserve === true ? [] : unusedResults(operations, history.resultField ?? 'value')),
  ];
  // If no operation succeeded, no field can change that.
  const hasResults = history.events.some(({ type }) => type === 'ok') || !outcome.coverage.isEmpty;
  const unusedFields = all.filter(({ name }) => hasResults && !includesField(question.ignore, name));
  const ignored = [...harmless, ...all.filter((one) => !unusedFields.includes(one)).map(({ name }) => name)];
  const isContradicted =
    pageResult !== undefined &&
    question.model === undefined &&
    contradictsPage(pageResult, outcome.checkResult, choice.consistency !== 'linearizable');
  return { ...outcome, history, choice, unusedFields, ignored, isContradicted };
}

function trialOf(read: History, question: Question, options: CheckOptions, steps: number): Trial {
  const { configurations = DEFAULT_CONFIGURATIONS } = options;
  const share = TRIAL_STEPS.least + TRIAL_STEPS.perEvent * read.events.length + 2 * steps;
  // A Porcupine page is also compared with the first wrong operation.
  const verdictOnly = read.pageResult === undefined;
  const limits = { ...options, allKeys: false, verdictOnly, configurations: Math.min(configurations, share) };
  return function* (change) {
    if (options.mustStop?.() === true) return { verdict: 'unknown', isSettled: false };
    try {
      const work = attempting(read, { ...question, ...change }, limits);
      for (let next = work.next(); ; next = work.next()) {
        if (next.done !== true) yield steps;
        else {
          const { checkResult, unusedFields, isContradicted } = next.value;
          const verdict = isContradicted || isVacuous(next.value) ? 'unknown' : checkResult.verdict;
          return { verdict, isSettled: unusedFields.length === 0 };
        }
      }
    } catch (error) {
      if (error instanceof TextError) return null;
      throw error;
    }
  };
}

/** A violation stands if no unused field may explain it, and it remains whichever of them is the key. */
function* isViolatedAnyway(
  fields: readonly UnusedField[],
  { key }: Question,
  trial: Trial,
): Generator<number, boolean> {
  const keys = fields.filter(({ mayBe }) => mayBe === 'key').map(({ name }) => name);
  if (fields.some(({ isDecisive }) => isDecisive) || keys.length > MOST_KEYS) return false;
  for (const name of keys.length > 1 ? [...keys, keys.join(',')] : keys) {
    const found = yield* trial({ key: withField(key, name) });
    if (found !== null && found.verdict !== false) return false;
  }
  return true;
}

function* tried(candidates: readonly Candidate[], trial: Trial): Generator<number, readonly Suggestion[]> {
  const suggestions: Suggestion[] = [];
  for (const { option, value, change = { [option]: value }, mustPass, reason } of candidates) {
    const found = yield* trial(change);
    if (found === null || (mustPass && found.verdict !== true)) continue;
    const passes = found.isSettled && found.verdict !== 'unknown' ? found.verdict : null;
    suggestions.push({ option, value, reason: historyNote((strings) => reason(strings.suggestions, passes)) });
  }
  return suggestions;
}
