/** The part of the offline support that is in the first load. */
import type { Lab } from '#app/lab.ts';
import { isDownloadError } from '#app/screen/problem.ts';
import { BUILD } from '#hosts/build.ts';
import { MANIFEST_FILE, type Manifest } from '#hosts/offline/site.ts';
import { request } from './request.ts';
import { waitUntilLoaded } from './wait-until-loaded.ts';

/** Leaves the network and the processor to the first screen. */
const PREFETCH_DELAY_MS = 1_500;
const LONGEST_DELAY_MS = 60_000;

/** Does nothing if the reader has asked the browser to save data. */
export function prefetchSoon(lab: Lab, usesServiceWorker: boolean, delay = PREFETCH_DELAY_MS): void {
  if ((navigator as { connection?: { saveData?: boolean } }).connection?.saveData === true) return;
  const start = (): Promise<void> =>
    loadAndPrefetch(lab, usesServiceWorker).catch(() =>
      prefetchSoon(lab, usesServiceWorker, Math.min(delay * 2, LONGEST_DELAY_MS)),
    );
  setTimeout(() => void waitUntilLoaded(lab).then(start), delay);
}

/** Rejects if the server cannot be reached, and does nothing if it has another build by now. */
async function loadAndPrefetch(lab: Lab, usesServiceWorker: boolean): Promise<void> {
  const text = await (await request(MANIFEST_FILE, 'no-cache')).text();
  if (!text.includes(`"build":"${BUILD}"`)) return;
  const manifest = JSON.parse(text) as Manifest;
  // Many browsers never repeat an import that has failed, so its files must have arrived first.
  for (const file of manifest.prefetcher) await (await request(file)).blob();
  void (await import('./prefetch.ts')).prefetch(lab, manifest, usesServiceWorker);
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
