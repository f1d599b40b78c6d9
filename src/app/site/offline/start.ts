/** The part of the offline support that is in the first load. */
import type { Lab } from '#app/lab.ts';
import { isDownloadError } from '#app/screen/problem.ts';
import { waitUntilLoaded } from './wait-until-loaded.ts';

/** Leaves the network and the processor to the first screen. */
const PREFETCH_DELAY_MS = 1_500;

/** Does nothing if the reader has asked the browser to save data. */
export function prefetchSoon(lab: Lab, usesServiceWorker: boolean, delay = PREFETCH_DELAY_MS): void {
  if ((navigator as { connection?: { saveData?: boolean } }).connection?.saveData === true) return;
  const start = (): Promise<void> =>
    import('./prefetch.ts').then(
      ({ prefetch }) => prefetch(lab, usesServiceWorker),
      () => prefetchSoon(lab, usesServiceWorker, delay * 2),
    );
  setTimeout(() => void waitUntilLoaded(lab).then(start), delay);
}

/** Reports the failed downloads that no other code handles, and keeps the addresses of assets out of all messages. */
export function reportFailedDownloads(lab: Lab): void {
  addEventListener('unhandledrejection', ({ reason }) => {
    if (isDownloadError(reason)) lab.screen.fail(reason);
  });
  addEventListener('vite:preloadError', ({ payload }) => {
    if (isDownloadError(payload)) payload.message = payload.message.replace(/(:| for) \S+$/, '');
  });
  // Vite requests each style sheet only once, so `retryStyleSheets` must know which have failed.
  document.head.addEventListener('error', ({ target }) => (target as Element).setAttribute('data-failed', ''), true);
}

export function retryStyleSheets(): void {
  for (const link of document.querySelectorAll('link[rel=stylesheet][data-failed]')) {
    link.removeAttribute('data-failed');
    link.replaceWith(link.cloneNode());
  }
}
