/** Makes the browser ask before it closes or reloads a page that holds the only copy of the user's work. */
const reasons = new Set<string>();

const warn = (event: Event): void => event.preventDefault();

/** The listener exists only while it is needed, because it keeps a page out of Firefox's back/forward cache. */
export function warnBeforeLeaving(reason: string, applies: boolean): void {
  if (applies) reasons.add(reason);
  else reasons.delete(reason);
  globalThis[reasons.size > 0 ? 'addEventListener' : 'removeEventListener']?.('beforeunload', warn);
}
