/** Opens links that reach the page damaged or through the clipboard. Only the fragment is used, so no other host is contacted. */
import { findLink, repairLink } from '#app/share/link-repair.ts';

/** Replaces a damaged address with the repaired one, which raises the usual events. Returns whether it did. */
export function repairAddress(): boolean {
  if (location.hash === '') return false;
  const { hash, href } = new URL(repairLink(location.hash), location.href);
  if (hash === location.hash) return false;
  location.replace(href);
  return true;
}

export function openPastedLink(text: string): void {
  const fragment = findLink(text);
  if (fragment !== null) location.hash = fragment;
}
