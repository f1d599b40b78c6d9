/** Risky combinations of settings. Each has the id of the experiment that shows what can go wrong. */
import type { DesignWarning } from '#model/load/design-review.ts';
import type { Scenario } from '#model/trace.ts';
import { reviewSentence } from '#protocols/store/strings/review.ts';
import type { ExperimentId } from './experiments.ts';
import { hotKeyShare, idleLatency, offeredRate, settingsOf, type Settings } from './figures.ts';

interface Risk {
  readonly settings: readonly (keyof Settings)[];
  applies(settings: Settings, scenario: Scenario): boolean;
}

const hasUnboundedQueues = ({ queueLimit, queueOrder }: Settings) =>
  queueLimit === 0 && (queueOrder === 'fifo' || queueOrder === 'deadline');

/** An asynchronous primary needs no majority. */
const needsMajority = ({ replication }: Settings) => replication !== 'primary-async';

/** The most serious come first: wrong data, then outages, then lost capacity. */
const RISKS = {
  'async-failover': { settings: ['replication'], applies: ({ replication }) => replication === 'primary-async' },
  'lost-updates': {
    settings: ['locks', 'workload'],
    applies: ({ workload, locks }) => workload === 'ycsb-f' && locks === 'none',
  },
  'expired-lease': { settings: ['locks'], applies: ({ locks }) => locks === 'unfenced' },
  restore: { settings: ['backup'], applies: ({ backup }) => backup === 'snapshots' },
  'stale-reads': { settings: ['readFrom'], applies: ({ readFrom, copies }) => readFrom === 'any' && copies > 1 },
  'stale-cache': { settings: ['cache', 'cacheTtl'], applies: ({ cache }) => cache },
  'too-few-copies': { settings: ['copies'], applies: (all) => all.copies < 3 && needsMajority(all) },
  'single-router': { settings: ['routers'], applies: ({ routers }) => routers === 1 },
  'retry-storm': {
    settings: ['clientRetries', 'queueLimit'],
    applies: (all) =>
      all.clientRetries > 0 && all.clientRetryBudget === 0 && all.clientBreaker === 0 && hasUnboundedQueues(all),
  },
  'resend-storm': {
    settings: ['dropDuplicates', 'routerRetryBudget'],
    applies: (all) => !all.dropDuplicates && all.routerRetryBudget === 0 && hasUnboundedQueues(all),
  },
  'cold-cache': { settings: ['cache', 'queueLimit'], applies: (all) => all.cache && hasUnboundedQueues(all) },
  'hot-lock': {
    settings: ['locks', 'keyDistribution', 'keys'],
    // Half of the requests take a lock, and it takes about one call to change hands.
    applies: (all, scenario) =>
      all.locks !== 'none' && ((offeredRate(scenario) / 2) * hotKeyShare(all) * idleLatency(scenario)) / 1_000 > 1,
  },
  'even-copies': { settings: ['copies'], applies: (all) => all.copies === 4 && needsMajority(all) },
  'sequential-inserts': {
    settings: ['sharding', 'workload'],
    applies: ({ sharding, workload, shards }) => sharding === 'range' && workload === 'ycsb-d' && shards > 1,
  },
  'hash-resharding': {
    settings: ['sharding', 'spareShards'],
    applies: ({ sharding, spareShards }) => sharding === 'hash' && spareShards > 0,
  },
  'add-shards': {
    settings: ['keyDistribution', 'keys', 'shards'],
    applies: (all) => !all.cache && hotKeyShare(all) > 1 / (all.shards + all.spareShards),
  },
} satisfies { readonly [id in ExperimentId]?: Risk };

export function storeWarnings(scenario: Scenario): readonly DesignWarning[] {
  const all = settingsOf(scenario);
  return (Object.entries(RISKS) as [keyof typeof RISKS, Risk][])
    .filter(([, risk]) => risk.applies(all, scenario))
    .map(([id, { settings }]) => ({
      id,
      text: reviewSentence(({ warnings }) => warnings[id]),
      settings,
      experiment: id,
    }));
}
