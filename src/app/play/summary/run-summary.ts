/** The summary of a run in words: a headline, and a row for each period. The page and the Markdown show the same. */
import { conclusionStrings } from '#app/narration/rounds/strings/en-conclusion.ts';
import { roughDuration } from '#base/english.ts';
import { sum } from '#base/numbers.ts';
import { joinClauses, joinSentences, withFullStop } from '#base/prose.ts';
import { isOutage, type Period, type RunPeriods } from '#checks/summary/periods.ts';
import { lengthOf, type Wait } from '#checks/summary/waits.ts';
import type { Language } from '#model/language.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { describeCause } from './causes.ts';
import { bold, escapeMarkdown, markdownTable } from './markdown.ts';
import { summaryStrings } from './strings/en.ts';

/** This many outages in a row, which no fault has caused, share one row. */
const FEWEST_FOLDED_OUTAGES = 2;

/** What the checkers have found. */
export interface Findings {
  /** The number of acknowledged writes that are lost, or null if the lab cannot tell in this subject. */
  readonly lostWrites: number | null;
  readonly isViolated: boolean;
}

export interface SummaryRow {
  /** One period, or all those of a flapping leader. */
  readonly periods: readonly Period[];
  readonly from: string;
  readonly to: string;
  readonly cause: string;
  readonly leader: string;
  readonly writes: string;
  readonly writeTime: string;
  readonly isOutage: boolean;
}

export interface RunSummary {
  readonly headline: string;
  readonly details: string;
  /** False if the rows say nothing about a leader, or about whether writes were possible. */
  readonly hasLeader: boolean;
  readonly rows: readonly SummaryRow[];
}

export function isServed({ end }: Wait): boolean {
  return end === 'written' || end === 'read';
}

/** A run of a few seconds needs milliseconds to tell its periods apart. */
function formatClock(at: Millis, end: Millis): string {
  return end < 3_000 ? `${at} ms` : `${(at / 1_000).toFixed(1)} s`;
}

export function describeRun(scenario: Scenario, run: RunPeriods, findings: Findings, language: Language): RunSummary {
  const { periods } = run;
  const { details } = summaryStrings[language];
  const [headline, ...others] = describeService(run, language);
  const isChecked = findings.lostWrites !== null && (findings.lostWrites > 0 || run.writes > 0);
  const harm = [
    ...(isChecked ? [details.lost(findings.lostWrites)] : []),
    ...(findings.isViolated ? [details.violated] : []),
  ];
  // The first election needs no row of its own, unless it has not ended or something else happens in it.
  const shown = periods.filter((one) => one.writes !== 'starting' || one.actions.length > 0 || one === periods.at(-1));
  return {
    headline: headline!,
    details: joinSentences([...others, ...harm]),
    hasLeader: periods[0]?.writes !== 'unknown',
    rows: foldFlapping(shown).map((group) => describeRow(scenario, periods, group, language)),
  };
}

/** The headline, followed by further sentences. */
function describeService(
  { periods, outages, notableWaits, writes }: RunPeriods,
  language: Language,
): readonly string[] {
  const { headline, details } = summaryStrings[language];
  const { waited, writesStopped } = conclusionStrings[language];
  const longest = notableWaits.toSorted((a, b) => lengthOf(b) - lengthOf(a)).slice(0, 1);
  const waits = longest.map((wait) =>
    isServed(wait)
      ? waited(wait.client, notableWaits.length, lengthOf(wait))
      : details.unserved(wait.client, lengthOf(wait)),
  );
  const last = periods.at(-1);
  if (last === undefined || last.writes === 'unknown')
    return waits.length > 0 ? waits : [writes > 0 ? headline.noWait : headline.noWrites];
  if (last.writes === 'starting') return [headline.noLeader, ...waits];
  if (outages.length === 0) return [headline.neverStopped, ...waits];
  const ended = outages.filter(({ isOngoing }) => !isOngoing);
  const totalMs = sum(ended.map(lengthOf));
  if (!isOutage(last)) return [writesStopped(ended.length, totalMs), ...waits];
  const earlier = ended.length === 0 ? [] : [details.earlierOutages(ended.length, totalMs)];
  return [headline.stillStopped(formatClock(outages.at(-1)!.from, last.to)), ...earlier, ...waits];
}

/** Groups the periods by row. Those in which the servers keep replacing their leader form one. */
function foldFlapping(periods: readonly Period[]): readonly (readonly Period[])[] {
  const rows: (readonly Period[])[] = [];
  for (let index = 0; index < periods.length; index += rows.at(-1)!.length) {
    let end = index;
    while (periods[end]?.actions.length === 0) end += 1;
    const unprovoked = periods.slice(index, end);
    const flapping = unprovoked.slice(0, unprovoked.findLastIndex(isOutage) + 1);
    const isFolded = isOutage(periods[index]!) && flapping.filter(isOutage).length >= FEWEST_FOLDED_OUTAGES;
    rows.push(isFolded ? flapping : [periods[index]!]);
  }
  return rows;
}

/** The row for one period, or for those of a flapping leader. `all` are the periods of the run. */
export function describeRow(
  scenario: Scenario,
  all: readonly Period[],
  periods: readonly Period[],
  language: Language,
): SummaryRow {
  const { causes, leader, writes, writeTime } = summaryStrings[language];
  const [first, last] = [periods[0]!, periods.at(-1)!];
  const end = all.at(-1)!.to;
  const [wait] = periods.flatMap((one) => one.wait ?? []).toSorted((a, b) => lengthOf(b) - lengthOf(a));
  const waited =
    wait === undefined ? [] : [writeTime[isServed(wait) ? 'waited' : 'unserved'](wait.client, lengthOf(wait))];
  const row = { periods, from: formatClock(first.from, end), to: formatClock(last.to, end), isOutage: isOutage(first) };
  if (periods.length > 1) {
    const outages = periods.filter(isOutage);
    const stopped = writes.stoppedOften(outages.length, sum(outages.map(lengthOf)));
    const cause = causes.flapping(outages.length);
    return { ...row, cause, leader: leader.several, writes: stopped, writeTime: joinClauses(waited) };
  }
  const { writeMs, via } = first;
  const typical = writeMs === null ? [] : [via === null ? roughDuration(writeMs) : writeTime.through(writeMs, via)];
  return {
    ...row,
    cause: describeCause(scenario, first, all.slice(0, all.indexOf(first)), language),
    leader: first.leader ?? leader.none,
    writes: describeWrites(first, first === all.at(-1), language),
    writeTime: joinClauses([...typical, ...waited]),
  };
}

function describeWrites(period: Period, isLast: boolean, language: Language): string {
  const { writes } = summaryStrings[language];
  if (!isOutage(period)) return period.writes === 'starting' ? writes.starting : writes.possible;
  const stopped = isLast ? writes.stillStopped : writes.stopped(lengthOf(period));
  return period.writes === 'no-quorum' ? writes.withoutQuorum(stopped) : stopped;
}

/** `cluster` says what it is about, and `remarks` are lines such as `600ms: The leader dies.` */
export function summaryMarkdown(
  summary: RunSummary,
  cluster: string,
  remarks: readonly string[],
  language: Language,
): string {
  const { headings, method } = summaryStrings[language];
  const all = ['from', 'to', 'cause', 'leader', 'writes', 'writeTime'] as const;
  const columns = all.filter((column) => summary.hasLeader || (column !== 'leader' && column !== 'writes'));
  const rows = summary.rows.map((row) =>
    columns.map((column) => (column === 'writes' && row.isOutage ? bold(row.writes) : escapeMarkdown(row[column]))),
  );
  return [
    `${bold(summary.headline)} ${escapeMarkdown(summary.details)}`.trimEnd(),
    markdownTable(
      columns.map((column) => headings[column]),
      rows,
    ),
    ...(remarks.length === 0 ? [] : [remarks.map((remark) => `- ${escapeMarkdown(remark)}`).join('\n')]),
    joinSentences([withFullStop(escapeMarkdown(cluster)), method]),
  ].join('\n\n');
}
