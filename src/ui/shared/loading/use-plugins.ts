/** Hooks that load the listed plugins. */
import { useCallback, useEffect, useState } from 'react';
import { isOwnName } from '#model/own-name.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { useLabState } from '#ui/shared/use-lab.ts';
import { plugins } from './plugins.ts';

const come = new Map<string, ProtocolPlugin>();

const listed = (only?: string) => plugins().filter(({ name, unlisted }) => !unlisted && name === (only ?? name));

/** The loading state of a plugin. `plugin` is null while it is loading or if it has `failed`. */
export interface LoadedPlugin {
  readonly name: string;
  readonly plugin: ProtocolPlugin | null;
  readonly failed: boolean;
}

export interface KnownPlugins {
  readonly known: readonly LoadedPlugin[];
  /** Retries the plugins that failed to load. */
  readonly retry: () => void;
}

/** All plugins, or `only` the one with that name, each as soon as it has loaded. `only` must not change. */
export function usePlugins(only?: string): KnownPlugins {
  const [known, setKnown] = useState(() =>
    listed(only).map(({ name }): LoadedPlugin => ({ name, plugin: come.get(name) ?? null, failed: false })),
  );
  const load = useCallback(() => {
    let stays = true;
    const update = (name: string, plugin: ProtocolPlugin | null): void => {
      if (plugin !== null) come.set(name, plugin);
      if (stays)
        setKnown((all) => all.map((one) => (one.name === name ? { ...one, plugin, failed: plugin === null } : one)));
    };
    for (const { name, load: fetch } of listed(only))
      if (!come.has(name))
        fetch().then(
          (plugin) => update(name, plugin),
          () => update(name, null),
        );
    return () => {
      stays = false;
    };
  }, [only]);
  useEffect(load, [load]);
  return { known, retry: load };
}

/** All plugins, preceded by the user's own protocol while it is on screen, or by `own`. */
export function usePluginsWithOwn(own?: ProtocolPlugin): KnownPlugins {
  const { known, retry } = usePlugins();
  const plugin = useLabState((state) => own ?? state.plugin);
  const { name } = plugin.protocol;
  return { known: isOwnName(name) ? [{ name, plugin, failed: false }, ...known] : known, retry };
}
