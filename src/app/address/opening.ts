/** Who sees the opening: visitors without a link, not in a frame, and for the first time on this device. */
const KEY = 'consensus-lab.opening';

export function isFirstVisit({ hash, search }: Pick<Location, 'hash' | 'search'>, embedded: boolean): boolean {
  if (embedded || hash !== '') return false;
  if (new URLSearchParams(search).has('opening')) return true; // for a lecture
  try {
    // Visitors with stored preferences were here before there was an opening.
    return localStorage.getItem(KEY) === null && localStorage.getItem('consensus-lab.preferences') === null;
  } catch {
    return false;
  }
}

export function rememberVisit(): void {
  try {
    localStorage.setItem(KEY, 'seen');
  } catch {
    /* A private window: it is shown again next time. */
  }
}
