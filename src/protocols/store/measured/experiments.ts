/** The ready-made measured runs. Many use slow shards and a low rate, which shows the same effect in a fraction of the time. */
import type { Experiment } from '#model/load/load.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { ZONE_PRESETS } from '#protocols/store/node/zones.ts';
import { STANDARD_LOAD, STANDARD_RUN, storeScenario } from '#protocols/store/scenarios/scenarios.ts';

type Config = Scenario['config'];

interface Spec {
  readonly config: Config;
  readonly plan?: readonly string[];
  readonly until?: Millis;
  readonly warmUp?: Millis;
  /** A variant meets the same users. It changes either settings or, if it is a list of lines, the plan. */
  readonly variants?: { readonly [id: string]: Config | readonly string[] };
}

const USUAL_DURATION_MS = 12_000;
const WARM_UP_MS = 1_000;
/** The load starts once the shards have their first leaders. */
const AFTER_ELECTIONS = { startAfter: 500 };

const UPDATES = { workload: 'ycsb-f', keyDistribution: 'uniform', shards: 1 };
const FENCED = { locks: 'fenced' };
const IMPATIENT = { rate: 150, clientTimeout: 1_000 };
/** One lightly loaded shard, whose latency is easy to calculate. */
const LIGHT = { shards: 1, rate: 200 };

const SPECS = {
  'leader-crash': {
    config: { ...STANDARD_LOAD, startAfter: 0 },
    plan: ['8s crash leader:s1', '14s restart crashed:s1'],
    until: 20_000,
  },
  zones: {
    config: { ...LIGHT, ...ZONE_PRESETS['one-rack'], startAfter: 1_500 },
    until: 8_000,
    warmUp: 2_000,
    variants: { 'three-zones': ZONE_PRESETS['three-zones'], 'three-regions': ZONE_PRESETS['three-regions'] },
  },
  'zone-outage': {
    config: { ...IMPATIENT, shards: 1, ...ZONE_PRESETS['three-zones'] },
    plan: ['3s crash zone:z1', '7s restart zone:z1'],
    until: 10_000,
    variants: { 'two-zones': { zones: 2 } },
  },
  'slow-disk': {
    config: { ...LIGHT, diskLatency: 2 },
    plan: ['2s request leader:s1 disk 100ms'],
    until: 8_000,
    warmUp: 2_500,
    variants: { 'slow-follower': ['2s request follower:s1 disk 100ms'], 'healthy-disks': [] },
  },
  'read-modes': {
    config: { ...LIGHT, ...ZONE_PRESETS['three-zones'], workload: 'ycsb-c', diskLatency: 2 },
    until: 8_000,
    variants: { 'read-index': { readFrom: 'read-index' }, lease: { readFrom: 'lease' } },
  },
  'add-shards': {
    config: {
      loop: 'closed',
      users: 120,
      think: 0,
      serviceTime: 8,
      serviceDistribution: 'uniform',
      keys: 100,
      sharding: 'consistent-hash',
      spareShards: 3,
    },
    plan: ['7s request monitor add-shards 3'],
    until: 14_000,
    warmUp: 8_000,
    variants: { 'no-hot-key': { keyDistribution: 'uniform', keys: 1_000 } },
  },
  'retry-storm': {
    config: { shards: 1, serviceTime: 4, rate: 150, clientTimeout: 500, clientRetries: 2 },
    plan: ['3s request leader:s1 slowdown 20', '5s request leader:s1 slowdown off'],
    variants: { 'bounded-queue': { queueLimit: 25 } },
  },
  'resend-storm': {
    config: {
      shards: 1,
      serviceTime: 2,
      serviceDistribution: 'uniform',
      rate: 380,
      routerTimeout: 50,
      clientTimeout: 1_000,
      routerRetryBudget: 0,
      dropDuplicates: false,
    },
    plan: ['4s crash leader:s1'],
    variants: { 'drop-duplicates': { dropDuplicates: true }, 'router-budget': { routerRetryBudget: 10 } },
  },
  'cold-cache': {
    config: {
      cache: true,
      cacheTtl: 60_000,
      workload: 'ycsb-c',
      keys: 300,
      shards: 1,
      serviceTime: 25,
      clientTimeout: 300,
      rate: 200,
      rampUp: 20_000,
    },
    plan: ['22s crash cache', '22s restart cache'],
    until: 32_000,
    variants: { 'short-queue': { queueLimit: 5 } },
  },
  'async-failover': {
    config: { replication: 'primary-async', replicationLag: 200, shards: 1, rate: 200 },
    plan: ['4s crash leader:s1', '6s restart crashed:s1'],
    until: 8_000,
    variants: { raft: { replication: 'raft' }, 'primary-sync': { replication: 'primary-sync' } },
  },
  'stale-reads': {
    config: { readFrom: 'any', shards: 1, rate: 200, keys: 100 },
    plan: ['3s slow s1a>s1c,s1b>s1c,s1c>s1b 100ms', '6s slow s1a>s1c,s1b>s1c,s1c>s1b off'],
    until: 8_000,
    variants: { 'leader-reads': { readFrom: 'leader' } },
  },
  'stale-cache': {
    config: {
      cache: true,
      workload: 'custom',
      writes: 20,
      keyDistribution: 'uniform',
      shards: 1,
      rate: 200,
      keys: 150,
    },
    plan: ['3s cut r1>cache', '5s heal'],
    variants: { 'short-ttl': { cacheTtl: 500 } },
  },
  'lost-updates': {
    config: { ...UPDATES, rate: 100, keys: 20 },
    until: 8_000,
    variants: { fenced: FENCED },
  },
  'expired-lease': {
    config: { ...UPDATES, locks: 'unfenced', routers: 2, rate: 300, keys: 30 },
    plan: [2, 4, 6].flatMap((second) => [`${second}s pause r1`, `${second}.7s resume r1`]),
    until: 8_000,
    variants: { fenced: FENCED },
  },
  'hot-lock': {
    config: { ...UPDATES, ...FENCED, ...IMPATIENT, rate: 400, keys: 8, keyDistribution: 'zipf' },
    until: 8_000,
    variants: { 'no-hot-key': { keyDistribution: 'uniform', keys: 1_000 } },
  },
  'too-few-copies': {
    config: { ...IMPATIENT, shards: 1, copies: 2 },
    plan: ['3s crash leader:s1', '7s restart crashed:s1'],
    variants: { 'one-copy': { copies: 1 }, 'three-copies': { copies: 3 } },
  },
  'even-copies': {
    config: { ...IMPATIENT, shards: 1, copies: 4 },
    plan: ['2s crash s1a', '4s crash s1b', '8s restart s1a'],
    variants: { 'three-copies': { copies: 3 }, 'five-copies': { copies: 5 } },
  },
  'single-router': {
    config: { ...IMPATIENT, shards: 1, routers: 1 },
    plan: ['3s crash r1', '6s restart r1'],
    until: 8_000,
    variants: { 'two-routers': { routers: 2 } },
  },
  'hash-resharding': {
    config: {
      workload: 'custom',
      writes: 90,
      keyDistribution: 'uniform',
      keys: 10_000,
      serviceTime: 8,
      rate: 200,
      spareShards: 1,
    },
    plan: ['9s request monitor add-shards 1'],
    variants: { 'consistent-hash': { sharding: 'consistent-hash' } },
  },
  'sequential-inserts': {
    config: { sharding: 'range', workload: 'ycsb-d', serviceTime: 8, rate: 220 },
    variants: { hash: { sharding: 'hash' } },
  },
  restore: {
    config: { backup: 'snapshots', backupInterval: 4_000, shards: 2, rate: 100, keys: 100 },
    plan: ['6800ms request c1 load off', '8s request monitor restore to 6.9s', '9s request c1 load 100/s'],
    variants: { continuous: { backup: 'continuous' } },
  },
} satisfies { readonly [id: string]: Spec };

export type ExperimentId = keyof typeof SPECS | 'standard';
export type VariantId = {
  [id in keyof typeof SPECS]: (typeof SPECS)[id] extends { variants: infer V } ? keyof V : never;
}[keyof typeof SPECS];

function experimentOf([id, { config, plan = [], until = USUAL_DURATION_MS, warmUp = WARM_UP_MS, variants = {} }]: [
  string,
  Spec,
]): Experiment {
  const scenarioWith = (changes: Config | readonly string[]) =>
    Array.isArray(changes)
      ? storeScenario({ ...AFTER_ELECTIONS, ...config }, changes.join('\n'))
      : storeScenario({ ...AFTER_ELECTIONS, ...config, ...(changes as Config) }, plan.join('\n'));
  return {
    id,
    scenario: scenarioWith({}),
    until,
    warmUp,
    variants: Object.entries(variants).map(([variant, changes]) => ({ id: variant, scenario: scenarioWith(changes) })),
  };
}

export const STORE_EXPERIMENTS: readonly Experiment[] = Object.entries<Spec>(SPECS)
  .map(experimentOf)
  .toSpliced(1, 0, STANDARD_RUN);
