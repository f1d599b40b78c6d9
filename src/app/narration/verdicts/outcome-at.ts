/** The state of every property, and the outcome, at one event of a branch. */
import type { Branch } from '#app/run/branch.ts';
import { checksAt, MAX_SEQUENTIAL_OPERATIONS } from '#checks/checked-run.ts';
import { PROMISES } from '#checks/properties.ts';
import { worstState, type HistoryResult, type PropertyResult } from '#checks/property-states.ts';
import { resultsOf } from '#checks/run-checks.ts';
import type { Language } from '#model/language.ts';
import type { PropertyState } from '#model/property.ts';
import { describeOutcome, type RunOutcome } from './outcome.ts';

export function outcomeAt(branch: Branch, seq: number, language: Language): RunOutcome {
  return describeOutcome(branch.plugin, language, resultsAt(branch, seq));
}

export function worstStateAt(runs: readonly { readonly branch: Branch; readonly cursor: number }[]): PropertyState {
  return worstState(runs.flatMap(({ branch, cursor }) => resultsAt(branch, cursor)));
}

export function resultsAt(branch: Branch, seq: number): readonly PropertyResult[] {
  const { moments, origin } = branch;
  const { world } = moments[seq]!;
  const verdicts = { linearizable: linearizabilityAt(branch, seq), sequential: () => sequentialityAt(branch, seq) };
  const isEnd = seq === moments.length - 1;
  return resultsOf(branch, checksAt(branch, seq), world, origin === undefined ? verdicts : null, { isEnd });
}

function linearizabilityAt({ plugin, monitors }: Branch, seq: number): HistoryResult {
  const monitor = monitors[seq]!;
  if (monitor === null) return 'unknown';
  const { wrong, lost, whole } = monitor;
  if (wrong === null) return lost === null || Array.isArray(whole) ? null : 'unknown';
  return { property: PROMISES.linearizable, seq: wrong.seq, params: {}, keys: plugin.spec!.touches?.(wrong.command) };
}

function sequentialityAt({ monitors, histories }: Branch, seq: number): HistoryResult {
  const { notSequential = 'unknown' } = monitors[seq] ?? {};
  if (typeof notSequential === 'number') return { property: PROMISES.sequential, seq: notSequential, params: {} };
  return histories[seq]!.operations.length > MAX_SEQUENTIAL_OPERATIONS ? 'unknown' : notSequential;
}
