/** All protocols at once, for functions that answer at once. Commands load the one that they need. */
import type { ProtocolPlugin, PluginSource } from '#model/plugin.ts';
import chubby from '#protocols/chubby/index.ts';
import consulLock from '#protocols/consul-lock/index.ts';
import etcdLock from '#protocols/etcd-lock/index.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import redisLock from '#protocols/redis-lock/index.ts';
import redlock from '#protocols/redlock/index.ts';
import ring from '#protocols/ring/index.ts';
import rowLock from '#protocols/row-lock/index.ts';
import sharded from '#protocols/sharded/index.ts';
import threePhase from '#protocols/three-phase/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import zookeeperLock from '#protocols/zookeeper-lock/index.ts';
import { badInputOf } from './input.ts';
import type { ProtocolName } from './types.ts';

const plugins: { readonly [name in ProtocolName]: ProtocolPlugin } = {
  raft,
  paxos,
  'multi-paxos': multiPaxos,
  zab,
  'two-phase': twoPhase,
  'three-phase': threePhase,
  ring,
  sharded,
  'zookeeper-lock': zookeeperLock,
  'etcd-lock': etcdLock,
  'consul-lock': consulLock,
  chubby,
  'redis-lock': redisLock,
  redlock,
  'row-lock': rowLock,
};

/** For code that loads them by name. */
export const sources: readonly PluginSource[] = [
  ...Object.entries(plugins).map(([name, plugin]) => ({ name, load: async () => plugin })),
  { name: 'attached', unlisted: true, load: async () => (await import('#protocols/attached/index.ts')).default },
];

/** Throws BadInput: a program may have been given any text. */
export function pluginOf(name: string): ProtocolPlugin {
  if (!Object.hasOwn(plugins, name)) throw badInputOf({ kind: 'unknown-protocol', name, known: Object.keys(plugins) });
  return plugins[name as ProtocolName];
}
