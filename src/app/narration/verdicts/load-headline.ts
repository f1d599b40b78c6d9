/** Gathers the facts for the headline of a measured run, for the page, the command line and the library. */
import { propertyTitle } from '#app/plugins/property-strings.ts';
import type { Language } from '#model/language.ts';
import type { LoadHeadline, WrongCount } from '#model/load/load-headline.ts';
import { BUCKET_MS, type Bucket, type LoadSummary, type Report, type WrongAnswers } from '#model/load/load.ts';
import { NO_OUTAGES, type Outage } from '#model/load/outage.ts';
import { pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import { sentenceIn } from '#model/sentence.ts';
import { SETTING_KEYS } from '#model/setting-names.ts';
import { stuckRequests } from '#model/load/stuck-requests.ts';
import type { Scenario } from '#model/trace.ts';
import { conditionText, describeOutcome } from './outcome.ts';

const LOST_WRITES = 'AcknowledgedWritesSurvive';
const LONG_BACKLOG = 20;

const offeredBy = ({ loop, rate, varies }: LoadSummary): number | null =>
  loop === 'closed' || varies || rate === 0 ? null : rate;

function waitingIn(run: Parameters<typeof stuckRequests>[0], outages: readonly Outage[], isBacklogged = false): number {
  return isBacklogged || outages.some(({ isOngoing }) => isOngoing) ? run.open : stuckRequests(run);
}

/** A plugin lists its most important properties first. */
function countWrong(
  plugin: ProtocolPlugin,
  counts: WrongAnswers['byProperty'] | undefined,
  results: Report['properties'],
  language: Language,
): readonly WrongCount[] | null {
  if (counts === undefined) return null;
  return plugin.properties.flatMap(({ name: property }) => {
    const count = counts[property] ?? 0;
    if (count === 0) return [];
    const exemption = results.find(({ name }) => name === property)?.exemption ?? null;
    return { property, count, condition: exemption && conditionText(plugin, language, exemption) };
  });
}

export function headlineOfReport(
  general: ProtocolPlugin,
  scenario: Scenario,
  report: Report,
  language: Language,
  names = SETTING_KEYS,
): LoadHeadline {
  const plugin = pluginFor(general, scenario);
  const measurable = plugin.measurable!;
  const { properties, wrongAnswers, outages, backlog, openGrowing } = report;
  // The headline counts the failed requests, while the checker only names the first.
  const checked = properties.filter(
    ({ name, state }) => name !== 'RequestsSucceed' || state !== 'failed-not-guaranteed',
  );
  const { state, worst, text: verdict } = describeOutcome(plugin, language, checked);
  const findings = measurable.explain?.(scenario, report) ?? [];
  const cause = findings.find(({ isWarning }) => !isWarning);
  const bottleneck = measurable.bottleneck?.(scenario, report);
  // In a steady overload, the latency is so high that it explains any number of open requests.
  const isQueueing =
    report.ok + report.open < report.begun && backlog.queued >= Math.max(LONG_BACKLOG, report.open / 2);
  const headline = measurable.writer[language].headline({
    ...report,
    ...report.course,
    marks: report.marks.filter((mark) => mark.kind === 'plan'),
    clients: scenario.clients,
    isLoadSteady: !report.load.varies,
    offered: offeredBy(report.load),
    waiting: waitingIn(report, outages, backlog.growing || openGrowing || isQueueing),
    overload: measurable.overload?.(scenario, report),
    isCutShort: report.stopped !== null,
    wrong: countWrong(plugin, wrongAnswers?.byProperty, properties, language),
    restoredWrites: (wrongAnswers?.byProperty[LOST_WRITES] ?? 0) - (wrongAnswers?.missingWrites ?? 0),
    violation:
      state === 'violated' ? { property: worst!.name, title: propertyTitle(plugin, language, worst!.name) } : null,
    explanation: cause === undefined ? null : sentenceIn(cause.text, language, names),
  });
  const reasons = [...(bottleneck ? [bottleneck] : []), ...findings].map(({ text }) =>
    sentenceIn(text, language, names),
  );
  const isMisleading = worst === null && checked.length < properties.length;
  return { ...headline, why: [...headline.why, ...reasons, ...(isMisleading ? [] : [verdict])] };
}

export function outagesSoFar(
  { measurable }: ProtocolPlugin,
  scenario: Scenario,
  buckets: readonly Bucket[],
): readonly Outage[] {
  const log = buckets.findLast(({ outageLog }) => outageLog !== undefined)?.outageLog ?? NO_OUTAGES;
  return measurable!.watchOutages?.(scenario).list(log, buckets.length * BUCKET_MS) ?? [];
}
