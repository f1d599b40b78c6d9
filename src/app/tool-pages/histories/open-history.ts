/**
 * Parses and checks a history file in slices, so that the page stays responsive. Loaded on demand, because it includes
 * the parsers and the checker.
 */
import { answering, type HistoryAnswer } from '#checks/histories/answer.ts';
import { consistenciesOf } from '#checks/histories/choose-checker.ts';
import { initialValue } from '#checks/histories/initial.ts';
import { MODEL_NAMES } from '#checks/histories/model-for.ts';
import type { Promised, Question } from '#checks/histories/question.ts';
import { readingHistory, type HistoryFormat, type ReadHistory } from '#checks/histories/read.ts';
import { CONSISTENCIES, type Consistency, type InvariantName } from '#checks/linearizability/result.ts';
import { CONSISTENCY_MODELS, type ConsistencyModel } from '#checks/transactions/consistency-models.ts';
import { WORKLOADS } from '#checks/transactions/workload.ts';
import { slices, yieldToEventLoop } from '#hosts/event-loop.ts';

/**
 * Options for checking a history. The defaults are the most likely model, the strongest consistency level and the
 * largest budget that fits.
 */
export interface HistoryQuestion extends Omit<Question, 'initial'> {
  /** The object's initial value, as EDN or JSON. '' means the model's default. */
  readonly initial?: string;
  /** The search budget. Once it is used up, the verdict is 'unknown'. */
  readonly configurations?: number;
}

/** `share` runs from 0 to 1. `steps` counts the configurations explored so far. */
export type HistoryProgress =
  | { readonly part: 'reading'; readonly share: number }
  | { readonly part: 'checking'; readonly steps: number };

export interface OpenedHistory extends ReadHistory, Omit<HistoryAnswer, 'history' | 'choice'> {
  /** The history as it was read, and the options that the user chose. */
  readonly source: ReadHistory;
  readonly question: HistoryQuestion;
  readonly model: string;
  /** The other models that the history can be checked against. */
  readonly models: readonly string[];
  readonly consistency: Promised;
  /** The other consistency levels that it can be checked against. */
  readonly promises: readonly Promised[];
  /** The initial value as the user typed it. */
  readonly initial: string;
  /** The time spent checking, in real ms. */
  readonly milliseconds: number;
}

export type { Consistency, ConsistencyModel, InvariantName };

/** The default budget for weaker consistency levels, whose search space can be enormous. */
const WEAKER = 20_000;

/**
 * Parses and checks a text. Rejects with a TextError if the text or the options are invalid, or with the signal's
 * reason if aborted.
 */
export async function openHistory(
  text: string,
  question: HistoryQuestion & { readonly format?: HistoryFormat },
  signal: AbortSignal,
  progress: (progress: HistoryProgress) => void,
): Promise<OpenedHistory> {
  const read = await withProgress(readingHistory(text, question.format), signal, (characters) =>
    progress({ part: 'reading', share: Math.min(1, characters / text.length) }),
  );
  return checkHistory(read, question, signal, progress);
}

/** Checks a parsed history. Rejects like `openHistory`. */
export async function checkHistory(
  source: ReadHistory,
  { configurations, ...question }: HistoryQuestion,
  signal: AbortSignal,
  progress: (progress: HistoryProgress) => void,
): Promise<OpenedHistory> {
  const { initial = '', consistency = 'linearizable' } = question;
  const start = initial.trim() === '' ? undefined : initialValue(initial);
  const isWeaker = CONSISTENCIES.slice(1).some((one) => one === consistency);
  const budget = configurations ?? (isWeaker ? WEAKER : undefined);
  const work = answering(
    source,
    { ...question, initial: start },
    budget === undefined ? {} : { configurations: budget },
  );
  const began = performance.now();
  const {
    history,
    choice: checker,
    ...checkState
  } = await withProgress(work, signal, (steps) => progress({ part: 'checking', steps }));
  return {
    ...history,
    format: source.format,
    source,
    question,
    model: checker.workload ?? checker.model.name,
    models: MODEL_NAMES,
    consistency: checker.consistency,
    promises: checker.workload === null ? consistenciesOf(checker.model) : CONSISTENCY_MODELS,
    initial,
    ...checkState,
    milliseconds: performance.now() - began,
  };
}

/** Checks a history again. Omitted options keep their previous values if the model supports them. */
export function checkOpenedHistory(
  opened: OpenedHistory,
  question: HistoryQuestion,
  signal: AbortSignal,
  progress: (progress: HistoryProgress) => void,
): Promise<OpenedHistory> {
  const { model, consistency, initial, transactions } = opened;
  const isTransactional = WORKLOADS.some((workload) => workload === (question.model ?? model));
  const isSameModel = (question.model ?? model) === model;
  // An invariant belongs to its model, and lists have no initial value.
  const isShared = isTransactional
    ? question.model !== 'list-append' || initial === ''
    : CONSISTENCIES.some((one) => one === consistency);
  const keepsCheck = isShared && isTransactional === (transactions !== null);
  const kept = isSameModel ? {} : keepsCheck ? { consistency } : { consistency: undefined, initial: '' };
  const returns = isSameModel ? {} : { returns: undefined };
  return checkHistory(opened.source, { ...opened.question, ...kept, ...returns, ...question }, signal, progress);
}

/** Reports the progress that the work yields. Throws the signal's reason if it is aborted. */
async function withProgress<T>(
  work: Generator<number, T>,
  signal: AbortSignal,
  progress: (done: number) => void,
): Promise<T> {
  const pause = slices();
  let next = work.next();
  for (; next.done !== true; next = work.next()) {
    const done = next.value;
    await pause(() => progress(done));
    signal.throwIfAborted();
  }
  await yieldToEventLoop(); // Processing the result also takes time.
  return next.value;
}
