/** The `?live` page, which shows the run of the `consensus-lab attach` process that serves it. */
import { createRoot } from 'react-dom/client';
import { followLinkLanguage, loadFirstLanguage } from '#app/site/address/link-language.ts';
import { Connection } from '#app/tool-pages/attach/live/connection.ts';
import type { Follower } from '#app/tool-pages/attach/live/follower.ts';
import { openLive } from '#app/tool-pages/attach/live/open-live.ts';
import { placeOf, returnTo, type Place } from '#app/tool-pages/attach/live/place.ts';
import { keepPreferences, storedPreferences } from '#app/screen/preferences.ts';
import { json, Stored } from '#app/screen/stored.ts';
import type { PluginSource } from '#model/plugin.ts';
import { mountPartsImmediately } from '#ui/shared/loading/lazy.tsx';
import { providePlugins } from '#ui/shared/loading/plugins.ts';
import { LabContext } from '#ui/shared/use-lab.ts';
import styles from '#ui/run/attach/attached.module.css';
import { attachedStrings } from '#ui/run/attach/strings/en.ts';

/** The delay before prefetching in ms, so that the first frames are drawn first. */
const CACHE_AFTER_MS = 1_000;
/** The pause after each file during playback, and the number of files that are fetched together at other times. */
const CACHE_PAUSE_MS = 30;
const CACHE_BATCH = 50;

export async function showLive(source: PluginSource, element: HTMLElement, reveal: () => void): Promise<void> {
  const preferences = storedPreferences();
  const language = await loadFirstLanguage(preferences, false);
  const strings = attachedStrings[language];
  const root = createRoot(element);
  const say = (text: string) =>
    root.render(
      <main className={styles.alone}>
        <p role="status">{text}</p>
      </main>,
    );
  say(strings.connecting);
  reveal();
  providePlugins([source]);
  mountPartsImmediately();
  // Clients start as soon as a page connects, so load the code that draws and saves a run before connecting.
  const [{ App }] = await Promise.all([import('./App.tsx'), source.load(), import('#app/share/file.ts')]);
  const connection = new Connection((path, options) => fetch(path, options));
  const follower = await openLive(connection, source, { preferences, language });
  if (follower === null) return say(strings.noRun);
  const { lab } = follower;
  Object.assign(globalThis, { lab });
  followLinkLanguage(lab.screen);
  keepPreferences(lab.screen);
  keepPlace(follower);
  root.render(
    <LabContext value={lab}>
      <App />
    </LabContext>,
  );
  setTimeout(() => void cacheParts(lab), CACHE_AFTER_MS);
}

/**
 * Prefetches all lazily loaded chunks into the browser's cache, because the server may exit before they are needed.
 * Fetching a thousand files at once would make a playing run stutter for seconds, so it is done slowly during playback,
 * after the parts that are most likely to be needed.
 */
async function cacheParts({ store }: Follower['lab']): Promise<void> {
  try {
    await Promise.all([
      import('./screen/TimelineDrawer.tsx'),
      import('./screen/SideDrawer.tsx'),
      import('#ui/run/dialogs/share/ShareDialog.tsx'),
    ]);
    const { language } = store.getState();
    // The scripts of a translation are in a folder that is named after its language.
    const isNeeded = (part: string): boolean => (/^assets\/([^/]+)\//.exec(part)?.[1] ?? language) === language;
    const parts = ((await (await fetch('parts')).json()) as string[]).filter(isNeeded);
    while (parts.length > 0) {
      const isPlaying = store.getState().status === 'playing';
      const batch = parts.splice(0, isPlaying ? 1 : CACHE_BATCH);
      await Promise.all(batch.map(async (part) => (await fetch(part, { priority: 'low' })).arrayBuffer()));
      if (isPlaying)
        await new Promise((resolve) => {
          setTimeout(resolve, CACHE_PAUSE_MS);
        });
    }
    document.documentElement.toggleAttribute('data-cached', true);
  } catch {
    // A missing chunk is reported when it is needed.
  }
}

function keepPlace(follower: Follower): void {
  const stored = new Stored(
    `live ${location.pathname}`,
    json((place) => place as Place),
    'tab',
  );
  const kept = stored.get();
  if (kept !== null) returnTo(follower, kept);
  addEventListener('pagehide', () => stored.set(placeOf(follower)));
}
