/** The ready-made designs. They have the same users, so any two can be compared. */
import type { Design } from '#model/load/design-review.ts';
import { STANDARD_LOAD } from '#protocols/store/scenarios/scenarios.ts';

const SETTINGS = {
  consensus: {},
  'low-latency': { replication: 'primary-async', replicationLag: 200, readFrom: 'any', linger: 2 },
  'read-heavy': { workload: 'ycsb-b', cache: true, sharding: 'consistent-hash', queueLimit: 200 },
  counters: { replication: 'zab', workload: 'ycsb-f', keyDistribution: 'uniform', locks: 'fenced' },
  elastic: { replication: 'multi-paxos', sharding: 'directory', spareShards: 3, algorithm: 'two-choices' },
  archive: {
    replication: 'primary-sync',
    sharding: 'range',
    workload: 'ycsb-b',
    keyDistribution: 'uniform',
    deduplication: true,
    chunksPerFile: 2,
    backup: 'continuous',
  },
} satisfies { readonly [id: string]: Design['settings'] };

export type DesignId = keyof typeof SETTINGS;

export const STORE_DESIGNS: readonly Design[] = Object.entries(SETTINGS).map(([id, settings]) => ({
  id,
  settings: { ...STANDARD_LOAD, ...settings },
}));
