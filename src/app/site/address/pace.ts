/** Browsers limit how often the address may change, Safari to 100 times in 30 seconds. */
import type { Drafts } from '#app/screen/drafts.ts';

/** How long something that keeps changing must be idle before the address is written, in real ms. */
export const PACE_MS = 400;

const PERIOD_MS = 5000;
const MAX_AT_ONCE = 5;

let recent: readonly number[] = [];

/** How long to wait before writing the user's change. Usually not at all, because a reload may follow at once. */
export function delayOfEdit(now = Date.now()): number {
  recent = recent.filter((time) => Math.abs(now - time) < PERIOD_MS);
  if (recent.length >= MAX_AT_ONCE) return PACE_MS;
  recent = [...recent, now];
  return 0;
}

interface Entry {
  readonly hash: string;
  readonly state: unknown;
}

/** The latest change of the address, which may still be waiting. */
interface Change {
  readonly from: string;
  readonly to: Entry;
  readonly isWritten: boolean;
}

const DRAFT = 'address';

/** Call this before the address changes to `to`, or has to wait. The user may leave or reload before it takes effect. */
export function recordChange(drafts: Drafts, to: Entry, isWritten: boolean): void {
  drafts.set(DRAFT, { from: location.hash, to, isWritten } satisfies Change);
}

/** Call this before an address is read. A reload ignores what was written while it was loading. */
export function completeChange(drafts: Drafts, isReload = false): void {
  const change = drafts.get<Change>(DRAFT);
  if (change?.from !== location.hash) return;
  drafts.set(DRAFT, null);
  if (isReload || !change.isWritten) history.replaceState(change.to.state, '', change.to.hash);
}

let timer: ReturnType<typeof setTimeout> | undefined;

/** If the user returns to the address, `completeChange` makes up for it. */
export function cancelReplacement(): void {
  clearTimeout(timer);
}

/** Replaces the current history entry as soon as the browser's limit allows. */
export function replaceEntry(drafts: Drafts, entry: Entry): void {
  const { hash } = location;
  const write = (): void => {
    if (location.hash !== hash) return;
    recordChange(drafts, entry, true);
    history.replaceState(entry.state, '', entry.hash);
  };
  cancelReplacement();
  const delay = delayOfEdit();
  if (delay === 0) return write();
  recordChange(drafts, entry, false);
  timer = setTimeout(write, delay);
}
