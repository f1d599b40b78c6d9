/**
 * The service worker, with which a reload works offline. The page fills its cache (`app/site/offline`), because only the page
 * knows the reader's language and when the network is idle. The worker is the same for every build.
 */
import { registerRoute } from 'workbox-routing';
import { CacheFirst, NetworkFirst } from 'workbox-strategies';
import { buildOfPage, cacheNameOf, isAsset, isOtherSite, isOutage } from './site.ts';

interface LastingEvent {
  waitUntil(work: Promise<unknown>): void;
}

/** TypeScript cannot combine its library for workers with the one for the DOM. */
declare const self: {
  readonly registration: ServiceWorkerRegistration;
  readonly clients: { claim(): Promise<void> };
  skipWaiting(): Promise<void>;
  addEventListener(type: 'install' | 'activate', listener: (event: LastingEvent) => void): void;
  addEventListener(type: 'message', listener: (event: LastingEvent & MessageEvent<string>) => void): void;
  addEventListener(type: 'fetch', listener: (event: LastingEvent & { readonly request: Request }) => void): void;
};

const NETWORK_TIMEOUT_SECONDS = 4;
const SILENT_HOST_TIMEOUT_MS = 1_500;
const AVOID_BROKEN_MS = 30_000;

const { scope } = self.registration;
const cacheName = cacheNameOf(scope);
const matchOptions = { ignoreVary: true };

const isStartPage = (url: string): boolean => url.replace(/(index\.html)?([?#].*)?$/, '') === scope;

/** A new version that has recently failed to load. */
let broken: { readonly build: string; readonly until: number } | null = null;

/** The stored page was opened because the host did not answer, and the host has answered nothing since. */
let isHostSilent = false;

/** The requests to a silent host whose time has not run out yet. */
const limited = new Set<AbortController>();

/** Makes a request to a silent host fail soon, so that the page goes on without a file that is not stored. */
function limitWait(request: Request): Request {
  if (!isHostSilent) return request;
  const controller = new AbortController();
  limited.add(controller);
  setTimeout(() => {
    limited.delete(controller);
    if (isHostSilent) controller.abort();
  }, SILENT_HOST_TIMEOUT_MS);
  return new Request(request, { signal: controller.signal });
}

const storedPage = (): Promise<Response | undefined> => caches.match(scope, { cacheName, ...matchOptions });

async function isBroken(startPage: Response): Promise<boolean> {
  return broken !== null && Date.now() < broken.until && buildOfPage(await startPage.clone().text()) === broken.build;
}

/** The script in index.html reports its build when a file fails to load. It gets a reply if a reload would help. */
async function offerStoredVersion({ data: build, source }: MessageEvent<string>): Promise<void> {
  const stored = await storedPage();
  if (stored === undefined || buildOfPage(await stored.text()) === build) return;
  broken = { build, until: Date.now() + AVOID_BROKEN_MS };
  source?.postMessage('stored-version', {});
}

async function removeUnlessLab(startPage: Response): Promise<void> {
  if (!(await isOtherSite(startPage, scope))) return;
  await Promise.all([self.registration.unregister(), caches.delete(cacheName)]);
}

self.addEventListener('install', (event) => event.waitUntil(self.skipWaiting()));
self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()));
self.addEventListener('message', (event) => event.waitUntil(offerStoredVersion(event)));
self.addEventListener('fetch', (event) => {
  // If the host responds to the new page, the old page's requests would never time out, and could block the new ones.
  if (event.request.mode === 'navigate' && isHostSilent) for (const controller of limited) controller.abort();
  if (event.request.mode === 'navigate' && !isStartPage(event.request.url))
    event.waitUntil(fetch(scope, { cache: 'no-cache', redirect: 'manual' }).then(removeUnlessLab, () => undefined));
});

registerRoute(
  ({ request }) => request.mode === 'navigate' && isStartPage(request.url),
  new NetworkFirst({
    cacheName,
    matchOptions,
    networkTimeoutSeconds: NETWORK_TIMEOUT_SECONDS,
    plugins: [
      {
        cacheKeyWillBeUsed: async () => scope,
        // The page stores itself once it has stored its assets, so an interrupted update leaves the old version whole.
        cacheWillUpdate: async () => null,
        async cachedResponseWillBeUsed({ cachedResponse }) {
          isHostSilent = cachedResponse !== undefined;
          return cachedResponse;
        },
        async fetchDidSucceed({ response, event }) {
          isHostSilent = false;
          (event as LastingEvent).waitUntil(removeUnlessLab(response.clone()));
          const stored = isOutage(response) || (await isBroken(response)) ? await storedPage() : undefined;
          if (stored !== undefined) broken = null; // The next reload tries the update again.
          return stored ?? response;
        },
      },
    ],
  }),
);

registerRoute(
  ({ url }) => url.href.startsWith(`${scope}assets/`),
  new CacheFirst({
    cacheName,
    matchOptions,
    plugins: [
      {
        requestWillFetch: async ({ request }) => limitWait(request),
        async fetchDidSucceed({ response }) {
          isHostSilent = false;
          return response;
        },
        // A worker that has removed itself still controls the other site's open page.
        cacheWillUpdate: async ({ response }) => (isAsset(response) && (await caches.has(cacheName)) ? response : null),
      },
    ],
  }),
);
