/** Shows the introduction, which is the first scenario on its own. Then opens the same run, the tour or another run. */
import type { Root } from 'react-dom/client';
import { startIntro } from '#app/learn/open/intro.ts';
import type { Lab } from '#app/lab.ts';
import { rememberUnfinishedVisit, rememberVisit } from '#app/site/address/opening.ts';
import { retryStyleSheets } from '#app/site/offline/start.ts';
import { keepPreferences } from '#app/screen/preferences.ts';
import type { PluginSource } from '#model/plugin.ts';
import { lazyPart } from '#ui/shared/loading/lazy.tsx';
import { LabContext } from '#ui/shared/use-lab.ts';
import { Opening } from './opening/Opening.tsx';

const Search = lazyPart(async () => (await import('./search/Search.tsx')).Search);

export async function firstVisit(lab: Lab, plugins: readonly PluginSource[], root: Root): Promise<void> {
  const { plugin, branch, scenarioId } = lab.store.getState();
  await lab.open(plugin, branch.scenario, scenarioId);
  const player = await startIntro(lab);
  keepPreferences(lab.store);
  const stopWatching = lab.store.subscribe(({ preferences }, before) => {
    if (preferences !== before.preferences) rememberUnfinishedVisit();
  });
  const leave = async (to: string | null): Promise<void> => {
    window.removeEventListener('hashchange', onAddress);
    stopWatching();
    rememberVisit();
    player.end();
    lab.pause();
    // An earlier attempt to leave may have failed without a network.
    if (lab.store.getState().problem?.isDownloadError) lab.showProblem(null);
    retryStyleSheets();
    const [{ App }, { syncAddress }, { routes }, { openNext }, tour, whole] = await Promise.all([
      import('./App.tsx'),
      import('#app/site/address/sync-address.ts'),
      import('./routes.ts'),
      import('#ui/run/guide/open-next.ts'),
      to === 'tour' ? import('./opening/tour.ts') : null,
      plugins[0]!.load(),
    ]);
    await lab.screen.act(lab.run, () => lab.run.replacePlugin(plugin, whole), undefined);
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
  if (location.hash !== '') return leave(null);
  window.addEventListener('hashchange', onAddress);
  root.render(
    <LabContext value={lab}>
      <Opening player={player} leave={leave} Search={Search} />
    </LabContext>,
  );
}
