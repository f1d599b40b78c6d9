import type { Scenario } from '#model/trace.ts';
import { checkTimeout, type SettingConditions, type UnworkableSetting } from '#model/unworkable-settings.ts';
import { LEAST_FAILOVER_MS } from '#protocols/primary-backup/node/group.ts';
import { hasPrimaries, storeConfig } from '#protocols/store/node/settings.ts';

/** The monitor is in no zone, so `zoneLatency` does not delay a failover. */
export function unworkableSettings(scenario: Scenario): readonly UnworkableSetting[] {
  const config = storeConfig(scenario);
  const wait = Math.max(config.failureTimeout, LEAST_FAILOVER_MS);
  return hasPrimaries(config) ? checkTimeout(scenario, 'failureTimeout', wait) : [];
}

export const settingConditions: SettingConditions = {
  rate: ({ loop }) => loop !== 'closed',
  think: ({ loop }) => loop === 'closed',
  writes: ({ workload, writes }) => workload === 'custom' || Number(writes) !== 0,
  zoneLatency: ({ zones }) => Number(zones) > 1,
  window: ({ replication }) => replication === 'raft' || replication === 'multi-paxos',
  electionTimeout: ({ replication }) => !String(replication).startsWith('primary'),
  cacheTtl: ({ cache }) => cache === true,
  lease: ({ locks }) => locks !== 'none',
  chunksPerFile: ({ deduplication }) => deduplication === true,
  distinctChunks: ({ deduplication }) => deduplication === true,
  backupInterval: ({ backup }) => backup !== 'none',
  archiveInterval: ({ backup }) => backup === 'continuous',
  replicationLag: ({ replication }) => replication === 'primary-async',
};
