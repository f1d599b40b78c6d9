/** The store's settings. Where a setting can be switched off, 0 does that. */
import { POOL_SETTINGS } from '#balancing/settings.ts';
import type { Env, Plain, Setting } from '#model/protocol.ts';
import type { SettingNames } from '#model/setting-names.ts';
import { settingErrors } from '#protocols/shared/kit/node/setting-error.ts';
import { STRICT_FSYNC } from '#protocols/shared/kit/node/settings.ts';
import { GENERATOR_SETTINGS, WORK_SETTINGS, type ConfigOf } from '#protocols/shared/load/node/settings.ts';
import { PROXY_SETTINGS } from '#protocols/shared/proxy/node/settings.ts';

export const REPLICATIONS = ['raft', 'multi-paxos', 'zab', 'primary-sync', 'primary-async'] as const;
export type Replication = (typeof REPLICATIONS)[number];

/** The cost of an event grows with the number of nodes. This is enough for any number of shards, copies and routers without spares. */
export const MAX_NODES = 72;
export const MAX_SHARDS = 12;
export const MAX_COPIES = 5;
export const MAX_ROUTERS = 6;

const count = <K extends string>(key: K, value: number, min: number, max: number, unit = '') =>
  ({ key, kind: 'number', value, min, max, unit }) as const;
const time = <K extends string>(key: K, value: number, min = 0) => count(key, value, min, 60_000, 'ms');
const choice = <K extends string, const O extends readonly [string, ...string[]]>(key: K, options: O) =>
  ({ key, kind: 'choice', value: options[0], options }) as const;
/** Saved runs of the formats before 5 have the value `before`. */
const sinceFormat5 = <S extends Setting>(setting: S, before: Plain = setting.value) => ({
  ...setting,
  later: { since: 5, before },
});

export const OWN_SETTINGS = [
  choice('replication', REPLICATIONS),
  count('shards', 3, 1, MAX_SHARDS),
  count('spareShards', 0, 0, MAX_SHARDS),
  choice('sharding', ['hash', 'consistent-hash', 'range', 'directory']),
  { ...count('copies', 3, 1, MAX_COPIES), also: ['replicationFactor'] },
  count('routers', 3, 1, MAX_ROUTERS),
  sinceFormat5(count('zones', 1, 1, MAX_COPIES)),
  sinceFormat5(count('zoneLatency', 5, 0, 500, 'ms')),
  choice('workload', ['ycsb-a', 'ycsb-b', 'ycsb-c', 'ycsb-d', 'ycsb-f', 'custom']),
  {
    ...choice('readFrom', ['leader', 'any', 'read-index', 'lease']),
    needs: { 'read-index': ['replication', 'raft'], lease: ['replication', 'raft'] },
  },
  { key: 'cache', kind: 'switch', value: false },
  time('cacheTtl', 10_000, 1),
  choice('locks', ['none', 'unfenced', 'fenced']),
  time('lease', 500, 1),
  { key: 'deduplication', also: ['dedup'], kind: 'switch', value: false },
  count('chunksPerFile', 3, 1, 8),
  count('distinctChunks', 1_000, 1, 1_000_000),
  choice('backup', ['none', 'snapshots', 'continuous']),
  count('backupInterval', 10_000, 100, 3_600_000, 'ms'),
  time('archiveInterval', 1_000, 100),
  time('linger', 10),
  time('diskLatency', 0),
  STRICT_FSYNC,
  sinceFormat5(count('window', 128, 0, 200), 0),
  sinceFormat5(time('electionTimeout', 0)),
  time('replicationLag', 500, 1),
  count('snapshotEvery', 64, 1, 200),
  time('routerTimeout', 300, 1),
  count('routerRetryBudget', 10, 0, 100, '%'),
  { key: 'dropDuplicates', kind: 'switch', value: true },
  time('pingInterval', 200, 10),
  time('failureTimeout', 600, 100),
] as const satisfies readonly Setting[];

export type StoreConfig = ConfigOf<typeof OWN_SETTINGS>;

/** The settings must be complete, as they are in an `Env`. */
export function storeConfig({ config }: Pick<Env, 'config'>): StoreConfig {
  return config as StoreConfig;
}

const BALANCER_KEYS: readonly string[] = [
  'algorithm',
  'weights',
  'hashKey',
  'maxConnections',
  'responseTimeout',
  'check',
  'checkInterval',
];
const SHARED_DEFAULTS: Env['config'] = {
  serviceTime: 1,
  serviceDistribution: 'exponential',
  keyDistribution: 'zipf',
  check: true,
  checkInterval: 500,
};

export const STORE_SETTINGS: readonly Setting[] = [
  ...OWN_SETTINGS,
  ...[...GENERATOR_SETTINGS, ...WORK_SETTINGS, ...POOL_SETTINGS.filter(({ key }) => BALANCER_KEYS.includes(key))].map(
    (setting) => ({ ...setting, value: SHARED_DEFAULTS[setting.key] ?? setting.value }) as Setting,
  ),
];

const defaultsOf = (settings: readonly Setting[]): Env['config'] =>
  Object.fromEntries(settings.map(({ key, value }) => [key, value]));

const DEFAULTS = defaultsOf(STORE_SETTINGS);

export function withDefaults(config: Env['config']): Env['config'] {
  return { ...DEFAULTS, ...config };
}

/** The balancer's other settings. It may send a write to a second router, because a shard applies each write once. */
export const FIXED_BALANCER_CONFIG: Env['config'] = {
  ...defaultsOf(PROXY_SETTINGS),
  checkTimeout: 200,
  fall: 2,
  tries: 2,
  retryOn: 'connect-error, connect-timeout, reset, timeout',
  retryNonIdempotent: 'on',
};

/** What can be wrong with the settings. `strings/errors.ts` has the messages. */
export interface SettingProblems {
  tooManyNodes(nodes: number, limit: number): string;
  primaryNeedsReplica(replication: Replication, names: SettingNames): string;
  timeoutBelowPing(failureTimeout: number, pingInterval: number, names: SettingNames): string;
  writesNeedCustom(workload: string, names: SettingNames): string;
  locksNeedUpdates(names: SettingNames): string;
  emptyZones(zones: number, copies: number, routers: number, names: SettingNames): string;
  readsNeedRaft(readFrom: string, replication: Replication, names: SettingNames): string;
  electionTimeoutTooShort(
    timeout: number,
    least: number,
    zoneLatency: number,
    diskLatency: number,
    names: SettingNames,
  ): string;
  wrongNodes(expected: readonly string[]): string;
}

export const settingError = settingErrors<SettingProblems>();

export function hasPrimaries({ replication }: StoreConfig): boolean {
  return replication === 'primary-sync' || replication === 'primary-async';
}

/** The delay of a message from one zone to another, or 0 if there is only one. */
export function delayBetweenZones({ zones, zoneLatency }: StoreConfig): number {
  return zones > 1 ? zoneLatency : 0;
}
