/**
 * Downloads the run screen, the core subjects and the subject on screen in the background, in the reader's language, so
 * that they survive the loss of the network and a redeploy. The build lists their files (`tools/site/offline-manifest.ts`).
 * When all are kept, the root element has `data-offline`.
 */
import type { Lab } from '#app/lab.ts';
import { waitUntil } from '#app/screen/wait-until.ts';
import { coreSubjectStrings } from '#app/site/subjects/strings/core.ts';
import type { Manifest } from '#hosts/offline/site.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import { retry } from './download.ts';
import { openLastingStorage, openTabStorage, type FileStorage } from './storage.ts';
import { waitUntilLoaded } from './wait-until-loaded.ts';

/** Browsers open six HTTP/1 connections per server, so this leaves two for what the user asks for. */
const PARALLEL_DOWNLOADS = 4;
const PACK_ATTEMPTS = 6;

/** Maps the index of each wanted file to whether the page loads it, as opposed to a worker. The most urgent come first. */
export function wantedFiles(
  manifest: Pick<Manifest, 'screen' | 'subjects'>,
  subject: string,
  language: string,
): Map<number, boolean> {
  const names = [subject, ...Object.keys(coreSubjectStrings[FIXED_LANGUAGE])];
  const parts = [manifest.screen, ...names.flatMap((name) => manifest.subjects[name] ?? [])];
  const ofPage = new Set(parts.flatMap(({ page, translations }) => [...page, ...(translations[language] ?? [])]));
  const all = [...ofPage, ...parts.flatMap(({ workers }) => workers)];
  return new Map(all.map((file) => [file, ofPage.has(file)]));
}

/** Runs for as long as the page is open, unless the site has another version by now. */
export async function prefetch(lab: Lab, manifest: Manifest, usesServiceWorker: boolean): Promise<void> {
  const urls = manifest.files.map((file) => new URL(file, location.href).href);
  const storage = usesServiceWorker ? await openLastingStorage().catch(openTabStorage) : openTabStorage();
  const kept = new Set<number>();
  const { dataset } = document.documentElement;
  for (;;) {
    const { plugin, language } = lab.store.getState();
    const wanted = wantedFiles(manifest, plugin.protocol.name, language);
    // The service worker has not seen what was loaded before it started, such as the editor or a page of the manual.
    if (storage.survives === 'reload')
      for (const { name } of performance.getEntriesByType('resource'))
        if (urls.includes(name)) wanted.set(urls.indexOf(name), true);
    const missing = [...wanted].filter(([file]) => !kept.has(file));
    if (missing.length > 0) {
      delete dataset['offline'];
      for (const [pack, files] of Object.entries(manifest.packs)) {
        const packed = files.filter((file) => wanted.has(file)).map((file) => urls[file]!);
        await waitUntilLoaded(lab);
        // Without the pack, its files are downloaded one by one.
        await retry(async () => storage.keepPack?.(pack, packed), PACK_ATTEMPTS).catch(() => undefined);
      }
      const queue = missing.map(([file, isForPage]) => [urls[file]!, isForPage] as const);
      if (!(await keepAll(lab, storage, queue))) return;
      if (!(await retry(async () => storage.finish?.(urls) ?? true).catch(() => false))) return;
      for (const [file] of missing) kept.add(file);
      dataset['offline'] = storage.survives;
    }
    await waitUntil(lab.store, (state) => state.plugin !== plugin || state.language !== language);
  }
}

/** Waits out a loss of the network. Returns false if a file is gone from the server or the browser's storage is full. */
async function keepAll(
  lab: Lab,
  storage: FileStorage,
  queue: (readonly [url: string, isForPage: boolean])[],
): Promise<boolean> {
  const work = async (): Promise<void> => {
    while (queue.length > 0) {
      const [url, isForPage] = queue.shift()!;
      await waitUntilLoaded(lab);
      await retry(() => storage.keep(url, isForPage));
    }
  };
  const results = await Promise.allSettled(Array.from({ length: PARALLEL_DOWNLOADS }, work));
  return results.every(({ status }) => status === 'fulfilled');
}
