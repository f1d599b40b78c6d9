/** Measured manually on MongoDB 8.3.7 and Redis Cluster 8.8.0. */
import type { RunOptions } from '#library/types.ts';
import type { Difference } from './difference.ts';

/** The controller is n1, and the groups g1 and g2 are n2 and n3. */
const SMALL_CLUSTER = {
  servers: 4,
  clients: 2,
  until: 30_000,
  settings: { ownServers: true, replicas: 1, shards: 4 },
} satisfies RunOptions;

export const SHARDED_STORE_DIFFERENCES: readonly Difference[] = [
  {
    situation: 'Use a key while its shard is moving',
    real: 'MongoDB’s old owner serves reads and writes during the copy. Only the final handover delays writes, including those to its other chunks of that collection. Redis serves each key from the old owner or, after ASK, from the new one.',
    lab: 'Delays reads and writes of that shard for the whole move.',
    source: 'measured',
    run: { scenario: 'second-join' },
  },
  {
    situation: 'The new owner is down during a move',
    real: 'MongoDB’s old owner keeps serving reads and writes.',
    lab: 'Serves the shard nowhere until the new owner is back, even after `leave`.',
    source: 'measured',
    run: {
      ...SMALL_CLUSTER,
      settings: { ...SMALL_CLUSTER.settings, joined: 1 },
      plan: '400ms request c1 put a 1; 800ms crash n3; 1s request c1 join g2; 2s request c2 get a; 8s request c1 leave g2; 20s request c2 get a',
    },
  },
  {
    situation: 'Add a group to a store with little data',
    real: 'MongoDB’s balancer moved nothing in 25 s, and a new Redis master had no slots after 20 s.',
    lab: 'Assigns shards to the group at once.',
    source: 'measured',
    run: { scenario: 'second-join' },
  },
  {
    situation: 'Read a key of a prepared transaction',
    real: 'MongoDB returns the old value at once, so one query can see half a transfer. It waits with the read concerns `snapshot` and `linearizable`.',
    lab: 'Always waits for the decision.',
    source: 'measured',
    run: { scenario: 'transfer' },
  },
  {
    situation: 'A transaction has keys in two groups',
    real: 'Redis refuses it with CROSSSLOT, unless the keys share a hash tag. MongoDB commits it.',
    lab: 'Commits it with two-phase commit.',
    source: 'measured',
    run: { scenario: 'transfer' },
  },
  {
    situation: 'All servers of one group are down',
    real: 'By default, the healthy Redis masters respond with CLUSTERDOWN too. MongoDB serves the other shards.',
    lab: 'Serves the other groups’ keys.',
    source: 'measured; cluster-require-full-coverage',
    run: { ...SMALL_CLUSTER, plan: '400ms request c1 put b 1; 800ms crash n3; 25s request c1 get b' },
  },
];
