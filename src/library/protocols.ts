/** Loads all released protocols up front, so that `run()` can be synchronous. The command line loads them on demand. */
import type { ProtocolPlugin, PluginSource } from '#model/plugin.ts';
import { attachedSource, plugins as released } from '#protocols/index.ts';
import { badInputOf } from './input.ts';

// Vite turns this into static imports. Top-level await would work too, but then CommonJS could not require the library.
const modules = import.meta.glob<ProtocolPlugin>(['./*/index.ts', '!./{attached,skeleton}/index.ts'], {
  base: '/src/protocols',
  eager: true,
  import: 'default',
});

const plugins = new Map(released.map(({ name }) => [name, modules[`./${name}/index.ts`]!]));

/** For code that loads plugins by name. */
export const sources: readonly PluginSource[] = [
  ...[...plugins].map(([name, plugin]) => ({ name, load: async () => plugin })),
  attachedSource,
];

/** Throws BadInput for an unknown name, because callers in JavaScript can pass any string. */
export function pluginOf(name: string): ProtocolPlugin {
  const plugin = plugins.get(name);
  if (plugin === undefined) throw badInputOf({ kind: 'unknown-protocol', name, known: [...plugins.keys()] });
  return plugin;
}
