/** The requests: charts under a steady load, and otherwise a list of the latest ones. */
import type { ChartsPanel } from '#model/panels/charts.ts';
import type { TablePanel } from '#model/panels/panels.ts';
import type { Moment } from '#model/world.ts';
import { tablePanel } from '#protocols/shared/kit/view/panels.ts';
import type { StoreViewStrings } from '#protocols/store/strings/view.ts';
import { storeCommands } from '#protocols/store/text/requests.ts';
import { runLogOf, type EndedRequest } from './run-log.ts';

/** The width of a column, and the shortest and longest time shown, for a whole run and for an opened second. */
const CHART_MS = {
  run: { step: 500, shortest: 6_000, longest: 20_000 },
  second: { step: 25, shortest: 1_000, longest: 1_000 },
} as const;
const LISTED_REQUESTS = 5;

export function trafficPanel({ world }: Moment, run: readonly Moment[], { traffic }: StoreViewStrings): ChartsPanel {
  const { requests, marks } = runLogOf(run);
  const start = run[0]?.world.now ?? 0;
  const { step, shortest, longest } = CHART_MS[start > 0 ? 'second' : 'run'];
  const end = Math.floor(world.now / step) * step;
  const from = Math.max(start, end - longest);
  const columns = Array.from({ length: Math.max(0, (end - from) / step) + 1 }, (): EndedRequest[] => []);
  for (let i = requests.length - 1; i >= 0 && requests[i]!.at >= from; i--)
    if (requests[i]!.seq <= world.seq) columns[Math.floor((requests[i]!.at - from) / step)]?.push(requests[i]!);
  // The last column is incomplete, so its rate would look like a drop.
  const rates = (isOk: boolean) =>
    columns
      .slice(0, -1)
      .map((column) => (1_000 * column.filter(({ outcome }) => (outcome === 'ok') === isOk).length) / step);
  const latencies = columns.map((column) => column.map(({ latency }) => latency).toSorted((a, b) => a - b));
  const throughput = [
    { label: traffic.ok, tone: 'good', stroke: 'area', values: rates(true) },
    { label: traffic.failed, tone: 'bad', values: rates(false) },
  ] as const;
  const latency = [
    { label: traffic.slowest, tone: 'warn', values: latencies.map((sorted) => sorted.at(-1) ?? null) },
    { label: traffic.median, tone: 'accent', values: latencies.map((sorted) => sorted[sorted.length >> 1] ?? null) },
  ] as const;
  return {
    type: 'charts',
    id: 'traffic',
    title: traffic.title,
    from,
    to: Math.max(end + step, from + shortest),
    step,
    marks: marks.filter(({ seq, at }) => seq <= world.seq && at >= from),
    charts: [
      { type: 'lines', title: traffic.throughput, unit: traffic.perSecond, series: throughput },
      { type: 'lines', title: traffic.latency, unit: traffic.millis, series: latency },
    ],
  };
}

export function requestsPanel({ world }: Moment, run: readonly Moment[], strings: StoreViewStrings): TablePanel {
  const { begun, byId } = runLogOf(run);
  const latest = begun.filter(({ seq }) => seq <= world.seq).slice(-LISTED_REQUESTS);
  const rows = latest.map(({ id, command, at }) => {
    const ended = byId.get(id);
    const end = ended !== undefined && ended.seq <= world.seq ? ended : null;
    const mood = end === null || end.outcome === 'ok' ? 'plain' : 'warn';
    const outcome = { text: end === null ? strings.inProgress : strings.outcomes[end.outcome], mood } as const;
    const text = storeCommands.print(command);
    return { node: null, cells: [id, { text, code: true }, outcome, strings.ms(end?.latency ?? world.now - at)] };
  });
  return tablePanel(strings, 'requests', ['request', 'command', 'outcome', 'latency'], rows);
}
