/** The plugins of this lab, each fetched when it is asked for. What is asked of them before that, their names answer. */
import type { ProtocolPlugin, PluginSource } from '#model/plugin.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';

/** The plugin of that name, or why there is none. */
export async function pluginNamed(plugins: readonly PluginSource[], name: string): Promise<ProtocolPlugin | LoadError> {
  const source = plugins.find((other) => other.name === name);
  if (source === undefined) {
    const known = plugins.filter(({ unlisted }) => unlisted !== true).map((other) => other.name);
    return { kind: 'unknown-protocol', name, known };
  }
  try {
    return await source.load();
  } catch (error) {
    return { kind: 'absent-protocol', name, why: error instanceof Error ? error.message : String(error) };
  }
}
