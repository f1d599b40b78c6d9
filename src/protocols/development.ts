/** Plugins that are in the page during development only. */
import type { PluginSource } from '#model/plugin.ts';

export const development: readonly PluginSource[] = [
  { name: 'skeleton', load: async () => (await import('./skeleton/index.ts')).default },
];
