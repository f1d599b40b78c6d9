/** A run that was opened from a link, a file or a saved page. Its actions are the sender's until the reader changes it. */
import type { Lab } from '#app/lab.ts';
import { endOfStart } from '#app/narration/rounds/stops.ts';
import { handoutOf, runOnScreen } from '#app/play/handout.ts';
import { controllerOf, type Controller } from '#app/play/stepping/controller.ts';
import type { Scripted } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';

/** By a run's first moment, which stays the same when Undo or a subject's tab brings the run back. */
const received = new WeakMap<Moment, { readonly lastAction: Scripted | undefined }>();

export function markReceived(lab: Lab): void {
  const { moments, script } = lab.store.getState().branch;
  received.set(moments[0]!, { lastAction: script.at(-1) });
  controllerOf(lab).refresh();
}

export function isAsReceived(lab: Lab): boolean {
  if (runOnScreen(lab) !== null) return handoutOf(lab).getState()!.draft === null;
  const { moments, script } = lab.store.getState().branch;
  const run = received.get(moments[0]!);
  return run !== undefined && run.lastAction === script.at(-1);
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
