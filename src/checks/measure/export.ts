/** Measured runs as CSV and JSON. The column and field names are data, so they are not translated. */
import { summarise } from '#model/load/histogram.ts';
import { meanParts } from '#model/load/latency-parts.ts';
import type { Bucket, Counts, LatencySummary, Mark, Measurable, Report, SweepPoint } from '#model/load/load.ts';
import { print, printPlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';

type Cell = string | number | boolean | null | undefined;

/** Quotes text as in RFC 4180. An apostrophe keeps a spreadsheet from reading the text as a formula. */
export function csvCell(cell: Cell): string {
  if (typeof cell !== 'string') return String(cell ?? '');
  const text = /^\s*[=+\-@＝＋－＠]|^[\t\r\n]/.test(cell) ? `'${cell}` : cell;
  // Some spreadsheets split at semicolons or tabs and ignore the quotes, which would start a new cell there.
  const guarded = text.replace(/([;\t\r\n][\s"]*)(?=[=+\-@＝＋－＠])/g, "$1'");
  return /[",;\t\r\n]/.test(guarded) ? `"${guarded.replaceAll('"', '""')}"` : guarded;
}

export function csv(rows: readonly (readonly Cell[])[]): string {
  return rows.map((row) => `${row.map(csvCell).join()}\r\n`).join('');
}

const COUNTS = ['begun', 'sent', 'ok', 'refused', 'failed', 'unknown', 'open'] as const;
export const CHECKED_COUNTS = ['begun', 'sent', 'ok', 'refused', 'unknown', 'errorResponses', 'open'] as const;
const FIGURES = ['mean', 'p50', 'p95', 'p99', 'max'] as const;
export const FIGURE_COLUMNS = FIGURES.map((figure) => `${figure}_ms`);

export const figuresOf = (latency: LatencySummary | null) => FIGURES.map((figure) => latency?.[figure]);

/**
 * The counts of a system whose responses are checked. An error response does not say whether a write was applied, so the
 * checks treat it like a timeout, and so do these counts.
 */
export function withErrorsAsUnknown<T extends Pick<Counts, 'failed' | 'unknown'>>({ failed, ...others }: T) {
  return { ...others, unknown: others.unknown + failed, errorResponses: failed };
}

const HEALTH_CHANGES = {
  ejected: (server: string) => `ejects ${server}`,
  'marked-down': (server: string) => `marks ${server} down`,
  back: (server: string) => `uses ${server} again`,
};

export function markText(mark: Mark): string {
  switch (mark.kind) {
    case 'plan':
      return `${print(mark.choice)}${mark.skipped ? ' (skipped)' : ''}`;
    case 'leader':
      return `leader ${mark.node}`;
    case 'health':
      return `${mark.node} ${HEALTH_CHANGES[mark.change](mark.server)}`;
    case 'error':
      return `error ${mark.node}: ${mark.error}`;
    case 'ignored':
      return `ignored ${mark.node}: ${mark.note}`;
    case 'property':
      return `${mark.guaranteed ? 'violated' : 'failed'} ${mark.property}`;
  }
}

/** One row per bucket, with a column such as `s1.queue` for each gauge. `isChecked`: see `withErrorsAsUnknown`. */
export function bucketsCsv(buckets: readonly Bucket[], isChecked = false): string {
  const columns = new Map<string, readonly [node: string, name: string]>();
  for (const { gauges } of buckets)
    for (const node in gauges) for (const name in gauges[node]) columns.set(`${node}.${name}`, [node, name]);
  const rows = buckets.map((bucket) => [
    bucket.at,
    ...(isChecked
      ? CHECKED_COUNTS.map((count) => withErrorsAsUnknown(bucket)[count])
      : COUNTS.map((count) => bucket[count])),
    ...figuresOf(summarise(bucket.latency)),
    summarise(bucket.intendedLatency)?.p99,
    ...[...columns.values()].map(([node, name]) => bucket.gauges[node]?.[name]),
    bucket.marks.map(markText).join(' | '),
  ]);
  const counts = isChecked ? CHECKED_COUNTS : COUNTS;
  return csv([['time_ms', ...counts, ...FIGURE_COLUMNS, 'intended_p99_ms', ...columns.keys(), 'events'], ...rows]);
}

export function sweepCsv(points: readonly SweepPoint[]): string {
  const rows = points.map((one) => [one.rate, one.throughput, ...figuresOf(one.latency), one.errors, one.overloaded]);
  return csv([['rate', 'throughput', ...FIGURE_COLUMNS, 'errors', 'overloaded'], ...rows]);
}

/** The fields that the page's export, the command line and the library have in common. */
export function reportFields(
  scenario: Scenario,
  { properties, marks, histogram, wrongAnswers: _, holdUps: _holdUps, course: _course, ...report }: Report,
) {
  return {
    protocol: scenario.protocol,
    seed: scenario.seed,
    ...report,
    marks: marks.map((mark) => ({ at: mark.at, kind: mark.kind, text: markText(mark) })),
    properties: Object.fromEntries(properties.map(({ name, state }) => [name, state])),
    histogram: histogram.values.map((latency, index) => [latency, histogram.counts[index]!] as const),
  };
}

/** `causes` is undefined for a plugin that does not explain its runs. */
export function findingFields(measurable: Measurable, scenario: Scenario, report: Report) {
  const findings = measurable.explain?.(scenario, report);
  return {
    causes: findings?.flatMap(({ kind, isWarning, text }) => (isWarning ? [] : [{ kind, text: text.en }])),
    warnings: findings?.flatMap(({ isWarning, text }) => (isWarning ? [text.en] : [])) ?? [],
  };
}

export function wrongAnswerFields({ wrongAnswers }: Report) {
  const { total, byProperty, missingWrites } = wrongAnswers!;
  return { wrongAnswers: total, wrongAnswersByProperty: byProperty, missingWrites };
}

export function bucketFields({ outageLog: _, unserved: _unserved, ...bucket }: Bucket) {
  const { latency, intendedLatency, partTotals, holdUps: _holdUps, marks: _marks, frame: _frame, ...others } = bucket;
  const parts = partTotals && { latencyParts: meanParts([bucket]) };
  return { ...others, latency: summarise(latency), intendedLatency: summarise(intendedLatency), ...parts };
}

/** The report with everything that is needed to repeat the run. */
export function reportJson(scenario: Scenario, report: Report, buckets?: readonly Bucket[], link?: string): string {
  const { servers, clients, network, config: settings, off, plan } = scenario;
  const setup = { servers, clients, network, settings, off, plan: printPlan(plan) };
  const [fields, rows] = [reportFields(scenario, report), buckets?.map(bucketFields)];
  const document =
    report.wrongAnswers === undefined
      ? { ...fields, link, setup, buckets: rows }
      : {
          ...withErrorsAsUnknown(fields),
          ...wrongAnswerFields(report),
          link,
          setup,
          buckets: rows?.map(withErrorsAsUnknown),
        };
  return `${JSON.stringify(document, null, 2)}\n`;
}
