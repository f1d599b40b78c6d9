/** The checklist's criteria. Each turns reports into a result. */
import type { ChecklistResult } from '#model/load/design-review.ts';
import type { Report } from '#model/load/load.ts';
import type { Scenario } from '#model/trace.ts';
import { shardName, topologyOf } from '#protocols/store/node/topology.ts';
import { reviewSentence, type ReviewStrings } from '#protocols/store/strings/review.ts';
import { errorShare, errorsIn, gaugeOf, perShard, settingsOf, sumOf } from './figures.ts';

export const TARGETS = {
  p99Ms: 100,
  errorShare: 0.01,
  /** The share of the throughput without the fault. */
  recovered: 0.9,
  /** The calls of the busiest shard, divided by the mean. */
  imbalance: 1.5,
  moreLoad: 1.5,
} as const;

/** A run with fewer successful requests shows nothing. */
const FEWEST_RESPONSES = 20;
/** This many open requests more than twice the usual number can be chance. */
const NOISE_REQUESTS = 20;

type Say = (strings: ReviewStrings['results']) => string;
export type Finding = readonly [passed: boolean, say: Say];

/** `report` is that of the item's last run, and `baseline` that of its first. */
export type Criterion = (report: Report, baseline: Report, scenario: Scenario) => Finding;

/** Why a run fails whatever the criterion is, or null. */
function flawIn(
  { stopped, duration, marks, properties, ok, begun, latency }: Report,
  checked: readonly string[],
): Say | null {
  if (stopped !== null) return (strings) => strings.stopped(duration);
  const violated = properties.find(({ state }) => state === 'violated');
  if (violated !== undefined) return (strings) => strings.violated(violated.name, violated.at ?? duration);
  const failed = properties.find(({ name, state }) => state === 'failed-not-guaranteed' && checked.includes(name));
  if (failed !== undefined) return (strings) => strings.failed(failed.name, failed.at ?? duration);
  for (const mark of marks) {
    if (mark.kind === 'error') return (strings) => strings.nodeError(mark.node, mark.at);
    if (mark.kind === 'plan' && mark.skipped) return (strings) => strings.faultSkipped(mark.at);
  }
  if (ok < FEWEST_RESPONSES) return (strings) => strings.tooFew(ok, begun);
  return latency === null ? (strings) => strings.stalled(ok, begun) : null;
}

/**
 * A wrong answer fails the test if its property is one of `checked`, even if the design does not guarantee that property.
 * Other wrong answers that the design allows are only mentioned, because they have their own tests. The text also
 * names the lines of the design's plan in `leftOut`.
 */
export function evaluate(
  reports: readonly Report[],
  scenario: Scenario,
  checked: readonly string[],
  criterion: Criterion,
  leftOut: readonly string[],
): ChecklistResult {
  const report = reports.at(-1)!;
  const wrong = Object.entries(report.wrongAnswers?.byProperty ?? {}).filter(([, count]) => count > 0);
  const forbidden = wrong.filter(([property]) => checked.includes(property));
  const flaws = reports.map((one): Say | null => {
    if (one !== report) return flawIn(one, []);
    return forbidden.length > 0 ? (strings) => strings.wrong(forbidden, report.ok) : flawIn(one, checked);
  });
  const flaw = flaws.findLast((one) => one !== null);
  const [passed, say]: Finding = flaw === undefined ? criterion(report, reports[0]!, scenario) : [false, flaw];
  const text = reviewSentence(({ results }) => results.sentence(say(results), passed ? wrong : [], leftOut));
  return { passed, text, run: flaw === undefined ? reports.length - 1 : flaws.lastIndexOf(flaw) };
}

/** `evaluate` has already failed any run with the wrong answers that these three are about. */
export const appliedOnce: Criterion = ({ ok }) => [true, (strings) => strings.appliedOnce(ok)];
export const noUpdateLost: Criterion = ({ ok }) => [true, (strings) => strings.noUpdateLost(ok)];
export const noWriteLost: Criterion = ({ ok }) => [true, (strings) => strings.noWriteLost(ok)];

export const endsOnce: Criterion = (report) => [
  true,
  (strings) => strings.endedOnce(report.begun - report.open, errorsIn(report)),
];

export const linearizable: Criterion = ({ ok, linearizability }) => {
  const verdict = linearizability?.verdict;
  if (verdict === false) return [false, (strings) => strings.notLinearizable(ok)];
  return [true, (strings) => strings.fresh(ok, verdict === true)];
};

const keepsUp = (report: Report) => errorShare(report) <= TARGETS.errorShare && !report.backlog.growing;

export const fastEnough: Criterion = (report) => {
  const { throughput, latency, intendedLatency, begun, backlog } = report;
  const { p99 } = intendedLatency ?? latency!;
  const say: Say = (strings) => strings.speed(throughput, p99, errorsIn(report), begun, backlog.growing);
  return [p99 <= TARGETS.p99Ms && keepsUp(report), say];
};

/** Requests may fail during the fault. */
export const recovers: Criterion = (report, baseline) => {
  if (!keepsUp(baseline)) return [false, (strings) => strings.overloadedAnyway(baseline.throughput)];
  const { throughput, open, begun } = report;
  if (open > 2 * baseline.open + NOISE_REQUESTS)
    return [false, (strings) => strings.pilingUp(throughput, baseline.throughput, open)];
  const say: Say = (strings) => strings.recovery(errorsIn(report), begun, throughput, baseline.throughput);
  return [throughput >= TARGETS.recovered * baseline.throughput, say];
};

export const staysAvailable: Criterion = (report, baseline, scenario) => {
  const [hasRecovered, say] = recovers(report, baseline, scenario);
  return [hasRecovered && errorShare(report) <= TARGETS.errorShare, say];
};

export const newShardServes: Criterion = (report, baseline, scenario) => {
  const { shards } = settingsOf(scenario);
  const isIdle = perShard(scenario, report, 'served')[shards] === 0;
  return isIdle
    ? [false, (strings) => strings.idleShard(shardName(shards))]
    : staysAvailable(report, baseline, scenario);
};

export const evenlyLoaded: Criterion = (report, _baseline, scenario) => {
  const calls = perShard(scenario, report, 'served').slice(0, settingsOf(scenario).shards);
  const [most, total] = [Math.max(...calls), calls.reduce((sum, count) => sum + count, 0)];
  if (total < FEWEST_RESPONSES) return [false, (strings) => strings.tooFewCalls(total)];
  const ratio = (most * calls.length) / total;
  return [
    ratio <= TARGETS.imbalance,
    (strings) => strings.balance(shardName(calls.indexOf(most)), most / total, ratio),
  ];
};

export const chunksShared: Criterion = (report, _baseline, scenario) => {
  const { routers } = topologyOf(scenario.config);
  const [put, duplicates] = [sumOf(report, routers, 'chunksPut'), sumOf(report, routers, 'duplicateChunks')];
  return [duplicates > 0, (strings) => strings.chunks(report.ok, put, duplicates)];
};

export const keysRestored: Criterion = (report, _baseline, scenario) => {
  const keysOf = (copies: readonly string[]) => Math.max(...copies.map((node) => gaugeOf(report, node, 'keys')));
  const keys = Math.round(topologyOf(scenario.config).shards.reduce((sum, copies) => sum + keysOf(copies), 0));
  const hasRestored = report.properties.some(({ name, state }) => name === 'RestoredStateExisted' && state === 'holds');
  return [hasRestored && keys > 0, (strings) => strings.restored(hasRestored ? keys : 0)];
};
