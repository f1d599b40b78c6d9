/** Where links to runs lead. */
import type { LabState } from '#app/state.ts';

/** That of `consensus-lab serve`. */
const SERVED = 'http://127.0.0.1:4173/';

/** The address of a live page is a secret, and ends with its run: no link may carry it. */
export function pageAddress({ live }: Pick<LabState, 'live'>): string {
  return live === undefined ? `${location.origin}${location.pathname}` : SERVED;
}
