/** The only code that writes the browser's history. Browsers limit how often, Safari to 100 times in 10 seconds. */
import type { Lab } from '#app/lab.ts';
import { draftsOf, type Drafts } from '#app/screen/drafts.ts';
import type { SavedPage } from '#app/share/web-page.ts';
import type { PagePath } from './site-address.ts';

/** How long something that keeps changing must be idle before the address is written, in real ms. */
export const PACE_MS = 400;

const PERIOD_MS = 5000;
const MAX_AT_ONCE = 5;
const DRAFT = 'address';
const LAST_ENTRY = 'last-entry';

/** A tool page's latest change of the address. The tab keeps it, because the user may leave or reload before it takes effect. */
interface Change {
  readonly from: string;
  readonly to: { readonly hash: string; readonly state: object | null };
}

let recent: readonly number[] = [];
let waiting: (Change & { readonly timer: ReturnType<typeof setTimeout> }) | null = null;

const waitingHash = (): string | null => (waiting?.from === location.hash ? waiting.to.hash : null);

export const entryState = (): Readonly<Record<string, unknown>> => history.state ?? {};

/** Adds no entry for the address that the current one is waiting to get from `updateAddress`. */
export function pushEntry(hash: string, state: object | null): void {
  if (hash !== waitingHash()) write('pushState', hash, state);
}

/** A path and a query may come before the hash. */
export function replaceEntry(hash: string, state: object | null): void {
  write('replaceState', hash, state);
}

function write(method: 'pushState' | 'replaceState', address: string, state: object | null): void {
  const { savedPage } = globalThis as { savedPage?: SavedPage };
  // In a `srcdoc` frame, a relative address would be resolved against that of the parent.
  const url = /^(about|blob|data):/.test(location.href)
    ? location.href.replace(/#.*/, '') + address.replace(/^[^#]*/, '')
    : address;
  history[method](savedPage ? { ...state, ...savedPage.markOfEntry() } : state, '', url);
}

/** How long to wait before writing the user's change. Usually not at all, because a reload may follow at once. */
export function delayOfEdit(now = Date.now()): number {
  recent = recent.filter((time) => Math.abs(now - time) < PERIOD_MS);
  if (recent.length >= MAX_AT_ONCE) return PACE_MS;
  recent = [...recent, now];
  return 0;
}

/** Call this when the page is unloaded. */
export function rememberEntry(drafts: Drafts): void {
  drafts.set(LAST_ENTRY, { hash: location.hash || '#', state: history.state });
}

/**
 * Call this when the page starts. If the address changed while a reload was loading, Chromium gives the new page the earlier
 * address and no state.
 */
export function restoreEntry(drafts: Drafts, isReload: boolean): void {
  const last = drafts.get<Change['to']>(LAST_ENTRY);
  drafts.set(LAST_ENTRY, null);
  if (isReload && last !== null && history.state === null) replaceEntry(last.hash, last.state);
  completeChange(drafts);
}

/** Call this before an address is read. */
export function completeChange(drafts: Drafts): void {
  const change = drafts.get<Change>(DRAFT);
  if (change?.from !== location.hash) return;
  drafts.set(DRAFT, null);
  replaceEntry(change.to.hash, change.to.state);
}

/** If the user returns to the address, `completeChange` makes up for it. */
export function cancelUpdate(): void {
  clearTimeout(waiting?.timer);
  waiting = null;
}

/** Replaces a tool page's history entry as soon as the browser's limit allows. */
export function updateAddress(drafts: Drafts, hash: string, state: object = entryState()): void {
  const change = { from: location.hash, to: { hash, state } };
  const finish = (): void => {
    waiting = null;
    if (location.hash !== change.from) return;
    drafts.set(DRAFT, null);
    replaceEntry(hash, state);
  };
  cancelUpdate();
  if (delayOfEdit() === 0) return finish();
  drafts.set(DRAFT, change);
  waiting = { ...change, timer: setTimeout(finish, PACE_MS) };
}

/** Gives the page `from`, if it is open, another query, and turns it into the page `to`. This adds no history entry. */
export function updatePage(lab: Lab, from: PagePath, query: string, to = from): void {
  const { page, dialog } = lab.store.getState();
  if (page?.type !== from.name || (to.name === from.name && query === (page.query ?? ''))) return;
  if ([from.name, from.path].includes((waitingHash() ?? location.hash).replace(/^#\/?|\/?(?:\?.*)?$/gs, '')))
    updateAddress(draftsOf(lab), `#/${to.path}${query === '' ? '' : `?${query}`}`);
  const next = { ...page, type: to.name, query };
  lab.screen.store.setState({ page: next, dialog: dialog === page ? next : dialog });
}
