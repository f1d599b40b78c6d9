/** The address of a claim's card: `#learn?claim=all-acceptors`. */
import type { ClaimId } from '#app/claims/claims.ts';
import type { Lab } from '#app/lab.ts';

export const claimAddress = (id: ClaimId): string => `#learn?claim=${id}`;

/** What the address names, whether there is such a claim or not. */
export function claimInAddress(): string | null {
  const [view, query] = location.hash.split('?');
  return view === '#learn' ? new URLSearchParams(query).get('claim') : null;
}

/** Within the view's own step of the browser's history, so that Back from a run leads to its card. */
export function writeClaimAddress(id: ClaimId): void {
  history.replaceState(null, '', claimAddress(id));
}

export function showClaimCard(lab: Lab, id: ClaimId): void {
  lab.openDialog({ type: 'learn' });
  writeClaimAddress(id);
}
