/**
 * The protocols by name, for the workers that run them: the rules alone, without properties, looks and words, and none before
 * it is asked for. The lab itself reads `index.ts`.
 */
import type { Protocol } from '#model/protocol.ts';

const loaders: { readonly [name: string]: () => Promise<Protocol> } = {
  raft: async () => (await import('./raft/raft.ts')).raft as Protocol,
  paxos: async () => (await import('./paxos/paxos.ts')).paxos as Protocol,
  'multi-paxos': async () => (await import('./multi-paxos/multi-paxos.ts')).multiPaxos as Protocol,
  zab: async () => (await import('./zab/zab.ts')).zab as Protocol,
  'two-phase': async () => (await import('./two-phase/two-phase.ts')).twoPhase as Protocol,
  'three-phase': async () => (await import('./three-phase/three-phase.ts')).threePhase as Protocol,
  ring: async () => (await import('./ring/ring.ts')).ring as Protocol,
  sharded: async () => (await import('./sharded/sharded.ts')).sharded as Protocol,
  'zookeeper-lock': async () => (await import('./zookeeper-lock/zookeeper-lock.ts')).zookeeperLock as Protocol,
  'etcd-lock': async () => (await import('./etcd-lock/etcd-lock.ts')).etcdLock as Protocol,
  'consul-lock': async () => (await import('./consul-lock/consul-lock.ts')).consulLock as Protocol,
  chubby: async () => (await import('./chubby/chubby.ts')).chubby as Protocol,
  'redis-lock': async () => (await import('./redis-lock/redis-lock.ts')).redisLock as Protocol,
  redlock: async () => (await import('./redlock/redlock.ts')).redlock as Protocol,
  'row-lock': async () => (await import('./row-lock/row-lock.ts')).rowLock as Protocol,
  attached: async () => (await import('./attached/attached.ts')).attached as Protocol,
  skeleton: async () => (await import('./skeleton/skeleton.ts')).skeleton as Protocol,
};

/** Rejects with an Error if there is no protocol of that name, or if it cannot be loaded. */
export async function protocolNamed(name: string): Promise<Protocol> {
  const load = Object.hasOwn(loaders, name) ? loaders[name] : undefined;
  if (load === undefined) throw new Error(`there is no protocol ${name}`);
  return load();
}
