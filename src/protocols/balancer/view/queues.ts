/** The main picture: the servers' queues, a sentence about them, and the request rates if there is a steady load. */
import { joinSentences } from '#base/prose.ts';
import type { TimeCharts } from '#model/panels/charts.ts';
import type { Statement } from '#model/panels/panels.ts';
import type { Millis } from '#model/protocol.ts';
import type { QueueRow, QueuesPanel } from '#model/panels/queues-panel.ts';
import type { Clock, World } from '#model/world.ts';
import { proxyConfigOf } from '#protocols/balancer/node/settings.ts';
import {
  isBalancer,
  type Durable,
  type Message,
  type ServerState,
  type State,
} from '#protocols/balancer/node/state.ts';
import type { Observed, Slot } from '#protocols/balancer/verify/observer.ts';
import { statement } from '#protocols/shared/kit/view/panels.ts';
import { delayOf } from '#protocols/shared/load/view/nodes.ts';
import { queueOf } from '#protocols/shared/load/view/queues.ts';
import { receivedSinceStart } from '#protocols/shared/load/verify/received.ts';
import type { BalancerState } from '#protocols/shared/proxy/node/state.ts';
import { troublesOf, type Words } from './nodes.ts';
import { opinionOf } from './opinions.ts';

type Cluster = World<State, Message, Durable>;

/** The chart's columns, and the shortest and longest time that it shows. */
const CHART_MS = { step: 1_000, shortest: 10_000, longest: 28_000 } as const;
const NOTICEABLE_DELAY_MS = 100;

const seconds = (time: Millis): string => (time / 1_000).toFixed(1);
const clockAt = ({ reading, at, rate }: Clock, now: Millis): Millis => Math.floor(reading + (now - at) * rate);

export function queuesPanel(world: Cluster, observed: Observed, words: Words): QueuesPanel {
  const { layers, picks, slots, slot } = observed;
  const balancers = layers.balancers.flatMap((id) => {
    const { state } = world.nodes[id]!;
    return state !== null && isBalancer(state) ? [state] : [];
  });
  const rows = layers.servers.map((_, index) => rowOf(world, observed, index, balancers, words));
  const recent = [...slots, slot];
  const hasLoad = Object.values(world.nodes).some(
    ({ state }) => state?.kind === 'client' && (state.schedule.rate > 0 || state.schedule.loop === 'closed'),
  );
  return {
    type: 'queues',
    id: 'queues',
    title: words.own.queues,
    summary: summarise(world, rows, balancers, recent, words),
    rows,
    picks,
    ...(hasLoad && { charts: ratesOf(recent, world.now, words) }),
  };
}

function rowOf(
  world: Cluster,
  { layers, forgotten, outages }: Observed,
  index: number,
  balancers: readonly BalancerState[],
  words: Words,
): QueueRow {
  const { own } = words;
  const node = layers.servers[index]!;
  const { status, state, boots } = world.nodes[node]!;
  const config = balancers[0] && proxyConfigOf(balancers[0].env);
  const server = config?.pool.servers[index];
  const backends = balancers[0]?.backends ?? [];
  const opinions = balancers.flatMap((balancer) => {
    const { self } = balancer.env;
    const opinion = opinionOf(balancer, index, clockAt(world.nodes[self]!.clock, world.now));
    if (opinion === 'up') return [];
    return [balancers.length > 1 ? own.opinionBy(self, own.opinions[opinion]) : own.opinions[opinion]];
  });
  const faults = [
    ...(status === 'up' || boots === 0 ? [] : [own.statuses[status]]),
    ...(state ? troublesOf(state as ServerState, words) : []),
  ];
  const facts = [
    backends.some(({ weight }) => weight !== 1) && own.weight(backends[index]!.weight),
    server?.backup && own.backup,
    balancers.length === 1 && config!.loadReportIntervalMs > 0 && own.reported(backends[index]!.reported),
    ...outages.map(
      ({ server: id, kind, from, to }) => id === node && to !== null && own.past[kind](seconds(from), seconds(to)),
    ),
  ].filter((text) => typeof text === 'string');
  const tags = [
    ...faults.map((text) => ({ text, mood: 'bad' as const })),
    ...opinions.map((text) => ({ text, mood: 'warn' as const })),
    ...facts.map((text) => ({ text, mood: 'plain' as const })),
  ];
  const label = server === undefined || server.name === node ? node : `${node} ${server.name}`;
  const queue = queueOf(world, node, words.load);
  const working = (state as ServerState | null)?.running.length ?? 0;
  const received = (forgotten[node] ?? 0) + receivedSinceStart(world, node);
  const text = own.row(label, working, queue.length, received, [...faults, ...opinions, ...facts]);
  return { node, label, status, tags, ...queue, received, text };
}

function total(slots: readonly Slot[], count: Exclude<keyof Slot, 'routed'>, from: Millis, to: Millis): number {
  return slots.reduce((sum, slot) => sum + (slot.at >= from && slot.at < to ? slot[count] : 0), 0);
}

function summarise(
  { nodes, now }: Cluster,
  rows: readonly QueueRow[],
  balancers: readonly BalancerState[],
  slots: readonly Slot[],
  { own: { summary } }: Words,
): Statement {
  const wasting = rows.filter(
    ({ status, working }) => status === 'up' && working.some((request) => request?.state === 'abandoned'),
  );
  const [failed, ok] = [total(slots, 'failed', now - 1_000, Infinity), total(slots, 'ok', now - 1_000, Infinity)];
  const problems = [
    ...(failed > 0 ? [summary.failed(failed, failed + ok)] : []),
    ...(wasting.length > 0 ? [summary.wasted(wasting.map(({ node }) => node))] : []),
  ];
  if (problems.length > 0) return statement('warn', joinSentences(problems));
  for (const [client, { state, clock }] of Object.entries(nodes)) {
    const delay = state?.kind === 'client' ? delayOf(state, clockAt(clock, now)) : 0;
    if (delay >= NOTICEABLE_DELAY_MS) return statement('warn', summary.behind(client, delay));
  }
  const held = balancers.flatMap(({ queue, backends }) => [queue, ...backends.map((backend) => backend.queue)]);
  const atBalancers = held.reduce((sum, { size }) => sum + size, 0);
  if (atBalancers > 0) return statement('plain', summary.atBalancers(atBalancers));
  const longest = rows.reduce((a, b) => (b.length > a.length ? b : a));
  return statement('plain', longest.length > 0 ? summary.longest(longest.node, longest.length) : summary.empty);
}

/** Only whole seconds are shown, because a partial one would look like a drop. */
function ratesOf(slots: readonly Slot[], now: Millis, { own: { chart } }: Words): TimeCharts {
  const { step, shortest, longest } = CHART_MS;
  const end = Math.floor(now / step) * step;
  const from = Math.max(0, end - longest);
  const starts = Array.from({ length: (end - from) / step }, (_, i) => from + i * step);
  const series = (count: 'begun' | 'sent' | 'ok') => ({
    label: chart[count],
    values: starts.map((at) => total(slots, count, at, at + step)),
  });
  const lines = [
    { ...series('ok'), tone: 'good', stroke: 'area' },
    { ...series('sent'), tone: 'warn' },
    { ...series('begun'), tone: 'plain', stroke: 'dashed' },
  ] as const;
  const charts = [{ type: 'lines', title: chart.title, unit: chart.unit, series: lines }] as const;
  return { from, to: Math.max(end, shortest), step, marks: [], charts };
}
