/** Measured runs as text. A latency is always shown with the loop, the warm-up and the errors, which it depends on. */
import { formatNumber } from '#base/english.ts';
import { measureStrings } from '#checks/measure/strings/strings.ts';
import { errorShare } from '#checks/measure/sweep.ts';
import { predict, theoryCurve } from '#checks/measure/theory.ts';
import { describeTraffic } from '#checks/measure/traffic-text.ts';
import { table } from '#cli/command.ts';
import { namesIn, stateCounts, unguaranteedLines } from '#cli/state-lines.ts';
import { measureEnglish as strings } from '#cli/strings/en-measure.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';
import type { MeasureResult, SweepPoint } from '#library/measure-types.ts';
import type { QueueModel } from '#model/load/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';

const texts = measureStrings[LANGUAGE];
const { heads } = strings;
/** The width of the first column, in characters. */
const WIDTH = 12;

/** What the results of all subjects have in common. */
type Result = Omit<MeasureResult, 'failed' | 'buckets'>;

export const headed = (head: string, text: string) => `${head.padEnd(WIDTH)}${text}\n`;
export const warningLines = (warnings: readonly string[]) =>
  [...new Set(warnings)].map((line) => headed(heads.warning, line));

export function title(
  { strings: own }: ProtocolPlugin,
  { seed, duration, warmUp }: Result,
  load: string,
  seeds = 1,
): string {
  return `${strings.title(own[LANGUAGE].name, load, texts.time(duration), warmUp === 0 ? null : texts.time(warmUp), seed, seeds)}\n`;
}

export function headlineLines({ headline }: Result): readonly string[] {
  return [headed(heads.result, headline.text), ...headline.lines.map((line) => headed('', line))];
}

export function violationLines(result: Result, prefix = ''): readonly string[] {
  return namesIn(result, 'violated').map((name) => {
    const { event, at, failure } = result.propertyDetails[name]!;
    return headed(cli.summary.heads.broken, `${prefix}${name}: ${cli.summary.violatedAt(event!, at!, failure!)}`);
  });
}

interface RunDocument extends MeasureResult {
  readonly names: { readonly [node: string]: string } | undefined;
  readonly link: string;
}

export function runText(plugin: ProtocolPlugin, result: RunDocument): string {
  return [
    title(plugin, result, texts.load(result.load)),
    ...headlineLines(result),
    headed(heads.requests, strings.requests(result)),
    ...trafficLines(result),
    ...figureLines(result),
    ...propertyLines(result),
    ...causeLines(result),
    ...warningLines(result.warnings),
    `\n${serverTable(result, result.names)}\n`,
    headed(heads.checksum, strings.checksum(result.checksum, result.events)),
    headed(cli.summary.heads.link, result.link),
  ].join('');
}

const labelOf = (node: string, names: RunDocument['names']): string =>
  names?.[node] === undefined || names[node] === node ? node : `${node} (${names[node]})`;

/** The time axis of a terminal has room for the first few changes only. */
const HEALTH_MARKS_SHOWN = 6;

function trafficLines({ traffic, marks, names }: RunDocument): readonly string[] {
  if (traffic === undefined) return [];
  const { responses, balancer, servers } = describeTraffic(traffic, LANGUAGE);
  const changes = marks.filter(({ kind }) => kind === 'health');
  const shown = changes.slice(0, HEALTH_MARKS_SHOWN).map(({ at, text }) => `${texts.time(at)} ${text}`);
  return [
    headed(heads.responses, responses),
    headed(heads.balancer, balancer),
    ...servers.map(([node, text]) => headed(heads.errors, `${labelOf(node, names)}: ${text}`)),
    ...(shown.length === 0 ? [] : [headed(heads.health, strings.health(shown, changes.length + traffic.unmarked))]),
  ];
}

function causeLines({ causes = [] }: Result, prefix = ''): readonly string[] {
  return causes.map(({ text }) => headed(heads.cause, `${prefix}${text}`));
}

export function figureLines(result: Result): readonly string[] {
  const { latency, intendedLatency } = result;
  const isLate = intendedLatency !== null && intendedLatency.mean !== latency!.mean;
  return [
    headed(heads.throughput, strings.throughput(result.throughput)),
    headed(heads.latency, latency === null ? strings.noLatency : strings.latency(latency, errorShare(result)!)),
    ...(isLate ? [headed(heads.intended, strings.intendedLatency(intendedLatency))] : []),
  ];
}

export function propertyLines(result: Result): readonly string[] {
  return [
    ...(result.outcome.state === 'violated' ? [] : [headed(cli.summary.heads.properties, stateCounts(result))]),
    ...violationLines(result),
    ...unguaranteedLines(result).map((line) => headed(cli.summary.heads.failed, line)),
  ];
}

export function serverTable({ nodes, duration, warmUp }: Result, names?: RunDocument['names']): string {
  const hasFailures = Object.values(nodes).some(({ failed = 0 }) => failed > 0);
  const rows = Object.entries(nodes).flatMap(
    ([node, { served, failed = 0, busyMs = 0, queue = 0, wasted = 0, rejected = 0 }]) =>
      served === undefined
        ? []
        : [
            [
              labelOf(node, names),
              strings.percent(busyMs / (duration - warmUp)),
              ...[served, wasted, rejected, queue, ...(hasFailures ? [failed] : [])].map(formatNumber),
            ],
          ],
  );
  return table([[...strings.serverHeads, ...(hasFailures ? [strings.failedHead] : [])], ...rows]);
}

export function pointCells({ throughput, errors, latency }: Omit<SweepPoint, 'values'>): readonly string[] {
  const latencies = (['mean', 'p50', 'p95', 'p99'] as const).map((figure) =>
    latency === null ? '–' : formatNumber(latency[figure]),
  );
  return [formatNumber(throughput), errors === null ? '–' : strings.percent(errors), ...latencies];
}

const figureCells = (result: Result) => pointCells({ ...result, errors: errorShare(result) });

/** The failures and warnings of one row of a table. */
function rowNotes(name: string, result: MeasureResult): readonly string[] {
  const failed = namesIn(result, 'failed-not-guaranteed');
  return [
    ...violationLines(result, `${name}: `),
    ...(failed.length === 0 ? [] : [headed(cli.summary.heads.failed, `${name}: ${strings.unguaranteed(failed)}`)]),
    ...causeLines(result, `${name}: `),
    ...warningLines(result.warnings.map((line) => `${name}: ${line}`)),
  ];
}

export function variantsText(
  plugin: ProtocolPlugin,
  runs: readonly (MeasureResult & { readonly variant: string })[],
  remarks: readonly string[],
): string {
  const loads = new Set(runs.map(({ load }) => texts.load(load)));
  return [
    title(plugin, runs[0]!, [...loads].join(strings.or)),
    table([[strings.variant, ...strings.figureHeads], ...runs.map((run) => [run.variant, ...figureCells(run)])]),
    ...runs.flatMap((run) => rowNotes(run.variant, run)),
    ...warningLines(remarks),
  ].join('');
}

export function sweepText(
  plugin: ProtocolPlugin,
  runs: readonly MeasureResult[],
  model: QueueModel | null,
  remarks: readonly string[],
): string {
  const predicted = (rate: number) => {
    const mean = model === null ? undefined : predict(model, rate)?.mean;
    return mean === undefined ? '–' : formatNumber(Math.round(mean * 100) / 100);
  };
  const rows = runs.map((run) => [formatNumber(run.load.rate), ...figureCells(run), predicted(run.load.rate)]);
  return [
    title(plugin, runs[0]!, strings.sweepLoad),
    table([[strings.rate, ...strings.figureHeads, strings.predicted], ...rows]),
    ...(model === null ? [] : [headed(heads.theory, theoryText(model))]),
    ...runs.flatMap((run) => rowNotes(`${run.load.rate}/s`, run)),
    ...warningLines(remarks),
  ].join('');
}

function theoryText(model: QueueModel): string {
  const verdict = texts.theory[model.caveats.length === 0 ? 'exact' : 'inexact'](theoryCurve(model).name);
  return [verdict, ...model.caveats.map((caveat) => texts.caveats[caveat])].join(' ');
}
