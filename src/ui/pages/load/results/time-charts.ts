/** Builds the data of the charts from measurements. */
import { columnsOf, columnWidth, type Column } from '#app/tool-pages/load/columns.ts';
import { errorsLabel, outagesOf } from '#app/tool-pages/load/chart-labels.ts';
import { isRunning, type Measurement } from '#app/tool-pages/load/measurements.ts';
import { partNames, wrongCountsOf } from '#app/tool-pages/load/results.ts';
import { wrongAnswersBefore } from '#app/tool-pages/load/second-summary.ts';
import type { Chart, Series, StackChart, TimeCharts } from '#model/panels/charts.ts';
import { percentile } from '#model/load/histogram.ts';
import type { Language } from '#model/language.ts';
import { LATENCY_PARTS, meanParts } from '#model/load/latency-parts.ts';
import { BUCKET_MS, type Mark } from '#model/load/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { loadPageStrings } from '#ui/pages/load/strings/en.ts';
import { serverTone } from '#app/plugins/epoch-colours.ts';
import { firstElections, markOf, notableMarks } from './marks.ts';

/** Bins of about 20% for the heat map. Their edges are whole milliseconds, as latencies are. */
const EDGES = [...new Set(Array.from({ length: 85 }, (_, index) => Math.round(1.2 ** index)))];

export function columnsIn(measurement: Measurement): readonly Column[] {
  const width = columnWidth(measurement.spec.duration);
  // The first column is drawn before it is complete, so that the chart starts at once.
  return columnsOf(measurement.items, width, !isRunning(measurement) || measurement.items.length * BUCKET_MS < width);
}

function heatCounts({ latency: { values, counts } }: Column): readonly number[] {
  const bins: number[] = [];
  let bin = 0;
  values.forEach((value, index) => {
    while (EDGES[bin + 1]! <= value) bin += 1;
    bins[bin] = (bins[bin] ?? 0) + counts[index]!;
  });
  return Array.from(bins, (count) => count ?? 0);
}

/** The number of wrong answers in each column. */
function wrongAnswerCharts(plugin: ProtocolPlugin, measurement: Measurement, language: Language): readonly Chart[] {
  const size = columnWidth(measurement.spec.duration) / BUCKET_MS;
  const series = wrongCountsOf(plugin, measurement, language)
    .map(({ property, title, count }, index) => {
      const before = (column: number) => wrongAnswersBefore(measurement.items, column * size, property);
      const values = count === 0 ? [] : columnsIn(measurement).map((_, column) => before(column + 1) - before(column));
      return {
        label: title,
        tone: index === 0 ? 'warn' : index === 1 ? 'bad' : index,
        stroke: 'bursts',
        values,
      } as const;
    })
    .filter(({ values }) => values.length > 0);
  return [{ type: 'lines', title: loadPageStrings[language].charts.wrong, unit: '', series }];
}

type TitledRun = { readonly title: string; readonly measurement: Measurement };

/** The parts of the mean latency, in one chart per run. The charts share their scale, and leave out the parts that no run has. */
function partCharts(runs: readonly TitledRun[], language: Language): readonly StackChart[] {
  const all = runs.map(({ title, measurement }) => {
    const { items, spec, result } = measurement;
    const means = result?.latencyParts ?? meanParts(items.slice(spec.warmUp / BUCKET_MS));
    const columns = columnsIn(measurement);
    const warm = columns.slice(Math.floor(spec.warmUp / columnWidth(spec.duration)));
    return {
      title,
      means,
      columns,
      highest: Math.max(0, ...warm.map(({ latency: { sum, count } }) => sum / (count || 1))),
    };
  });
  const used = LATENCY_PARTS.filter((part) =>
    all.some(({ columns }) => columns.some(({ parts }) => (parts?.[part] ?? 0) > 0)),
  );
  return all.map(({ title, means, columns }) => ({
    type: 'stack',
    title,
    unit: '',
    maxMean: Math.max(...all.map((run) => used.reduce((sum, part) => sum + (run.means?.[part] ?? 0), 0))),
    max: Math.max(...all.map(({ highest }) => highest)),
    layers: used.map((part) => ({
      label: partNames(language)[part],
      texture: LATENCY_PARTS.indexOf(part),
      mean: means && roundPart(means[part]),
      values: columns.map(({ parts }) => parts && roundPart(parts[part])),
    })),
  }));
}

const roundPart = (ms: number): number => Math.round(ms * 100) / 100;

/**
 * The plan's lines are marked before the run reaches them, so that the charts do not move when it does. A brief axis leaves
 * out elections and allowed failures.
 */
export function axisOf(
  plugin: ProtocolPlugin,
  measurement: Measurement,
  language: Language,
  isBrief: boolean,
): Omit<TimeCharts, 'charts'> {
  const { spec, items } = measurement;
  const reached = items
    .flatMap(({ marks }) => marks)
    .filter((mark) => !isBrief || (mark.kind === 'property' ? mark.guaranteed : mark.kind !== 'leader'));
  const ahead = spec.scenario.plan
    .filter(([at]) => at >= items.length * BUCKET_MS && at <= spec.duration)
    .map(([at, choice]): Mark => ({ at, kind: 'plan', choice, skipped: false }));
  const marks = notableMarks([...reached, ...ahead], firstElections(plugin, measurement, language)).map((mark) =>
    markOf(mark, plugin, measurement, language),
  );
  const bands = outagesOf(plugin, measurement, language);
  return { from: 0, to: spec.duration, step: columnWidth(spec.duration), warmUp: spec.warmUp, marks, bands };
}

/** An entry of the chart's menu. Only the chosen one is built. */
interface ChartChoice {
  readonly id: string;
  readonly title: string;
  readonly build: () => readonly Chart[];
}

function lines(id: string, title: string, series: () => readonly Series[]): ChartChoice {
  const axis = id === 'latency' ? ({ unit: 'ms', scale: 'log' } as const) : { unit: '' };
  return { id, title, build: () => [{ type: 'lines', title, ...axis, series: series() }] };
}

function partsChoice(runs: readonly TitledRun[], language: Language): readonly ChartChoice[] {
  const hasParts = runs.some(({ measurement }) => columnsIn(measurement).some(({ parts }) => parts !== null));
  const title = loadPageStrings[language].charts.parts;
  return hasParts ? [{ id: 'parts', title, build: () => partCharts(runs, language) }] : [];
}

/** Throughput comes first and latency second, here and in `chartsOfAllRuns`. */
export function chartsOfRun(
  plugin: ProtocolPlugin,
  measurement: Measurement,
  language: Language,
): readonly ChartChoice[] {
  const strings = loadPageStrings[language].charts;
  const columns = columnsIn(measurement);
  const line = (
    label: string,
    tone: Series['tone'],
    read: (column: Column) => number | null,
    stroke?: Series['stroke'],
  ): Series => ({ label, tone, values: columns.map(read), ...(stroke && { stroke }) });
  const perServer = (read: (node: { busy: number; queue: number }) => number) =>
    measurement.spec.scenario.servers
      .filter((id) => columns.some(({ nodes }) => nodes.has(id)))
      .map((id, index) => line(id, serverTone(index), ({ nodes }) => (nodes.has(id) ? read(nodes.get(id)!) : null)));
  const startsLate = columns.some(({ latency, intendedLatency }) => latency.sum !== intendedLatency.sum);
  const outcomes = (): readonly Series[] => [
    line(strings.ok, 'good', ({ ok }) => ok, 'area'),
    { ...line(strings.errors, 'bad', ({ errors }) => errors, 'bursts'), note: errorsLabel(measurement, language) },
  ];
  const wrong = { id: 'wrong', title: strings.wrong, build: () => wrongAnswerCharts(plugin, measurement, language) };
  return [
    lines('requests', strings.requests, outcomes),
    lines('latency', strings.latency, () => [
      line('p50', 'accent', ({ latency }) => percentile(latency, 50)),
      line('p95', 5, ({ latency }) => percentile(latency, 95), 'dashed'),
      line('p99', 2, ({ latency }) => percentile(latency, 99)),
      ...(startsLate ? [line(strings.intended, 'bad', (one) => percentile(one.intendedLatency, 99), 'dotted')] : []),
    ]),
    lines('offered', strings.offeredAndSent, () => [
      ...outcomes(),
      line(strings.offered, 'plain', ({ offered }) => offered, 'dashed'),
      line(strings.sent, 'warn', ({ sent }) => sent, 'dotted'),
    ]),
    ...(wrongAnswersBefore(measurement.items, Infinity) > 0 ? [wrong] : []),
    ...partsChoice([{ title: strings.parts, measurement }], language),
    {
      id: 'heat',
      title: strings.heat,
      build: () => [{ type: 'heat', title: strings.heat, unit: 'ms', edges: EDGES, counts: columns.map(heatCounts) }],
    },
    {
      id: 'busy',
      title: strings.busy,
      build: () => [
        {
          type: 'rows',
          title: strings.busy,
          unit: '%',
          max: 100,
          rows: perServer(({ busy }) => Math.round(busy * 100)),
        },
      ],
    },
    lines('queues', strings.queues, () => perServer(({ queue }) => queue)),
  ];
}

/** One line per run. */
export function chartsOfAllRuns(runs: readonly TitledRun[], language: Language): readonly ChartChoice[] {
  const strings = loadPageStrings[language].charts;
  const series = (read: (column: Column) => number | null): readonly Series[] =>
    runs.map(({ title, measurement }, tone) => ({ label: title, tone, values: columnsIn(measurement).map(read) }));
  const titled = runs.map(({ title, measurement }) => ({ title: strings.partsOf(title), measurement }));
  return [
    lines('requests', strings.okByRun, () => series(({ ok }) => ok)),
    lines('latency', strings.p99ByRun, () => series(({ latency }) => percentile(latency, 99))),
    lines('errors', strings.errorsByRun, () => series(({ errors }) => errors)),
    ...partsChoice(titled, language),
  ];
}
