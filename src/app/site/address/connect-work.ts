import type { Lab } from '#app/lab.ts';
import { runOnScreen } from '#app/play/handout.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import type { PluginSource } from '#model/plugin.ts';
import { entryState } from './history.ts';
import { screenPlaceOf } from './screen-place.ts';

const loadReturn = () => import('./return-to-work.ts');

/** Lets the lab's work reach the features that can be part of it. Call this once, before a run opens. */
export function connectWork(lab: Lab, plugins: readonly PluginSource[]): void {
  const controller = controllerOf(lab);
  lab.screen.work.site = {
    plugins,
    readParameters: () => `${controller.linkParameters}&open=${screenPlaceOf(lab)}`,
    async resumeMode(parameters) {
      // Redo can return to a handout, whose remarks have taken the place of the guide.
      if (runOnScreen(lab) !== null) return controller.guide?.end();
      // A player that is still in memory comes back with its run.
      const isMissing = /^&(?!open=)/.test(parameters) && controller.linkParameters === '';
      if (!isMissing) return;
      const { lull } = controller;
      await (await loadReturn()).resumeMode(lab, plugins, parameters);
      // Starting a player ends the lull that the viewpoint has restored.
      const isStillThere = lull?.since === lab.store.getState().cursor;
      if (isStillThere && lull.ending === null && controller.can.playLive) controller.setLull(lull);
    },
    openPlacementPage: () => lab.store.getState().page?.type === 'placement' || lab.openDialog({ type: 'placement' }),
    async openSecondRun() {
      const { addSecondLab, pairLabs } = await import('#app/play/compare/start.ts');
      pairLabs(lab, addSecondLab(lab));
    },
  };
}

/**
 * Shows the work that the current history entry names, and returns whether that succeeded. Returns null if the tab does not
 * have it. After a reload, the stored viewpoint may be newer than the history entry.
 */
export async function openWorkOfEntry(lab: Lab, isReload = false): Promise<boolean | null> {
  const { workspace, entry, spare } = entryState();
  if (typeof workspace !== 'string') return null;
  lab.screen.store.setState({ fetching: null }); // A run that is still loading must not replace this one.
  const { findRecord, returnToEntry } = await loadReturn();
  const record = findRecord(lab, workspace, spare);
  return record && returnToEntry(lab, record, isReload ? record.viewpoints[0]!.entry : String(entry));
}
