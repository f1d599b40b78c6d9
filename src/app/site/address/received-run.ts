/** A run that was opened from a link, a file or a saved page. Its actions are the sender's until the reader changes it. */
import type { Lab } from '#app/lab.ts';
import { endOfStart } from '#app/narration/rounds/stops.ts';
import { handoutOf, runOnScreen } from '#app/play/handout.ts';
import type { Controller } from '#app/play/stepping/controller.ts';
import { withEntry } from '#app/work/workspace.ts';

export function markReceived({ screen: { work } }: Lab): void {
  work.commit(withEntry(work.record.workspace, { ...work.entry, isReceived: true }));
}

export function isAsReceived(lab: Lab): boolean {
  if (runOnScreen(lab) !== null) return handoutOf(lab).getState()!.draft === null;
  return lab.screen.work.entry.isReceived === true;
}

export function canWatchFromStart({ lab, activity, guide, canGoBack }: Controller): boolean {
  if ((activity.kind !== 'free' && activity.kind !== 'guide') || !isAsReceived(lab)) return false;
  const { branch, cursor } = lab.store.getState();
  return cursor > endOfStart(branch) && (guide === null || canGoBack);
}

/** Rewinds the run, and keeps all its actions. */
export async function watchFromStart(controller: Controller): Promise<void> {
  const { lab, guide } = controller;
  const { branch } = lab.store.getState();
  lab.select(null);
  if (guide !== null && branch.script.length === 0) return controller.showRound(endOfStart(branch), 0);
  // A guide would ask the reader to do its tasks, instead of showing what the sender did.
  guide?.end();
  controller.setConcluded(false);
  controller.seek(endOfStart(branch));
}
