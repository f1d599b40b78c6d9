/** Names what limited a run, from its gauges and the parts of its latency. Routers and the cache take no time, so they are never saturated. */
import { joinSentences } from '#base/prose.ts';
import type { Bottleneck } from '#model/load/design-review.ts';
import type { Overload } from '#model/load/load-headline.ts';
import type { Report } from '#model/load/load.ts';
import type { NodeId } from '#model/protocol.ts';
import { stuckRequests } from '#model/load/stuck-requests.ts';
import type { Scenario } from '#model/trace.ts';
import { parseSlowdown } from '#protocols/shared/load/text/commands.ts';
import { BALANCER, shardName, topologyOf } from '#protocols/store/node/topology.ts';
import { reviewSentence, type ReviewStrings } from '#protocols/store/strings/review.ts';
import { blameRouters, explainFaults, explainLatency, type Explain } from './explanations.ts';
import { faultPeriods } from '#protocols/shared/load/headline/fault-periods.ts';
import { electionsEndOf, errorShare, gaugeOf, hotKeyShare, perShard, settingsOf, sumOf } from './figures.ts';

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
const NETWORK_FAULTS: readonly string[] = ['cut', 'partition', 'holdLink', 'slow', 'lossy', 'loss'];

type Say = (strings: ReviewStrings['bottleneck']) => string;
type Busiest = { readonly node: NodeId; readonly shard: number; readonly busy: number; readonly queue: number };

function found(node: NodeId | null, saturated: boolean, say: Say, details: readonly Explain[] = []): Bottleneck {
  const text = reviewSentence(({ bottleneck, explanations }) =>
    joinSentences([say(bottleneck), ...details.map((explain) => explain(explanations))]),
  );
  return { node, saturated, text, suggestsSweep: false };
}

export function storeBottleneck(scenario: Scenario, report: Report): Bottleneck {
  const blocked = stoppedFront(scenario, report);
  if (blocked !== null) return blocked;
  const busiest = findBusiest(scenario, report);
  const { node, busy, queue } = busiest;
  const outage = busy < SATURATED ? (missingCopies(scenario, report) ?? missingLeader(scenario, report)) : null;
  const waiting = outage ?? lockContention(scenario, report);
  if (waiting !== null) return waiting;
  if (busy < SATURATED && !hasHarmfulQueue(report, busiest))
    return connectionLimit(report) ?? failures(scenario, report, busiest) ?? loadLimit(report, busiest);
  const why = explainSaturation(scenario, report, busiest);
  return found(node, true, (strings) => strings.saturated(node, busy, queue, why(strings)));
}

/** Unlike the bottleneck, an overloaded node is also found beside an outage. */
export function storeOverload(scenario: Scenario, report: Report): Overload | null | undefined {
  const at = (nodes: readonly NodeId[], say: Say): Overload => ({
    nodes,
    cause: reviewSentence(({ bottleneck }) => say(bottleneck)),
  });
  // Requests also pile up behind locks and connections while a shard is down.
  const isUp = report.outages.every(({ from, to }) => to - from < NOTABLE.outage * (report.duration - report.warmUp));
  if (isUp && lockContention(scenario, report) !== null) return at([], ({ causes }) => causes.locks);
  const full = busiestPerShard(scenario, report).filter(({ busy }) => busy >= SATURATED).length;
  if (full > 1) return at([], ({ causes }) => causes.fullShards(full, shardsInUse(scenario, report)));
  const busiest = findBusiest(scenario, report);
  if (busiest.busy >= SATURATED || (isUp && hasHarmfulQueue(report, busiest)))
    return at([busiest.node], explainSaturation(scenario, report, busiest));
  if (isUp && connectionLimit(report) !== null) return at([BALANCER], ({ causes }) => causes.connections);
  return isUp || report.backlog.growing ? undefined : null;
}

/** A queue that fills and empties with every batch can be long, although requests spend their time elsewhere. */
function hasHarmfulQueue(report: Report, { node, queue }: Busiest): boolean {
  const { latencyParts: parts, backlog } = report;
  if (queue < LONG_QUEUE) return false;
  if (parts == null || backlog.growing || gaugeOf(report, node, 'wasted') + gaugeOf(report, node, 'rejected') > 0)
    return true;
  return parts.queue >= Math.max(parts.network, parts.groupCommit, parts.fsync, parts.replication, parts.lock);
}

/** Successive leaders of a shard count as one. */
function busiestPerShard(scenario: Scenario, report: Report): readonly Busiest[] {
  const isLeaderOnly = settingsOf(scenario).readFrom !== 'any';
  const busyMs = (node: NodeId) => gaugeOf(report, node, 'busyMs');
  return topologyOf(scenario.config).shards.map((copies, shard) => {
    const node = copies.reduce((a, b) => (busyMs(b) > busyMs(a) ? b : a));
    const members = isLeaderOnly ? copies : [node];
    const busy = Math.min(1, sumOf(report, members, 'busyMs') / (report.duration - report.warmUp));
    return { node, shard, busy, queue: sumOf(report, members, 'queue') };
  });
}

/** The node with the longest of the long queues, or else the busiest. */
function findBusiest(scenario: Scenario, report: Report): Busiest {
  const rank = ({ busy, queue }: Busiest) => (queue >= LONG_QUEUE ? queue : busy);
  return busiestPerShard(scenario, report).reduce((a, b) => (rank(b) > rank(a) ? b : a));
}

function explainSaturation(scenario: Scenario, report: Report, { node, shard }: Busiest): Say {
  const settings = settingsOf(scenario);
  const served = Math.max(1, gaugeOf(report, node, 'served'));
  const wasted = gaugeOf(report, node, 'wasted') / served;
  if (wasted >= NOTABLE.wasted) return ({ causes }) => causes.wasted(wasted);
  const slow = explainSlowdown(scenario, report, node);
  if (slow !== null) return slow;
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

/** Names the slowdown that cost the node the most time, if it was enough to matter. */
function explainSlowdown(scenario: Scenario, report: Report, node: NodeId): Say | null {
  const { serviceTime, workers } = settingsOf(scenario);
  const { marks, warmUp, duration } = report;
  const [worst] = faultPeriods(marks)
    .flatMap(({ choice, from, to: end }) => {
      const factor = choice.type === 'request' && choice.node === node ? parseSlowdown(choice.command) : null;
      const to = Math.min(end, duration);
      return factor === null ? [] : { factor, from, to, cost: (factor - 1) * (to - Math.max(from, warmUp)) };
    })
    .sort((a, b) => b.cost - a.cost);
  if (worst === undefined || worst.cost <= 0) return null;
  const usualWork = (gaugeOf(report, node, 'served') * serviceTime) / workers;
  const usualBusy = usualWork / (duration - warmUp);
  const hasOverloaded = usualBusy < SATURATED && usualBusy * worst.factor >= SATURATED;
  if (!hasOverloaded && gaugeOf(report, node, 'busyMs') < SLOW_NODE * usualWork) return null;
  return ({ causes }) => causes.slow(worst.factor * serviceTime, serviceTime, worst.from, worst.to);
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
  const startUp = Math.max(0, electionsEndOf(scenario) - report.warmUp) / (report.duration - report.warmUp);
  if (leaderless - startUp < NOTABLE.outage) return null;
  return found(null, true, (strings) => strings.noLeader(shardName(led.indexOf(Math.min(...led))), leaderless));
}

function lockContention(scenario: Scenario, report: Report): Bottleneck | null {
  const { routers } = topologyOf(scenario.config);
  const [waiters, open] = [sumOf(report, routers, 'lockWaiters'), sumOf(report, routers, 'open')];
  const isLimiting = errorShare(report) >= NOTABLE.errors || report.openGrowing === true || report.load.loop !== 'open';
  if (waiters < 1 || 2 * waiters < open || !isLimiting) return null;
  return found(null, true, (strings) => strings.locks(waiters / open), explainLatency(report));
}

function connectionLimit(report: Report): Bottleneck | null {
  const [waiting, open] = [gaugeOf(report, BALANCER, 'waiting'), gaugeOf(report, BALANCER, 'open')];
  if (waiting < 1 || 2 * waiting < open) return null;
  return found(BALANCER, true, (strings) => strings.connections(BALANCER, waiting));
}

function failures(scenario: Scenario, report: Report, { node, busy }: Busiest): Bottleneck | null {
  const { marks, holdUps, latency, openGrowing, open, duration } = report;
  const [errors, stuck] = [errorShare(report), stuckRequests(report)];
  const failed = blameRouters(scenario, holdUps!.failures);
  const blamed = failed ?? (stuck > 0 || openGrowing === true ? blameRouters(scenario, holdUps!.open) : null);
  const router = blamed?.nodes.length === 1 ? blamed.nodes[0]! : null;
  const isNetwork = marks.some((mark) => mark.kind === 'plan' && NETWORK_FAULTS.includes(mark.choice.type));
  const faults = explainFaults(marks, duration);
  // The parts describe the successful requests, which say nothing about those that a silent router has swallowed.
  const details: readonly Explain[] =
    blamed === null
      ? [...explainLatency(report), ...faults]
      : [(strings) => strings.sentTo(blamed.count, failed === null ? 'open' : 'failed', blamed.nodes), ...faults];
  const hasHint = isNetwork && faults.length === 0;
  if (latency === null) return found(null, true, (strings) => strings.nothingServed(hasHint), faults);
  const rejected = gaugeOf(report, node, 'rejected');
  if (errors >= NOTABLE.errors && rejected > 0)
    return found(node, true, (strings) => strings.rejected(node, busy, rejected));
  if (errors >= NOTABLE.errors || failed !== null)
    return found(router, openGrowing === true, (strings) => strings.errors(errors, hasHint), details);
  if (openGrowing === true) return found(router, true, (strings) => strings.pilingUp(open), details);
  return stuck === 0 ? null : found(router, false, (strings) => strings.stuck(stuck, hasHint), details);
}

/** One run cannot show the headroom, because a lock, a disk or the log may fill up long before a processor does. */
function loadLimit(report: Report, { node, busy }: Busiest): Bottleneck {
  const { load, latency, throughput } = report;
  const { loop, users, think, rate, varies } = load;
  const isWaiting =
    loop === 'closed' ? think < latency!.mean : loop === 'paced' && !varies && throughput < SATURATED * rate;
  const say: Say = ({ unsaturated, limits }) => {
    const limit = isWaiting ? limits.latency(users, latency!.mean) : loop === 'closed' ? limits.think : limits.rate;
    return unsaturated(node, busy, limit);
  };
  return { ...found(null, false, say, [...explainLatency(report), ({ sweep }) => sweep]), suggestsSweep: true };
}
