/** The history that is open in a lab, the progress of parsing and checking it, and the result. */
import { createStore } from 'zustand/vanilla';
import { cachedPerObject } from '#base/maps.ts';
import { faultIntervals, type FaultInterval } from '#checks/histories/fault-intervals.ts';
import { CONSISTENCIES, type Consistency } from '#checks/linearizability/result.ts';
import { errorSentence, sentenceIn } from '#model/sentence.ts';
import type { Lab } from '#app/lab.ts';
import { draftsOf } from '#app/screen/drafts.ts';
import { yieldToEventLoop } from '#hosts/event-loop.ts';
import type { HistoryProgress, HistoryQuestion, OpenedHistory } from './open-history.ts';

export interface HistoryState {
  /** The file's name, or '' if no file has been opened. */
  readonly name: string;
  /** Null when idle. */
  readonly progress: HistoryProgress | null;
  /** The latest result. It stays visible while a new check runs. */
  readonly opened: OpenedHistory | null;
  /** The intervals during which faults were active. */
  readonly bands: readonly FaultInterval[];
  /** The error from the last attempt, if it failed. */
  readonly problem: string | null;
  /** Whether `problem` is about the initial value that the user typed. */
  readonly isInitialRefused: boolean;
  /** Aborts the work in progress. */
  readonly work: AbortController;
}

/** Each lab has its own history. */
export const historyOf = cachedPerObject((_lab: Lab) => createStore<HistoryState>(empty));

const empty = (): HistoryState => ({
  name: '',
  progress: null,
  opened: null,
  bands: [],
  problem: null,
  isInitialRefused: false,
  work: new AbortController(),
});

/** Shows a file as a history. Errors appear on the same page, and the current run is not affected. */
export async function showHistory(lab: Lab, text: string, name: string, question: HistoryQuestion = {}): Promise<void> {
  draftsOf(lab).setPasted('history', { text, name });
  draftsOf(lab).set('history question', question);
  historyOf(lab).setState({ name, progress: { part: 'reading', share: 0 }, opened: null, bands: [], problem: null });
  lab.openDialog({ type: 'history' });
  const { openHistory } = await import('./open-history.ts');
  await doing(lab, (signal, progress) => openHistory(text, question, signal, progress));
}

/** Opens and checks the history that was open before a reload. */
export async function restoreHistory(lab: Lab): Promise<void> {
  const kept = draftsOf(lab).get<{ readonly text: string; readonly name: string }>('history');
  if (kept === null || historyOf(lab).getState().name !== '') return;
  await showHistory(lab, kept.text, kept.name, draftsOf(lab).get('history question') ?? {});
}

/** Forgets the history, so that the page asks for another one. */
export function closeHistory(lab: Lab): void {
  historyOf(lab).getState().work.abort();
  historyOf(lab).setState(empty());
  draftsOf(lab).setPasted('history', null);
}

/** Checks the same history with a different model, consistency level or budget. */
export async function checkAgain(lab: Lab, question: HistoryQuestion): Promise<void> {
  const { opened } = historyOf(lab).getState();
  if (opened === null) return;
  const { checkOpenedHistory } = await import('./open-history.ts');
  await doing(lab, (signal, progress) => checkOpenedHistory(opened, question, signal, progress), 'initial' in question);
}

/** Removes the complaint about an initial value, once the user edits it. */
export function dismissInitialProblem(lab: Lab): void {
  const history = historyOf(lab);
  if (history.getState().isInitialRefused) history.setState({ problem: null, isInitialRefused: false });
}

/**
 * Limits for checking weaker consistency models automatically: the size of the history, and the budget for each model.
 */
const SMALL = { operations: 120, configurations: 4_000 } as const;

/**
 * For a small non-linearizable history, returns the verdict for each weaker model that can be decided quickly. Rejects
 * with the signal's reason.
 */
export async function weakerVerdicts(
  opened: OpenedHistory,
  signal: AbortSignal,
): Promise<readonly (readonly [Consistency, boolean])[]> {
  const { checkResult, consistency } = opened;
  if (
    consistency !== 'linearizable' ||
    checkResult.verdict !== false ||
    checkResult.operations.length > SMALL.operations
  )
    return [];
  const { checkOpenedHistory } = await import('./open-history.ts');
  const keyed = new Set(checkResult.operations.map(({ key }) => JSON.stringify(key))).size > 1;
  const verdicts: (readonly [Consistency, boolean])[] = [];
  for (const weaker of CONSISTENCIES.slice(1)) {
    if (weaker === 'per-key-sequential' && !keyed) continue;
    await yieldToEventLoop();
    const {
      checkResult: { verdict },
    } = await checkOpenedHistory(
      opened,
      { consistency: weaker, configurations: SMALL.configurations },
      signal,
      () => undefined,
    );
    if (verdict !== 'unknown') verdicts.push([weaker, verdict]);
  }
  signal.throwIfAborted();
  return verdicts;
}

/** Aborts the work in progress and keeps the previous result. */
export function stopChecking(lab: Lab): void {
  const history = historyOf(lab);
  history.getState().work.abort();
  history.setState({ progress: null });
}

/** Runs a task, aborting the previous one. */
async function doing(
  lab: Lab,
  task: (signal: AbortSignal, progress: (progress: HistoryProgress) => void) => Promise<OpenedHistory>,
  changesInitial = false,
): Promise<void> {
  const history = historyOf(lab);
  history.getState().work.abort();
  const work = new AbortController();
  history.setState({ work, isInitialRefused: false });
  try {
    const opened = await task(work.signal, (progress) => {
      if (!work.signal.aborted) history.setState({ progress });
    });
    if (work.signal.aborted) return;
    draftsOf(lab).set('history question', opened.question);
    history.setState({ opened, bands: faultIntervals(opened.events), progress: null, problem: null });
  } catch (error) {
    if (!work.signal.aborted)
      history.setState({
        progress: null,
        isInitialRefused: changesInitial,
        problem: sentenceIn(errorSentence(error), lab.store.getState().language),
      });
  }
}
