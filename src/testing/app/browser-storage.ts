/** The browser's storage and its events, for tests in Node. */
import { vi } from 'vitest';

/** Replaces the globals until `vi.unstubAllGlobals`. `events` is the window of all tabs. */
export function stubStorage(items = new Map<string, string>()) {
  const tabItems = new Map<string, string>();
  const events = new EventTarget();
  const changedKeys: string[] = [];
  const storage = storageOver(items, (key) => changedKeys.push(key));
  vi.stubGlobal('localStorage', storage);
  vi.stubGlobal('sessionStorage', storageOver(tabItems));
  vi.stubGlobal('addEventListener', events.addEventListener.bind(events));
  vi.stubGlobal('removeEventListener', events.removeEventListener.bind(events));
  /** Sends the `storage` events of all changes since the last call. */
  const tellOtherTabs = (): void => {
    for (const key of changedKeys.splice(0)) events.dispatchEvent(Object.assign(new Event('storage'), { key }));
  };
  return { items, tabItems, storage, events, tellOtherTabs };
}

function storageOver(items: Map<string, string>, onChange?: (key: string) => void) {
  return {
    get length(): number {
      return items.size;
    },
    key: (index: number): string | null => [...items.keys()][index] ?? null,
    getItem: (key: string): string | null => items.get(key) ?? null,
    setItem(key: string, value: string): void {
      items.set(key, value);
      onChange?.(key);
    },
    removeItem(key: string): void {
      items.delete(key);
      onChange?.(key);
    },
  };
}
