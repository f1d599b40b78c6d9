import type { Branch } from '#app/run/branch.ts';
import { playAction, playOn } from '#app/run/simulate.ts';
import type { Planned } from '#model/trace.ts';

/** Applies each action as a manual choice at its time, after all events due by then. Throws if an action is not allowed. */
export function playManually(branch: Branch, actions: readonly Planned[]): Branch {
  for (const action of actions) playAction(playOn(branch, action[0]), action);
  return branch;
}
