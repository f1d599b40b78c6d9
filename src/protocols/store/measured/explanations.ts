/** Says where the time of a run or of one spike went, from the measured parts of its requests. */
import { LATENCY_PARTS, largestPart, meanParts, mergeHoldUps, partsFrom } from '#model/load/latency-parts.ts';
import type { HoldUps, LatencyPart, LatencyParts } from '#model/load/latency-parts.ts';
import { BUCKET_MS, type Bucket, type Mark, type Report } from '#model/load/load.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';
import { print } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { Finding, Tally } from '#model/load/traffic.ts';
import { shardTimeout } from '#protocols/store/node/calls.ts';
import { CACHE, topologyOf } from '#protocols/store/node/topology.ts';
import { reviewSentence, type ReviewStrings } from '#protocols/store/strings/review.ts';
import { faultPeriods } from '#protocols/shared/load/headline/fault-periods.ts';
import { settingsOf } from './figures.ts';

export type Explain = (strings: ReviewStrings['explanations']) => string;

/** A node is named if it has this share of the time spent on fsyncs. */
const MOSTLY = 0.75;
/** A router counts as healthy if it has at most this share of the failures of the worst one. */
const HEALTHY_ROUTER = 0.1;
/** Routers are not blamed if an even spread of the failures would hit only them more often than this. */
const CHANCE = 0.005;
/** A part explains a spike only if it grew by this share of the mean latency. */
const NOTABLE_GROWTH = 0.05;
const SAMPLED_BUCKETS = 200;

const totalOf = (tally: Tally): number => Object.values(tally).reduce<number>((sum, count) => sum + count!, 0);
const ranked = (tally: Tally): readonly NodeId[] => Object.keys(tally).sort((a, b) => tally[b]! - tally[a]!);

function slowDisk(part: LatencyPart, { fsyncMs }: HoldUps): NodeId | null {
  const [node] = ranked(fsyncMs);
  return part === 'fsync' && node !== undefined && fsyncMs[node]! >= MOSTLY * totalOf(fsyncMs) ? node : null;
}

export function explainLatency({ latency, latencyParts, holdUps }: Report): readonly Explain[] {
  if (latency === null || latency.mean === 0 || latencyParts == null) return [];
  const part = largestPart(latencyParts);
  return [(strings) => strings.largestPart(part, latencyParts[part], latency.mean, slowDisk(part, holdUps!))];
}

export function findClientTimeouts(scenario: Scenario, { holdUps }: Report): readonly Finding[] {
  const count = totalOf(holdUps?.expired ?? {});
  const { clientTimeout, clientDeadline } = settingsOf(scenario);
  const text = reviewSentence(({ clientTimeouts }, names) =>
    clientTimeouts(count, clientTimeout, clientDeadline, names),
  );
  return count === 0 ? [] : [{ kind: 'client-timeout', isWarning: true, text }];
}

/** Returns null unless nearly all of these requests had been sent to only some of the routers. */
export function blameRouters(scenario: Scenario, requests: Tally<NodeId>) {
  const { routers } = topologyOf(scenario.config);
  const worst = Math.max(0, ...Object.values(requests).map(Number));
  const nodes = routers.filter((router) => (requests[router] ?? 0) > HEALTHY_ROUTER * worst);
  const count = nodes.reduce((sum, router) => sum + requests[router]!, 0);
  let chance = 1;
  for (let one = 0; one < count && chance > CHANCE; one++) chance *= nodes.length / routers.length;
  return chance > CHANCE ? null : { nodes, count };
}

/** Describes the faults that began before this time and were still in force at it. */
export function explainFaults(marks: readonly Mark[], at: Millis): readonly Explain[] {
  const faults = faultPeriods(marks).filter(({ from, to }) => from < at && to > at);
  const stopped = (['crash', 'pause'] as const).flatMap((type): Explain[] => {
    const nodes = faults.flatMap(({ choice }) => (choice.type === type ? choice.node : []));
    return nodes.length === 0 ? [] : [(strings) => strings.stillStopped(nodes, type)];
  });
  const lines = faults.flatMap(({ choice }) =>
    choice.type === 'crash' || choice.type === 'pause' ? [] : print(choice),
  );
  return lines.length === 0 ? stopped : [...stopped, (strings) => strings.stillInForce(lines.toReversed())];
}

/** The median of each part over the run. */
function usualParts(buckets: readonly Bucket[]): LatencyParts {
  const step = Math.ceil(buckets.length / SAMPLED_BUCKETS);
  const sampled = buckets.filter(({ ok }, index) => ok > 0 && index % step === 0);
  const meansOf = (part: LatencyPart) => sampled.map(({ ok, partTotals }) => partTotals![part] / ok);
  return partsFrom((part) => meansOf(part).sort((a, b) => a - b)[Math.floor(sampled.length / 2)] ?? 0);
}

function explainGrowth(own: readonly Bucket[], all: readonly Bucket[], holdUps: HoldUps): readonly Explain[] {
  const parts = meanParts(own);
  if (parts === null) return [];
  const usual = usualParts(all);
  const part = largestPart(partsFrom((one) => parts[one] - usual[one]));
  const mean = LATENCY_PARTS.reduce((sum, one) => sum + parts[one], 0);
  if (parts[part] - usual[part] <= NOTABLE_GROWTH * mean) return [];
  return [(strings) => strings.grownPart(part, parts[part], usual[part], slowDisk(part, holdUps))];
}

export function explainSpike(
  scenario: Scenario,
  buckets: readonly Bucket[],
  from: Millis,
  to: Millis,
): readonly Sentence[] {
  const own = buckets.slice(from / BUCKET_MS, to / BUCKET_MS);
  const holdUps = mergeHoldUps(own.map((bucket) => bucket.holdUps));
  const { timeouts, failures } = holdUps;
  const [timedOut, routers] = [totalOf(timeouts), blameRouters(scenario, failures)];
  const config = settingsOf(scenario);
  const timeout = ranked(timeouts)[0] === CACHE ? config.routerTimeout : shardTimeout({ config });
  const explanations = [...explainGrowth(own, buckets, holdUps)];
  if (timedOut > 0) explanations.push((strings) => strings.routerTimeouts(timedOut, timeout, ranked(timeouts)));
  if (routers !== null) explanations.push((strings) => strings.sentTo(routers.count, 'failed', routers.nodes));
  explanations.push(
    ...explainFaults(
      buckets.flatMap(({ marks }) => marks),
      from,
    ),
  );
  return explanations.map((explain) => reviewSentence((strings) => explain(strings.explanations)));
}
