/** Summarises a branch for the page. */
import { lostAt } from '#app/narration/verdicts/verdict.ts';
import { violatedAt, type Branch } from '#app/run/branch.ts';
import { findsLostWrites } from '#checks/lost-writes.ts';
import { findPeriods, type RunPeriods } from '#checks/summary/periods.ts';
import type { Language } from '#model/language.ts';
import { describeRun, type RunSummary } from './run-summary.ts';

export type { Period } from '#checks/summary/periods.ts';

export interface SummarisedRun {
  readonly run: RunPeriods;
  readonly summary: RunSummary;
}

/** Covers the events up to `seq`. */
export function summariseBranch(branch: Branch, seq: number, language: Language): SummarisedRun {
  const { plugin, scenario, moments } = branch;
  const run = findPeriods(plugin, scenario, moments.slice(0, seq + 1));
  const lostWrites = findsLostWrites(plugin) ? lostAt(branch, seq).length : null;
  return { run, summary: describeRun(scenario, run, { lostWrites, isViolated: violatedAt(branch, seq) }, language) };
}
