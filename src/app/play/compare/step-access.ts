/** Decides where the list of steps is offered, and where its steps can be changed. */
import type { Lab } from '#app/lab.ts';
import type { Controller } from '#app/play/stepping/controller.ts';
import { isAttached, type Branch } from '#app/run/branch.ts';

/** Attached programs and one second of a load test cannot be replayed from their start. */
export function hasSteps(branch: Branch): boolean {
  return !isAttached(branch) && branch.origin === undefined;
}

export function canEditSteps({ lab, activity, secrecy }: Controller): boolean {
  return hasSteps(lab.store.getState().branch) && lab.paired === null && activity.kind !== 'lesson' && secrecy === null;
}

export function openSteps({ screen }: Lab): void {
  screen.drawers.setState({ tab: 'steps', item: null });
}
