/**
 * Gives React access to the lab through one context and a selector hook. Components should select only what they
 * render.
 */
import { createContext, use, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { viewOf } from '#app/plugins/plugin-view.ts';
import type { Lab } from '#app/lab.ts';
import type { LabState } from '#app/state.ts';
import type { TimelineState } from '#app/screen/timeline.ts';
import { cachedPerObject } from '#base/maps.ts';
import type { Localized } from '#model/language.ts';
import type { ProtocolStrings } from '#model/protocol-strings.ts';
import type { View } from '#model/view.ts';

export const LabContext = createContext<Lab | null>(null);

export function useLab(): Lab {
  const lab = use(LabContext);
  if (lab === null) throw new Error('useLab must be called inside a LabContext provider');
  return lab;
}

/**
 * Re-renders when the selected value changes. The comparison is shallow, so a selector may return a new object with
 * unchanged fields.
 */
export function useLabState<T>(selector: (state: LabState) => T): T {
  return useStore(useLab().store, useShallow(selector));
}

export function useTimeline<T>(selector: (state: TimelineState) => T): T {
  return useStore(useLab().timeline, selector);
}

type Wording = Pick<LabState, 'plugin' | 'language'>;

/** Nearly every component reads strings. They share one subscription, so that a frame does not visit each of them. */
const subscribeToWording = cachedPerObject(({ store }: Lab) => {
  const listeners = new Set<() => void>();
  store.subscribe(({ plugin, language }, was) => {
    if (plugin !== was.plugin || language !== was.language) for (const listener of listeners) listener();
  });
  return (listener: () => void): (() => void) => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  };
});

function useWording<T>(selector: (wording: Wording) => T): T {
  const lab = useLab();
  return useSyncExternalStore(subscribeToWording(lab), () => selector(lab.store.getState()));
}

/** Returns the plugin's view in the user's language, extended with the messages that the kernel sends. */
export function useView(): View {
  return useWording(({ plugin, language }) => viewOf(plugin, language));
}

/** Returns the plugin's strings in the user's language. */
export function useProtocolStrings(): ProtocolStrings {
  return useWording(({ plugin, language }) => plugin.strings[language]);
}

/** Returns a string table in the user's language. */
export function useStrings<W>(strings: Localized<W>): W {
  return strings[useWording(({ language }) => language)];
}
