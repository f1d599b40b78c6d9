/**
 * Every plugin of the lab by its protocol's name. The page begins with the first and fetches another when it is asked
 * for. A new protocol is one more line here.
 */
import type { PluginSource } from '#model/plugin.ts';
import { earlyRaft } from './raft/early.ts';

const protocols: readonly PluginSource[] = [
  {
    name: 'raft',
    early: earlyRaft,
    load: async () => (await import('./raft/index.ts')).default,
    formats: { 'etcd-raft': async () => (await import('./raft/etcd/trace.ts')).etcdTrace },
  },
  { name: 'paxos', load: async () => (await import('./paxos/index.ts')).default },
  { name: 'multi-paxos', load: async () => (await import('./multi-paxos/index.ts')).default },
  { name: 'zab', load: async () => (await import('./zab/index.ts')).default },
  { name: 'two-phase', load: async () => (await import('./two-phase/index.ts')).default },
  { name: 'three-phase', load: async () => (await import('./three-phase/index.ts')).default },
  { name: 'ring', load: async () => (await import('./ring/index.ts')).default },
  { name: 'sharded', load: async () => (await import('./sharded/index.ts')).default },
];

const lockServices: readonly PluginSource[] = [
  { name: 'zookeeper-lock', load: async () => (await import('./zookeeper-lock/index.ts')).default },
  { name: 'etcd-lock', load: async () => (await import('./etcd-lock/index.ts')).default },
  { name: 'consul-lock', load: async () => (await import('./consul-lock/index.ts')).default },
  { name: 'chubby', load: async () => (await import('./chubby/index.ts')).default },
  { name: 'redis-lock', load: async () => (await import('./redis-lock/index.ts')).default },
  { name: 'redlock', load: async () => (await import('./redlock/index.ts')).default },
  { name: 'row-lock', load: async () => (await import('./row-lock/index.ts')).default },
];

export const plugins: readonly PluginSource[] = [
  ...protocols,
  ...lockServices.map((source) => ({ ...source, group: 'locks' as const })),
];

/** Users' own programs (`lab attach`). Whoever opens links and files adds it to the plugins. */
export const attachedSource: PluginSource = {
  name: 'attached',
  unlisted: true,
  load: async () => (await import('./attached/index.ts')).default,
};
