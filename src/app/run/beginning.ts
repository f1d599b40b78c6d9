/** Returns the state of a run before its first event, with its nodes on the main thread. */
import { findDifference } from '#app/share/scenario-difference.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { firstBranch, propertyViolatedBy } from './branch.ts';
import type { RunState, ScenarioSource } from './run-state.ts';

/** A variant gets its original's id back once all its changes have been reversed. */
export function identify(
  { protocol }: ProtocolPlugin,
  scenario: Scenario,
  source: ScenarioSource,
): Pick<RunState, 'scenarioId' | 'original'> {
  if (source === null || typeof source !== 'object')
    return { scenarioId: source, original: { scenarioId: source, scenario } };
  const isUnchanged = findDifference(protocol, source.scenario, scenario) === null;
  return { scenarioId: isUnchanged ? source.scenarioId : null, original: source };
}

export function beginning(plugin: ProtocolPlugin, scenario: Scenario, source: ScenarioSource): RunState {
  const { scenarioId, original } = identify(plugin, scenario, source);
  const branch = firstBranch(plugin, scenario);
  return {
    plugin: branch.plugin,
    scenarioId,
    original,
    about: '',
    provenance: {},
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
    host: { kind: 'in-place', reason: null, living: [] },
    progress: null,
  };
}
