/** Returns the state of a run before its first event, with its nodes on the main thread. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { firstBranch, propertyViolatedBy } from './branch.ts';
import type { RunState } from './run-state.ts';
import { NO_WAYPOINTS } from './waypoint.ts';

export function beginning(plugin: ProtocolPlugin, scenario: Scenario, scenarioId: string | null): RunState {
  const branch = firstBranch(plugin, scenario);
  return {
    plugin: branch.plugin,
    scenarioId,
    about: '',
    property: propertyViolatedBy(plugin, scenarioId),
    branches: [branch],
    branch,
    branchId: branch.id,
    length: 1,
    cursor: 0,
    time: 0,
    rest: 'paused',
    checkRevision: 0,
    selection: null,
    waypoints: NO_WAYPOINTS,
    undoable: 0,
    redoable: 0,
    host: { kind: 'in-place', reason: null, living: [] },
    progress: null,
  };
}
