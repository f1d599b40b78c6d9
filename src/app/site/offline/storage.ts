/** Where prefetched files are kept: in the service worker's cache if there can be one, and otherwise for this tab only. */
import { BUILD } from '#hosts/build.ts';
import { buildOfPage, cacheNameOf } from '#hosts/offline/site.ts';
import { download, retry } from './download.ts';
import { request } from './request.ts';

export interface FileStorage {
  /** What survives the loss of the network. */
  readonly survives: 'reload' | 'tab';
  /** Rejects if the file cannot be downloaded. */
  keep(url: string, isForPage: boolean): Promise<void>;
  /** Keeps the files of a pack with one request, if enough of the `wanted` ones are missing. */
  keepPack?(pack: string, wanted: readonly string[]): Promise<void>;
  /** Called when all wanted files are kept, with the addresses of all assets of this build. Returns false if the site has another. */
  finish?(assets: readonly string[]): Promise<boolean>;
}

const ONE_DAY_SECONDS = 86_400;
/** A failed registration does not say whether the cause is temporary. */
const REGISTER_ATTEMPTS = 6;
/** For fewer missing files than this, a pack would mostly repeat what is stored. */
const MIN_FILES_FOR_PACK = 20;

/** Rejects on plain HTTP, and if the browser's settings forbid service workers. */
export async function openLastingStorage(): Promise<FileStorage> {
  const register = navigator.serviceWorker.register.bind(navigator.serviceWorker);
  const { scope } = await retry(() => register('service.worker.js'), REGISTER_ATTEMPTS);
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
    async keepPack(pack, wanted) {
      if (wanted.filter((url) => !stored.has(url)).length < MIN_FILES_FOR_PACK) return;
      const response = await download(pack, 'no-cache');
      // The host's other headers stay, because its policies also apply to workers.
      const headers = new Headers(response.headers);
      for (const header of ['content-length', 'content-encoding']) headers.delete(header);
      for (const [file, text] of Object.entries<string>(await response.json())) {
        headers.set('content-type', `text/${file.endsWith('.css') ? 'css' : 'javascript'}; charset=utf-8`);
        await cache.put(scope + file, new Response(text, { headers }));
        stored.add(scope + file);
      }
    },
    async finish(assets) {
      await navigator.serviceWorker.ready;
      const page = await request(location.pathname, 'no-cache');
      const html = await page.text();
      if (buildOfPage(html) !== BUILD) return false;
      await cache.put(scope, new Response(html, page));
      const { held = [] } = await navigator.locks.query();
      if (held.some((lock) => lock.name !== ownLock && lock.name?.startsWith(`${name} `))) return true;
      const current = new Set([scope, ...assets]);
      await Promise.all([...stored].filter((url) => !current.has(url)).map((url) => cache.delete(url)));
      return true;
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
