/** Shows the introduction, which is the first scenario on its own. Then opens the same run, the tour or another run. */
import type { Root } from 'react-dom/client';
import { guideOf } from '#app/learn/guide/guide-status.ts';
import { IntroPlayer } from '#app/learn/guide/intro-player.ts';
import { startGuide } from '#app/learn/guide/start.ts';
import type { Lab } from '#app/lab.ts';
import { rememberUnfinishedVisit, rememberVisit } from '#app/site/address/opening.ts';
import { retryStyleSheets } from '#app/site/offline/start.ts';
import { keepPreferences } from '#app/screen/preferences.ts';
import type { PluginSource } from '#model/plugin.ts';
import { openNext } from '#ui/run/guide/open-next.ts';
import { lazyPart } from '#ui/shared/loading/lazy.tsx';
import { LabContext } from '#ui/shared/use-lab.ts';
import { Opening } from './opening/Opening.tsx';

const Search = lazyPart(async () => (await import('./search/Search.tsx')).Search);

export async function firstVisit(lab: Lab, plugins: readonly PluginSource[], root: Root): Promise<void> {
  const { plugin, branch, scenarioId } = lab.store.getState();
  await lab.open(plugin, branch.scenario, scenarioId);
  const player = (await startGuide(lab, null, IntroPlayer)) as IntroPlayer | null;
  keepPreferences(lab.store);
  const stopWatching = lab.store.subscribe(({ preferences }, before) => {
    if (preferences !== before.preferences) rememberUnfinishedVisit();
  });
  const leave = async (to: string | null): Promise<void> => {
    window.removeEventListener('hashchange', onAddress);
    stopWatching();
    rememberVisit();
    player?.end();
    if (to === null) guideOf(lab).setState(null, true); // Users who skip the introduction still see the scenario's description.
    lab.pause();
    // An earlier attempt to leave may have failed without a network.
    if (lab.store.getState().problem?.isDownloadError) lab.showProblem(null);
    retryStyleSheets();
    const [{ App }, { syncAddress }, { routes }, tour] = await Promise.all([
      import('./App.tsx'),
      import('#app/site/address/sync-address.ts'),
      import('./routes.ts'),
      to === 'tour' ? import('./opening/tour.ts') : null,
    ]);
    await tour?.openTour(lab);
    root.render(
      <LabContext value={lab}>
        <App />
      </LabContext>,
    );
    syncAddress(lab, plugins, routes, { address: location.hash === '' ? 'outdated' : 'typed' });
    if (to !== null && tour === null) openNext(lab, to);
  };
  const onAddress = (): void => void leave(null);
  if (player === null || location.hash !== '') return leave(null);
  window.addEventListener('hashchange', onAddress);
  root.render(
    <LabContext value={lab}>
      <Opening player={player} leave={leave} Search={Search} />
    </LabContext>,
  );
}
