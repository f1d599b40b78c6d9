/** Makes the browser ask before it closes or reloads a page that holds the only copy of the user's work. */
const listeners = new Map<string, (event: Event) => void>();

/** A reason has a listener only while it applies, because that keeps a page out of Firefox's back/forward cache. */
export function warnBeforeLeaving(reason: string, applies: boolean): void {
  const warn = listeners.get(reason) ?? ((event: Event): void => event.preventDefault());
  listeners.set(reason, warn);
  globalThis[applies ? 'addEventListener' : 'removeEventListener']?.('beforeunload', warn);
}
