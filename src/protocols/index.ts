/** The registered protocols as plugin sources. Each plugin is loaded when it is first needed. */
import type { PluginSource, ProtocolPlugin } from '#model/plugin.ts';
import { earlyRaft } from './raft/early.ts';
import { importPlugin, REGISTRY, type Registration } from './registry.ts';

/** Optional parts of a source. Raft is available before it is loaded, because the page starts with it. */
const EXTRAS: { readonly [name: string]: Pick<PluginSource, 'early' | 'formats'> } = {
  raft: {
    early: earlyRaft,
    formats: { 'etcd-raft': async () => (await import('./raft/etcd/trace.ts')).etcdTrace },
  },
};

function sourceOf(entry: Registration): PluginSource {
  return {
    ...entry,
    ...EXTRAS[entry.name],
    load: async () => (await importPlugin(entry.name)).default as ProtocolPlugin,
  };
}

const registered: readonly Registration[] = REGISTRY;

export const plugins: readonly PluginSource[] = registered.filter(({ draft }) => !draft).map(sourceOf);

/** The protocols that only the development server offers. */
export function draftPlugins(): readonly PluginSource[] {
  return registered.filter(({ draft }) => draft).map(sourceOf);
}

/** Users' own programs (`lab attach`). Code that opens links and files adds this source to the plugins. */
export const attachedSource: PluginSource = { ...sourceOf({ name: 'attached' }), unlisted: true };
