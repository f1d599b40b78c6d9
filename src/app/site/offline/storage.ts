/** Where prefetched files are kept: in the service worker's cache if there can be one, and otherwise for this tab only. */
import { BUILD } from '#hosts/build.ts';
import { buildOfPage, cacheNameOf, isAsset } from '#hosts/offline/site.ts';

export interface FileStorage {
  /** What survives the loss of the network. */
  readonly survives: 'reload' | 'tab';
  /** Rejects if the file cannot be downloaded. */
  keep(url: string, isForPage: boolean): Promise<void>;
  /** Called when all wanted files are kept, with the addresses of all assets of this build. */
  finish?(assets: readonly string[]): Promise<void>;
}

const DOWNLOAD_TIMEOUT_MS = 120_000;
const ONE_DAY_SECONDS = 86_400;

async function download(url: string): Promise<Response> {
  const response = await fetch(url, { priority: 'low', signal: AbortSignal.timeout(DOWNLOAD_TIMEOUT_MS) });
  if (response.status >= 500) throw new Error(response.statusText);
  if (!isAsset(response)) throw new DOMException(`the server does not have ${url}`, 'NotFoundError');
  return response;
}

/** Rejects on plain HTTP, and if the browser's settings forbid service workers. */
export async function openLastingStorage(): Promise<FileStorage> {
  const { scope } = await navigator.serviceWorker.register('service.worker.js');
  const name = cacheNameOf(scope);
  const cache = await caches.open(name);
  const stored = new Set((await cache.keys()).map(({ url }) => url));
  // The lock lasts as long as the tab, and tells newer tabs that this build's files are still in use.
  const ownLock = `${name} ${BUILD}`;
  void navigator.locks.request(ownLock, { mode: 'shared' }, () => new Promise(() => {}));
  return {
    survives: 'reload',
    async keep(url) {
      if (!stored.has(url)) await cache.put(url, await download(url));
    },
    async finish(assets) {
      await navigator.serviceWorker.ready;
      const page = await fetch(location.pathname, { cache: 'no-cache' });
      const html = await page.text();
      if (buildOfPage(html) !== BUILD) return;
      await cache.put(scope, new Response(html, page));
      const { held = [] } = await navigator.locks.query();
      if (held.some((lock) => lock.name !== ownLock && lock.name?.startsWith(`${name} `))) return;
      const current = new Set([scope, ...assets]);
      await Promise.all([...stored].filter((url) => !current.has(url)).map((url) => cache.delete(url)));
    },
  };
}

/**
 * Relies on the browser's HTTP cache. If the server does not allow that, the page's scripts and style sheets are held in
 * memory. That is impossible for a worker's scripts, so the nodes then move to the main thread when a worker fails to start.
 */
export function openTabStorage(): FileStorage {
  const styleSheets = new Map<string, string>();
  const replaceFailedSheet = (event: Event): void => {
    const link = event.target;
    if (!(link instanceof HTMLLinkElement) || !styleSheets.has(link.href)) return;
    event.stopPropagation();
    link.after(Object.assign(document.createElement('style'), { textContent: styleSheets.get(link.href) }));
    link.dispatchEvent(new Event('load'));
  };
  addEventListener('error', replaceFailedSheet, true);
  return {
    survives: 'tab',
    async keep(url, isForPage) {
      const response = await download(url);
      const text = await response.text();
      if (!isForPage || staysFresh(response.headers)) return;
      if (url.endsWith('.css')) styleSheets.set(url, text);
      else if (url.endsWith('.js')) await preloadModule(url);
    },
  };
}

/** Whether the HTTP cache will answer for at least a day. A response that varies by origin does not match an `import()`. */
export function staysFresh(headers: Headers): boolean {
  const control = headers.get('cache-control') ?? '';
  if (/no-cache|no-store/.test(control) || /origin|\*/i.test(headers.get('vary') ?? '')) return false;
  return Number(/\bmax-age=(\d+)/.exec(control)?.[1]) >= ONE_DAY_SECONDS;
}

/** Adds a script to the page's module map without running it. */
function preloadModule(href: string): Promise<unknown> {
  return new Promise((onload, onerror) => {
    document.head.append(
      Object.assign(document.createElement('link'), { rel: 'modulepreload', href, onload, onerror }),
    );
  });
}
