/** A handout's run as far as its readers will see it, which can be further than it was recorded. */
import { replayToBranch } from '#app/narration/rounds/tell-run.ts';
import type { Branch } from '#app/run/branch.ts';
import { playOn } from '#app/run/simulate.ts';
import type { SavedRun } from '#app/share/handout.ts';
import { replaying } from '#app/share/replaying.ts';
import type { Shared } from '#app/share/shared.ts';
import { runToEnd } from '#base/run-to-end.ts';
import { AFTER_PLAN_MS } from '#model/plan-lines.ts';
import { findPlace, lastEventOf } from './places.ts';

/** Plays the run to its last remark and its conclusion. A recording that no longer replays stays as it is. */
export async function playWholeRun({ plugin, shared, remarks }: SavedRun): Promise<{ shared: Shared; branch: Branch }> {
  const { trace, loadError } = runToEnd(replaying(plugin, shared));
  const branch = replayToBranch(plugin, trace);
  if (loadError !== null) return { shared, branch };
  for (const { where } of remarks) await findPlace(branch, where);
  // Under traffic, there is no conclusion.
  if ((await findPlace(branch, 'end')) === null)
    playOn(branch, (trace.scenario.plan.at(-1)?.[0] ?? 0) + AFTER_PLAN_MS, lastEventOf(branch));
  const length = branch.moments.length - 1;
  return {
    shared: length === trace.length ? shared : { ...shared, trace: { ...trace, length }, checksum: null },
    branch,
  };
}
