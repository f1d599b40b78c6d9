/**
 * The service worker, with which a reload works offline. The page fills its cache (`app/site/offline`), because only the page
 * knows the reader's language and when the network is idle. The worker is the same for every build, and never reloads a tab.
 */
import { registerRoute } from 'workbox-routing';
import { CacheFirst, NetworkFirst } from 'workbox-strategies';
import { buildOfPage, cacheNameOf, isAsset } from './site.ts';

interface LastingEvent {
  waitUntil(work: Promise<unknown>): void;
}

/** TypeScript cannot combine its library for workers with the one for the DOM. */
declare const self: {
  readonly registration: ServiceWorkerRegistration;
  readonly clients: { claim(): Promise<void> };
  skipWaiting(): Promise<void>;
  addEventListener(type: 'install' | 'activate', listener: (event: LastingEvent) => void): void;
  addEventListener(type: 'fetch', listener: (event: LastingEvent & { readonly request: Request }) => void): void;
};

const NETWORK_TIMEOUT_SECONDS = 4;

const { scope } = self.registration;
const cacheName = cacheNameOf(scope);
const matchOptions = { ignoreVary: true };

const isStartPage = (url: string): boolean => url.replace(/(index\.html)?([?#].*)?$/, '') === scope;

/** Other projects use the same port on localhost. An error of the server says nothing about which site it serves. */
async function removeUnlessLab(startPage: Response): Promise<void> {
  if (startPage.status >= 500 || buildOfPage(await startPage.text()) !== null) return;
  await Promise.all([self.registration.unregister(), caches.delete(cacheName)]);
}

self.addEventListener('install', (event) => event.waitUntil(self.skipWaiting()));
self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()));
self.addEventListener('fetch', (event) => {
  if (event.request.mode === 'navigate' && !isStartPage(event.request.url))
    event.waitUntil(fetch(scope, { cache: 'no-cache' }).then(removeUnlessLab, () => undefined));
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
        async fetchDidSucceed({ response, event }) {
          (event as LastingEvent).waitUntil(removeUnlessLab(response.clone()));
          const stored = response.status >= 500 ? await caches.match(scope, { cacheName }) : undefined;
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
      // A worker that has removed itself still controls the other site's open page.
      {
        cacheWillUpdate: async ({ response }) => (isAsset(response) && (await caches.has(cacheName)) ? response : null),
      },
    ],
  }),
);
