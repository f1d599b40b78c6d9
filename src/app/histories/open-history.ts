/**
 * A history from a file: read and checked a slice at a time, so that the page stays responsive. Fetched when it is
 * needed: it brings the readers and the checker.
 */
import type { HistoryEvent } from '#checks/histories/event.ts';
import { initialValue } from '#checks/histories/initial.ts';
import { chooseChecker, type CheckerChoice, type Promised } from '#checks/histories/choose-checker.ts';
import { MODEL_NAMES } from '#checks/histories/model-for.ts';
import { readingHistory, type HistoryFormat, type ReadHistory } from '#checks/histories/read.ts';
import { checking } from '#checks/linearizability/check.ts';
import { CONSISTENCIES, type Consistency, type HistoryCheckResult } from '#checks/linearizability/result.ts';
import { checkingConsistency } from '#checks/linearizability/weaker.ts';
import { checkingTransactions, type TransactionCheckResult } from '#checks/transactions/check.ts';
import { CONSISTENCY_MODELS, type ConsistencyModel } from '#checks/transactions/consistency-models.ts';
import { WORKLOADS } from '#checks/transactions/workload.ts';
import { yieldToEventLoop } from '#hosts/event-loop.ts';

/** What is asked of a history; absent: what it is most likely about, the strongest promise, as many configurations as fit. */
export interface HistoryQuestion {
  /** One of `models`. */
  readonly model?: string;
  readonly consistency?: Promised;
  /** What the object holds before the first operation, as EDN or JSON; '': what the model begins with. */
  readonly initial?: string;
  /** After which the answer is 'unknown'. */
  readonly configurations?: number;
}

/** `share`: from 0 to 1; `steps`: configurations so far. */
export type HistoryProgress =
  | { readonly part: 'reading'; readonly share: number }
  | { readonly part: 'checking'; readonly steps: number };

export interface OpenedHistory extends ReadHistory {
  readonly model: string;
  /** By which it may be checked instead. */
  readonly models: readonly string[];
  readonly consistency: Promised;
  /** By which it may be checked instead. */
  readonly promises: readonly Promised[];
  /** As it was typed. */
  readonly initial: string;
  readonly checkResult: HistoryCheckResult;
  /** What was found, where the operations are transactions; null: they are not. */
  readonly transactions: TransactionCheckResult | null;
  /** Real ms that the checker was at work. */
  readonly milliseconds: number;
}

export type { Consistency, ConsistencyModel };

/** Longest stretch of work before the page gets its turn, real ms. */
const SLICE = 12;
/** Of a weaker promise, where nobody says how many: a search without a bound in sight. */
const WEAKER = 20_000;

/** Reads a text and checks it. Rejects with a TextError where the text or the question is bad, and with the signal's reason. */
export async function openHistory(
  text: string,
  question: HistoryQuestion & { readonly format?: HistoryFormat },
  signal: AbortSignal,
  progress: (progress: HistoryProgress) => void,
): Promise<OpenedHistory> {
  const read = await inTurns(readingHistory(text, question.format), new Turns(signal), (characters) =>
    progress({ part: 'reading', share: Math.min(1, characters / text.length) }),
  );
  return checkHistory(read, question, signal, progress);
}

/** Checks a history that is read. Rejects like `openHistory`. */
export async function checkHistory(
  { format, events, lines }: ReadHistory,
  question: HistoryQuestion,
  signal: AbortSignal,
  progress: (progress: HistoryProgress) => void,
): Promise<OpenedHistory> {
  const { initial = '' } = question;
  const start = initial.trim() === '' ? undefined : initialValue(initial);
  const checker = chooseChecker(events, question.model, question.consistency, start);
  const began = performance.now();
  const checkState = await inTurns(checkInSteps(events, checker, question), new Turns(signal), (steps) =>
    progress({ part: 'checking', steps }),
  );
  return {
    format,
    events,
    ...(lines === undefined ? {} : { lines }),
    model: checker.workload ?? checker.model.name,
    models: MODEL_NAMES,
    consistency: checker.consistency,
    promises: checker.workload === null ? CONSISTENCIES : CONSISTENCY_MODELS,
    initial,
    ...checkState,
    milliseconds: performance.now() - began,
  };
}

/** Checks it again; what the question leaves open stays as it was, as far as the model knows it. */
export function checkOpenedHistory(
  opened: OpenedHistory,
  question: HistoryQuestion,
  signal: AbortSignal,
  progress: (progress: HistoryProgress) => void,
): Promise<OpenedHistory> {
  const { model, consistency, initial, transactions } = opened;
  const isTransactional = WORKLOADS.some((workload) => workload === (question.model ?? model));
  const kept = isTransactional === (transactions !== null) ? { consistency, initial } : {};
  return checkHistory(opened, { model, ...kept, ...question }, signal, progress);
}

type CheckOutcome = Pick<OpenedHistory, 'checkResult' | 'transactions'>;

/** Of a weaker promise there is a verdict and no more. */
function* checkInSteps(
  events: readonly HistoryEvent[],
  { model, workload, consistency }: CheckerChoice,
  { configurations }: HistoryQuestion,
): Generator<number, CheckOutcome> {
  if (workload !== null) return yield* checkTransactionsInSteps(checkingTransactions(events, workload, consistency));
  if (consistency === 'linearizable')
    return {
      checkResult: yield* checking(events, model, configurations === undefined ? {} : { configurations }),
      transactions: null,
    };
  const { operations } = yield* checking(events, model, { configurations: 0 });
  const verdict = yield* checkingConsistency(events, model, consistency, { configurations: configurations ?? WEAKER });
  return { checkResult: { verdict, operations, order: null, firstBad: null, steps: 0 }, transactions: null };
}

/** Each transaction is an operation. */
function* checkTransactionsInSteps(work: Generator<void, TransactionCheckResult>): Generator<number, CheckOutcome> {
  for (let next = work.next(); ; next = work.next()) {
    if (next.done !== true) {
      yield 0;
      continue;
    }
    const { verdict, transactions } = next.value;
    const operations = transactions.map(({ process, value, call, return: end }) => ({
      process,
      f: 'txn',
      value,
      call,
      return: end,
    }));
    return { checkResult: { verdict, operations, order: null, firstBad: null, steps: 0 }, transactions: next.value };
  }
}

/** Does work piece by piece, so that the page can respond in between; reports how far it is. */
async function inTurns<T>(work: Generator<number, T>, turns: Turns, progress: (done: number) => void): Promise<T> {
  for (let next = work.next(); ; next = work.next()) {
    if (next.done === true) {
      await yieldToEventLoop(); // What is made of it takes its own time.
      return next.value;
    }
    if (await turns.next()) progress(next.value);
  }
}

/** Gives the page its turn when it is due. */
class Turns {
  private readonly signal: AbortSignal;
  private deadline = performance.now() + SLICE;

  constructor(signal: AbortSignal) {
    this.signal = signal;
  }

  /** True if the page had its turn. Throws the signal's reason. */
  async next(): Promise<boolean> {
    this.signal.throwIfAborted();
    if (performance.now() < this.deadline) return false;
    await yieldToEventLoop();
    this.signal.throwIfAborted();
    this.deadline = performance.now() + SLICE;
    return true;
  }
}
