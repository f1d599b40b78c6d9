/** Decides what a visit begins with: the tab's stored work, the run that the address names, the introduction or the default scenario. */
import type { Lab } from '#app/lab.ts';
import { startIntroduction } from '#app/learn/open/introduction.ts';
import { beginScenario, defaultScenario } from '#app/play/scenarios/open-scenario.ts';
import type { PluginSource } from '#model/plugin.ts';
import { openFragment } from './address.ts';
import { connectWork, openWorkOfEntry } from './connect-work.ts';
import { isFirstVisit, wasEntryVisited } from './opening.ts';

/** Returns false if the address names something that could not be opened. The default scenario then takes its place. */
export async function openFirstRun(lab: Lab, plugins: readonly PluginSource[], isReload = false): Promise<boolean> {
  const { hash } = location;
  const { embedded, plugin, page } = lab.store.getState();
  connectWork(lab, plugins);
  // A visit that begins on a page starts no run.
  if (page !== null) return true;
  const isResumed = await openWorkOfEntry(lab, isReload);
  if (isResumed ?? (hash !== '' && (await openFragment(lab, plugins, hash, wasEntryVisited(), true)))) return true;
  if (isFirstVisit(location, embedded)) await startIntroduction(lab);
  else {
    const { problem } = lab.store.getState();
    await beginScenario(lab, plugin, defaultScenario(lab, plugin));
    lab.showProblem(problem); // Keep showing the error from a damaged link above the default run.
  }
  return hash === '' && isResumed === null;
}
