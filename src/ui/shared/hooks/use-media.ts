/** Returns whether a media query matches, and re-renders when that changes. */
import { useMemo, useSyncExternalStore } from 'react';

export function useMedia(query: string): boolean {
  const { list, subscribe } = useMemo(() => {
    const list = matchMedia(query);
    const subscribe = (changed: () => void): (() => void) => {
      list.addEventListener('change', changed);
      return () => list.removeEventListener('change', changed);
    };
    return { list, subscribe };
  }, [query]);
  return useSyncExternalStore(subscribe, () => list.matches);
}
