/** The plain form in which a workspace holds a run. */
import type { Branch } from '#app/run/branch.ts';
import { isPrivate } from '#app/run/private-settings.ts';
import type { RunState } from '#app/run/run-state.ts';
import type { Shared } from '#app/share/shared.ts';
import { signature } from '#app/share/signature.ts';
import type { Trace } from '#model/trace.ts';
import { hasSameActions, type StoredBranch, type StoredRun } from './workspace.ts';

/** The branch as far as it has been simulated. */
export function recordBranch({ scenario, script, moments, steps, origin }: Branch): Shared {
  const trace: Trace = { version: 1, scenario, script: [...script], length: moments.length - 1 };
  return { trace, position: 0, checksum: signature(moments.at(-1)!.world), steps, origin };
}

/** `before` is the run's previous version. Its recordings may reach further, for the sake of a remark. */
export function storeRun(state: RunState, before?: StoredRun): StoredRun {
  const { scenarioId, original, about, provenance, property, branchId } = state;
  const branches = state.branches.map((branch): StoredBranch => {
    const { id, runId, name, parent, wholePlan } = branch;
    const stored = { id, runId, name, parent, ...(wholePlan && { wholePlan }), recording: recordBranch(branch) };
    const old = before?.branches.find((other) => other.id === id && hasSameActions(other, stored))?.recording;
    return old !== undefined && old.trace.length >= stored.recording.trace.length
      ? { ...stored, recording: old }
      : stored;
  });
  const marks = isPrivate(state.branch.scenario.config) && { isPrivate: true };
  return { scenarioId, original, about, provenance, property, branchId, branches, ...marks };
}
