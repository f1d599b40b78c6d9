/** Summarises a run's outages and write times, for the command line and the library. */
import { describeCause } from '#app/play/summary/causes.ts';
import { describeAssumptions } from '#app/play/summary/cluster-text.ts';
import { describeRun, isServed, summaryMarkdown } from '#app/play/summary/run-summary.ts';
import { printRemark, type SavedRemark } from '#app/share/remark-lines.ts';
import { findsLostWrites } from '#checks/lost-writes.ts';
import { findPeriods } from '#checks/summary/periods.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler, scriptScheduler } from '#kernel/schedule.ts';
import { pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import type { Trace } from '#model/trace.ts';
import { LANGUAGE } from './input.ts';
import type { SummaryPeriod, SummaryResult } from './summary-types.ts';

/** What the checkers have found in the run. */
interface Verdicts {
  readonly lostWrites: readonly string[];
  readonly isViolated: boolean;
}

export function summariseTrace(
  general: ProtocolPlugin,
  { scenario, script, length }: Trace,
  { lostWrites, isViolated }: Verdicts,
  remarks: readonly SavedRemark[] = [],
): SummaryResult {
  const plugin = pluginFor(general, scenario);
  const moments = play(plugin.protocol, scenario, scriptScheduler(script, clockScheduler(scenario)), length);
  const run = findPeriods(plugin, scenario, moments);
  const findings = { lostWrites: findsLostWrites(plugin) ? lostWrites.length : null, isViolated };
  const summary = describeRun(scenario, run, findings, LANGUAGE);
  const periods = run.periods.map((period, index): SummaryPeriod => {
    const { actions: _, wait, ...figures } = period;
    return {
      ...figures,
      cause: describeCause(scenario, period, run.periods.slice(0, index), LANGUAGE),
      wait: wait && { client: wait.client, from: wait.from, to: wait.to, isServed: isServed(wait) },
    };
  });
  const markdown = summaryMarkdown(
    summary,
    describeAssumptions(plugin, scenario, LANGUAGE),
    remarks.map(printRemark),
    LANGUAGE,
  );
  return { headline: summary.headline, outages: run.outages, periods, markdown };
}
