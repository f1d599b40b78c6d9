/** Gives a stored run its moments again. */
import { cutAfter, type Branch } from '#app/run/branch.ts';
import { withWholePlan } from '#app/run/cancelled-plan.ts';
import { markPrivate } from '#app/run/private-settings.ts';
import { replayWithProgress } from '#app/run/replay-with-progress.ts';
import type { RunView } from '#app/run/run-state.ts';
import type { Run } from '#app/run/run.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';
import { countWhile } from '#base/binary-search.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { StoredBranch, StoredRun, Viewpoint } from './workspace.ts';

/** The last event that a cached branch has in common with a stored one, or -1. Both share their immutable parts. */
function lastCommonEvent(cached: Branch, { runId, recording: { trace } }: StoredBranch): number {
  const { scenario, script, moments } = cached;
  if (cached.runId !== runId || scenario.uncorrected !== trace.scenario.uncorrected) return -1;
  const lines = countWhile(script.length, (index) => script[index] === trace.script[index]);
  // One of them may have cancelled the rest of its plan.
  const cancelled = scenario.plan[trace.scenario.plan.length] ?? trace.scenario.plan[scenario.plan.length];
  const events = countWhile(moments.length, (seq) => moments[seq]!.world.now < (cancelled?.[0] ?? Infinity));
  return Math.min(Math.max(0, events - 1), script[lines]?.[0] ?? Infinity, trace.script[lines]?.[0] ?? Infinity);
}

interface Rebuilt {
  readonly view: RunView;
  readonly loadError: LoadError | null;
}

/** Replays only the events that `cached` lacks. Without a position, the run is at its beginning. `run` shows the progress. */
export async function rebuildRun(
  run: Run,
  plugin: ProtocolPlugin,
  { branches: stored, branchId, isPrivate: staysPrivate, ...description }: StoredRun,
  position: Viewpoint['positions'][number] | undefined,
  cached: readonly Branch[],
): Promise<Rebuilt> {
  const branches: Branch[] = [];
  let loadError: LoadError | null = null;
  for (const one of stored) {
    const { recording, ...label } = one;
    const { scenario, script, length: recorded } = recording.trace;
    const acted = Math.min(recorded, (script.at(-1)?.[0] ?? -1) + 1);
    const length = one.id === branchId && position !== undefined ? Math.max(acted, position.length) : recorded;
    if (staysPrivate) markPrivate(scenario.config);
    const [common = -1, source] =
      [...cached, ...branches]
        .map((other) => [Math.min(length, lastCommonEvent(other, one)), other] as const)
        .toSorted(([a], [b]) => b - a)[0] ?? [];
    let beginning: Branch | undefined;
    if (common >= 0) {
      const { wholePlan: _, ...shared } = cutAfter(source!, common);
      beginning = { ...shared, scenario, steps: recording.steps ?? shared.steps };
    }
    if (common < length) {
      const checksum = length === recorded ? recording.checksum : null;
      const shared = { ...recording, trace: { version: 1, scenario, script, length }, checksum } as const;
      const replayed = await replayWithProgress(run.store, plugin, shared, beginning);
      beginning = replayed.branch;
      loadError ??= replayed.loadError;
    }
    branches.push({ ...withWholePlan(beginning!, description.scenarioId), ...label });
  }
  const branch = branches.find(({ id }) => id === branchId)!;
  const cursor = Math.min(position?.event ?? 0, branch.moments.length - 1);
  return { view: { ...description, branches, branch, cursor, time: branch.moments[cursor]!.world.now }, loadError };
}
