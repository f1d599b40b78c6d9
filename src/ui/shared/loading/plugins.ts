/**
 * The page's plugins, which `main.tsx` provides once for all labs. The UI does not refer to any protocol by name, and
 * can use one only after its code has loaded.
 */
import type { PluginSource } from '#model/plugin.ts';

let sources: readonly PluginSource[] = [];

export function providePlugins(plugins: readonly PluginSource[]): void {
  sources = plugins;
}

export function plugins(): readonly PluginSource[] {
  return sources;
}
