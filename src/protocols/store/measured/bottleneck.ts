/** Names what limited a run, from the gauges of its report. Routers and the cache take no time, so they are never saturated. */
import type { Bottleneck } from '#model/design-review.ts';
import type { Report } from '#model/load.ts';
import type { NodeId } from '#model/protocol.ts';
import { stuckRequests } from '#model/stuck-requests.ts';
import type { Scenario } from '#model/trace.ts';
import { BALANCER, shardName, topologyOf } from '#protocols/store/node/topology.ts';
import { reviewSentence, type ReviewStrings } from '#protocols/store/strings/review.ts';
import { errorShare, gaugeOf, hotKeyShare, perShard, settingsOf, sumOf } from './figures.ts';

/** A node that works for this share of the time is saturated. */
const SATURATED = 0.9;
/** A steady queue is only this long near saturation, so a less busy node with it was saturated for part of the run. */
const LONG_QUEUE = 10;
/** A shard is hot if it serves this many times an even share of the calls. */
const HOT_SHARD = 1.15;
/** A node is slow if its calls take this many times the service time. */
const SLOW_NODE = 1.5;
/** Smaller shares of failed requests, wasted work or time out of service are not the main thing about a run. */
const NOTABLE = { errors: 0.01, wasted: 0.25, outage: 0.1 };
/** The shards have elected their first leaders by then. */
const START_UP_MS = 600;
const NETWORK_FAULTS: readonly string[] = ['cut', 'partition', 'holdLink', 'slow', 'lossy', 'loss'];

type Say = (strings: ReviewStrings['bottleneck']) => string;
type Busiest = { readonly node: NodeId; readonly shard: number; readonly busy: number; readonly queue: number };

function found(node: NodeId | null, saturated: boolean, say: Say): Bottleneck {
  return { node, saturated, text: reviewSentence(({ bottleneck }) => say(bottleneck)) };
}

export function storeBottleneck(scenario: Scenario, report: Report): Bottleneck {
  const blocked = stoppedFront(scenario, report);
  if (blocked !== null) return blocked;
  const busiest = findBusiest(scenario, report);
  const { node, busy, queue } = busiest;
  const outage = busy < SATURATED ? (missingLeader(scenario, report) ?? missingCopies(scenario, report)) : null;
  const waiting = outage ?? lockContention(scenario, report);
  if (waiting !== null) return waiting;
  if (busy < SATURATED && queue < LONG_QUEUE)
    return connectionLimit(report) ?? failures(report, busiest) ?? loadLimit(report, busiest);
  const why = explainSaturation(scenario, report, busiest);
  return found(node, true, (strings) => strings.saturated(node, busy, queue, why(strings)));
}

/** The node with the longest of the long queues, or else the busiest. Successive leaders of a shard count as one. */
function findBusiest(scenario: Scenario, report: Report): Busiest {
  const isLeaderOnly = settingsOf(scenario).readFrom === 'leader';
  const busyMs = (node: NodeId) => gaugeOf(report, node, 'busyMs');
  const shards = topologyOf(scenario.config).shards.map((copies, shard) => {
    const node = copies.reduce((a, b) => (busyMs(b) > busyMs(a) ? b : a));
    const members = isLeaderOnly ? copies : [node];
    const busy = Math.min(1, sumOf(report, members, 'busyMs') / (report.duration - report.warmUp));
    return { node, shard, busy, queue: sumOf(report, members, 'queue') };
  });
  const rank = ({ busy, queue }: Busiest) => (queue >= LONG_QUEUE ? queue : busy);
  return shards.reduce((a, b) => (rank(b) > rank(a) ? b : a));
}

function explainSaturation(scenario: Scenario, report: Report, { node, shard }: Busiest): Say {
  const settings = settingsOf(scenario);
  const served = Math.max(1, gaugeOf(report, node, 'served'));
  const wasted = gaugeOf(report, node, 'wasted') / served;
  if (wasted >= NOTABLE.wasted) return ({ causes }) => causes.wasted(wasted);
  const callMs = (gaugeOf(report, node, 'busyMs') * settings.workers) / served;
  if (callMs >= SLOW_NODE * settings.serviceTime) return ({ causes }) => causes.slow(callMs, settings.serviceTime);
  const calls = perShard(scenario, report, 'served');
  const total = calls.reduce((sum, count) => sum + count, 0);
  const perResponse = (1_000 * total) / (report.throughput * (report.duration - report.warmUp));
  const isOneCallEach = settings.workload !== 'ycsb-f' && !settings.deduplication;
  if (isOneCallEach && perResponse >= 1.5 && perResponse < Infinity)
    return ({ causes }) => causes.repeated(perResponse);
  if (hasMovedKeys(report)) return ({ causes }) => causes.moved;
  const inUse = Math.max(settings.shards, calls.filter((count) => count > 0).length);
  const share = calls[shard]! / total;
  if (!(share * inUse >= HOT_SHARD)) return ({ causes }) => (inUse === 1 ? causes.onlyShard : causes.even);
  // The hot key must account for at least half of what the shard serves beyond an even share.
  const hotKey = settings.cache ? 0 : hotKeyShare(settings);
  const ownsHotKey = perShard(scenario, report, 'ownsHotKey');
  return ownsHotKey[shard] === Math.max(...ownsHotKey) && 2 * hotKey >= share - 1 / inUse
    ? ({ causes }) => causes.hotKey(shardName(shard), hotKey)
    : ({ causes }) => causes.hotShard(shardName(shard), share, 1 / inUse);
}

/** The shards' shares of the load then say little, because they mix two layouts. */
function hasMovedKeys({ marks, warmUp }: Report): boolean {
  return marks.some(
    (mark) =>
      mark.at >= warmUp &&
      mark.kind === 'plan' &&
      mark.choice.type === 'request' &&
      /^\s*(?:add-shards|rebalance)/.test(mark.choice.command),
  );
}

/** The share of the measured time in which the plan had crashed or paused at least `count` of these nodes. */
function stoppedShare({ marks, warmUp, duration }: Report, nodes: readonly NodeId[], count = nodes.length): number {
  const stopped = new Set<NodeId>();
  let [total, since] = [0, warmUp];
  for (const mark of marks) {
    if (mark.kind !== 'plan' || mark.skipped || !('node' in mark.choice) || !nodes.includes(mark.choice.node)) continue;
    const [{ type, node }, at] = [mark.choice, Math.max(warmUp, mark.at)];
    if (stopped.size >= count) total += at - since;
    since = at;
    if (type === 'crash' || type === 'pause') stopped.add(node);
    else if (type === 'restart' || type === 'resume') stopped.delete(node);
  }
  return (total + (stopped.size >= count ? duration - since : 0)) / (duration - warmUp);
}

/** No request gets through without the balancer, one router and one load generator. */
function stoppedFront(scenario: Scenario, report: Report): Bottleneck | null {
  for (const nodes of [[BALANCER], topologyOf(scenario.config).routers, scenario.clients]) {
    const [share, layer] = [stoppedShare(report, nodes), nodes === scenario.clients ? 'clients' : 'routers'] as const;
    if (share >= NOTABLE.outage)
      return found(nodes.length === 1 ? nodes[0]! : null, true, (strings) => strings.stopped(nodes, layer, share));
  }
  return null;
}

/** The number of shards that own keys. Spares are added in order, and serve no calls before that. */
function shardsInUse(scenario: Scenario, report: Report): number {
  const lastBusy = perShard(scenario, report, 'served').findLastIndex((calls) => calls > 0);
  return Math.max(settingsOf(scenario).shards, lastBusy + 1);
}

/** A paused leader still thinks that it leads, and so does a primary that waits for its replicas. */
function missingCopies(scenario: Scenario, report: Report): Bottleneck | null {
  const { copies, replication } = settingsOf(scenario);
  const tooMany = replication === 'primary-async' ? copies : Math.ceil(copies / 2);
  const shards = topologyOf(scenario.config).shards.slice(0, shardsInUse(scenario, report));
  const shares = shards.map((nodes) => stoppedShare(report, nodes, tooMany));
  const share = Math.max(...shares);
  if (share < NOTABLE.outage) return null;
  return found(null, true, (strings) => strings.tooFewCopies(shardName(shares.indexOf(share)), share));
}

function missingLeader(scenario: Scenario, report: Report): Bottleneck | null {
  const led = perShard(scenario, report, 'leader').slice(0, shardsInUse(scenario, report));
  const leaderless = 1 - Math.min(...led);
  const startUp = Math.max(0, START_UP_MS - report.warmUp) / (report.duration - report.warmUp);
  if (leaderless - startUp < NOTABLE.outage) return null;
  return found(null, true, (strings) => strings.noLeader(shardName(led.indexOf(Math.min(...led))), leaderless));
}

function lockContention(scenario: Scenario, report: Report): Bottleneck | null {
  const { routers } = topologyOf(scenario.config);
  const [waiters, open] = [sumOf(report, routers, 'lockWaiters'), sumOf(report, routers, 'open')];
  return waiters >= 1 && 2 * waiters >= open ? found(null, true, (strings) => strings.locks(waiters / open)) : null;
}

function connectionLimit(report: Report): Bottleneck | null {
  const [waiting, open] = [gaugeOf(report, BALANCER, 'waiting'), gaugeOf(report, BALANCER, 'open')];
  if (waiting < 1 || 2 * waiting < open) return null;
  return found(BALANCER, true, (strings) => strings.connections(BALANCER, waiting));
}

function failures(report: Report, { node, busy }: Busiest): Bottleneck | null {
  const isNetwork = report.marks.some((mark) => mark.kind === 'plan' && NETWORK_FAULTS.includes(mark.choice.type));
  if (report.latency === null) return found(null, true, (strings) => strings.nothingServed(isNetwork));
  const [errors, stuck] = [errorShare(report), stuckRequests(report)];
  if (errors < NOTABLE.errors)
    return stuck === 0 ? null : found(null, false, (strings) => strings.stuck(stuck, isNetwork));
  const rejected = gaugeOf(report, node, 'rejected');
  return rejected > 0
    ? found(node, true, (strings) => strings.rejected(node, busy, rejected))
    : found(null, false, (strings) => strings.errors(errors, isNetwork));
}

function loadLimit({ load, latency, throughput }: Report, { node, busy }: Busiest): Bottleneck {
  const { loop, users, think, rate, varies } = load;
  const isWaiting =
    loop === 'closed' ? think < latency!.mean : loop === 'paced' && !varies && throughput < SATURATED * rate;
  return found(null, false, ({ unsaturated, limits }) => {
    const limit = isWaiting ? limits.latency(users, latency!.mean) : loop === 'closed' ? limits.think : limits.rate;
    return unsaturated(node, busy, limit);
  });
}
