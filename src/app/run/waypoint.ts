import { LIMITS } from '#model/world.ts';
import { cutAfter } from './branch.ts';
import type { RunState, Waypoint } from './run-state.ts';
import { storesTooMuch } from './stored-size.ts';

export const NO_WAYPOINTS: RunState['waypoints'] = { past: [], future: [] };

export function waypointOf({
  branches,
  branch,
  cursor,
  time,
  scenarioId,
  original,
  about,
  provenance,
  property,
}: RunState): Waypoint {
  return {
    branches,
    branch,
    length: branch.moments.length,
    cursor,
    time,
    scenarioId,
    original,
    about,
    provenance,
    property,
  };
}

/** What changes in the run's state when it returns to a waypoint, apart from the cursor and the time. */
export function changeTo(waypoint: Waypoint, now: RunState): Partial<RunState> {
  const { branches: all, branch, length, scenarioId, original, about, provenance, property } = waypoint;
  const whole = branch.moments.length > length ? cutAfter(branch, length - 1) : branch;
  const branches = all.map((other) => (other.id === whole.id ? whole : other));
  const selection = all[0]!.moments[0] === now.branches[0]!.moments[0] ? now.selection : null;
  return { branches, branch: whole, branchId: whole.id, scenarioId, original, about, provenance, property, selection };
}

/** Restarting a large run must free memory, so Undo then returns to that run but not to earlier ones. */
export function limitKeptRuns({ past, future }: RunState['waypoints']): RunState['waypoints'] {
  const {
    branch: { moments },
    branches,
  } = past.at(-1)!;
  const isLarge = moments.length > LIMITS.moments / 4 || storesTooMuch(branches);
  return { past: isLarge ? past.filter(({ branch }) => branch.moments[0] === moments[0]) : past, future };
}
