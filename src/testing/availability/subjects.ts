/** The experiments for each subject's "Tolerates" list. */
import { threePhase, twoPhase } from './commit.ts';
import { multiPaxos, paxos, raft, zab } from './consensus.ts';
import type { Experiment } from './experiment.ts';
import { balancer, store } from './load.ts';
import { chubby, consulLock, etcdLock, redisLock, redlock, rowLock, zookeeperLock } from './locks.ts';
import { multiPrimary, primaryBackup, ring } from './replication.ts';
import { fileStore, recovery, sharded } from './storage.ts';

export const EXPERIMENTS: { readonly [subject: string]: readonly Experiment[] } = {
  raft,
  paxos,
  'multi-paxos': multiPaxos,
  zab,
  'two-phase': twoPhase,
  'three-phase': threePhase,
  'primary-backup': primaryBackup,
  'multi-primary': multiPrimary,
  ring,
  recovery,
  sharded,
  balancer,
  'zookeeper-lock': zookeeperLock,
  'etcd-lock': etcdLock,
  'consul-lock': consulLock,
  chubby,
  'redis-lock': redisLock,
  redlock,
  'row-lock': rowLock,
  store,
  'file-store': fileStore,
};
