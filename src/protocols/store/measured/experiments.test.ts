/**
 * Each experiment shows what its description says, and so each warning leads to a run that shows its risk.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { mergeHistograms, summarise } from '#model/load/histogram.ts';
import { LATENCY_PARTS, meanParts, type LatencyParts } from '#model/load/latency-parts.ts';
import { countBetween, type MeasuredRun } from '#testing/runs/measured-run.ts';
import { sample } from '#testing/vitest/sample.ts';
import { measureStore, notesNamed, playStore } from '#testing/subjects/store-run.ts';
import { storeBottleneck } from './bottleneck.ts';
import { STORE_EXPERIMENTS, type ExperimentId } from './experiments.ts';

const experimentNamed = (id: string) => STORE_EXPERIMENTS.find((one) => one.id === id)!;

/** Successful requests per second, between two times in seconds. */
const rate = (run: MeasuredRun, from: number, to: number) =>
  countBetween(run, 'ok', 1_000 * from, 1_000 * to) / (to - from);
const p99 = ({ buckets }: MeasuredRun, from: number, to: number) =>
  summarise(mergeHistograms(buckets.slice(10 * from, 10 * to).map(({ latency }) => latency)))!.p99;
const wrong = (run: MeasuredRun, property: string) => run.wrongAnswers!.byProperty[property] ?? 0;
const errors = ({ refused, failed, unknown }: MeasuredRun) => refused + failed + unknown;

/** Only the main run has at least this many wrong answers. */
const showsWrongAnswers =
  (property: string, least: number) =>
  (main: MeasuredRun, ...others: MeasuredRun[]) => {
    expect(wrong(main, property)).toBeGreaterThanOrEqual(least);
    for (const other of others) expect(other.wrongAnswers!.total).toBe(0);
  };

/**
 * The parts for one shard at 200 requests per second, with `zone` ms between the copies or 0 in one rack. A hop otherwise
 * takes 1.5 ms on average.
 */
function calculate(zone: number): Partial<LatencyParts> {
  const [perMs, linger] = [0.2, 10];
  return {
    // Four hops in front of the router. Two of the three routers are in another zone than the leader.
    network: 4 * 1.5 + 2 * (zone === 0 ? 1.5 : (1.5 + 2 * zone) / 3),
    // An M/M/1 queue with a service time of 1 ms.
    service: 1,
    queue: perMs / (1 - perMs),
    // The call that opens a batch waits for all of `linger`, and those that join it for half.
    groupCommit: (linger + (perMs * linger * linger) / 2) / (1 + perMs * linger),
    // In one rack, it is the faster of two round trips that take 2, 3 or 4 ms with the probabilities 1/4, 1/2 and 1/4.
    replication: zone === 0 ? 2 + 0.75 * 0.75 + 0.25 * 0.25 : 2 * zone,
  };
}

/** Each part may be off by 0.5 ms or 4%, and the mean by 3%. */
function expectParts(measured: LatencyParts | null | undefined, calculated: Partial<LatencyParts>): void {
  const sumOf = (parts: Partial<LatencyParts>) => Object.values(parts).reduce((sum, time) => sum + time, 0);
  for (const part of LATENCY_PARTS) {
    const expected = calculated[part] ?? 0;
    expect(Math.abs(measured![part] - expected), `${part} is ${measured![part]}`).toBeLessThan(
      Math.max(0.5, 0.04 * expected),
    );
  }
  expect(Math.abs(sumOf(measured!) / sumOf(calculated) - 1)).toBeLessThan(0.03);
}

/** Each takes the main run and then the variants. The standard run is a longer `leader-crash`. */
const PHENOMENA: { readonly [id in Exclude<ExperimentId, 'standard'>]: (...runs: MeasuredRun[]) => void } = {
  'leader-crash'(run) {
    expect(run.throughput).toBeGreaterThan(960);
    expect(run.throughput).toBeLessThan(1_000);
    expect(p99(run, 2, 8)).toBeLessThan(35);
    expect(p99(run, 8, 9)).toBeGreaterThan(200);
    expect(run.begun).toBe(run.ok + run.open);
    expect(run.wrongAnswers!.total).toBe(0);
  },
  zones(rack, zones, regions) {
    expectParts(rack.latencyParts, calculate(0));
    expectParts(zones.latencyParts, calculate(5));
    expectParts(regions.latencyParts, calculate(40));
  },
  'zone-outage'(three, two) {
    expect(errors(three)).toBe(0);
    // One of the two remaining routers shares the leader's zone, and 150 requests per second arrive.
    const during = { ...calculate(5), network: 6 + 1.5 + 5, queue: 0.15 / 0.85, groupCommit: (10 + 7.5) / 2.5 };
    expectParts(meanParts(three.buckets.slice(40, 70)), during);
    expect(rate(two, 3.1, 7)).toBe(0);
    // All requests of those 4 s fail, even the last ones, because the remaining router has spent its retry budget.
    expect(errors(two) / (150 * 4)).toBeCloseTo(1, 1);
  },
  'slow-disk'(leader, follower, healthy) {
    expectParts(healthy.latencyParts, { ...calculate(0), fsync: 2 });
    // Without a choice of followers, the round trip takes its mean.
    expectParts(follower.latencyParts, { ...calculate(0), fsync: 2, replication: 3 });
    // An entry waits for half of the running fsync and then for its own, which hides the replication.
    expectParts(leader.latencyParts, { ...calculate(0), fsync: 1.5 * 100, replication: 0 });
    expect(storeBottleneck(experimentNamed('slow-disk').scenario, leader).text.en).toMatch(/mostly on the disk of s1/);
  },
  'read-modes'(log, readIndex, lease) {
    expectParts(log.latencyParts, { ...calculate(5), fsync: 2 });
    expectParts(readIndex.latencyParts, { ...calculate(5), groupCommit: 0 });
    expectParts(lease.latencyParts, { ...calculate(5), groupCommit: 0, replication: 0 });
    for (const run of [log, readIndex, lease]) expect(run.linearizability?.verdict).toBe(true);
  },
  'add-shards'(hot, even) {
    const gain = (run: MeasuredRun) => rate(run, 9, 14) / rate(run, 3, 7);
    expect(gain(hot)).toBeGreaterThan(1.2);
    expect(gain(hot)).toBeLessThan(1.6);
    expect(gain(even)).toBeGreaterThan(1.7);
    expect(storeBottleneck(experimentNamed('add-shards').scenario, hot).text.en).toContain('hot key k1');
  },
  'retry-storm'(storm, cured) {
    expect(rate(storm, 1, 3)).toBeGreaterThan(130);
    expect(rate(storm, 6, 12)).toBe(0);
    expect(rate(cured, 6, 8)).toBeGreaterThan(135);
  },
  'resend-storm'(storm, ...cured) {
    expect(rate(storm, 1, 4)).toBeGreaterThan(300);
    expect(rate(storm, 7, 12)).toBeLessThan(100);
    expect(storm.marks.filter(({ kind, at }) => kind === 'leader' && at > 4_000)).toHaveLength(1);
    for (const run of cured) expect(p99(run, 7, 8)).toBeLessThan(100);
    for (const run of cured) expect(rate(run, 7, 12)).toBeGreaterThan(300);
  },
  'cold-cache'(cold, cured) {
    expect(rate(cold, 20, 22)).toBeGreaterThan(170);
    expect(rate(cold, 27, 32)).toBeLessThan(60);
    expect(rate(cured, 25, 26)).toBeGreaterThan(170);
  },
  'async-failover': showsWrongAnswers('AcknowledgedWritesSurvive', 5),
  'stale-reads': showsWrongAnswers('NoStaleReads', 20),
  'stale-cache'(long, short) {
    expect(long.wrongAnswers!.listed.filter(({ at }) => at > 6_000).length).toBeGreaterThan(0);
    expect(wrong(short, 'NoStaleReads')).toBeLessThan(wrong(long, 'NoStaleReads') / 3);
  },
  'lost-updates': showsWrongAnswers('NoLostUpdates', 5),
  'expired-lease': showsWrongAnswers('NoLostUpdates', 2),
  'hot-lock'(hot, even) {
    expect(hot.unknown).toBeGreaterThan(200);
    expect(storeBottleneck(experimentNamed('hot-lock').scenario, hot).text.en).toContain('lock contention');
    expect(errors(even)).toBe(0);
  },
  'too-few-copies'(two, one, three) {
    for (const run of [two, one]) expect(rate(run, 4, 7)).toBe(0);
    expect(errors(three)).toBe(0);
  },
  'even-copies'(four, three, five) {
    for (const run of [four, three]) expect([rate(run, 3, 4) > 100, rate(run, 5, 8)]).toEqual([true, 0]);
    expect(errors(five)).toBe(0);
  },
  'single-router'(one, two) {
    expect(rate(one, 4, 6)).toBe(0);
    expect(errors(two)).toBe(0);
  },
  'hash-resharding'(hash, consistent) {
    const waited = ({ buckets }: MeasuredRun) =>
      mergeHistograms(buckets.slice(90, 100).map(({ latency }) => latency)).sum;
    expect(waited(hash)).toBeGreaterThan(1.5 * waited(consistent));
    const moves = notesNamed(playStore(experimentNamed('hash-resharding').scenario, 9_500), 'moves-keys');
    const moved = moves.reduce((sum, { count }) => sum + Number(count), 0);
    const before = hash.buckets[89]!.gauges;
    expect(moved / (before['s1a']!['keys']! + before['s2a']!['keys']! + before['s3a']!['keys']!)).toBeCloseTo(0.75, 1);
  },
  'sequential-inserts'(range, hash) {
    expect(range.backlog.growing).toBe(true);
    expect(range.latency!.p99).toBeGreaterThan(10 * hash.latency!.p99);
  },
  restore(snapshots, continuous) {
    expect(wrong(snapshots, 'AcknowledgedWritesSurvive')).toBeGreaterThan(100);
    expect(wrong(continuous, 'AcknowledgedWritesSurvive')).toBe(0);
  },
};

const CASES = sample('store experiments', Object.entries(PHENOMENA), { oneIn: 8 });

test.each(CASES)('%s shows its effect without violating a guarantee', (id, check) => {
  const { scenario, variants = [], until, warmUp } = experimentNamed(id);
  const runs = [scenario, ...variants.map((variant) => variant.scenario)].map((one) =>
    measureStore(one, until, warmUp),
  );
  for (const { properties } of runs) expect(properties.filter(({ state }) => state === 'violated')).toEqual([]);
  check(...runs);
});
