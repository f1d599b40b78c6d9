/** Extends a branch in place, without rendering it. */
import { extend, type Branch } from '#app/run/branch.ts';
import { apply } from '#kernel/kernel.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { Millis } from '#model/protocol.ts';
import type { Planned } from '#model/trace.ts';

/** Plays up to a virtual time, or to moment `last` if that comes first. */
export function playOn(branch: Branch, until: Millis, last = Infinity): Branch {
  const scheduler = clockSchedulerUntil(branch.scenario, until);
  while (branch.moments.length <= last) {
    const next = scheduler(branch.moments.at(-1)!.world);
    if (next === null) break;
    happen(branch, next);
  }
  return branch;
}

/**
 * Applies each action as a manual choice at its time, after all events due by then. Throws if an action is not allowed.
 */
export function playManually(branch: Branch, actions: readonly Planned[]): Branch {
  for (const [at, choice] of actions) {
    playOn(branch, at);
    branch.script.push([branch.moments.length - 1, at, choice]);
    happen(branch, [at, choice]);
  }
  return branch;
}

function happen(branch: Branch, [at, choice]: Planned): void {
  extend(branch, apply(branch.plugin.protocol, branch.scenario, branch.moments.at(-1)!.world, choice, at));
}
