/**
 * The order in which the page starts. It opens the run on the main thread, renders the whole screen once, and starts the
 * nodes' workers after that picture has been painted.
 */
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import type { Lab } from '#app/lab.ts';
import { handoutOf } from '#app/play/handout.ts';
import { draftsOf } from '#app/screen/drafts.ts';
import { keepPreferences } from '#app/screen/preferences.ts';
import { waitUntil } from '#app/screen/wait-until.ts';
import { openFirstRun } from '#app/site/address/first-run.ts';
import { restoreEntry } from '#app/site/address/history.ts';
import { syncAddress } from '#app/site/address/sync-address.ts';
import type { LabState } from '#app/state.ts';
import type { PluginSource } from '#model/plugin.ts';
import { loadStageViews } from '#ui/run/stage-view.ts';
import { preloadArrangement } from '#ui/run/stage/Arranged.tsx';
import { preloadReading } from '#ui/run/use-round.ts';
import { glossaryOf } from '#ui/shared/glossary/glossary.ts';
import { LabContext } from '#ui/shared/use-lab.ts';
import { App } from './App.tsx';
import { RemarkBand } from './remarks/lazy-band.ts';
import { beginOnPage, routes } from './routes.ts';

/** A replay that takes longer than this shows its progress. */
const LONG_REPLAY_MS = 200;
/** A handout waits longer, because its first run would be seen without its title and remarks. */
const LONG_HANDOUT_REPLAY_MS = 3_000;
/** How long the first picture waits for the parts of the screen. Any that are later appear when they arrive. */
const MAX_WAIT_FOR_PARTS_MS = 1_000;
/** How long the start of the workers gives way to other work, such as an early press. */
const MAX_WAIT_FOR_IDLE_MS = 300;

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
const isReplaying = ({ progress }: LabState): boolean => progress !== null;

/** The lab must have no run yet. `reveal` removes the loading screen. */
export async function showLab(
  lab: Lab,
  plugins: readonly PluginSource[],
  element: HTMLElement,
  reveal: () => void,
): Promise<void> {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const isReload = navigation?.type === 'reload';
  restoreEntry(draftsOf(lab), isReload);
  const { hash } = location;
  const { embedded } = lab.store.getState();
  let isRendered = false;
  const render = (): void => {
    if (isRendered) return;
    isRendered = true;
    flushSync(() =>
      createRoot(element).render(
        <LabContext value={lab}>
          <App />
        </LabContext>,
      ),
    );
    reveal();
    requestAnimationFrame(() => runWhenIdle(() => void lab.run.workers.start()));
  };

  lab.run.workers.postpone();
  if (!embedded) beginOnPage(lab, plugins);
  // A page, a question, an error and the progress of a long replay do not wait for the run.
  void waitUntil(lab.store, ({ dialog, problem }) => dialog !== null || problem !== null).then(render);
  void waitUntil(lab.store, isReplaying)
    .then(() => sleep(/[#&]r=/.test(hash) ? LONG_HANDOUT_REPLAY_MS : LONG_REPLAY_MS))
    .then(() => isReplaying(lab.store.getState()) && render());
  const isOpened = await openFirstRun(lab, plugins, isReload);
  // The queue keeps a run that plays by itself from moving before it can be seen.
  await lab.screen.queue(async () => {
    if (!isRendered) await Promise.race([preloadParts(lab), sleep(MAX_WAIT_FOR_PARTS_MS)]);
    render();
  });

  const since = lab.store.getState();
  if (embedded) await connectEmbeddingPage(lab, plugins);
  else keepPreferences(lab.screen);
  const address = location.hash !== hash ? 'typed' : isOpened ? 'opened' : 'failed';
  syncAddress(lab, plugins, routes, { address, since });
}

/** Safari has no `requestIdleCallback`. */
function runWhenIdle(task: () => void): void {
  if (typeof requestIdleCallback === 'function') requestIdleCallback(task, { timeout: MAX_WAIT_FOR_IDLE_MS });
  else setTimeout(task);
}

/** Loads what the run screen would otherwise suspend for. The part that needs it reports a failure. */
function preloadParts(lab: Lab): Promise<unknown> {
  const state = lab.store.getState();
  const { plugin, language } = state;
  return Promise.allSettled([
    loadStageViews(plugin),
    glossaryOf(plugin, language),
    preloadReading(lab),
    preloadArrangement(state),
    handoutOf(lab).getState() && RemarkBand.preload(),
  ]);
}

/** Does nothing unless the embedding page has given its origin. */
async function connectEmbeddingPage(lab: Lab, plugins: readonly PluginSource[]): Promise<void> {
  const origin = new URLSearchParams(location.search).get('origin');
  if (origin !== null)
    (await import('#app/site/address/embedding.ts')).connectPage(lab, plugins, window.parent, origin);
}
