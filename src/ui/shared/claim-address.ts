/** The address of a myth's card, such as `#/learn/misconceptions?claim=all-acceptors`. */
import type { ClaimId } from '#app/learn/claims/claims.ts';
import type { Lab } from '#app/lab.ts';
import { replaceEntry } from '#app/site/address/history.ts';

export const claimAddress = (id: ClaimId): string => `#/learn/misconceptions?claim=${id}`;

/** Returns the myth named in the address, even if it does not exist. Saved links have the form `#learn?claim=…`. */
export function claimInAddress(): string | null {
  const [page = '', query] = location.hash.split('?');
  return /^#\/?learn\b/.test(page) ? new URLSearchParams(query).get('claim') : null;
}

/** Replaces the page's history entry, so that Back from a run leads to its card. */
export function writeClaimAddress(id: ClaimId): void {
  replaceEntry(claimAddress(id), null);
}

export function showClaimCard(lab: Lab, id: ClaimId): void {
  lab.openDialog({ type: 'learn', path: 'misconceptions', query: `claim=${id}` });
}
